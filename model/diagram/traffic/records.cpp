#include "diagram/traffic/records.h"

#include "application/graph.h"
#include "base/strings.h"
#include "diagram/text/picture_names.h"
#include "diagram/text/short_names.h"
#include "picture/pod_table.h"
#include "picture/words/workload_trouble.h"

#include <algorithm>
#include <map>
#include <set>

namespace maqueta::diagram {
namespace {

using application::ObjectId;
using application::Problem;

constexpr const char* noEndpoints = MAQUETA_TEXT("Application", "no endpoints");

RecordTrouble recordTroubleOf(const Problem& problem) {
    const auto withTitle = [&](const char* word) {
        return RecordTrouble{{word}, problem.title, problem.message};
    };
    switch (problem.kind) {
    case Problem::Kind::Selector:
        return {{noEndpoints}, {MAQUETA_TEXT("Application", "selects no pod")}, problem.message};
    case Problem::Kind::Service:
        return {{MAQUETA_TEXT("Application", "no Service")},
                {MAQUETA_TEXT("Application", "no Service {name}"), {{"name", problem.target.name}}},
                problem.message};
    case Problem::Kind::Policy: return withTitle(MAQUETA_TEXT("Application", "blocked"));
    case Problem::Kind::Unserved: return withTitle(MAQUETA_TEXT("Application", "not served"));
    case Problem::Kind::Port: break;
    default: return withTitle(MAQUETA_TEXT("Application", "not found"));
    }

    if (problem.object.kind != "Service")
        return withTitle(MAQUETA_TEXT("Application", "wrong port"));
    RecordTrouble trouble = withTitle(MAQUETA_TEXT("Application", "wrong targetPort"));
    if (problem.port != 0)
        trouble.plain = {MAQUETA_TEXT("Application", "nothing at port {port}"),
                         {{"port", std::to_string(problem.port)}}};
    return trouble;
}

// A router with several lines says which of them names the missing Service.
RecordTrouble routerTroubleOf(const cluster::RouterPicture& router, const Problem& problem) {
    RecordTrouble trouble = recordTroubleOf(problem);
    if (router.lines.size() < 2) return trouble;
    const auto* broken =
        base::findBy(router.lines, &cluster::RouterLine::service, problem.target.name);
    if (problem.kind == Problem::Kind::Service && broken && !broken->path.empty())
        trouble.plain = {"{path}: {what}", {{"path", broken->path}}, {{"what", trouble.plain}}};
    return trouble;
}

RecordTrouble withoutReadyPod(bool hasPods, const cluster::Trouble& ofPod) {
    const base::Sentence plain{hasPods ? MAQUETA_TEXT("Application", "no pod is ready")
                                       : MAQUETA_TEXT("Application", "it has no pod")};
    if (ofPod.empty()) return {{noEndpoints}, plain, plain};
    return {{noEndpoints},
            plain,
            {"{plain} ({word}: {why})",
             {{"word", ofPod.word}},
             {{"plain", plain}, {"why", ofPod.plain}}}};
}

base::Sentence protectsWhom(const std::vector<ObjectId>& workloads) {
    constexpr std::size_t mostNames = 2;
    if (workloads.empty()) return {MAQUETA_TEXT("Application", "protects no pod")};

    std::string names = base::joined(
        std::span(workloads).first(std::min(workloads.size(), mostNames)), ", ", &ObjectId::name);
    if (workloads.size() > mostNames) names += " +" + std::to_string(workloads.size() - mostNames);
    return {MAQUETA_TEXT("Application", "protects {names}"), {{"names", names}}};
}

class RecordReader {
public:
    RecordReader(const cluster::Picture& picture, const application::Graph& graph)
        : picture_(picture) {
        for (const Problem& problem : graph.problems)
            problems_.try_emplace(problem.object, &problem);
        for (const application::Edge& edge : graph.edges)
            if (edge.type == application::EdgeType::Selects ||
                edge.type == application::EdgeType::Protects)
                selected_[edge.from].push_back(edge.to);
    }

    TrafficRecord read(const cluster::RouterPicture& router) {
        TrafficRecord record{application::drawnId(router.kind, router.ns, router.name), nullptr,
                             &router};
        if (const Problem* problem = problems_[record.id])
            record.trouble = routerTroubleOf(router, *problem);
        return record;
    }

    TrafficRecord read(const cluster::ServicePicture& service) {
        TrafficRecord record{{"Service", service.ns, service.name}, &service};
        const std::vector<ObjectId>& workloads = selected_[record.id];
        if (!service.workloads.empty())
            record.workload = service.workloads.front();
        else if (!workloads.empty())
            record.workload = workloads.front().name;

        if (const Problem* problem = problems_[record.id])
            record.trouble = recordTroubleOf(*problem);
        else if (const cluster::Diagnosis* found = picture_.diagnosisOf(record.id);
                 found && service.ready > 0)
            record.trouble = {headlineOf(found->cause), found->evidence, found->cause.plain};
        else if (service.ready == 0 && service.type != "ExternalName")
            record.trouble = troubleOfPods(workloads);
        return record;
    }

