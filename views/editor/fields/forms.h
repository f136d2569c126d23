// The pages and fields of each kind. They are not generated from the schema, which knows neither
// which fields a beginner needs nor what to call them.
#pragma once

#include "views/editor/fields/field.h"

namespace maqueta::views::form {

// Every kind has at least one page. `container` is the path of the chosen container.
std::vector<Page> pagesOf(const application::ObjectId& id, const std::string& container);

// Returns whether the kind is a pod or makes pods.
bool hasPods(const application::ObjectId& id);
// Returns the path of the template of its pods. That of a pod is empty.
std::string podPath(const application::ObjectId& id);

// Returns the action that turns `before` into `after`.
cluster::EditObjects actFor(const Json& before, const Json& after);

// Shared by the tables.
std::vector<Page> workloadPages(const application::ObjectId& id, const std::string& container);
Page placementPage(const std::string& pod);
std::vector<Page> servicePages();
std::vector<Page> ingressPages();
std::vector<Page> gatewayPages();
std::vector<Page> routePages();
std::vector<Page> policyPages();
// A page with the labels, `more`, the annotations and the object's facts.
Page detailsPage(std::vector<Field> more = {});
Field nodeTerms(std::string path, QString label, QString help);
Options protocols();
Options taintEffects();

} // namespace maqueta::views::form
