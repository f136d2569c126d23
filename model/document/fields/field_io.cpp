#include "document/fields/field_io.h"

#include "base/strings.h"

namespace maqueta::document {

using base::Json;

FieldName brief(const char* name) {
    return {name, FieldName::Presence::Brief};
}

FieldName required(const char* name) {
    return {name, FieldName::Presence::Required};
}

Json FieldIo::write(const Visit& fields) {
    FieldIo io;
    fields(io);
    return std::move(io.out_);
}

base::Status FieldIo::read(const Json& json, base::Sentence place, const Visit& fields) {
    base::Fields in(json, std::move(place));
    FieldIo io(in);
    fields(io);
    in.nothingElse();
    if (const auto& error = in.error()) return *error;
    return {};
}

const Json* FieldIo::given(FieldName key) {
    const Json* value = in_ ? in_->find(key.name) : nullptr;
    need(value || key.presence != FieldName::Presence::Required, key.name);
    return value;
}

bool FieldIo::has(const char* name, bool isSet) {
    return in_ ? in_->has(name) : isSet;
}

void FieldIo::fail(base::Sentence what) {
    if (in_) in_->fail(std::move(what));
}

void FieldIo::check(bool holds, const char* pattern, std::string_view name) {
    if (!holds) fail(base::Fields::about(pattern, name));
}

void FieldIo::need(bool isThere, const char* name) {
    check(isThere, MAQUETA_TEXT("Refusals", "{name} is missing"), name);
}

void FieldIo::format(int newest) {
    int version = newest;
    number("format", version, 1, INT32_MAX);
    if (in_ && version > newest)
        in_->failWith(base::refusal(
            {MAQUETA_TEXT("Refusals", "it is of format {version}, and this program reads up to "
                                      "{most}: open it with a newer Maqueta"),
             {{"version", std::to_string(version)}, {"most", std::to_string(newest)}}}));
}

void FieldIo::field(FieldName key, std::string& value) {
    if (!in_) return put(key, value);
    if (given(key)) value = in_->text(key.name);
}

void FieldIo::field(FieldName key, std::vector<std::string>& value) {
    if (!in_) return put(key, value);
    if (given(key)) value = in_->texts(key.name);
}

void FieldIo::field(FieldName key, bool& value) {
    if (!in_) return put(key, value);
    value = in_->flag(key.name, value);
}

void FieldIo::field(FieldName key, Json& value) {
    if (!in_) return put(key, value);
    if (const Json* json = given(key)) value = *json;
}

void FieldIo::field(FieldName key, std::vector<Json>& value) {
    if (!in_) return put(key, std::exchange(value, {}));
    if (const Json* items = givenList(key)) value.assign(items->begin(), items->end());
}

void FieldIo::nanoseconds(FieldName key, std::int64_t& value) {
    number(key, value, 0, sim::longestRun.ns);
}

void FieldIo::object(FieldName key, const Visit& fields) {
    if (!in_) return put(key, write(fields));
    if (const Json* json = given(key)) readInner(*json, key.name, fields);
}

void FieldIo::group(FieldName key, const Visit& fields) {
    const Json* json = given(key);
    if (!json) return object(key, fields);
    if (const base::Status status = read(*json, base::verbatim(key.name), fields); !status)
        fail(status.error().sentence);
}

void FieldIo::put(FieldName key, Json value) {
    // Json(type) is the empty value of that type.
    if (key.presence != FieldName::Presence::Brief || value != Json(value.type()))
        out_[key.name] = std::move(value);
}

const Json* FieldIo::givenList(FieldName key) {
    const Json* items = given(key);
    if (!items || items->is_array()) return items;
    check(false, MAQUETA_TEXT("Refusals", "{name} is not a list"), key.name);
    return nullptr;
}

void FieldIo::readInner(const Json& json, std::string place, const Visit& fields) {
    const base::Status status =
        read(json, base::within(in_->place(), "{value}", std::move(place)), fields);
    if (!status) in_->failWith(status.error());
}

std::size_t FieldIo::chosen(FieldName key, std::size_t index,
                            std::span<const std::string_view> names) {
    std::string name(names[index]);
    field(key, name);
    const auto found = std::ranges::find(names, name);
    if (found != names.end()) return static_cast<std::size_t>(found - names.begin());
    fail({MAQUETA_TEXT("Refusals", "{name} is \"{given}\", and can be: {known}"),
          {{"name", key.name},
           {"given", base::excerpt(name)},
           {"known", base::joined(names, ", ")}}});
    return index;
}

void FieldIo::eachItem(FieldName key, std::size_t count, std::size_t most,
                       const std::function<void(FieldIo&, std::size_t)>& fields) {
    std::size_t index = 0;
    const Visit next = [&](FieldIo& io) { fields(io, index++); };
    if (!in_) {
        Json items = Json::array();
        while (index < count) items.push_back(write(next));
        return put(key, std::move(items));
    }
    const Json* items = givenList(key);
    if (!items) return;
    if (items->size() > most)
        return fail({MAQUETA_TEXT("Refusals", "{name} may have {most} entries at most"),
                     {{"name", key.name}, {"most", std::to_string(most)}}});
    for (const Json& item : *items)
        readInner(item, key.name + (" " + std::to_string(index + 1)), next);
}

} // namespace maqueta::document
