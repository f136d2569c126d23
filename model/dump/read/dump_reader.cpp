#include "dump/read/dump_reader.h"

#include "api/schema/protobuf.h"
#include "base/bytes/archive.h"
#include "base/bytes/encoding.h"
#include "base/bytes/wire.h"
#include "base/strings.h"
#include "dump/read/collector.h"
#include "dump/read/etcd_file.h"
#include "dump/read/file_forms.h"
#include "dump/read/members.h"
#include "dump/read/text_parts.h"
#include "yaml/yaml.h"

#include <algorithm>
#include <deque>
#include <filesystem>
#include <set>

namespace maqueta::dump::reading {
namespace {

// An archive may unpack to so much with its logs.
constexpr std::uint64_t mostArchiveBytes = std::uint64_t{8} << 30;
// No value that is longer is parsed at once. etcd takes no object of more than 1.5 MiB.
constexpr std::size_t mostValueBytes = std::size_t{64} << 20;
// A file with a zero byte among so many first ones is binary.
constexpr std::size_t textSampleBytes = 512;
// Archives inside archives.
constexpr int mostArchiveDepth = 3;
// After so many unpacked bytes, the size of the whole is estimated.
constexpr std::size_t estimateAfterBytes = std::size_t{16} << 20;

// "/registry/pods/shop/web" is the key of a Pod. The first part differs between distributions.
api::Kind kindOfStored(std::string_view key) {
    const auto parts = base::wordsOf(key, "/");
    if (parts.size() < 2) return api::Kind::Other;
    return parts[1] == "minions" ? api::Kind::Node : api::findKindByWord(parts[1]);
}

base::Error unknownPacking(const std::string& file) {
    return base::refusal(
        {MAQUETA_TEXT("Import", "this kind of compression is not read; unpack this file first")},
        file);
}

std::string normalPath(std::string_view path) {
    return std::filesystem::path(base::validUtf8(path)).lexically_normal().generic_string();
}

// `zstd --long` may ask for a larger window than libarchive allows (RFC 8878, 3.1.1.1).
bool hasLongWindow(std::string_view bytes) {
    constexpr int singleSegment = 0x20, largestExponent = 17;
    return bytes.starts_with("\x28\xb5\x2f\xfd") && bytes.size() > 5 &&
           (std::uint8_t(bytes[4]) & singleSegment) == 0 &&
           std::uint8_t(bytes[5]) >> 3 > largestExponent;
}

base::Error brokenOff(const std::string& file, base::TextPlace place = {}) {
    return base::refusal({MAQUETA_TEXT("Import", "this is damaged or cut off")}, file, place.line,
                         place.column);
}

// Why the text cannot be a dump; empty if it may be a damaged one.
base::Sentence whyNoDump(std::string_view text) {
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    if (first == text.npos) return {MAQUETA_TEXT("Import", "the file is empty")};
    const std::string beginning = "\n" + std::string(text.substr(first, 8192));
    if (beginning.find('\0') != beginning.npos)
        return base::checkText(beginning, {}).error().sentence;

    const auto hasLine = [&](std::initializer_list<const char*> starts) {
        return std::ranges::any_of(starts, [&](const char* start) {
            return base::contains(beginning, std::string("\n") + start);
        });
    };
    if (text[first] == '[' ||
        hasLine({"{", "apiVersion:", "kind:", "items:", "metadata:", "- apiVersion:"}))
        return {};
    if (hasLine({"NAME ", "NAMESPACE ", "Name: "}))
        return {MAQUETA_TEXT("Import", "kubectl printed this for people to read: use kubectl get "
                                       "with -o json")};
    return {MAQUETA_TEXT("Import", "this is not what kubectl get prints with -o json or -o yaml")};
}

// The error's place counts from the beginning of a part, which stands at `place` in the file.
base::Error placedInFile(base::Error error, base::TextPlace place) {
    if (error.line <= 1) error.column += place.column - 1;
    error.line = std::max(error.line, 1) + place.line - 1;
    return error;
}

base::Result<Json> parseValue(std::string_view text, bool isYaml, const std::string& file,
                              base::Warnings& warnings) {
    if (text.size() > mostValueBytes)
        return base::refusal({MAQUETA_TEXT("Import", "one value is larger than 64 MiB")}, file);
    // An editor may have saved a letter in another encoding.
    const std::string mended = base::validUtf8(text);
    if (!isYaml) return base::parseLenientJson(mended, file, warnings);

    auto values = manifest::parseYaml(mended, file, manifest::YamlRoot::Any, &warnings);
    if (!values) return values.error();
    if (values->size() == 1) return std::move(values->front().json);
    Json all = Json::array();
    for (base::JsonDocument& value : *values) all.push_back(std::move(value.json));
    return all;
}

} // namespace

// Must be called in text order, so that each line is counted once.
class LineCounter {
public:
    explicit LineCounter(std::string_view text) : rest_(text) {}

