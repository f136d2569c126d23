// The keywords `pattern` and `format` of a schema (kube-openapi/pkg/validation/strfmt). RE2 matches
// the patterns: it has the syntax of Go's, and needs linear time.
#pragma once

#include <map>
#include <memory>
#include <string>

namespace re2 {
class RE2;
}

namespace maqueta::api::custom {

// Compiles each pattern once for as long as it lives.
class Patterns {
public:
    // Go's error message for an invalid regular expression; empty for a valid one.
    std::string whyInvalid(const std::string& pattern);
    bool isFoundIn(const std::string& pattern, const std::string& text);
    // A format that Kubernetes does not know allows every text.
    bool hasFormat(const std::string& text, std::string_view format);

private:
    const re2::RE2& compiled(const std::string& pattern);

    std::map<std::string, std::shared_ptr<const re2::RE2>> compiled_;
};

bool isKnownFormat(std::string_view format);

} // namespace maqueta::api::custom
