#include "fuzz/parsers.h"

#include "api/codec/codec.h"
#include "api/schedule.h"
#include "api/schema/protobuf.h"
#include "base/base64.h"
#include "base/hash.h"
#include "cluster/etcd/snapshot_bytes.h"
#include "document/document.h"
#include "document/packed.h"
#include "document/picture_file.h"
#include "document/save_point_text.h"
#include "manifest/manifest.h"
#include "manifest/write_yaml.h"
#include "manifest/yaml.h"

#include <cstdio>
#include <cstdlib>

namespace maqueta::tests {
namespace {

void require(bool holds, const char* what) {
    if (holds) return;
    std::fprintf(stderr, "not true: %s\n", what);
    std::abort();
}

bool fuzzJson(std::string_view bytes) {
    base::Warnings warnings;
    static_cast<void>(base::parseJsonStream(std::make_shared<std::string>(bytes), "f", warnings));
    base::Places lines;
    const auto tree = base::parseJson(bytes, "f", &lines);
    if (!tree) return false;
    const auto again = base::parseJson(tree->dump(), "f");
    require(again && *again == *tree, "written JSON reads as the same tree");
    return true;
}

bool fuzzYaml(std::string_view bytes) {
    base::Warnings warnings;
    static_cast<void>(manifest::readManifestText(bytes, "f", &warnings));
    const auto documents = manifest::parseYaml(bytes, "f", manifest::YamlRoot::Map, &warnings);
    if (!documents) return false;
    for (const manifest::YamlDocument& document : *documents) {
        static_cast<void>(document.json.dump()); // it throws for a text that is not UTF-8
        const auto again = manifest::parseYaml(manifest::writeYaml(document.json), "f");
        require(again && again->size() == 1 && again->front().json == document.json,
                "written YAML reads as the same tree");
    }
    return true;
}

bool fuzzProtobuf(std::string_view bytes) {
    const auto tree = api::schema::readProtobuf(bytes);
    if (!tree) return false;
    require(base::parseJson(tree->dump(), "f").ok(), "a message can stand in a document");
    if (const auto object = api::decode(*tree)) api::encodeForApi(**object, 1);
    return true;
}

bool fuzzDocument(std::string_view bytes) {
    const auto inPicture = document::documentInPicture(bytes);
    const auto read = document::fromText(inPicture ? *inPicture : bytes, "f");
    if (!read) return false;
    require(document::fromText(document::toText(*read), "f").ok(), "a saved document opens");
    return true;
}

// A saved state is compressed inside a document, where no change by chance would get through.
bool fuzzSavedState(std::string_view bytes) {
    return document::savePointIn(base::encodeBase64(document::packed(bytes))).has_value();
}

// The input is a file without its checksum, for the same reason.
bool fuzzSnapshot(std::string_view bytes) {
    static_cast<void>(cluster::unpackSnapshot(bytes, "f"));
    const std::string file =
        std::string(bytes) +
        cluster::hexText(base::hashBytes(bytes, cluster::snapshotChecksumSeed)) + "\n";
    const auto snapshot = cluster::unpackSnapshot(file, "f");
    if (!snapshot) return false;
    require(cluster::unpackSnapshot(cluster::packSnapshot(*snapshot), "f").ok(),
            "a saved snapshot loads");
    return true;
}

// The first line is the schedule, and the second is its time zone.
bool fuzzCron(std::string_view bytes) {
    const std::size_t end = bytes.find('\n');
    const std::string zone(end == bytes.npos ? "" : bytes.substr(end + 1));
    const auto schedule = api::Schedule::parse(bytes.substr(0, end));
    if (!schedule || !api::isTimeZone(zone)) return false;
    const sim::Time after = sim::Time{} + sim::minutes(60 * 24 * 87);
    require(schedule->next(after, zone) > after, "the next time lies ahead");
    return true;
}

constexpr FuzzTarget fuzzTable[] = {{"json", fuzzJson},
                                    {"yaml", fuzzYaml},
                                    {"protobuf", fuzzProtobuf},
                                    {"document", fuzzDocument},
                                    {"saved-state", fuzzSavedState},
                                    {"snapshot", fuzzSnapshot},
                                    {"cron", fuzzCron}};

} // namespace

std::span<const FuzzTarget> fuzzTargets() {
    return fuzzTable;
}

} // namespace maqueta::tests