    base::TextPlace placeOf(std::string_view part) {
        if (part.data() < rest_.data()) return place_;
        const auto passed = static_cast<std::size_t>(part.data() - rest_.data());
        place_ = base::placeAt(rest_, passed, place_);
        rest_.remove_prefix(passed);
        return place_;
    }

private:
    std::string_view rest_;
    base::TextPlace place_{1, 1};
};

class Files {
public:
    explicit Files(DumpReader::Progress progress) : progress_(std::move(progress)) {}

    base::Status add(const std::string& name, std::string_view bytes) {
        if (fits(bytes.size(), name) && !readArchive(name, bytes)) readFile(name, bytes);
        if (refusal_) return *refusal_;
        return {};
    }
    Collector& collector() { return collector_; }
    Reading finish() {
        if (snapshots_ > 0) readKeys(snapshot_.name, snapshot_.database);
        Reading reading = std::move(collector_).finish(snapshots_ > 0);
        // Among the files of a dump, one that is empty or holds prose does no harm.
        if (noDump_ && reading.files.size() == 1 && reading.dump.objects.empty())
            reading.flaws = {*noDump_};
        return reading;
    }

private:
    bool goesOn(double done) {
        if (archive_) done = archive_->done();
        if (!refusal_ && progress_ && !progress_(done)) refusal_ = readingCancelled();
        return !refusal_;
    }

    bool fits(std::uint64_t bytes, const std::string& name) {
        if (bytes > mostDumpBytes - bytes_) refusal_ = dumpTooLarge(name);
        return !refusal_;
    }

    bool count(std::size_t values, const std::string& name) {
        values_ += values;
        if (values_ > mostDumpObjects)
            refusal_ = base::refusal({MAQUETA_TEXT("Refusals", "has more than {most} objects"),
                                      {{"most", std::to_string(mostDumpObjects)}}},
                                     name);
        return !refusal_;
    }

    // Measures without keeping anything. A gzip ends with its size, which is believed only if the
    // estimate agrees, because the file may be cut off.
    bool fitsUnpacked(const std::string& name, std::string_view bytes, std::uint64_t estimate) {
        const base::Compression compression = base::compressionOf(bytes);
        if (compression == base::Compression::Gzip &&
            !fits(std::min(estimate, base::littleEndian(bytes.substr(bytes.size() - 4))), name))
            return false;
        base::Decompressor content(bytes, compression);
        for (std::uint64_t all = 0; const std::size_t size = content.next().size();)
            if (!fits(all += size, name) || !goesOn(0)) return false;
        return true;
    }

    void readFile(const std::string& name, std::string_view bytes) {
        const base::Compression compression = base::compressionOf(bytes);
        if (hasLongWindow(bytes)) {
            collector_.beginFile(name);
            return collector_.takeFlaw(unknownPacking(name));
        }
        base::Decompressor content(bytes, compression);
        std::string unpacked;
        if (compression != base::Compression::None) {
            bool isMeasured = false;
            for (std::string_view piece; !(piece = content.next()).empty(); unpacked += piece) {
                if (!fits(unpacked.size() + piece.size(), name) || !goesOn(0)) return;
                const std::uint64_t estimate =
                    std::uint64_t{unpacked.size()} * bytes.size() / (content.bytesRead() + 1);
                if (unpacked.size() > estimateAfterBytes && estimate > mostDumpBytes / 2 &&
                    !std::exchange(isMeasured, true) && !fitsUnpacked(name, bytes, estimate))
                    return;
            }
            bytes = unpacked;
        }
        bytes_ += bytes.size();
        if (auto database = readEtcdFile(bytes)) {
            database->isDamaged |= content.isDamaged();
            return keepIfNewest(name, *database);
        }
        collector_.beginFile(name);
        if (content.isDamaged()) collector_.takeFlaw(brokenOff(name));
        if (isOtherArchive(bytes))
            collector_.takeFlaw(unknownPacking(name));
        else
            readText(name, bytes);
        // What is left of a damaged file says nothing about its form.
        if (content.isDamaged()) noDump_.reset();
    }

