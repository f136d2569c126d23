#include "dump/read/collector.h"

#include "base/strings.h"
#include "dump/read/members.h"
#include "dump/read/old_versions.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace maqueta::dump::reading {
namespace {

// "Event (326), ComponentStatus (3)" names the most frequent first.
std::string tallyText(const Tally& tally) {
    std::vector<std::pair<std::string, std::size_t>> rows(tally.begin(), tally.end());
    std::stable_sort(rows.begin(), rows.end(),
                     [](const auto& a, const auto& b) { return a.second > b.second; });
    constexpr std::size_t mostRows = 12;
    std::string text;
    for (std::size_t i = 0; i < std::min(rows.size(), mostRows); ++i) {
        text.append(i == 0 ? "" : ", ").append(rows[i].first);
        if (rows[i].second > 1) text += " (" + std::to_string(rows[i].second) + ")";
    }
    if (rows.size() > mostRows) text += ", +" + std::to_string(rows.size() - mostRows);
    return text;
}

std::string_view lastNameIn(std::string_view path) {
    return path.substr(path.find_last_of("/\\") + 1);
}

std::uint64_t revisionOfObject(const Json& object) {
    return base::wholeNumber<std::uint64_t>(textAt(object, "metadata", "resourceVersion"))
        .value_or(0);
}

std::array<unsigned, 3> numbersOfVersion(std::string_view version) {
    std::array<unsigned, 3> numbers{};
    const char* at = version.data();
    const char* const end = at + version.size();
    // A "v" stands before the first number, and a dot before each other one.
    for (unsigned& number : numbers)
        if (at != end) at = std::from_chars(at + 1, end, number).ptr;
    return numbers;
}

} // namespace

ItemType typeOfItems(const Json& list) {
    const std::string kind(textAt(list, "kind"));
    if (!kind.ends_with("List")) return {};
    return {std::string(textAt(list, "apiVersion")), std::string(kind, 0, kind.size() - 4)};
}

ItemType typeOfFile(std::string_view name) {
    const std::string_view file = lastNameIn(name);
    const std::string_view folder =
        name.substr(0, std::max(name.size() - file.size(), std::size_t{1}) - 1);
    // The folder comes first, because a namespace may be called like a kind.
    for (std::string_view each : {lastNameIn(folder), file.substr(file.rfind('_') + 1)}) {
        std::string word(each.substr(0, each.find('.')));
        std::erase(word, '-');
        api::Kind kind = api::findKindByWord(word);
        if (word == "pvs" || word == "pvcs")
            kind = api::findKindByWord(word.erase(word.size() - 1));
        if (kind != api::Kind::Other)
            return {api::info(kind).apiVersion(), std::string(api::info(kind).name)};
    }
    return {};
}

void Collector::beginFile(const std::string& name) {
    out_.files.push_back(name);
    isUseful_.push_back(false);
}

void Collector::take(Json value, base::TextPlace place, const ItemType& type) {
    if (value.is_array()) {
        isUseful_.back() = isUseful_.back() || value.empty();
        for (Json& item : value) take(std::move(item), place, type);
        return;
    }
    if (!value.is_object()) return;
    const auto lacks = [&](const char* field) {
        takeFlaw(
            base::refusal({MAQUETA_TEXT("Refusals", "manifest without {name}"), {{"name", field}}},
                          out_.files.back(), place.line, place.column));
    };
    if (!textAt(value, "metadata", "name").empty()) {
        if (textAt(value, "kind").empty()) value["kind"] = type.kind;
        if (textAt(value, "apiVersion").empty() && textAt(value, "kind") == type.kind)
            value["apiVersion"] = type.apiVersion;
        if (!textAt(value, "kind").empty() && !textAt(value, "apiVersion").empty())
            takeObject(std::move(value), place);
        else if (value.contains("spec"))
            lacks(textAt(value, "kind").empty() ? "kind" : "apiVersion");
    } else if (value.contains("items")) {
        const ItemType own = typeOfItems(value);
        isUseful_.back() = true;
        take(std::move(value["items"]), place, own.kind.empty() ? type : own);
    } else if (value.contains("spec") && builtInKind(textAt(value, "apiVersion"),
                                                     textAt(value, "kind")) != api::Kind::Other) {
        lacks("metadata.name");
    } else {
        // Sonobuoy, support bundles and `kubectl version` each have their place for it.
        for (const std::string_view version :
             {textAt(value, "gitVersion"), textAt(value, "info", "gitVersion"),
              textAt(value, "serverVersion", "gitVersion")}) {
            if (!version.starts_with("v1.")) continue;
            out_.dump.version = base::excerpt(version);
            isUseful_.back() = true;
        }
    }
}

