#include "app/server/handler/token_secrets.h"

#include "api/authentication/tokens.h"
#include "api/codec/parts.h"
#include "api/http/answer.h"
#include "api/view/cluster_view.h"
#include "app/server/transport/account_key.h"
#include "base/bytes/base64.h"

namespace maqueta::app {

api::ResponseRef withSignedTokens(const api::Response& answer, const api::Request& request,
                                  const store::Table& objects, std::string_view accountKey) {
    const api::ClusterView view(objects);
    const auto sign = [&](api::Versioned& secret) {
        const base::Text name =
            secret->meta.annotations.value("kubernetes.io/service-account.name");
        const api::Object* account = view.get(api::Kind::ServiceAccount, secret->meta.ns, name);
        if (!account) return;
        const std::string token = api::authentication::secretToken(*secret.object, *account);
        base::Json content = api::codec::valueOf(secret->rest);
        if (api::codec::at(content, "data", "token") != base::encodeBase64(token)) return;
        content["data"]["token"] = base::encodeBase64(token + signatureOf(accountKey, token));
        const base::Ref<api::Object> shown = secret->copy();
        shown->rest = base::shareJson(std::move(content));
        secret.object = shown;
    };
    const auto result = base::makeRef<api::Response>(answer);
    if (result->object) sign(result->object);
    if (request.verb != api::Verb::List || !answer.ok()) return result;
    result->filtered = true;
    result->items.clear();
    api::http::forEachListed(answer, request, [&](const api::Versioned& item) {
        sign(result->items.emplace_back(item));
    });
    return result;
}

} // namespace maqueta::app
