// Requests for the use of nodes and pods (metrics.k8s.io): the kubelets are asked, and those that
// answer in time are told.
#include "api/kinds/node.h"
#include "api/serving/failures.h"
#include "api/serving/server.h"

#include <algorithm>

namespace maqueta::api {

void ApiServer::readMetrics(Operation op, ServerOutbox& out) {
    ++reading_;
    if (!options_.metricsServer) return finish(op, refusal(noSuchResource()), out);
    if (!scrape_->underWay() && out.now() < scrape_->until) return answerMetrics(op, out);
    scrape_.write().waiting.push_back(std::move(op));
    if (!scrape_->underWay()) beginScrape(out);
}

void ApiServer::beginScrape(ServerOutbox& out) {
    Scrape& scrape = scrape_.write();
    ++scrape.round;
    scrape.awaited = {};
    scrape.samples = {};
    scrape.deadline = out.now() + options_.metricsTimeout;
    std::vector<Text> nodes;
    forEach(picture_.table, Kind::Node, {},
            [&](const Versioned& node) { nodes.push_back(node->meta.name); });
    for (const Text& node : nodes)
        if (out.scrape(node, {scrape.round})) scrape.awaited.set(node, 1);
    if (scrape.awaited.empty()) return endScrape(out);
    nextDeadline_ = std::min(nextDeadline_, scrape.deadline);
    arm(nextDeadline_, out);
}

void ApiServer::onMetrics(const MetricsSample& sample, ServerOutbox& out) {
    if (!scrape_->underWay() || sample.round != scrape_->round) return;
    Scrape& scrape = scrape_.write();
    if (!scrape.awaited.erase(sample.usage.node)) return;
    scrape.samples.set(sample.usage.node, sample);
    if (scrape.awaited.empty()) endScrape(out);
}

void ApiServer::onScrapeRefused(const Text& node, ServerOutbox& out) {
    if (!scrape_->underWay() || !scrape_.write().awaited.erase(node)) return;
    if (scrape_->awaited.empty()) endScrape(out);
}

void ApiServer::endScrape(ServerOutbox& out) {
    Scrape& scrape = scrape_.write();
    scrape.deadline = sim::Time::never();
    scrape.until = out.now() + options_.metricsResolution;
    std::vector<Operation> waiting;
    waiting.swap(scrape.waiting);
    for (const Operation& op : waiting) answerMetrics(op, out);
}

void ApiServer::answerMetrics(const Operation& op, ServerOutbox& out) {
    const Request& request = *op.request;
    std::vector<ObjectRef> found;
    const auto add = [&](const Text& name, const auto& make) {
        if (request.verb == Verb::List || name == request.name) found.push_back(make());
    };
    for (const auto& each : scrape_->samples) {
        const auto& node = each.first;
        const auto& sample = each.second;
        if (asksForNodeMetrics(request)) {
            add(node, [&] { return nodeMetricsObject(sample.usage); });
            continue;
        }
        for (const PodUsage& usage : sample.pods) {
            if (!request.ns.empty() && usage.ns != request.ns) continue;
            const Versioned pod = cached(keyOf(Kind::Pod, usage.ns, usage.name));
            const auto& selector = request.list.labelSelector;
            if (!pod || (selector && !selector->matches(pod->meta.labels))) continue;
            add(usage.name, [&] { return podMetricsObject(usage, pod->meta.labels); });
        }
    }
    const base::Ref<Response> response(new Response);
    if (request.verb == Verb::Get) {
        if (found.empty()) return finish(op, refusal(notFound(request, request.name)), out);
        response->object = {found.front(), 0};
        response->bytes += response->object->bytes();
        return finish(op, response, out);
    }
    response->filtered = true;
    for (const ObjectRef& object : found) {
        response->items.push_back({object, 0});
        response->bytes += object->bytes();
    }
    finish(op, response, out);
}

} // namespace maqueta::api
