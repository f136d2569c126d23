// The registry's entry points for each write of a definition or of a custom object
// (apiextensions-apiserver/pkg/apiserver/customresource_handler.go and pkg/registry).
#pragma once

#include "api/custom/keywords.h"
#include "api/registry/registry.h"

#include <optional>

namespace maqueta::api::custom {

// Puts into the context what the definitions in a table say about a kind in that version.
void describeKind(RequestContext& context, const store::Table& table, std::string_view apiVersion,
                  std::string_view kind);

// Prunes a body and fills in its defaults; the pruned paths are added to `unknown`. Only what a
// real client writes is pruned: files and scripts keep undeclared fields, because saved simulations
// rely on that.
std::optional<Failure> decode(const RequestContext& context, codec::Body& body,
                              std::vector<std::string>& unknown);
// Resets and carries over, after the registry has done so as for every kind. `before` is null for a
// new object.
void prepare(const RequestContext& context, Object& now, const Object* before, Subresource sub);
// Returns nothing for an object of another kind, which gets the usual validation.
std::optional<FieldErrors> validate(const RequestContext& context, const Object& now,
                                    const Object* before, Subresource sub);

} // namespace maqueta::api::custom