    static base::Error errorOfArchive(base::ArchiveReader::Flaw flaw, const std::string& name) {
        using Flaw = base::ArchiveReader::Flaw;
        if (flaw == Flaw::Encrypted)
            return base::refusal(
                {MAQUETA_TEXT("Import",
                              "this archive is encrypted; unpack it with its password first")},
                name);
        return flaw == Flaw::UnknownMethod ? unknownPacking(name) : brokenOff(name);
    }

    // Returns the paths of the files that may hold objects.
    std::set<std::string> readFilesOfArchive(const std::string& name, base::ArchiveReader& reader) {
        std::set<std::string> inside;
        while (const auto file = reader.nextFile()) {
            const std::string path = name + "/" + base::validUtf8(file->path);
            std::string content = reader.readUpTo(formSampleBytes);
            if (!mayHoldObjects(file->path, content)) {
                if (count(1, name)) collector_.passOver(path);
                continue;
            }
            if (!fits(file->size, name)) continue;

            inside.insert(normalPath(file->path));
            while (content.size() <= mostDumpBytes - bytes_) {
                const std::string piece = reader.readUpTo(0);
                if (piece.empty()) break;
                content += piece;
            }

            // A file that is cut off could pass for a whole one.
            const bool isWhole =
                fits(content.size(), name) && reader.flaw() == base::ArchiveReader::Flaw::None;
            if (isWhole && !readArchive(path, content)) readFile(path, content);
        }
        return inside;
    }

    // Returns false if the bytes are no archive.
    bool readArchive(const std::string& name, std::string_view bytes) {
        if (!isArchive(bytes)) return false;

        std::uint64_t counted = 0;
        base::ArchiveReader reader(bytes, [&](std::uint64_t unpacked) {
            archiveBytes_ += unpacked - std::exchange(counted, unpacked);
            if (archiveBytes_ > mostArchiveBytes)
                refusal_ = base::refusal(
                    {MAQUETA_TEXT("Import", "the archive unpacks to more than 8 GiB")}, name);
            return goesOn(0);
        });
        if (depth_ == mostArchiveDepth) {
            collector_.beginFile(name);
            collector_.takeFlaw(unknownPacking(name));
            return true;
        }

        if (depth_++ == 0)
            archive_ = &reader;
        else
            bytes_ += bytes.size();
        const std::set<std::string> inside = readFilesOfArchive(name, reader);
        for (const auto& [link, target] : reader.links())
            if (isNamedAsText(link) &&
                !inside.contains(normalPath(std::string(link).append("/../").append(target))))
                collector_.missLink(link);
        if (--depth_ == 0) archive_ = nullptr;

        if (reader.flaw() != base::ArchiveReader::Flaw::None) {
            collector_.beginFile(name);
            collector_.takeFlaw(errorOfArchive(reader.flaw(), name));
        }
        return true;
    }

    // Merging snapshots would bring deleted objects back. Events may have an etcd of their own.
    void keepIfNewest(const std::string& name, const EtcdFile& database) {
        const auto isNode = [](const EtcdKey& entry) {
            return base::contains(entry.key, "/minions/");
        };
        const std::pair rank(std::ranges::any_of(database.keys, isNode), database.revision);
        collector_.beginFile(name);
        // What is lost of a damaged one may be the newest.
        if (database.isDamaged) collector_.takeFlaw(brokenOff(name));
        collector_.take(Json::array(), {}, {});
        if (snapshots_++ > 0 && rank < snapshot_.rank) return;
        values_ -= snapshot_.database.keys.size();
        if (!count(database.keys.size(), name)) return;
        snapshot_ = {name, rank, database};
        for (EtcdKey& entry : snapshot_.database.keys)
            for (std::string_view* view : {&entry.key, &entry.value})
                *view = snapshot_.storage.emplace_back(*view);
    }

