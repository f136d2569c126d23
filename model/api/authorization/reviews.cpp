#include "api/authorization/reviews.h"

#include "api/codec/typed.h"

namespace maqueta::api::authorization {

base::Json accessReviewStatus(const store::Table& objects, const UserInfo& user,
                              const base::Json& spec) {
    const base::Json& url = codec::at(spec, "nonResourceAttributes");
    const base::Json& about = url.is_object() ? url : codec::at(spec, "resourceAttributes");
    const auto get = [&](const char* field) { return codec::textAt(about, field).str(); };
    const Attributes asked{get("verb"),
                           get("group"),
                           get("resource"),
                           get("subresource"),
                           get("namespace"),
                           get("name"),
                           codec::textAt(url, "path").str()};
    return {{"allowed", authorize(objects, user, asked)}};
}

base::Json rulesReviewStatus(const store::Table& objects, const UserInfo& user,
                             const base::Json& spec) {
    using codec::treeOf;
    base::Json resources = base::Json::array(), urls = base::Json::array();
    for (const PolicyRule& rule : rulesFor(objects, user, codec::textAt(spec, "namespace"))) {
        if (!rule.nonResourceUrls.empty()) {
            urls.push_back(
                {{"verbs", treeOf(rule.verbs)}, {"nonResourceURLs", treeOf(rule.nonResourceUrls)}});
            continue;
        }
        resources.push_back({{"verbs", treeOf(rule.verbs)},
                             {"apiGroups", treeOf(rule.apiGroups)},
                             {"resources", treeOf(rule.resources)}});
        if (!rule.resourceNames.empty())
            resources.back()["resourceNames"] = treeOf(rule.resourceNames);
    }
    return {{"resourceRules", resources}, {"nonResourceRules", urls}, {"incomplete", false}};
}

UserInfo subjectOf(const base::Json& spec) {
    std::vector<std::string> groups;
    for (const Text& group : codec::textsAt(spec, "groups")) groups.push_back(group.str());
    return UserInfo::named(codec::textAt(spec, "user").str(), std::move(groups));
}

} // namespace maqueta::api::authorization
