#include "controllers/account/accounts.h"

#include "api/authentication/namespace_objects.h"
#include "api/authentication/tokens.h"
#include "api/codec/parts.h"
#include "base/bytes/base64.h"
#include "controllers/loop/step.h"

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Versioned;
using base::Json;

constexpr const char* accountUidNote = "kubernetes.io/service-account.uid";

// Returns nullptr unless the Secret asks for a token.
const Text* accountOfSecret(const api::Object& secret) {
    const Json& type = api::codec::at(api::codec::valueOf(secret.rest), "type");
    if (type != "kubernetes.io/service-account-token") return nullptr;
    return secret.meta.annotations.find("kubernetes.io/service-account.name");
}

Outcome afterWrite(const Answer* answer) {
    if (!answer) return Outcome::Waiting;
    const bool settled =
        answer->ok() || answer->exists() || answer->notFound() || answer->namespaceTerminating();
    return settled ? Outcome::Done : Outcome::Failed;
}

Outcome createInNamespace(Sync& sync, Kind kind, Json (*manifest)()) {
    const Text& name = sync.key().ns;
    const Versioned ns = sync.seen().find(Kind::Namespace, {}, name);
    if (!ns || ns->meta.terminating()) return Outcome::Done;
    return afterWrite(sync.ask([&] { return createRequest(kind, name, manifest()); }));
}

} // namespace

void onChangeForAccounts(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    if (kind == Kind::Namespace && now) step.add(Loop::DefaultAccount, {now->meta.name, {}});
    if (kind == Kind::Secret && now && accountOfSecret(*now.object))
        step.add(Loop::TokenSecret, keyFor(now));
    if (kind != Kind::ServiceAccount || now) return;
    const api::ObjectMeta& gone = before->meta;
    if (gone.name == api::authentication::defaultAccount)
        step.add(Loop::DefaultAccount, {gone.ns, {}});
    step.seen().forEach(Kind::Secret, gone.ns, [&](const Versioned& secret) {
        if (accountOfSecret(*secret.object))
            step.add(Loop::TokenSecret, {gone.ns, secret->meta.name});
    });
}

Outcome reconcileDefaultAccount(Sync& sync) {
    if (sync.seen().find(Kind::ServiceAccount, sync.key().ns, api::authentication::defaultAccount))
        return Outcome::Done;
    return createInNamespace(sync, Kind::ServiceAccount,
                             api::authentication::defaultAccountManifest);
}

Outcome reconcileTokenSecret(Sync& sync) {
    const Key& key = sync.key();
    const Versioned secret = sync.seen().find(Kind::Secret, key.ns, key.name);
    const Text* name = secret ? accountOfSecret(*secret.object) : nullptr;
    if (!name) return Outcome::Done;
    // The account may be so young that its informer lacks it.
    const Answer* read = sync.get(Kind::ServiceAccount, key.ns, *name);
    if (!read) return Outcome::Waiting;
    if (!read->ok() && !read->notFound()) return Outcome::Failed;
    const Text* uid = secret->meta.annotations.find(accountUidNote);
    if (read->notFound() || (uid && *uid != read->object->meta.uid))
        return afterWrite(sync.remove(Kind::Secret, key.ns, key.name, {.uid = secret->meta.uid}));

    const api::Object& account = *read->object.object;
    const Json& data = api::codec::at(api::codec::valueOf(secret->rest), "data");
    Json missing = Json::object();
    const auto need = [&](const char* file, std::string_view bytes) {
        if (!data.contains(file)) missing[file] = base::encodeBase64(bytes);
    };
    need("ca.crt", api::authentication::rootCertificate());
    need("namespace", key.ns);
    need("token", api::authentication::secretToken(*secret.object, account));
    if (missing.empty()) return Outcome::Done;
    return afterWrite(sync.ask([&] {
        return patchRequest(
            Kind::Secret, key.ns, key.name, api::PatchType::Merge,
            {{"metadata", {{"annotations", {{accountUidNote, account.meta.uid.view()}}}}},
             {"data", missing}});
    }));
}

void onChangeForRootCertificates(Step& step, Kind kind, const Versioned& before,
                                 const Versioned& now) {
    if (kind == Kind::Namespace && now) step.add(Loop::RootCertificate, {now->meta.name, {}});
    const Versioned& either = now ? now : before;
    if (kind == Kind::ConfigMap && either->meta.name == api::authentication::rootCertificateMap)
        step.add(Loop::RootCertificate, {either->meta.ns, {}});
}

Outcome reconcileRootCertificate(Sync& sync) {
    const Versioned map =
        sync.seen().find(Kind::ConfigMap, sync.key().ns, api::authentication::rootCertificateMap);
    if (!map)
        return createInNamespace(sync, Kind::ConfigMap,
                                 api::authentication::rootCertificateManifest);
    const Json data = {{"ca.crt", api::authentication::rootCertificate()}};
    if (api::codec::at(api::codec::valueOf(map->rest), "data") == data) return Outcome::Done;
    return afterWrite(sync.ask([&] {
        return patchRequest(Kind::ConfigMap, map->meta.ns, map->meta.name, api::PatchType::Json,
                            Json::array({{{"op", "add"}, {"path", "/data"}, {"value", data}}}));
    }));
}

} // namespace maqueta::controllers
