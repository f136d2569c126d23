// Admission webhooks, as far as they can be known without calling them: which requests they match,
// and whether a pod would answer (apiserver/pkg/admission/plugin/webhook).
#pragma once

#include "api/protocol.h"
#include "api/view/cluster_view.h"

namespace maqueta::api::admission {

// In this order, std::min is "and", and std::max is "or".
enum class Truth : std::uint8_t { No, Unknown, Yes };
inline Truth truthOf(bool holds) {
    return holds ? Truth::Yes : Truth::No;
}

inline constexpr Kind webhookKinds[] = {Kind::MutatingWebhookConfiguration,
                                        Kind::ValidatingWebhookConfiguration};

struct WebhookRequest {
    const Object& object;
    std::string_view operation = "CREATE";
    Subresource subresource = Subresource::None;
    const Object* oldObject = nullptr;

    // The webhook would see a Binding, an Eviction or a Scale, which have no labels.
    bool hasOwnBody() const {
        using enum Subresource;
        return subresource == Binding || subresource == Eviction || subresource == Scale;
    }
};

struct MatchedWebhook {
    Text name;
    const Object* configuration = nullptr;
    ObjectId service; // Empty for a webhook with a URL, which is taken to answer.
    bool failsClosed = true;
    Truth matches = Truth::Yes;
    Truth down = Truth::No;
    Failure failure = {}; // Set when it is down.

    bool mutates() const { return configuration->kind == Kind::MutatingWebhookConfiguration; }
    Truth refuses() const { return failsClosed ? std::min(matches, down) : Truth::No; }
};

// The webhooks that match or may match, in the order of their calls.
std::vector<MatchedWebhook> webhooksFor(const ObjectSource& source, const WebhookRequest& request);
// The first webhook that would refuse the request now.
std::optional<MatchedWebhook> refusingWebhook(const ObjectSource& source,
                                              const WebhookRequest& request);
// The API server's check of a write. `object` is the new one, or else the one that is to go.
std::optional<Failure> checkWebhooks(const ObjectSource& source, const Request& request,
                                     const Object& object, const Object* oldObject, sim::Time now);

// `criteria` is a webhook, or the matchConstraints of an admission policy.
Truth matchesCriteria(const ObjectSource& source, const base::Json& criteria,
                      const WebhookRequest& request);
// Unknown where an expression needs more of CEL than match_conditions.cpp has.
Truth matchesConditions(const base::Json& conditions, const WebhookRequest& request);

} // namespace maqueta::api::admission
