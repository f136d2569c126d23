#include "app/cli/script.h"

#include "app/platform/paths.h"
#include "app/storage/snapshot_file.h"
#include "base/bytes/base64.h"
#include "base/fields.h"
#include "document/document.h"
#include "manifest/read_file.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <sstream>

namespace maqueta::app {
namespace {

using base::Error;
using base::Fields;
using base::Json;

// A script names the file of a snapshot, a document holds what is in it.
bool namesSnapshot(const Json& act) {
    return act.is_object() && act.value("act", Json()) == "load-snapshot" &&
           !act.contains("content") && act.contains("file") && act["file"].is_string();
}
std::optional<Error> loadSnapshotInto(Json& act, const std::filesystem::path& file) {
    const auto bytes = readSnapshotFile(file.string());
    if (!bytes) return bytes.error();
    act["file"] = file.filename().string();
    act["content"] = base::encodeBase64(*bytes);
    return {};
}

class Reader {
public:
    explicit Reader(const std::string& path)
        : script_{.file = path}, folder_(std::filesystem::path(path).parent_path()) {}

    std::optional<Error> add(const Json& json, int line) {
        const std::size_t number = script_.entries.size() + 1;
        auto entry = namesSnapshot(json) ? withSnapshot(json, number) : read(json, number);
        if (!entry) {
            Error error = entry.error();
            error.file = script_.file;
            error.line = line;
            return error;
        }
        entry->number = number;
        entry->line = line;
        script_.entries.push_back(*std::move(entry));
        return {};
    }

    base::Result<Script> take() {
        if (script_.entries.empty())
            return Error{.message = "the script has no actions or expectations",
                         .file = script_.file};
        std::stable_sort(
            script_.entries.begin(), script_.entries.end(),
            [](const ScriptEntry& a, const ScriptEntry& b) { return a.after < b.after; });
        return std::move(script_);
    }

private:
    base::Result<ScriptEntry> withSnapshot(Json json, std::size_t number) {
        script_.snapshotFiles.push_back(
            platform::pathFrom(folder_.string(), json["file"].get<std::string>()));
        if (auto error = loadSnapshotInto(json, script_.snapshotFiles.back()))
            return Error{.message =
                             "action " + std::to_string(number) + ": file: " + error->text()};
        return read(json, number);
    }

    static base::Result<ScriptEntry> read(const Json& json, std::size_t number) {
        const bool expects = json.is_object() && json.contains("expect");
        Fields f(json,
                 base::verbatim((expects ? "expectation " : "action ") + std::to_string(number)));
        ScriptEntry entry;
        if (!f.has("at"))
            f.fail(base::verbatim("\"at\" is missing: give a time, such as \"30s\""));
        else
            entry.after = sim::readDuration(f, "at");
        if (expects) {
            entry.what = expectations::readExpectation(f, document::readIntervention);
        } else {
            entry.what = document::readIntervention(f);
        }
        f.nothingElse();
        if (f.error()) return Error{.message = f.error()->message};
        return entry;
    }

    Script script_;
    std::filesystem::path folder_;
};

} // namespace

sim::Duration ScriptEntry::until() const {
    const auto* expected = std::get_if<Expected>(&what);
    return expected ? after + expected->within + expected->lasting : after;
}

base::Status Script::fitsInto(sim::Duration length, std::string_view option) const {
    for (const ScriptEntry& entry : entries) {
        if (entry.until() <= length) continue;
        const bool act = std::holds_alternative<cluster::Intervention>(entry.what);
        return Error{.message = (act ? "action " : "expectation ") + std::to_string(entry.number) +
                                ": at: " + sim::durationText(entry.until()) +
                                " is after the end of the run, which takes " +
                                sim::durationText(length) + ": give it more time with " +
                                std::string(option),
                     .file = file,
                     .line = entry.line};
    }
    return {};
}

base::Result<Script> readScript(const std::string& path) {
    auto text = manifest::readFile(path); // as UTF-8, however it was saved
    if (!text) return text.error();
    Reader reader(path);
    const std::size_t first = text->find_first_not_of(" \t\r\n");
    if (first != std::string::npos && (*text)[first] == '[') {
        base::Places lines;
        auto json = base::parseJson(*text, path, &lines);
        if (!json) return json.error();
        for (std::size_t i = 0; i < json->size(); ++i)
            if (auto error = reader.add((*json)[i], lines.find("/" + std::to_string(i)).line))
                return *error;
        return reader.take();
    }
    std::istringstream lines(*text);
    int number = 0;
    for (std::string line; std::getline(lines, line);) {
        ++number;
        if (line.find_first_not_of(" \t\r") == std::string::npos) continue;
        auto json = base::parseJson(line, path);
        if (!json) {
            Error error = json.error();
            error.line = number;
            return error;
        }
        if (auto error = reader.add(*json, number)) return *error;
    }
    return reader.take();
}

} // namespace maqueta::app
