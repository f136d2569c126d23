// An offer lists what a field suggests. It is asked when the list opens, so it is never stale.
#pragma once

#include "views/editor/fields/field.h"

namespace maqueta::views::form {

// Options without a description.
Options spelled(std::initializer_list<const char*> values);

// Offers from the object's namespace.
Offer namesOf(std::string kind);
Options keysOfData(const Context& context);
Options podLabels(const Context& context);
Options servicePorts(const Context& context);
Options containerPorts(const Context& context);

// Offers from the cluster.
Options namespaces(const Context& context);
Options nodeNames(const Context& context);
Options nodeLabels(const Context& context);
Options zones(const Context& context);
Options taintKeys(const Context& context);
Options schedulers(const Context& context);

// Offers from the workload itself.
Options usualProbes(const Context& context);
Options volumeNames(const Context& context);
Options usualBudgets(const Context& context);

} // namespace maqueta::views::form