    void readKeys(const std::string& name, const EtcdFile& database) {
        if (!database.keys.empty()) collector_.beginFile(name);
        if (snapshots_ > 1)
            collector_.remark(
                {MAQUETA_TEXT("Import", "Of {count} snapshots of etcd, only the one with the "
                                        "highest revision was read: {name}."),
                 {{"count", std::to_string(snapshots_)},
                  {"name", base::validUtf8(lastNameIn(name))}}});
        std::size_t done = 0;
        collector_.takeMembers(database.members);
        std::size_t encrypted = 0;
        std::size_t unknown = 0;
        std::set<std::string_view> lost;
        for (const EtcdKey& entry : database.keys) {
            if (!goesOn(static_cast<double>(done++) / static_cast<double>(database.keys.size())))
                return collector_.takeFlaw(readingCancelled());
            std::optional<Json> object = api::schema::readProtobuf(entry.value);
            if (entry.value.starts_with('{'))
                if (auto json = base::parseJson(entry.value, name)) object = *std::move(json);
            // The API server notes under these keys which addresses and ports are taken.
            const bool isInternal = entry.key.find("/ranges/") != entry.key.npos;
            if (Json* metadata = object ? mapAt(*object, {"metadata"}) : nullptr) {
                (*metadata)["resourceVersion"] = std::to_string(entry.revision);
                collector_.take(*std::move(object), {}, {});
                continue;
            }
            encrypted += entry.value.starts_with("k8s:enc:");
            unknown += entry.value.starts_with(api::schema::protobufMark) && !isInternal;
            if (const api::Kind kind = kindOfStored(entry.key); affectsAnswers(kind))
                lost.insert(api::info(kind).plural);
        }
        if (!lost.empty())
            collector_.remarkOnGap(
                {MAQUETA_TEXT("Import", "Objects of these kinds cannot be read from the snapshot, "
                                        "and are missing: {list}."),
                 {{"list", base::joined(lost, ", ")}}});
        if (encrypted > 0)
            collector_.remark({MAQUETA_TEXT("Import", "{count} {count|object is|objects are} "
                                                      "encrypted in etcd, and cannot be read."),
                               {{"count", std::to_string(encrypted)}}});
        if (unknown > 0)
            collector_.remark(
                {MAQUETA_TEXT("Import", "{count} {count|object|objects} in etcd {count|has|have} a "
                                        "binary form that Maqueta does not know."),
                 {{"count", std::to_string(unknown)}}});
    }

    void readText(const std::string& name, std::string_view bytes) {
        std::string storage;
        const std::string_view text = base::asUtf8(bytes, storage);
        if (collector_.takeErrorFile(text)) return;
        if (base::Sentence why = whyNoDump(text); !why.empty()) {
            noDump_ = base::refusal(std::move(why), name);
            // A kubectl that fails leaves "pods.json" empty.
            if (isNamedAsText(name) && affectsAnswers(api::info(typeOfFile(name).kind).kind) &&
                (base::trimmed(text).empty() || text.starts_with('\0') || text.starts_with("NAME")))
                collector_.takeFlaw(*noDump_);
        }
        if (text.substr(0, textSampleBytes).find('\0') != text.npos) return;
        const TextParts cut = cutIntoParts(text, mostDumpObjects - values_);
        if (!count(cut.values, name)) return;
        OpenText file{name, text, LineCounter(text)};
        for (const TextPart& part : cut.parts)
            if (!refusal_) readPart(file, part);
        for (const std::string_view line : cut.errors) collector_.takeErrorLine(line);
        if (cut.endsInLog)
            collector_.remarkOnGap({MAQUETA_TEXT("Import", "The dump breaks off inside a log. The "
                                                           "namespaces after it are missing.")});
    }

    struct OpenText {
        const std::string& name;
        std::string_view all;
        LineCounter lines;
    };

    base::Result<Json> parse(OpenText& file, std::string_view part, bool isYaml,
                             base::TextPlace place) {
        goesOn(static_cast<double>(part.data() - file.all.data()) /
               static_cast<double>(file.all.size()));
        base::Warnings warnings;
        auto value = parseValue(part, isYaml, file.name, warnings);
        for (base::Error& each : warnings) collector_.warn(placedInFile(std::move(each), place));
        if (!value) return placedInFile(value.error(), place);
        return value;
    }

    // Unlike JSON, YAML that is cut off is mostly still valid.
    void take(const OpenText& file, std::string_view part, bool isYaml, Json value,
              base::TextPlace place, const ItemType& type) {
        if (!isYaml || part.data() + part.size() != file.all.data() + file.all.size())
            collector_.take(std::move(value), place, type);
        else if (!collector_.takeLast(std::move(value), place, type, !part.ends_with('\n')))
            collector_.takeFlaw(brokenOff(file.name, place));
    }

