// The objects of a cluster during import. They are not shared yet, so the steps (steps.h) edit them
// in place.
#pragma once

#include "api/view/workloads.h"
#include "document/origin.h"

#include <functional>
#include <map>
#include <set>

namespace maqueta::dump {

class Objects {
public:
    // Replaces an object with the same key.
    api::Object& put(const api::Object& object);
    void erase(const api::Object& object) { byKey_.erase(object.key()); }
    // Makes up an object that the dump lacks. `content` is its JSON without kind and names.
    api::Object& standIn(api::Kind kind, const base::Text& ns, const base::Text& name,
                         base::Json content, sim::Time made = {});

    // Returns nullptr when there is none.
    api::Object* find(api::Kind kind, std::string_view ns, std::string_view name) const;
    bool hasAny(api::Kind kind, std::string_view ns = {}) const;
    // Both overloads return the objects in key order.
    std::vector<api::Object*> all(api::Kind kind) const;
    template <class T>
    std::vector<T*> all() const {
        std::vector<T*> typed;
        for (api::Object* object : all(T::kindOf)) typed.push_back(static_cast<T*>(object));
        return typed;
    }
    const std::map<base::Text, base::Ref<api::Object>>& byKey() const { return byKey_; }

private:
    std::map<base::Text, base::Ref<api::Object>> byKey_;
};

// The same key and attempt always give the same uid.
base::Text uidFor(const base::Text& key, std::uint64_t attempt = 0);
// For kinds that are stored as JSON. An edit invalidates earlier references into the object.
const base::Json& contentAt(const api::Object& object, std::string_view path);
void editContent(api::Object& object, const std::function<void(base::Json&)>& edit);

// "shop/web"
std::string qualifiedName(const api::Object& object);
// Adds a sentence with the fields {count} and {names}, unless there is nothing to report. The first
// overload lists a few names, the second a count for each kind.
void tellOf(std::vector<base::Sentence>& list, const char* pattern,
            const std::set<std::string>& names);
void tellOf(std::vector<base::Sentence>& list, const char* pattern,
            const std::map<std::string, std::size_t>& kinds);

} // namespace maqueta::dump