    TrafficRecord read(const ObjectId& id, const application::Policy& policy) {
        return {.id = id, .protects = protectsWhom(selected_[id]), .allows = policy.says};
    }

private:
    // A pod without an address is no endpoint yet, but it is the one that people look for.
    RecordTrouble troubleOfPods(const std::vector<ObjectId>& workloads) const {
        std::vector<std::uint32_t> pods;
        for (const ObjectId& id : workloads)
            for (const std::uint32_t pod :
                 cluster::podsOfWorkload(picture_, id.kind, id.ns, id.name))
                if (base::isAmong(picture_.pods[pod].phase, {"Pending", "Running"}))
                    pods.push_back(pod);
        return withoutReadyPod(!pods.empty(), cluster::troubleAmong(picture_, pods));
    }

    const cluster::Picture& picture_;
    std::map<ObjectId, const Problem*> problems_;
    std::map<ObjectId, std::vector<ObjectId>> selected_;
};

// Helm begins each name with that of its release. "…" stands for it in long names.
void dropSharedPrefix(TrafficRecords& records) {
    constexpr std::size_t longTitle = 20;
    std::vector<std::string> titles;
    for (const TrafficRecord& record : records) titles.push_back(record.title);
    if (std::ranges::all_of(titles, [](const auto& title) { return title.size() < longTitle; }))
        return;

    const std::string prefix = sharedPrefixOf(titles);
    for (TrafficRecord& record : records) record.closedTitle = withoutPrefix(record.title, prefix);
}

} // namespace

TrafficRecords trafficRecordsOf(const cluster::Picture& picture, const application::Graph* graph) {
    const application::Graph none;
    if (!graph) graph = &none;
    RecordReader reader(picture, *graph);

    TrafficRecords records;
    for (const cluster::RouterPicture& router : picture.routers)
        records.push_back(reader.read(router));
    for (const cluster::ServicePicture& service : picture.services)
        records.push_back(reader.read(service));
    for (const application::Node& node : graph->nodes)
        if (const auto* policy = node.as<application::Policy>())
            records.push_back(reader.read(node.id, *policy));
    for (const cluster::RecordPicture& typed : picture.records) {
        const auto isIts = [&](const TrafficRecord& each) {
            return each.id.text() == typed.id.text();
        };
        if (typed.isTold && std::ranges::none_of(records, isIts))
            records.push_back({.id = typed.id, .protects = typed.summary});
    }

    std::map<std::string_view, std::set<std::string_view>> homes;
    for (const TrafficRecord& record : records) homes[record.id.name].insert(record.id.ns);
    // A name that was looked up in another namespace must not seem to be this record's.
    for (const cluster::RequestLeg& leg : picture.request)
        if (picture.pod(leg.ns, leg.pod)) homes[leg.asks].insert(leg.ns);
    for (TrafficRecord& record : records) {
        const bool needsNamespace = picture.isOutsideContext(record.id.ns) ||
                                    (homes[record.id.name].size() > 1 && !record.id.ns.empty());
        record.title = (needsNamespace ? record.id.ns + '/' : "") + record.id.name;
        record.closedTitle = record.title;
    }
    dropSharedPrefix(records);
    return records;
}

std::vector<const cluster::ServicePicture*> servicesBehind(const TrafficRecord& record,
                                                           const cluster::Picture& picture) {
    if (record.service) return {record.service};
    if (!record.router) return {};

    std::vector<const cluster::ServicePicture*> services;
    for (const cluster::RouterPicture& router : picture.routers) {
        if (&router != record.router && !router.standsBehind(*record.router)) continue;
        for (const cluster::RouterLine& line : router.lines)
            if (const cluster::ServicePicture* service = picture.service(line.ns, line.service))
                services.push_back(service);
    }
    return services;
}

TrafficRecords behindGateways(TrafficRecords records, const cluster::Picture& picture) {
    std::set<const cluster::ServicePicture*> routed;
    for (const TrafficRecord& record : records)
        if (record.id.kind == "HTTPRoute")
            for (const auto* service : servicesBehind(record, picture)) routed.insert(service);

    std::erase_if(records, [&](const TrafficRecord& record) {
        return !base::isAmong(record.id.kind, {"Gateway", "HTTPRoute"}) &&
               !routed.contains(record.service);
    });
    return records;
}

} // namespace maqueta::diagram
