// One function names the fields of a JSON object, and serves both to read and to write it.
//
// Reading leaves a value alone when its field is absent, refuses fields that nobody names, and
// keeps the first error with its place. Writing checks nothing, and works on a copy, so the
// function may assign to its value in both directions.
#pragma once

#include "base/fields.h"
#include "sim/time.h"

#include <functional>
#include <span>

namespace maqueta::document {

struct FieldName {
    enum class Presence { Usual, Brief, Required };
    FieldName(const char* called, Presence is = Presence::Usual) : name(called), presence(is) {}

    const char* name;
    Presence presence;
};
FieldName brief(const char* name); // Not written when it is empty, zero or false.
FieldName required(const char* name);

class FieldIo {
public:
    using Json = base::Json;
    using Visit = std::function<void(FieldIo&)>;

    explicit FieldIo(base::Fields& in) : in_(&in) {}
    static Json write(const Visit& fields);
    static base::Status read(const Json& json, base::Sentence place, const Visit& fields);

    bool reads() const { return in_ != nullptr; }
    const Json* given(FieldName key); // Null while writing.
    // Whether the field is in the file, or `isSet` while writing.
    bool has(const char* name, bool isSet);
    void fail(base::Sentence what);
    // `name` fills {name} in the pattern.
    void check(bool holds, const char* pattern, std::string_view name = {});
    void need(bool isThere, const char* name);
    // Writes `newest` as "format", and refuses a newer one.
    void format(int newest);

    void field(FieldName key, std::string& value);
    void field(FieldName key, std::vector<std::string>& value);
    void field(FieldName key, bool& value);
    void field(FieldName key, Json& value);
    void field(FieldName key, std::vector<Json>& value); // Writing empties the value.
    void nanoseconds(FieldName key, std::int64_t& value);
    template <class T>
    void number(FieldName key, T& value, std::int64_t least, std::int64_t most) {
        if (!in_) return put(key, value);
        value = static_cast<T>(in_->number(key.name, std::int64_t(value), least, most));
    }
    // The names stand in the order of the values.
    template <class Enum>
    void choice(FieldName key, Enum& value, std::span<const std::string_view> names) {
        value = static_cast<Enum>(chosen(key, static_cast<std::size_t>(value), names));
    }
    // Assigns what another reader has made of a field, or fails with that reader's error.
    template <class T>
    void take(base::Result<T> result, auto& value) {
        if (!result) return fail(sentenceOf(result.error()));
        value = *std::move(result);
    }

    void object(FieldName key, const Visit& fields);
    void object(FieldName key, auto& value, const auto& fields) {
        object(key, [&](FieldIo& io) { fields(io, value); });
    }
    template <class T>
    void object(FieldName key, std::optional<T>& value, const auto& fields) {
        if (has(key.name, value.has_value())) object(key, value ? *value : value.emplace(), fields);
    }
    // As object(), but an error says "note 1: to: ..." instead of "note 1, to: ...".
    void group(FieldName key, const Visit& fields);
    void list(FieldName key, auto& items, const auto& fields, std::size_t most = SIZE_MAX) {
        eachItem(key, items.size(), most, [&](FieldIo& io, std::size_t index) {
            fields(io, in_ ? items.emplace_back() : items[index]);
        });
    }

private:
    FieldIo() = default;
    void put(FieldName key, Json value);
    const Json* givenList(FieldName key);
    void readInner(const Json& json, std::string place, const Visit& fields);
    std::size_t chosen(FieldName key, std::size_t index, std::span<const std::string_view> names);
    void eachItem(FieldName key, std::size_t count, std::size_t most,
                  const std::function<void(FieldIo&, std::size_t)>& fields);

    base::Fields* in_ = nullptr;
    Json::object_t out_;
};

// Lets the pointer point to a copy of its value, or to a new one, which may then be changed.
template <class T>
T& detached(std::shared_ptr<const T>& shared) {
    const auto own = std::make_shared<T>(shared ? *shared : T());
    shared = own;
    return *own;
}

// `fields` is called as fields(FieldIo&, T&).
template <class T>
base::Json writeFields(T value, const auto& fields) {
    return FieldIo::write([&](FieldIo& io) { fields(io, value); });
}

template <class T>
base::Result<T> readFields(const base::Json& json, base::Sentence place, const auto& fields) {
    T value;
    const base::Status status =
        FieldIo::read(json, std::move(place), [&](FieldIo& io) { fields(io, value); });
    if (!status) return status.error();
    return value;
}

} // namespace maqueta::document
