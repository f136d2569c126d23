#include "document/origin.h"

#include "document/save_point/saved_values.h"

namespace maqueta::document {
namespace {

using base::Json;
using base::Sentence;

// The English pattern is saved apart from its fields, because it is the key of its translations.
Json sentenceToJson(const Sentence& sentence) {
    Json json = {{"says", sentence.pattern}};
    for (const auto& [name, value] : sentence.fields) json["with"][name] = value;
    for (const auto& [name, part] : sentence.parts) json["with"][name] = sentenceToJson(part);
    return json;
}

Sentence sentenceFromJson(const Json& json, std::set<std::string>& patterns) {
    Sentence sentence{patterns.insert(json.at("says").get<std::string>()).first->c_str()};
    if (!json.contains("with")) return sentence;
    for (const auto& [name, value] : json.at("with").get_ref<const Json::object_t&>()) {
        if (value.is_string())
            sentence.fields.emplace_back(name, value.get<std::string>());
        else
            sentence.parts.push_back({name, sentenceFromJson(value, patterns)});
    }
    return sentence;
}

void originFields(SavedIo io, Origin& origin) {
    const auto patterns = std::make_shared<std::set<std::string>>();
    const auto sentenceFields = [&](SavedIo item, Sentence& sentence) {
        item.converted(sentence, sentenceToJson, [&](const Json& json) {
            return base::Result(sentenceFromJson(json, *patterns));
        });
    };
    io.field("source", origin.source);
    io.field("date", origin.date);
    io.field("version", origin.version);
    io.field("nodes", origin.nodes);
    io.field("pods", origin.pods);
    io.field("workloads", origin.workloads);
    io["assumed"].list(origin.assumed, sentenceFields);
    io["notModelled"].list(origin.notModelled, sentenceFields);
    io["skipped"].list(origin.skipped, sentenceFields);
    if (io.has("gap", !origin.gap.empty())) sentenceFields(io["gap"], origin.gap);
    origin.patterns = patterns;
}

} // namespace

Json originToJson(const Origin& origin) {
    Origin copy = origin;
    Json json;
    std::string noContents;
    originFields({json, noContents}, copy);
    return json;
}

std::optional<Origin> originFromJson(const Json& json) {
    return readSaved<Origin>(json, {}, originFields);
}

} // namespace maqueta::document
