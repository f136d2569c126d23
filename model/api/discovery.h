// Which kinds and versions the API serves, and what people are told of any other.
//
// The built-in ones are those of Kubernetes with its defaults (kind.cpp); beside the version that a
// kind is stored in, a few older ones are still served. KindInfo::isServedBy() says by which
// release.
#pragma once

#include "api/protocol.h"
#include "store/value.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::api {

// The built-in kind that the API serves in this very version, or Kind::Other.
Kind servedKind(std::string_view apiVersion, std::string_view kind);
// The apiVersions in which a built-in kind is served.
std::vector<std::string> servedVersions(Kind kind);
// Those that Kubernetes served once. Some stand in the list more than once.
std::vector<std::string_view> removedApiVersions();

// A kind that a CustomResourceDefinition brings.
struct CustomKind {
    std::string group;
    std::string kind;
    std::string plural;
    bool namespaced = true;
    std::vector<std::string> versions; // those that are served
    bool terminating = false;          // the definition is being deleted

    bool serves(std::string_view apiVersion, std::string_view name) const;
};
// What the JSON of a definition says, as it was written or as it is kept; nothing when a part that
// counts is missing, or when its names were never accepted.
std::optional<CustomKind> definedBy(const base::Json& definition);
std::optional<CustomKind> definedBy(const Object& definition);
// By the definitions in a store or in a server's picture of it.
std::optional<CustomKind> findCustomKind(const store::Table& table, std::string_view apiVersion,
                                         std::string_view kind);
// Matches by group alone, whether or not that version is served.
std::optional<CustomKind> findDefinition(const store::Table& table, std::string_view apiVersion,
                                         std::string_view kind);

// The spec of the definition that serves the kind in that version, or nullptr. Valid as long as the
// table lives.
const base::Json* findCustomSpec(const store::Table& table, std::string_view apiVersion,
                                 std::string_view kind);

// `no matches for kind "Ingress" in version "extensions/v1beta1"`, as kubectl says it, and what to
// write instead: the version that took its place, or the kind that was probably meant.
std::string noMatches(std::string_view apiVersion, std::string_view kind);
// Whether a custom resource may be called that: its keys in the store are then no built-in kind's,
// whose readers would take it for one of theirs.
bool mayBeCustom(std::string_view apiVersion, std::string_view kind);
// The refusal of a request about such a kind, or about one whose objects are questions and answers
// that nobody stores (a SubjectAccessReview). The real server says only that it could not find the
// resource; kubectl knows more, because it has asked what there is. Here the server says it at
// once.
Failure unknownKind(std::string_view apiVersion, std::string_view kind);

} // namespace maqueta::api
