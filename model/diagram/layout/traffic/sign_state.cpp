#include "diagram/layout/traffic/sign_state.h"

#include "application/graph.h"
#include "diagram/layout/calls.h"
#include "picture/pod_table.h"
#include "picture/workload_trouble.h"

#include <algorithm>
#include <array>
#include <set>

namespace maqueta::diagram {
namespace {

using application::ObjectId;
using application::Problem;

constexpr const char* noEndpoints = MAQUETA_TEXT("Application", "no endpoints");

SignTrouble signTroubleOf(const Problem& problem) {
    if (problem.kind == Problem::Kind::Selector)
        return {{noEndpoints}, {MAQUETA_TEXT("Application", "selects no pod")}, problem.message};
    if (problem.kind == Problem::Kind::Service)
        return {{MAQUETA_TEXT("Application", "no Service")},
                {MAQUETA_TEXT("Application", "no Service {name}"), {{"name", problem.target.name}}},
                problem.message};
    const bool ofPods = problem.object.kind == "Service";
    const base::Sentence plain =
        !ofPods ? problem.title
                : base::Sentence{MAQUETA_TEXT("Application", "nothing at port {port}"),
                                 {{"port", std::to_string(problem.port)}}};
    if (problem.kind != Problem::Kind::Port)
        return {{MAQUETA_TEXT("Application", "not found")}, problem.title, problem.message};
    return {{ofPods ? MAQUETA_TEXT("Application", "wrong targetPort")
                    : MAQUETA_TEXT("Application", "wrong port")},
            problem.port != 0 ? plain : problem.title,
            problem.message};
}

bool leadsToService(const cluster::Picture& picture, const cluster::RouterLine& line) {
    const auto asked = [&](const std::string& port) {
        return line.port == 0 || port.starts_with(std::to_string(line.port) + '/');
    };
    const cluster::ServicePicture* service = picture.service(line.ns, line.service);
    return service && std::ranges::any_of(service->ports, asked);
}

// A router with several lines says which of them names the missing Service.
SignTrouble routerTroubleOf(const cluster::Picture& picture, const cluster::RouterPicture& router,
                            const Problem& problem) {
    if (problem.kind == Problem::Kind::Unserved)
        return {{MAQUETA_TEXT("Application", "not served")}, problem.title, problem.message};
    SignTrouble trouble = signTroubleOf(problem);
    if (router.lines.size() < 2) return trouble;
    trouble.partial = std::ranges::any_of(
        router.lines, [&](const auto& line) { return leadsToService(picture, line); });
    const auto broken =
        std::ranges::find(router.lines, problem.target.name, &cluster::RouterLine::service);
    if (problem.kind == Problem::Kind::Service && broken != router.lines.end() &&
        !broken->path.empty())
        trouble.plain = {"{path}: {what}", {{"path", broken->path}}, {{"what", trouble.plain}}};
    return trouble;
}

SignTrouble withoutReadyPod(const Sign& sign, const cluster::Trouble& ofPod) {
    const base::Sentence plain{sign.pods > 0 ? MAQUETA_TEXT("Application", "no pod is ready")
                                             : MAQUETA_TEXT("Application", "it has no pod")};
    if (ofPod.empty()) return {{noEndpoints}, plain, plain};
    return {{noEndpoints},
            plain,
            {"{plain} ({word}: {why})",
             {{"word", ofPod.word}},
             {{"plain", plain}, {"why", ofPod.plain}}}};
}

class SignStates {
public:
    SignStates(const cluster::Picture& picture, const application::Graph* graph)
        : picture_(picture) {
        if (!graph) return;
        for (const Problem& problem : graph->problems)
            problems_.try_emplace(problem.object, &problem);
        for (const application::Edge& edge : graph->edges)
            if (edge.type == application::EdgeType::Selects) selected_[edge.from].insert(edge.to);
    }

    void fill(Sign& sign) {
        const ObjectId id = application::drawnId(sign.kindName(), sign.ns, sign.name);
        if (const auto found = problems_.find(id); found != problems_.end())
            sign.trouble =
                sign.kind == Sign::Kind::Router
                    ? routerTroubleOf(picture_, *routerAt(picture_, sign.number), *found->second)
                    : signTroubleOf(*found->second);
        if (sign.kind != Sign::Kind::Service) return;
        const cluster::ServicePicture& service = picture_.services[sign.number];
        const std::set<ObjectId>& workloads = selected_[id];
        if (!service.workloads.empty())
            sign.workload = service.workloads.front();
        else if (!workloads.empty())
            sign.workload = workloads.begin()->name;
        sign.pods = service.all;
        if (service.ready > 0 || service.type == "ExternalName") return;
        // A pod without an address is no endpoint yet, but it is the one that people look for.
        std::vector<std::uint32_t> pods;
        for (const ObjectId& workload : workloads)
            for (const std::uint32_t pod : podsOf(workload)) pods.push_back(pod);
        sign.pods = std::max(sign.pods, static_cast<std::int32_t>(pods.size()));
        if (sign.trouble.empty())
            sign.trouble = withoutReadyPod(sign, cluster::troubleAmong(picture_, pods));
    }

private:
    // The pods are looked through once, and only when some Service has no endpoints.
    const std::vector<std::uint32_t>& podsOf(const ObjectId& workload) {
        if (pods_.empty()) {
            const auto table = cluster::podTableOf(picture_);
            for (const cluster::PodRun& run : table->runs()) {
                const cluster::PodPicture& first = picture_.pods[run.first];
                auto& its = pods_[{first.workloadKind, first.ns, first.workload}];
                for (std::uint32_t i = run.first; i < run.end; ++i)
                    if (table->rows()[i].well || picture_.pods[i].phase == "Pending" ||
                        picture_.pods[i].phase == "Running")
                        its.push_back(i);
            }
        }
        return pods_[{workload.kind, workload.ns, workload.name}];
    }

    const cluster::Picture& picture_;
    std::map<ObjectId, const Problem*> problems_;
    std::map<ObjectId, std::set<ObjectId>> selected_;
    std::map<std::array<std::string_view, 3>, std::vector<std::uint32_t>> pods_;
};

} // namespace

void addSignStates(const cluster::Picture& picture, const application::Graph* graph,
                   std::vector<Sign>& signs) {
    SignStates states(picture, graph);
    for (Sign& sign : signs) states.fill(sign);
}

} // namespace maqueta::diagram
