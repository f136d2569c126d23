#include "document/origin.h"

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

constexpr std::pair<const char*, std::vector<Sentence> Origin::*> originLists[] = {
    {"assumed", &Origin::assumed},
    {"notModelled", &Origin::notModelled},
    {"skipped", &Origin::skipped}};

} // namespace

Json originToJson(const Origin& origin) {
    Json json = {{"source", origin.source}, {"date", origin.date}, {"version", origin.version},
                 {"nodes", origin.nodes},   {"pods", origin.pods}, {"workloads", origin.workloads}};
    for (const auto& [name, list] : originLists) {
        json[name] = Json::array();
        for (const Sentence& sentence : origin.*list)
            json[name].push_back(sentenceToJson(sentence));
    }
    if (!origin.gap.empty()) json["gap"] = sentenceToJson(origin.gap);
    return json;
}

std::optional<Origin> originFromJson(const Json& json) {
    try {
        const auto patterns = std::make_shared<std::set<std::string>>();
        Origin origin{.source = json.at("source").get<std::string>(),
                      .date = json.at("date").get<std::string>(),
                      .version = json.at("version").get<std::string>(),
                      .patterns = patterns};
        for (const auto& [name, count] :
             {std::pair{"nodes", &origin.nodes}, std::pair{"pods", &origin.pods},
              std::pair{"workloads", &origin.workloads}}) {
            if (!json.at(name).is_number_integer()) return std::nullopt;
            *count = json.at(name).get<std::int64_t>();
        }
        for (const auto& [name, list] : originLists)
            for (const Json& sentence : json.at(name).get_ref<const Json::array_t&>())
                (origin.*list).push_back(sentenceFromJson(sentence, *patterns));
        if (json.contains("gap")) origin.gap = sentenceFromJson(json.at("gap"), *patterns);
        return origin;
    } catch (const Json::exception&) { // something is missing, or of another type
        return std::nullopt;
    }
}

} // namespace maqueta::document
