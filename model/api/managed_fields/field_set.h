// A set of fields of an object, as managedFields keeps one: "f:spec" holds "f:replicas", an element
// of a list is named by its keys (structured-merge-diff/fieldpath).
#pragma once

#include "base/json.h"

#include <functional>
#include <map>
#include <string>

namespace maqueta::api::ownership {

// "f:image" is shown as ".image", `k:{"name":"c"}` as `[name="c"]`, and `v:"a"` as `[="a"]`.
std::string shownElement(const std::string& element);

class FieldSet {
public:
    // From the JSON of fieldsV1, and back.
    static FieldSet fromJson(const base::Json& json);
    base::Json toJson() const;

    bool empty() const { return !member_ && inner_.empty(); }
    // Whether the field itself belongs to the set, not only something inside it.
    bool member() const { return member_; }
    void insert() { member_ = true; }
    FieldSet& at(const std::string& element) { return inner_[element]; }
    const FieldSet* find(const std::string& element) const;
    const std::map<std::string, FieldSet>& inner() const { return inner_; }

    FieldSet with(const FieldSet& other) const;
    FieldSet without(const FieldSet& other) const;
    FieldSet sharedWith(const FieldSet& other) const;
    // Also takes out everything inside the members of `other`.
    FieldSet withoutAll(const FieldSet& other) const;

    // Calls f with the path of every member, as messages show it:
    // `.spec.containers[name="c"].image`.
    void forEachPath(const std::function<void(const std::string&)>& f) const;

    friend bool operator==(const FieldSet&, const FieldSet&) = default;

private:
    void walk(const std::string& path, const std::function<void(const std::string&)>& f) const;
    void prune();

    bool member_ = false;
    std::map<std::string, FieldSet> inner_;
};

} // namespace maqueta::api::ownership
