// JSON (RFC 8259) as the program keeps and reads it: nlohmann's type under one name, a shared
// immutable tree for objects to keep, and the one reader.
#pragma once

#include "base/places.h"
#include "base/ref.h"
#include "base/result.h"

#include <nlohmann/json.hpp>

#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::base {

// Maps are ordered by key.
using Json = nlohmann::json;

struct JsonParts;

struct JsonBox : RefCounted {
    explicit JsonBox(Json v) : value(std::move(v)) {}
    const Json value;

private:
    friend class JsonRef;
    struct Memo {
        virtual ~Memo() = default;
        const void* type = nullptr;
        std::unique_ptr<Memo> next;
    };
    std::shared_ptr<const JsonParts> parts_; // A joined tree has these instead of a value.
    mutable std::uint64_t digest_ = 0;
    mutable std::unique_ptr<Memo> memos_;
};

// An immutable tree, shared by copies of the object that holds it. An empty JsonRef means "absent".
//
// A tree may be joined from other trees, which it shares. It is written out when somebody first
// reads it, so a long list that changes often costs a pointer for each item until then.
class JsonRef {
public:
    JsonRef() = default;
    JsonRef(std::nullptr_t) {}
    explicit JsonRef(const JsonBox* box) : box_(box) {}
    static JsonRef joinList(std::vector<JsonRef> items);
    static JsonRef joinMap(const std::map<std::string, JsonRef>& members);

    const JsonBox* get() const { return box_ && box_->parts_ ? writtenOut() : box_.get(); }
    const JsonBox* operator->() const { return get(); }
    const JsonBox& operator*() const { return *get(); }
    explicit operator bool() const { return static_cast<bool>(box_); }
    friend bool operator==(const JsonRef&, const JsonRef&) = default;

    // These two do not write a joined tree out. digest() gives what digestOf() gives for the tree,
    // and 0 when the tree is absent.
    bool contains(std::string_view name) const;
    std::uint64_t digest() const { return !box_ ? 0 : box_->digest_ ? box_->digest_ : digested(); }

    // The tree never changes, so a T that was read from it stays valid, and is kept with it.
    // `read(T&)` is called only the first time. The tree must be there.
    template <class T, class F>
    const T& memo(F&& read) const {
        for (const JsonBox::Memo* each = box_->memos_.get(); each; each = each->next.get())
            if (each->type == &memoType<T>) return static_cast<const MemoOf<T>*>(each)->value;
        auto entry = std::make_unique<MemoOf<T>>();
        T& value = entry->value;
        read(value);
        entry->type = &memoType<T>;
        entry->next = std::move(box_->memos_);
        box_->memos_ = std::move(entry);
        return value;
    }

private:
    template <class T>
    struct MemoOf final : JsonBox::Memo {
        T value;
    };
    template <class T>
    static inline char memoType = 0; // Its address tells a T from other structs.

    static JsonRef joined(JsonParts parts);
    Json copyOfTree() const;
    const JsonBox* writtenOut() const;
    std::uint64_t digested() const;

    Ref<const JsonBox> box_;
};
inline JsonRef shareJson(Json value) {
    return JsonRef(new JsonBox(std::move(value)));
}

// Equal trees have equal digests, in every run.
std::uint64_t digestOf(const Json& tree);

// No tree that the program reads is deeper, so that every walk over one may recurse.
constexpr int maxJsonDepth = 200;
// A saved file puts its own levels around what people gave, and patches can nest an object further.
// Walks over a tree of this depth still fit on the stack.
constexpr int maxSavedJsonDepth = 2000;

// Reads exactly one JSON value. Stricter than many readers: keys that stand twice in one object are
// refused, and so is what is not UTF-8. Whole numbers that fit 64 bits stay whole, others become
// doubles. Errors carry `file`, line and column; `lines`, when given, is filled on success.
Result<Json> parseJson(std::string_view text, const std::string& file, Places* lines = nullptr);
// The same for what this program wrote itself, which may have maxSavedJsonDepth levels.
Result<Json> parseSavedJson(std::string_view text, const std::string& file);

// Why a text cannot be read in any format: nothing in it, a binary file, not UTF-8.
Status checkText(std::string_view text, const std::string& file);

// Writes a tree on one line. Where a message quotes bytes that are not UTF-8, Json::dump() throws;
// this writes U+FFFD.
std::string jsonText(const Json& tree);

// Measures a tree: about how long its text is, and how many lists and maps lie inside each other.
struct JsonSize {
    std::size_t bytes = 0;
    int depth = 0;
};
JsonSize sizeOf(const Json& tree);

// For messages: at most 40 characters of a text, then an ellipsis.
std::string excerpt(std::string_view text);
// The refusal of what is nested too deeply.
Sentence tooDeep(int most = maxJsonDepth);

} // namespace maqueta::base
