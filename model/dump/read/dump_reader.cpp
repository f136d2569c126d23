#include "dump/read/dump_reader.h"

#include "api/schema/protobuf.h"
#include "base/bytes/encoding.h"
#include "dump/read/archive.h"
#include "dump/read/collector.h"
#include "dump/read/etcd_file.h"
#include "dump/read/members.h"
#include "dump/read/text_parts.h"
#include "manifest/yaml.h"

#include <algorithm>

namespace maqueta::dump::reading {
namespace {

// An archive may unpack to so much with its logs.
constexpr std::uint64_t mostArchiveBytes = std::uint64_t{8} << 30;
// No value that is longer is parsed at once. etcd takes no object of more than 1.5 MiB.
constexpr std::size_t mostValueBytes = std::size_t{64} << 20;
constexpr std::size_t bytesAtOnce = std::size_t{1} << 20;

// Returns the name in small letters and without ".gz", or nothing for a hidden file.
std::string plainFileName(std::string_view path) {
    std::string name = api::lowerCase(path.substr(path.find_last_of("/\\") + 1));
    if (name.ends_with(".gz")) name.resize(name.size() - 3);
    return name.starts_with('.') ? std::string() : name;
}

bool isNamedAsText(std::string_view path) {
    const std::string name = plainFileName(path);
    return name.ends_with(".json") || name.ends_with(".yaml") || name.ends_with(".yml");
}

bool isOtherArchive(std::string_view bytes) {
    return bytes.starts_with("PK\3\4") || bytes.starts_with("\xfd\x37zXZ") ||
           bytes.starts_with("\x28\xb5\x2f\xfd") || bytes.starts_with("BZh9");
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
    const auto hasLine = [&](std::initializer_list<const char*> starts) {
        return std::ranges::any_of(starts, [&](const char* start) {
            return beginning.find(std::string("\n") + start) != beginning.npos;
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
    if (!isYaml)
        if (auto json = base::parseJson(text, file)) return json;
    // These readers are slower, and take keys that stand twice. An editor may have saved a letter
    // in another encoding.
    const auto mended = std::make_shared<const std::string>(base::validUtf8(text));
    auto values = isYaml ? manifest::parseYaml(*mended, file, manifest::YamlRoot::Any, &warnings)
                         : base::parseJsonStream(mended, file, warnings);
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
        std::string_view passed =
            rest_.substr(0, static_cast<std::size_t>(part.data() - rest_.data()));
        rest_.remove_prefix(passed.size());
        for (std::size_t end = 0; (end = passed.find('\n')) != passed.npos;) {
            place_ = {place_.line + 1, 1};
            passed.remove_prefix(end + 1);
        }
        place_.column += static_cast<int>(passed.size());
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
        readFile(name, bytes, false);
        if (refusal_) return *refusal_;
        return {};
    }
    Reading finish() {
        Reading reading = std::move(collector_).finish();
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

    void readFile(const std::string& name, std::string_view bytes, bool isInArchive) {
        if (!isInArchive && !fits(bytes.size(), name)) return;
        Content content(bytes);
        std::string unpacked;
        content.read(unpacked, tarBlock);
        if (!isInArchive && readTarHeader(unpacked)) return readArchive(name, content, unpacked);
        if (content.isPacked()) {
            while (content.read(unpacked, bytesAtOnce))
                if (!fits(unpacked.size(), name) || !goesOn(0)) return;
            bytes = unpacked;
        }
        if (!fits(bytes.size(), name)) return;
        bytes_ += bytes.size();
        collector_.beginFile(name);
        if (content.isDamaged()) collector_.takeFlaw(brokenOff(name));
        if (const auto database = readEtcdFile(bytes))
            readKeys(name, *database);
        else if (isOtherArchive(bytes))
            collector_.takeFlaw(base::refusal(
                {MAQUETA_TEXT("Import", "only gzip and tar are read; unpack this file first")},
                name));
        else
            readText(name, bytes);
        // What is left of a damaged file says nothing about its form.
        if (content.isDamaged()) noDump_.reset();
    }

    void readArchive(const std::string& name, Content& content, std::string block) {
        archive_ = &content;
        const bool isWhole = readEntries(name, content, std::move(block));
        archive_ = nullptr;
        if (isWhole || refusal_) return;
        collector_.beginFile(name);
        collector_.takeFlaw(brokenOff(name));
    }

    bool readEntries(const std::string& name, Content& content, std::string block) {
        std::string longName;
        std::uint64_t passed = 0;
        while (const auto header = readTarHeader(block)) {
            using Type = TarHeader::Type;
            const std::string entry = longName.empty() ? header->name : longName;
            const bool isName = header->type == Type::LongName || header->type == Type::Pax;
            const bool isWanted = isName || (header->type == Type::File && isNamedAsText(entry));
            passed += std::min(header->size, mostArchiveBytes) + tarBlock;
            if (passed > mostArchiveBytes)
                refusal_ = base::refusal(
                    {MAQUETA_TEXT("Import", "the archive unpacks to more than 8 GiB")}, name);
            if (!fits(isWanted ? header->size : 0, name)) return false;
            std::string bytes;
            bool isWhole = true;
            for (std::uint64_t left = header->size; left > 0 && isWhole;) {
                if (!isWanted) bytes.clear();
                const std::uint64_t size = std::min<std::uint64_t>(left, bytesAtOnce);
                isWhole = content.read(bytes, static_cast<std::size_t>(size)) && goesOn(0);
                left -= size;
            }
            if (isName)
                longName = header->type == Type::Pax ? pathInPax(bytes)
                                                     : bytes.substr(0, bytes.find('\0'));
            else
                longName.clear();
            // An entry that is cut off could pass for a whole one.
            if (!isWhole) return false;
            if (isWanted && !isName)
                readFile(std::string(name).append("/").append(entry), bytes, true);
            content.read(block, (tarBlock - header->size % tarBlock) % tarBlock);
            block.clear();
            if (!content.read(block, tarBlock) || !goesOn(0)) return false;
        }
        return block.find_first_not_of('\0') == block.npos;
    }

    void readKeys(const std::string& name, const EtcdFile& database) {
        if (database.isDamaged) collector_.takeFlaw(brokenOff(name));
        if (!count(database.keys.size(), name)) return;
        std::size_t done = 0;
        std::size_t encrypted = 0;
        std::size_t unknown = 0;
        for (const EtcdKey& entry : database.keys) {
            if (!goesOn(static_cast<double>(done++) / static_cast<double>(database.keys.size())))
                return;
            std::optional<Json> object = api::schema::readProtobuf(entry.value);
            if (entry.value.starts_with('{'))
                if (auto json = base::parseJson(entry.value, name)) object = *std::move(json);
            // The API server notes under these keys which addresses and ports are taken.
            const bool isInternal = entry.key.find("/ranges/") != entry.key.npos;
            if (Json* metadata = object ? mapAt(*object, {"metadata"}) : nullptr) {
                (*metadata)["resourceVersion"] = std::to_string(entry.revision);
                collector_.take(*std::move(object), {}, {});
            } else if (entry.value.starts_with("k8s:enc:")) {
                ++encrypted;
            } else if (entry.value.starts_with(api::schema::protobufMark) && !isInternal) {
                ++unknown;
            }
        }
        if (encrypted > 0)
            collector_.remark({MAQUETA_TEXT("Import", "{count} {count|object is|objects are} "
                                                      "encrypted in etcd, and cannot be read."),
                               {{"count", std::to_string(encrypted)}}});
        if (unknown > 0)
            collector_.remark(
                {MAQUETA_TEXT("Import", "{count} {count|object|objects} in etcd {count|has|have} a "
                                        "binary form that Kubernetes 1.32 does not know."),
                 {{"count", std::to_string(unknown)}}});
    }

    void readText(const std::string& name, std::string_view bytes) {
        std::string storage;
        const std::string_view text = base::asUtf8(bytes, storage);
        if (base::Sentence why = whyNoDump(text); !why.empty())
            noDump_ = base::refusal(std::move(why), name);
        if (text.substr(0, tarBlock).find('\0') != text.npos) return;
        const TextParts cut = cutIntoParts(text, mostDumpObjects - values_);
        if (!count(cut.values, name)) return;
        OpenText file{name, text, LineCounter(text)};
        for (const TextPart& part : cut.parts)
            if (!refusal_) readPart(file, part);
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
        collector_.take(*std::move(value), place, {});
    }

    void readItems(OpenText& file, const TextPart& list, const Json& head, base::TextPlace begin) {
        ItemType type = typeOfItems(head);
        if (type.kind.empty()) type = typeOfFile(file.name);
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
                collector_.take(*std::move(item), place, type);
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

    DumpReader::Progress progress_;
    Collector collector_;
    std::optional<base::Error> refusal_;
    std::optional<base::Error> noDump_;
    const Content* archive_ = nullptr;
    std::size_t bytes_ = 0;
    std::size_t values_ = 0;
};

} // namespace maqueta::dump::reading

namespace maqueta::dump {

bool mayHoldObjects(std::string_view name) {
    const std::string plain = reading::plainFileName(name);
    return reading::isNamedAsText(name) || plain.ends_with(".tar") || plain.ends_with(".tgz") ||
           plain.ends_with(".db");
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

Reading DumpReader::finish() && {
    return files_->finish();
}

} // namespace maqueta::dump