    void readPart(OpenText& file, const TextPart& part) {
        const base::TextPlace place = file.lines.placeOf(part.whole);
        base::Warnings unheard;
        const auto head = part.head.empty() ? base::Result<Json>(Json::object())
                                            : parseValue(part.head, part.isYaml, {}, unheard);
        // An object of a foreign kind may have "items", too.
        if (part.isList && head && !memberAt(*head, {"metadata", "name"}))
            return readItems(file, part, *head, place);
        auto value = parse(file, part.whole, part.isYaml, place);
        // YAML may begin with a brace, too.
        if (!value && !part.isYaml && !part.breaksOff)
            if (auto yaml = parse(file, part.whole, true, place)) value = std::move(yaml);
        if (!value) return collector_.takeFlaw(value.error());
        take(file, part.whole, part.isYaml, *std::move(value), place, {});
    }

    void readItems(OpenText& file, const TextPart& list, const Json& head, base::TextPlace begin) {
        ItemType type = typeOfItems(head);
        if (type.kind.empty()) type = typeOfFile(file.name);
        collector_.noteList(head, list.items.empty());
        if (list.items.empty()) collector_.take(Json::array(), begin, type);
        std::optional<base::Result<Json>> whole;
        for (std::size_t i = 0; i < list.items.size() && !refusal_; ++i) {
            const base::TextPlace place = file.lines.placeOf(list.items[i]);
            auto item = parse(file, list.items[i], list.isYaml, place);
            if (!item) {
                // An item of YAML may use an anchor of another one.
                if (!whole) whole = parse(file, list.whole, true, begin);
                Json* all = *whole ? memberAt(**whole, {"items"}) : nullptr;
                if (all && all->is_array() && i < all->size()) item = std::move((*all)[i]);
            }
            if (item)
                take(file, list.items[i], list.isYaml, *std::move(item), place, type);
            else
                collector_.takeFlaw(item.error());
        }
        if (!list.breaksOff) return;
        const std::string_view rest =
            list.rest.empty() ? list.whole.substr(list.whole.size()) : list.rest;
        const base::TextPlace place = file.lines.placeOf(rest);
        const auto last = parse(file, rest, false, place);
        collector_.takeFlaw(last || rest.empty() ? brokenOff(file.name, place) : last.error());
    }

    struct Snapshot {
        std::string name = {};
        std::pair<bool, std::uint64_t> rank = {};
        EtcdFile database = {};
        std::deque<std::string> storage = {}; // What the keys point into.
    };

    DumpReader::Progress progress_;
    Collector collector_;
    std::optional<base::Error> refusal_;
    std::optional<base::Error> noDump_;
    const base::ArchiveReader* archive_ = nullptr; // The outermost one.
    int depth_ = 0;
    std::uint64_t archiveBytes_ = 0;
    Snapshot snapshot_;
    std::size_t snapshots_ = 0;
    std::size_t bytes_ = 0;
    std::size_t values_ = 0;
};

} // namespace maqueta::dump::reading

namespace maqueta::dump {

bool isNamedAsDump(std::string_view name) {
    return base::isAmong(reading::extensionOf(name), {"tar", "tgz", "txz", "tzst", "zip", "db"});
}

base::Error dumpTooLarge(std::string file) {
    return base::refusal({MAQUETA_TEXT("Import", "the dump is larger than 1 GiB when it is "
                                                 "unpacked")},
                         std::move(file));
}

base::Error readingCancelled() {
    return base::refusal({MAQUETA_TEXT("Import", "the import was cancelled")});
}

DumpReader::DumpReader(Progress progress)
    : files_(std::make_unique<reading::Files>(std::move(progress))) {}

DumpReader::~DumpReader() = default;

base::Status DumpReader::add(const std::string& name, std::string_view bytes) {
    return files_->add(name, bytes);
}

void DumpReader::passOver(const std::string& name) {
    files_->collector().passOver(name);
}

void DumpReader::addFlaw(base::Error flaw) {
    files_->collector().beginFile(flaw.file);
    files_->collector().takeFlaw(std::move(flaw));
}

Reading DumpReader::finish() && {
    return files_->finish();
}

} // namespace maqueta::dump
