// What the model's API answers, as JSON for clients: objects, lists, tables, refusals.
#pragma once

#include "api/http/accept.h"
#include "api/http/dates.h"
#include "api/http/route.h"
#include "api/protocol.h"

#include <functional>
#include <string>

namespace maqueta::api::http {

// The moment that is shown, and how it looks to clients.
struct ShownMoment {
    sim::Time now;                       // Ages are counted up to this time.
    const ClientsClock* clock = nullptr; // Without one, dates are the cluster's own.
    std::int64_t versions = 0;           // Added to every resourceVersion.

    sim::Duration ahead() const { return clock ? clock->ahead() : sim::Duration{}; }
};

// What the answer's form depends on, besides what the model says.
struct AnswerStyle {
    Accepted accepted;
    std::string includeObject; // of a Table's rows: "None", "Metadata", "Object"; empty = Metadata
    ShownMoment shown;
    ShownDates* dates = nullptr; // Collects each translated date.
};

// One object as the client wants it.
base::Json styledObject(const Versioned& object, const Resource& resource,
                        const AnswerStyle& style);
// The whole answer to a request: the status line's code and the body.
base::Json answerBody(const Response& response, const Request& request, const Resource& resource,
                      const AnswerStyle& style);

// answerBody() puts a list together from these parts. The frame has no items and no rows yet, and
// the listed object is an item, or the object of a row.
base::Json listFrame(const Response& response, const Resource& resource, const AnswerStyle& style);
void forEachListed(const Response& response, const Request& request,
                   const std::function<void(const Versioned&)>& f);
base::Json listedObject(const Versioned& object, const Resource& resource,
                        const AnswerStyle& style);
base::Json rowWithoutObject(const Versioned& object, const Resource& resource,
                            const AnswerStyle& style);

// Returns a list's continuation ("REVISION:KEY") with another revision.
Text movedToken(std::string_view token, std::int64_t by);

} // namespace maqueta::api::http
