// Reads and writes the structs of the API, field by field as fields.h names them. Trees that are
// read were checked by schema::read(). Trees that are written have no empty members;
// schema::addEmpty() adds those that people see.
#pragma once

#include "api/codec/special.h"
#include "api/fields.h"
#include "api/schema/times.h"
#include "api/schema/tree.h"
#include "base/check.h"

#include <map>
#include <optional>
#include <vector>

namespace maqueta::api::codec {

// The kind's own fields, without metadata and without the `rest`.
Json ownToJson(const Object& object);
// Everything but metadata, as Kept objects hold it.
base::JsonRef contentOf(const Object& object);
// The inverse of contentOf(), for kinds that have a struct.
ObjectRef objectWith(Kind kind, const ObjectMeta& meta, const base::JsonRef& content);
base::Ref<Object> objectOf(Kind kind, const Json& tree); // without metadata

template <class T>
Json structToJson(const T& value);
template <class T>
void readStruct(const Json& tree, T& out);

// The inner object or field that the path names; null when it is not there.
const Json& follow(const Json& tree, std::string_view path);
Json& make(Json& tree, std::string_view path);

// --- writing

inline Json treeOf(const Text& text) {
    return text.view();
}
inline Json treeOf(sim::Time time) {
    return sim::rfc3339(time);
}
inline Json treeOf(sim::MaybeTime time) {
    return time ? treeOf(*time) : Json();
}
inline Json treeOf(base::MaybeNumber number) {
    return number ? Json(*number) : Json();
}
inline Json treeOf(const base::JsonRef& shared) {
    return shared ? shared->value : Json();
}
Json treeOf(const StringMap& map);
Json treeOf(const ResourceList& amounts);
Json treeOf(const std::map<Text, sim::Time>& times);
template <class T>
Json treeOf(const std::vector<T>& all);
template <class T>
Json treeOf(const sim::Cow<T>& shared);
template <class T>
Json treeOf(const std::optional<T>& value);
template <class T>
Json treeOf(const T& value) {
    if constexpr (std::is_arithmetic_v<T>)
        return value;
    else if constexpr (requires { toJson(value); })
        return toJson(value);
    else
        return structToJson(value);
}
template <class T>
Json treeOf(const std::vector<T>& all) {
    Json list = Json::array();
    for (const T& one : all) list.push_back(treeOf(one));
    return list;
}
template <class T>
Json treeOf(const sim::Cow<T>& shared) {
    return treeOf(*shared);
}
template <class T>
Json treeOf(const std::optional<T>& value) {
    return value ? treeOf(*value) : Json();
}

// Whether Go's omitempty leaves the value out. An optional one is left out only when it is absent.
template <class T>
constexpr bool mayBeAbsent = false;
template <class T>
inline constexpr bool mayBeAbsent<std::optional<T>> = true;
template <>
inline constexpr bool mayBeAbsent<sim::MaybeTime> = true;
template <>
inline constexpr bool mayBeAbsent<base::MaybeNumber> = true;
template <>
inline constexpr bool mayBeAbsent<sim::Time> = true;
template <>
inline constexpr bool mayBeAbsent<base::JsonRef> = true;
bool isZero(const Json& value);
// For enumerations whose field is hidden: special.cpp writes them.
template <class T>
constexpr bool isHidden = std::is_enum_v<T> && !requires(const T& value) {
    toJson(value);
};

class TreeWriter {
public:
    explicit TreeWriter(Json& tree) : tree_(tree) {}

