#include "api/patching/patch.h"

#include "api/codec/parts.h"
#include "api/registry/limits.h"
#include "base/strings.h"

#include <optional>

namespace maqueta::api {
namespace {

using base::Json;
using codec::at;

Failure rejected() {
    return {422, "Invalid", "the server rejected our request due to an error in our request",
            base::shareJson(Json::object())};
}

// "/a~1b/0" -> "a/b", "0" (RFC 6901).
std::optional<std::vector<std::string>> tokensOf(const Json& pointer) {
    if (!pointer.is_string()) return std::nullopt;
    const auto& text = pointer.get_ref<const std::string&>();
    std::vector<std::string> tokens;
    if (text.empty()) return tokens;
    if (text.front() != '/') return std::nullopt;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] == '/') {
            tokens.emplace_back();
        } else if (text[i] == '~' && i + 1 < text.size() &&
                   (text[i + 1] == '0' || text[i + 1] == '1')) {
            tokens.back() += text[++i] == '0' ? '~' : '/';
        } else {
            tokens.back() += text[i];
        }
    }
    return tokens;
}

// `behind` also allows the place behind the last element. A negative index counts from the end.
std::optional<std::size_t> indexIn(const Json& list, const std::string& token, bool behind) {
    if (behind && token == "-") return list.size();
    const auto places = static_cast<std::int64_t>(list.size()) + (behind ? 1 : 0);
    const std::int64_t index = base::wholeNumber(token).value_or(places);
    if (index >= places || index < -places) return std::nullopt;
    return static_cast<std::size_t>(index < 0 ? index + places : index);
}

class JsonPatcher {
public:
    explicit JsonPatcher(Json document) : document_(std::move(document)) {}

    bool apply(const Json& operation) {
        const Text op = codec::textAt(operation, "op");
        const auto path = tokensOf(at(operation, "path"));
        if (!path) return false;
        if (op == "remove") return remove(*path);
        if (op == "add" || op == "replace") {
            const Json& value = at(operation, "value");
            if (!fits(*path, value) || (op == "add" && path->empty())) return false;
            return op == "add" ? add(*path, value) : replace(*path, value);
        }
        if (op == "test") return test(*path, at(operation, "value"));
        const auto from = tokensOf(at(operation, "from"));
        if (!from || (op != "move" && op != "copy")) return false;
        Json* source = find(*from, from->size());
        if (!source) return op == "copy" && isAbsentMember(*from) && add(*path, nullptr);
        const bool mayGrow = op == "copy" || path->size() > from->size();
        if (mayGrow && !fits(*path, *source)) return false;
        if (op == "copy") return add(*path, *source);
        Json value = std::move(*source);
        return remove(*from) && add(*path, std::move(value));
    }
    Json take() { return std::move(document_); }

private:
    using Tokens = std::vector<std::string>;

    // Each copy can double the document in size and in depth, so every step is measured
    // (evanphx/json-patch, AccumulatedCopySizeLimit).
    bool fits(const Tokens& path, const Json& value) {
        const base::JsonSize size = base::sizeOf(value);
        added_ += size.bytes;
        return added_ <= mostObjectBytes &&
               path.size() + static_cast<std::size_t>(size.depth) <= base::maxJsonDepth;
    }
    // The value under the first `depth` tokens.
    Json* find(const Tokens& tokens, std::size_t depth) {
        Json* value = &document_;
        for (std::size_t i = 0; i < depth; ++i) {
            if (value->is_object()) {
                const auto member = value->find(tokens[i]);
                if (member == value->end()) return nullptr;
                value = &*member;
            } else if (value->is_array()) {
                const auto index = indexIn(*value, tokens[i], false);
                if (!index) return nullptr;
                value = &(*value)[*index];
            } else {
                return nullptr;
            }
        }
        return value;
    }
    bool add(const Tokens& path, Json value) {
        if (path.empty()) {
            document_ = std::move(value);
            return true;
        }
        Json* parent = find(path, path.size() - 1);
        if (!parent) return false;
        if (parent->is_object()) {
            (*parent)[path.back()] = std::move(value);
            return true;
        }
        if (!parent->is_array()) return false;
        const auto index = indexIn(*parent, path.back(), true);
        if (!index) return false;
        parent->insert(parent->begin() + static_cast<std::ptrdiff_t>(*index), std::move(value));
        return true;
    }
    bool remove(const Tokens& path) {
        if (path.empty()) return false;
        Json* parent = find(path, path.size() - 1);
        if (!parent) return false;
        if (parent->is_object()) return parent->erase(path.back()) > 0;
        if (!parent->is_array()) return false;
        const auto index = indexIn(*parent, path.back(), false);
        if (!index) return false;
        parent->erase(*index);
        return true;
    }
    bool replace(const Tokens& path, const Json& value) {
        if (path.empty()) return add(path, value);
        Json* parent = find(path, path.size() - 1);
        if (!parent) return false;
        if (!parent->is_array()) return add(path, value);
        const auto index = indexIn(*parent, path.back(), false);
        if (index) (*parent)[*index] = value;
        return index.has_value();
    }
    bool test(const Tokens& path, const Json& value) {
        const Json* found = find(path, path.size());
        return found ? *found == value : value.is_null() && isAbsentMember(path);
    }
    // A member that an existing object lacks reads as null.
    bool isAbsentMember(const Tokens& path) {
        const Json* parent = find(path, path.size() - 1);
        return parent && parent->is_object();
    }

    Json document_;
    std::size_t added_ = 0; // bytes
};

} // namespace

Patched applyJsonPatch(const Json& target, const Json& operations) {
    // apiserver/pkg/endpoints/handlers/patch.go, maxJSONPatchOperations
    constexpr std::size_t mostOperations = 10'000;
    if (operations.size() > mostOperations)
        return Failure{413,
                       "RequestEntityTooLarge",
                       "Request entity too large: The allowed maximum operations in a JSON patch "
                       "is 10000, got " +
                           std::to_string(operations.size()),
                       {}};
    JsonPatcher patcher(target);
    for (const Json& operation : operations)
        if (!patcher.apply(operation)) return rejected();
    return patcher.take();
}

Json applyMergePatch(Json target, const Json& patch) {
    target.merge_patch(patch);
    return target;
}

} // namespace maqueta::api
