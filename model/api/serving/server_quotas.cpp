// Admission can require a quota to be written before an object (admission::charge). Such writes are
// queued per namespace, so that they do not keep conflicting and retrying.
#include "api/serving/server.h"

namespace maqueta::api {

void ApiServer::charge(Operation op, WritePlan made, ServerOutbox& out) {
    const Text ns = made.budget->meta.ns;
    if (quotaLines_.contains(ns)) {
        quotaLines_.write(ns).write().push_back(std::move(op));
        return;
    }
    quotaLines_.set(ns, {});
    spend(std::move(op), std::move(made), out);
}

// A quota has paid, or cannot be asked: the next ones in its namespace have their turn. `latest` is
// the quota as it is now, when that is known.
void ApiServer::releaseQuotaLine(const Text& ns, const Versioned& latest, ServerOutbox& out) {
    const sim::Cow<std::vector<Operation>>* line = quotaLines_.find(ns);
    if (!line) return;
    const std::vector<Operation> waiting = **line;
    quotaLines_.erase(ns);
    for (Operation op : waiting) {
        if (latest) op.budget = latest;
        advance(std::move(op), true, out);
    }
}

} // namespace maqueta::api
