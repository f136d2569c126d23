#include "app/server/handler/resource_version_epoch.h"

#include "api/http/answer.h"

#include <charconv>

namespace maqueta::app {
namespace {

bool readVersion(std::string_view text, std::int64_t& version) {
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), version);
    return error == std::errc() && end == text.data() + text.size();
}

} // namespace

bool ResourceVersionEpoch::take(std::int64_t& version) const {
    if (version <= 0) return true;
    const bool ours = version / step == base_ / step;
    if (ours) version -= base_;
    return ours;
}

bool ResourceVersionEpoch::take(api::Request& request) const {
    const std::string_view token = request.list.continueToken.view();
    if (token.empty()) return take(request.resourceVersion);
    std::int64_t revision = 0;
    if (!readVersion(token.substr(0, token.find(':')), revision)) return true;
    if (!take(revision)) return false;
    request.list.continueToken = api::http::movedToken(token, -base_);
    return take(request.resourceVersion);
}

void ResourceVersionEpoch::take(base::Json& body) const {
    if (base_ == 0 || !body.is_object()) return;
    take(body, "metadata");
    take(body, "preconditions");
}

void ResourceVersionEpoch::take(base::Json& tree, const char* part) const {
    const auto object = tree.find(part);
    if (object == tree.end() || !object->is_object()) return;
    const auto text = object->find("resourceVersion");
    std::int64_t version = 0;
    if (text == object->end() || !text->is_string()) return;
    if (!readVersion(text->get_ref<const std::string&>(), version) || version <= 0) return;
    // The first revision of a store: no object has it any more.
    *text = take(version) ? std::to_string(version) : "1";
}

} // namespace maqueta::app
