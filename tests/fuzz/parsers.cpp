#include "fuzz/parsers.h"

#include "api/codec/codec.h"
#include "api/schedule.h"
#include "api/schema/protobuf.h"
#include "base/bytes/base64.h"
#include "base/hash.h"
#include "document/document.h"
#include "document/migrations.h"
#include "document/packed.h"
#include "document/picture_file.h"
#include "document/save_point_text.h"
#include "dump/read/dump_reader.h"
#include "machines/etcd/snapshot_bytes.h"
#include "manifest/manifest.h"
#include "shell/limits.h"
#include "shell/lone_pod.h"
#include "yaml/write_yaml.h"
#include "yaml/yaml.h"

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
    static_cast<void>(base::parseJsonStream(bytes, "f", warnings));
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
    std::string file = std::string(bytes) +
                       cluster::hexText(base::hashBytes(bytes, cluster::snapshotChecksumSeed)) +
                       "\n";
    document::upgradeSnapshot(file);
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

bool fuzzDump(std::string_view bytes) {
    dump::DumpReader reader;
    if (!reader.add("pods/default.json", bytes)) return false;
    const dump::Dump read = std::move(reader).finish().dump;
    for (const base::Json& object : read.objects) {
        require(object.at("kind").is_string() && object.at("apiVersion").is_string() &&
                    object.at("metadata").at("name").is_string(),
                "an object says what it is");
        if (object["kind"] == "Secret")
            for (const base::Json& value : object.value("data", base::Json()))
                require(value == base::Json(""), "a Secret has no value");
    }
    for (const base::Sentence& remark : read.remarks)
        require(base::invalidUtf8At(remark.text()) == std::string::npos, "a remark is UTF-8");
    return !read.objects.empty();
}

// The input is a script. A copy that is taken on the way must come to the same end.
bool fuzzShell(std::string_view bytes) {
    const bool gnu = bytes.starts_with("#!/bin/bash");
    LonePod pod(gnu ? "nginx:1.27" : "busybox:1.36",
                {gnu ? "bash" : "sh", "-c", std::string(bytes)});
    pod.runFor(sim::seconds(1));
    LonePod copy = pod;
    for (LonePod* each : {&pod, &copy}) each->runFor(sim::seconds(10));
    require(pod.sandbox.digest() == copy.sandbox.digest() &&
                pod.outcomeOf().status == copy.outcomeOf().status,
            "a copy of a pod runs as the pod does");
    return pod.outcomeOf().status == 0;
}

void changeFiles(shell::FileSystem& files, char call, std::string_view path,
                 std::string_view other) {
    switch (call) {
    case 'w':
        if (files.write(path, other) == shell::Errno::None && !files.deviceAt(path))
            require(*files.read(path) == other, "a file holds what was written");
        break;
    case 'a': files.append(path, other); break;
    case 'd': files.makeDirectories(path); break;
    case 'l': files.makeLink(other, path); break;
    case 'm': files.rename(path, other); break;
    case 'c': files.setMode(path, static_cast<std::uint16_t>(other.size())); break;
    case 'r':
        if (files.remove(path) == shell::Errno::None)
            require(!files.stat(path, shell::Links::Keep), "a removed file is gone");
        break;
    default:
        for (const std::string& name : files.list(path).value)
            require(files.stat(shell::pathIn(path, name), shell::Links::Keep).error !=
                        shell::Errno::NoEntry,
                    "a folder lists only what is there");
    }
}

// Each line is a call of the file system: a letter, a path and a second word, with blanks between.
bool fuzzFiles(std::string_view bytes) {
    LonePod pod("busybox:1.36", {}, [](shell::ContainerConfig& config) {
        config.mounts = {{.path = "/a", .volume = "scratch"},
                         {.path = "/a/b/c", .volume = "claim", .subPath = "/part", .outside = true},
                         {.path = "/r", .volume = "scratch", .readOnly = true}};
    });
    shell::FileSystem files = *pod.sandbox.files("main", pod.host());
    const auto take = [](std::string_view& from, char end) {
        const std::string_view front = from.substr(0, from.find(end));
        from.remove_prefix(std::min(from.size(), front.size() + 1));
        return front;
    };
    while (!bytes.empty()) {
        std::string_view line = take(bytes, '\n');
        const std::string_view call = take(line, ' ');
        const std::string_view path = take(line, ' ');
        if (call.size() != 1) return false;
        changeFiles(files, call.front(), path, line);
    }
    for (const shell::DiskUse& disk : files.disks())
        require(disk.used >= 0 && disk.used <= shell::limits::treeBytes, "a disk keeps its size");
    return true;
}

constexpr FuzzTarget fuzzTable[] = {{"json", fuzzJson},
                                    {"yaml", fuzzYaml},
                                    {"protobuf", fuzzProtobuf},
                                    {"document", fuzzDocument},
                                    {"saved-state", fuzzSavedState},
                                    {"snapshot", fuzzSnapshot},
                                    {"dump", fuzzDump},
                                    {"cron", fuzzCron},
                                    {"shell", fuzzShell},
                                    {"files", fuzzFiles}};

} // namespace

std::span<const FuzzTarget> fuzzTargets() {
    return fuzzTable;
}

} // namespace maqueta::tests
