// Collects what is wrong with an object, with the words that Kubernetes has for it
// (apimachinery/pkg/util/validation/field, pkg/apis/core/validation/validation.go).
#pragma once

#include "api/meta.h"
#include "api/selectors/selector.h"
#include "api/validation/field_error.h"
#include "api/validation/name_rules.h"
#include "api/version.h"
#include "base/json.h"

#include <initializer_list>
#include <string>
#include <string_view>

namespace maqueta::api::validation {

using base::Json;

// "spec", "spec.ports[0]", "limits[cpu]".
class Path {
public:
    Path(const char* text) : text_(text) {}
    explicit Path(std::string text) : text_(std::move(text)) {}
    Path child(std::string_view name) const {
        std::string text;
        text.reserve(text_.size() + name.size() + 1);
        text.append(text_).append(text_.empty() ? "" : ".").append(name);
        return Path(std::move(text));
    }
    Path index(std::size_t i) const { return Path(text_ + "[" + std::to_string(i) + "]"); }
    Path key(std::string_view name) const {
        return Path(std::string(text_ + "[").append(name).append("]"));
    }
    const std::string& text() const { return text_; }

private:
    std::string text_;
};

class Checks {
public:
    explicit Checks(Version version = oldestVersion) : version_(version) {}
    bool has(Feature feature) const { return version_.has(feature); }

    void required(const Path& path, std::string_view detail = {});
    void invalid(const Path& path, BadValue value, std::string_view detail);
    void invalidText(const Path& path, std::string_view value, std::string_view detail) {
        invalid(path, goQuoted(value), detail);
    }
    void invalidNumber(const Path& path, std::int64_t value, std::string_view detail) {
        invalid(path, std::to_string(value), detail);
    }
    // One error for each complaint.
    void invalidText(const Path& path, std::string_view value, const Complaints& complaints);
    void notSupported(const Path& path, BadValue value,
                      const std::vector<std::string_view>& supported);
    void forbidden(const Path& path, std::string_view detail);
    void duplicate(const Path& path, BadValue value, std::string_view detail = {});
    void tooLong(const Path& path, std::size_t limit);
    void tooMany(const Path& path, std::size_t count, std::size_t limit);
    void add(FieldErrors more);

    void notNegative(const Path& path, std::int64_t value);
    void immutable(const Path& path, BadValue value) {
        invalid(path, std::move(value), "field is immutable");
    }

    bool any() const { return !errors_.empty(); }
    std::size_t count() const { return errors_.size(); }
    FieldErrors take() { return std::move(errors_); }

private:
    Version version_;
    FieldErrors errors_;
};

constexpr std::string_view notNegativeDetail = "must be greater than or equal to 0";
constexpr std::string_view notPositiveDetail = "must be greater than zero";

// From RFC 3339 to "2026-01-01 00:00:00 +0000 UTC".
std::string goTime(std::string text);

// Metadata (apimachinery/pkg/api/validation/objectmeta.go).
void checkMeta(Checks& checks, Kind kind, const ObjectMeta& meta);
void checkMetaUpdate(Checks& checks, const ObjectMeta& before, const ObjectMeta& now);
// Every update gets these checks before those of its kind (apiserver/pkg/registry/rest/update.go).
void checkCommonMeta(Checks& checks, const ObjectMeta& before, const ObjectMeta& now);
// This is checkMetaUpdate() as the strategy of a built-in kind asks it.
void checkOwnMetaUpdate(Checks& checks, Kind kind, const ObjectMeta& before, const ObjectMeta& now);
void checkLabels(Checks& checks, const Path& path, const StringMap& labels);
void checkAnnotations(Checks& checks, const Path& path, const StringMap& annotations);
void checkFinalizerName(Checks& checks, const Path& path, std::string_view name);

} // namespace maqueta::api::validation