    template <class T>
    void operator()(FieldName name, const T& value) {
        using Form = FieldName::Form;
        if constexpr (!isHidden<T>) {
            if (!name.path) return;
            Json json = treeOf(value);
            const bool empty = mayBeAbsent<T> ? json.is_null() : isZero(json);
            if (empty && name.form != Form::Always) return;
            if constexpr (std::is_same_v<T, sim::MaybeTime>)
                if (name.form == Form::Micro) json = schema::rfc3339Micro(*value);
            if (name.form == Form::Wrapped)
                for (Json& one : json) one = Json::object({{"name", std::move(one)}});
            make(tree_, name.path) = std::move(json);
        }
    }
    void flags(FieldName first, bool one, FieldName second, bool other) {
        (*this)(first, one);
        (*this)(second, other);
    }
    void rest(const char* path, const base::JsonRef& rest) {
        if (rest) rests_.emplace_back(path, rest);
    }
    void addRests() {
        for (const auto& [path, rest] : rests_) addRest(*path ? make(tree_, path) : tree_, rest);
    }

private:
    Json& tree_;
    std::vector<std::pair<const char*, base::JsonRef>> rests_;
};

template <class T>
Json structToJson(const T& value) {
    Json tree = Json::object();
    TreeWriter out(tree);
    fields(out, const_cast<T&>(value)); // a TreeWriter only looks
    writeMore(value, tree);
    out.addRests();
    return tree;
}

// --- reading; what cannot be read leaves the value as it was

inline void readInto(const Json& json, Text& out) {
    if (json.is_string()) out = json.get_ref<const std::string&>();
}
inline void readInto(const Json& json, bool& out) {
    out = json.is_boolean() && json.get<bool>();
}
void readInto(const Json& json, sim::Time& out);
void readInto(const Json& json, base::Quantity& out);
void readInto(const Json& json, StringMap& out);
void readInto(const Json& json, ResourceList& out);
void readInto(const Json& json, std::map<Text, sim::Time>& out);
inline void readInto(const Json& json, base::JsonRef& out) {
    out = base::shareJson(json);
}
inline void readInto(const Json& json, sim::MaybeTime& out) {
    sim::Time time;
    if (json.is_string() && sim::parseRfc3339(json.get_ref<const std::string&>(), time)) out = time;
}
inline void readInto(const Json& json, base::MaybeNumber& out) {
    if (json.is_number_integer()) out = json.get<std::int64_t>();
}
template <class T>
void readInto(const Json& json, std::vector<T>& out);
template <class T>
void readInto(const Json& json, sim::Cow<T>& out);
template <class T>
void readInto(const Json& json, std::optional<T>& out);
template <class T>
void readInto(const Json& json, T& out) {
    if constexpr (std::is_integral_v<T>) {
        if (json.is_number_integer()) out = static_cast<T>(json.get<std::int64_t>());
    } else if constexpr (requires { read(json, out); }) {
        read(json, out);
    } else {
        readStruct(json, out);
    }
}
template <class T>
void readInto(const Json& json, std::vector<T>& out) {
    if (!json.is_array()) return;
    for (const Json& one : json) readInto(one, out.emplace_back());
}
template <class T>
void readInto(const Json& json, sim::Cow<T>& out) {
    if (json.is_array() && json.empty()) return; // all empty lists are one
    T value;
    readInto(json, value);
    out = sim::Cow<T>(std::move(value));
}
template <class T>
void readInto(const Json& json, std::optional<T>& out) {
    if constexpr (std::is_integral_v<T>) {
        if (!json.is_number_integer()) return;
    } else if constexpr (requires(T & value) { read(json, value); }) {
        T value;
        if (read(json, value)) out = std::move(value);
        return;
    } else if constexpr (std::is_same_v<T, sim::Time>) {
        sim::MaybeTime time;
        readInto(json, time);
        out = time;
        return;
    }
    readInto(json, out.emplace());
}

class TreeReader {
public:
    explicit TreeReader(const Json& tree) : tree_(tree) {}

    template <class T>
    void operator()(FieldName name, T& value) {
        if constexpr (!isHidden<T>) {
            if (!name.path) return;
            const Json& json = follow(tree_, name.path);
            if (json.is_null()) return;
            if constexpr (std::is_same_v<T, std::vector<Text>>)
                if (name.form == FieldName::Form::Wrapped) {
                    for (const Json& one : json) value.push_back(textAt(one, "name"));
                    return;
                }
            readInto(json, value);
        }
    }
    void flags(FieldName first, bool& one, FieldName second, bool& other) {
        (*this)(first, one);
        (*this)(second, other);
    }
    void rest(const char* path, base::JsonRef& rest) { rests_.emplace_back(path, &rest); }
    const std::vector<std::pair<const char*, base::JsonRef*>>& rests() const { return rests_; }

private:
    const Json& tree_;
    std::vector<std::pair<const char*, base::JsonRef*>> rests_;
};

template <class T>
void readStruct(const Json& tree, T& out) {
    if (!tree.is_object()) return;
    TreeReader in(tree);
    fields(in, out);
    readMore(tree, out);
    // Only a struct that keeps a rest has to be writable, too.
    if constexpr (requires { out.rest; }) {
        if (in.rests().empty()) return;
        Json known = structToJson(out);
        adjustKnown(out, tree, known);
        for (const auto& [path, rest] : in.rests()) {
            const Json& whole = *path ? follow(tree, path) : tree;
            const Json& typed = *path ? follow(known, path) : known;
            *rest = restOf(whole, typed.is_null() ? Json::object() : typed);
        }
    } else {
        MAQUETA_CHECK(in.rests().empty());
    }
}

// Reads a shared tree as a T the first time, and later returns the same struct. The reference is
// valid as long as the tree lives. An absent tree gives a T with its defaults.
template <class T>
const T& readCached(const base::JsonRef& tree) {
    if (!tree) {
        thread_local const T defaults{};
        return defaults;
    }
    return tree.memo<T>([&](T& value) { readStruct(tree->value, value); });
}

} // namespace maqueta::api::codec
