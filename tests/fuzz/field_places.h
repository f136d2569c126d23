// A sample of every kind, and the places of all fields that its schema has.
#pragma once

#include "api/schema/schema.h"
#include "manifest/manifest.h"
#include "test_program.h"

#include <set>

namespace maqueta::tests {

// A field, or an element of a list or a map.
struct FieldPlace {
    base::Json::json_pointer pointer;
    api::schema::Leaf leaf = api::schema::Leaf::Any;
    api::schema::Shape shape = api::schema::Shape::Plain;
};

// A struct that stands at several places of a kind is entered at one of them: at one that the
// sample has, because the object is more often valid there.
class FieldFinder {
public:
    FieldFinder(const base::Json& sample, const api::schema::Struct& type) : sample_(sample) {
        enter(type, base::Json::json_pointer());
        while (!absent_.empty()) {
            const auto [record, at] = absent_.back();
            absent_.pop_back();
            enter(*record, at);
        }
    }
    std::vector<FieldPlace> places;

private:
    void enter(const api::schema::Struct& type, const base::Json::json_pointer& at) {
        if (!entered_.insert(&type).second && !sample_.contains(at)) return;
        for (const api::schema::Field& field : type.fields) {
            base::Json::json_pointer place = at / field.name;
            places.push_back({place, field.leaf, field.shape});
            if (field.shape == api::schema::Shape::List || field.shape == api::schema::Shape::Map) {
                place /= field.shape == api::schema::Shape::List ? "0" : "cpu";
                places.push_back({place, field.leaf, api::schema::Shape::Plain});
            }
            if (field.leaf != api::schema::Leaf::Struct) continue;
            if (sample_.contains(place))
                enter(*field.record, place);
            else
                absent_.emplace_back(field.record, place);
        }
    }

    const base::Json& sample_;
    std::set<const api::schema::Struct*> entered_;
    std::vector<std::pair<const api::schema::Struct*, base::Json::json_pointer>> absent_;
};

// The name of a definition or of an APIService has to end in its group.
inline void renameSample(base::Json& sample, std::size_t number) {
    base::Json& name = sample["metadata"]["name"];
    const std::string word = "odd-" + std::to_string(number);
    if (sample["kind"] == "IPAddress") {
        name = "10.201." + std::to_string(number / 256) + '.' + std::to_string(number % 256);
        return;
    }
    if (!sample.contains("spec") || !sample["spec"].contains("group")) {
        name = word;
        return;
    }
    const auto old = name.get<std::string>();
    sample["spec"]["group"] = word + ".example";
    name = old.substr(0, old.find('.') + 1) + word + ".example";
}

inline std::vector<base::Json> everyKind() {
    auto read = manifest::readManifests(tests::sourceDir() + "/tests/data/every_kind.yaml");
    if (!read) qFatal("%s", read.error().text().c_str());
    std::vector<base::Json> samples;
    for (manifest::ManifestObject& object : *read) samples.push_back(std::move(object.json));
    return samples;
}

} // namespace maqueta::tests