void Collector::takeObject(Json object, base::TextPlace place) {
    isUseful_.back() = true;
    const std::string version(textAt(object, "apiVersion"));
    const std::string name(textAt(object, "kind"));
    const api::Kind kind = builtInKind(version, name);
    if (kind == api::Kind::Event || (name == "ComponentStatus" && version == "v1")) {
        ++leftOut_[name];
        return;
    }
    Json& metadata = object["metadata"];
    for (const char* field : {"managedFields", "selfLink"}) metadata.erase(field);
    if (kind != api::Kind::Other && !api::info(kind).namespaced)
        metadata.erase("namespace");
    else if (kind != api::Kind::Other && textAt(metadata, "namespace").empty())
        metadata["namespace"] = "default";
    if (kind == api::Kind::Secret || kind == api::Kind::Other) secrets_ += dropSecretValues(object);
    makeServed(kind, object);
    if (textAt(object, "apiVersion") != version) ++converted_[name + " " + base::excerpt(version)];
    if (dropHiddenAddresses(kind, object)) ++hidden_;
    dropUnknownFields(kind, object, unknownFields_);
    keepOnce(kind, std::move(object), place);
}

void Collector::keepOnce(api::Kind kind, Json object, base::TextPlace place) {
    const std::string version(textAt(object, "apiVersion"));
    const std::string name(textAt(object, "metadata", "name"));
    std::string identity(version.substr(0, version.find('/') + 1));
    identity.append(textAt(object, "kind")).append(" ");
    identity.append(textAt(object, "metadata", "namespace")).append("/").append(name);
    const Reading::Source source{out_.files.size() - 1, place};
    const auto [at, isNew] = indexes_.emplace(std::move(identity), out_.sources.size());
    if (isNew) {
        out_.dump.objects.push_back(std::move(object));
        out_.sources.push_back(source);
        return;
    }
    Json& first = out_.dump.objects[at->second];
    Reading::Source& before = out_.sources[at->second];
    const bool differs = first != object;
    // Files of one cluster may overlap, and may show one object at two moments.
    const std::string uid(textAt(object, "metadata", "uid"));
    if (before.file == source.file ||
        (differs && (uid.empty() || uid != textAt(first, "metadata", "uid")))) {
        const std::string plural = kind == api::Kind::Other
                                       ? api::guessPlural(textAt(object, "kind"))
                                       : std::string(api::info(kind).plural);
        base::warn(
            out_.flaws,
            base::refusal(
                {MAQUETA_TEXT("Import", "{kinds} \"{name}\" already exists, at {place}"),
                 {{"kinds", plural},
                  {"name", name},
                  {"place", out_.files[before.file] + ":" + std::to_string(before.place.line)}}},
                out_.files.back(), place.line, place.column));
    }
    if (!differs) return;
    ++differing_;
    if (revisionOfObject(object) < revisionOfObject(first)) return;
    first = std::move(object);
    before = source;
}

void Collector::takeFlaw(base::Error flaw) {
    isUseful_.back() = true;
    std::string place = base::validUtf8(lastNameIn(flaw.file));
    if (flaw.line > 0) place += ":" + std::to_string(flaw.line);
    damaged_[place] = 1;
    base::warn(out_.flaws, std::move(flaw));
}

void Collector::addRemarks() {
    const auto list = [&](const char* pattern, const Tally& tally) {
        if (!tally.empty()) remark({pattern, {{"list", tallyText(tally)}}});
    };
    const auto count = [&](const char* pattern, std::size_t number) {
        if (number > 0) remark({pattern, {{"count", std::to_string(number)}}});
    };
    Tally useless;
    for (std::size_t i = 0; i < isUseful_.size(); ++i)
        if (!isUseful_[i]) ++useless[base::validUtf8(lastNameIn(out_.files[i]))];
    if (!damaged_.empty())
        remarkOnGap({MAQUETA_TEXT("Import", "The dump is damaged or breaks off here, so objects "
                                            "may be missing: {list}."),
                     {{"list", tallyText(damaged_)}}});
    count(MAQUETA_TEXT("Import", "{count} {count|object appears|objects appear} twice in the dump "
                                 "and {count|differs|differ}. The newer copy counts."),
          differing_);
    count(MAQUETA_TEXT("Import", "The values of {count} {count|Secret|Secrets} were dropped."),
          secrets_);
    count(MAQUETA_TEXT("Import", "The dump hides the addresses of {count} {count|object|objects}."),
          hidden_);
    list(MAQUETA_TEXT("Import", "Kubernetes 1.32 does not have these fields, so they were "
                                "dropped: {list}."),
         unknownFields_);
    list(MAQUETA_TEXT("Import", "These versions were converted to those of Kubernetes 1.32: "
                                "{list}."),
         converted_);
    list(MAQUETA_TEXT("Import", "These objects only record the past, and were left out: {list}."),
         leftOut_);
    list(MAQUETA_TEXT("Import", "These files hold no objects: {list}."), useless);
}

Reading Collector::finish() && {
    addRemarks();
    if (!out_.dump.version.empty()) return std::move(out_);
    std::string newest;
    for (const Json& object : out_.dump.objects) {
        const std::string kubelet(textAt(object, "status", "nodeInfo", "kubeletVersion"));
        if (numbersOfVersion(kubelet) > numbersOfVersion(newest)) newest = kubelet;
    }
    out_.dump.version = base::excerpt(newest);
    return std::move(out_);
}

} // namespace maqueta::dump::reading
