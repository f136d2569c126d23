// The values of a save point. One function names the fields of a struct, and serves both to read
// and to write it; writing works on a copy. Reading ignores unknown fields, and throws Damaged or a
// Json::exception at one that is missing or invalid.
#pragma once

#include "base/json.h"
#include "base/text.h"
#include "sim/time.h"

#include <algorithm>
#include <limits>

namespace maqueta::document {

// Has no details, because nobody could repair a save point by hand.
struct Damaged {};

// A place in the JSON that is being read or written. A key is a field's name or an index in a list.
class SavedIo {
public:
    using Json = base::Json;

    SavedIo(const Json& in, std::string_view& contents) : in_(&in), unread_(&contents) {}
    SavedIo(Json& out, std::string& contents) : out_(&out), written_(&contents) {}

    bool reads() const { return in_ != nullptr; }
    void expect(bool holds) const {
        if (in_ && !holds) throw Damaged();
    }
    // Whether the file has the value, or `isSet` while writing.
    bool has(const char* name, bool isSet = true) const {
        return in_ ? in_->contains(name) : isSet;
    }
    bool has(int index) const { return !in_ || index < std::ssize(*in_); }
    bool isNotNull(bool isSet) const { return in_ ? !in_->is_null() : isSet; }

    SavedIo operator[](const char* name) const { return at(name); }
    SavedIo operator[](int index) const { return at(static_cast<std::size_t>(index)); }
    void field(auto key, auto& item, const auto&... how) const { (*this)[key].value(item, how...); }

    // Whatever the JSON library converts by itself.
    template <class T>
    void plain(T& item) const {
        if (in_)
            item = in_->get<T>();
        else
            *out_ = item;
    }
    void value(bool& flag) const { plain(flag); }
    void value(std::string& text) const { plain(text); }
    void value(base::Text& text) const {
        std::string bytes = text.str();
        plain(bytes);
        if (in_) text = bytes;
    }
    template <std::integral T>
    void value(T& number, std::int64_t least = std::numeric_limits<T>::min(),
               std::int64_t most = std::min<std::uint64_t>(std::numeric_limits<T>::max(),
                                                           INT64_MAX)) const {
        expect(in_ && in_->is_number_integer() && in_->get<std::int64_t>() >= least &&
               in_->get<std::int64_t>() <= most);
        plain(number);
    }
    void value(sim::Time& time) const { value(time.ns, 0); }
    void value(sim::Duration& length) const { value(length.ns, 0, sim::longestRun.ns); }
    // The names stand in the order of the values.
    template <class Enum>
    void named(Enum& item, const auto& names,
               std::optional<std::type_identity_t<Enum>> ifUnknown = {}) const {
        std::string name(names.at(static_cast<std::size_t>(item)));
        plain(name);
        const auto found = std::ranges::find(names, name);
        expect(found != names.end() || ifUnknown);
        item = found == names.end() && ifUnknown ? *ifUnknown
                                                 : static_cast<Enum>(found - names.begin());
    }
    // The contents of files and logs lie behind the JSON, which only has their sizes. So they must
    // be named in the same order in every version.
    void content(std::string& bytes) const {
        std::size_t size = bytes.size();
        value(size);
        if (!in_) {
            *written_ += bytes;
            return;
        }
        expect(size <= unread_->size());
        bytes = unread_->substr(0, size);
        unread_->remove_prefix(size);
    }

    // Calls fields(SavedIo, T&) for each item of a list. Reading first adds the item.
    template <class T>
    void list(std::vector<T>& items, const auto& fields) const {
        if (!in_) *out_ = Json::array();
        expect(in_ && in_->is_array());
        for (std::size_t i = 0; i < (in_ ? in_->size() : items.size()); ++i)
            fields(at(i), in_ ? items.emplace_back() : items[i]);
    }
    // Calls fields(SavedIo, Key&, Value&) for each entry. Reading leaves it to `fields` to add it.
    template <class Key, class Value>
    void entries(const auto& map, const auto& fields) const {
        std::vector<std::pair<Key, Value>> all;
        for (const auto& [key, item] : map) all.emplace_back(key, item);
        list(all, [&](SavedIo io, auto& entry) { fields(io, entry.first, entry.second); });
    }
    // A value with a JSON form of its own. `read` returns a Result.
    void converted(auto& item, const auto& write, const auto& read) const {
        if (!in_) {
            *out_ = write(item);
            return;
        }
        auto result = read(*in_);
        expect(result.ok());
        item = *std::move(result);
    }

private:
    SavedIo at(auto key) const {
        return in_ ? SavedIo(in_->at(key), *unread_) : SavedIo((*out_)[key], *written_);
    }

    const Json* in_ = nullptr;
    std::string_view* unread_ = nullptr;
    Json* out_ = nullptr;
    std::string* written_ = nullptr;
};

// Calls fields(SavedIo, T&). Returns nothing when the JSON is damaged.
template <class T>
std::optional<T> readSaved(const base::Json& json, std::string_view contents, const auto& fields) {
    try {
        T value;
        fields(SavedIo(json, contents), value);
        return value;
    } catch (const base::Json::exception&) { // something is missing, or of another type
        return std::nullopt;
    } catch (const Damaged&) {
        return std::nullopt;
    }
}

} // namespace maqueta::document
