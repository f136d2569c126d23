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
    std::string_view subresource = {};
    const Object* oldObject = nullptr;
    std::string_view apiVersion = {};     // Of the URL. Empty stands for the object's own.
    std::vector<std::string> groups = {}; // Of the user. Empty when they are unknown.

    // The webhook would see another object, such as an Eviction, which has no labels.
    bool hasOwnBody() const;
};

struct MatchedWebhook {
    Text name;
    const Object* configuration = nullptr;
    ObjectId service; // Empty for a webhook with a URL, which is taken to answer.
    bool failsClosed = true;
    Truth matches = Truth::Yes;
    Truth down = Truth::No;
    Failure failure = {}; // When it is down, or else when a call times out.
    sim::Duration timeout = {};
    std::vector<Text> nodes = {}; // Of its ready endpoints.

    bool mutates() const { return configuration->kind == Kind::MutatingWebhookConfiguration; }
    Truth refuses() const { return failsClosed ? std::min(matches, down) : Truth::No; }
};

// The webhooks that match or may match, in the order of their calls.
std::vector<MatchedWebhook> webhooksFor(const ObjectSource& source, const WebhookRequest& request);
// The first webhook that would refuse the request now.
std::optional<MatchedWebhook> refusingWebhook(const ObjectSource& source,
                                              const WebhookRequest& request);
// The webhooks that the API server calls for a write. `object` is the new one, or else the one that
// is to go.
std::vector<MatchedWebhook> webhooksOfWrite(const ObjectSource& source, const Request& request,
                                            const Object& object, const Object* oldObject,
                                            sim::Time now);

// What comes of the calls. An endpoint stays ready for a while after its node was lost, and a call
// then waits for its whole timeout, whatever the failurePolicy.
struct WebhookAnswers {
    std::optional<Failure> failure;
    sim::Duration wait;
    Text silent; // The last webhook that does not answer.
};
WebhookAnswers answersOf(const std::vector<MatchedWebhook>& called,
                         const std::function<bool(const Text& node)>& reaches);

// `criteria` is a webhook, or the matchConstraints of an admission policy.
Truth matchesCriteria(const ObjectSource& source, const base::Json& criteria,
                      const WebhookRequest& request);
// Unknown where an expression needs more of CEL than match_conditions.cpp has.
Truth matchesConditions(const base::Json& conditions, const WebhookRequest& request);

} // namespace maqueta::api::admission
