#include "api/authorization/rules.h"

#include "api/codec/typed.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api::authorization {
namespace {

using Texts = std::vector<Text>;

bool listsOrAll(const Texts& all, const Text& wanted) {
    return std::any_of(all.begin(), all.end(),
                       [&](const Text& one) { return one == "*" || one == wanted; });
}

bool coversUrl(const Texts& urls, std::string_view path) {
    return std::any_of(urls.begin(), urls.end(), [&](std::string_view one) {
        return one == path || (one.ends_with('*') &&
                               path.starts_with(one.substr(0, one.find_last_not_of('*') + 1)));
    });
}

// "*/scale" stands for that subresource of every resource. "pods/*" stands for nothing.
bool coversResource(const Texts& resources, const Text& wanted) {
    const std::size_t slash = wanted.view().find('/');
    return listsOrAll(resources, wanted) ||
           (slash != std::string_view::npos &&
            listsOrAll(resources, std::string("*").append(wanted.view().substr(slash))));
}

// BreakdownRule: it calls f with each right of the rule, until f returns false.
template <class F>
void forEachRight(const PolicyRule& rule, F f) {
    std::vector<Texts> names;
    for (const Text& name : rule.resourceNames) names.push_back({name});
    if (names.empty()) names.emplace_back();
    for (const Text& group : rule.apiGroups)
        for (const Text& resource : rule.resources)
            for (const Text& verb : rule.verbs)
                for (const Texts& name : names)
                    if (!f(PolicyRule{{verb}, {group}, {resource}, name, {}})) return;
    for (const Text& url : rule.nonResourceUrls)
        for (const Text& verb : rule.verbs)
            if (!f(PolicyRule{{verb}, {}, {}, {}, {url}})) return;
}

} // namespace

bool covers(const PolicyRule& held, const PolicyRule& right) {
    if (!listsOrAll(held.verbs, right.verbs.front())) return false;
    if (!right.nonResourceUrls.empty())
        return coversUrl(held.nonResourceUrls, right.nonResourceUrls.front());
    const Texts& names = held.resourceNames;
    return listsOrAll(held.apiGroups, right.apiGroups.front()) &&
           coversResource(held.resources, right.resources.front()) &&
           (names.empty() ||
            (!right.resourceNames.empty() && base::isAmong(right.resourceNames[0], names)));
}

std::vector<PolicyRule> uncovered(const std::vector<PolicyRule>& held,
                                  const std::vector<PolicyRule>& wanted) {
    // Rights behind so many are not compared and count as missing, so that the work has an end.
    std::size_t patience = 10 * mostUncovered;
    std::vector<PolicyRule> missing;
    for (const PolicyRule& rule : wanted)
        forEachRight(rule, [&](PolicyRule right) {
            if (missing.size() == mostUncovered) return false;
            const auto gives = [&](const PolicyRule& one) { return covers(one, right); };
            if (patience > 0 && std::any_of(held.begin(), held.end(), gives))
                --patience;
            else
                missing.push_back(std::move(right));
            return true;
        });
    return missing;
}

base::Json toJson(const PolicyRule& rule) {
    base::Json tree = base::Json::object();
    PolicyRule copy = rule;
    auto put = [&](const char* field, const Texts& values) {
        if (!values.empty()) tree[field] = codec::treeOf(values);
    };
    fields(put, copy);
    return tree;
}

void addMissing(base::Json& list, const base::Json& more) {
    for (const base::Json& one : more)
        if (!base::isAmong(one, list)) list.push_back(one);
}

} // namespace maqueta::api::authorization
