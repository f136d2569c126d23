#include "diagram/layout/traffic/sign_state.h"

#include "application/graph.h"
#include "base/strings.h"
#include "diagram/layout/calls.h"
#include "picture/pod_table.h"
#include "picture/words/workload_trouble.h"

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

// A router with several lines says which of them names the missing Service.
SignTrouble routerTroubleOf(const cluster::Picture& picture, const cluster::RouterPicture& router,
                            const Problem& problem) {
    if (problem.kind == Problem::Kind::Unserved)
        return {{MAQUETA_TEXT("Application", "not served")}, problem.title, problem.message};
    SignTrouble trouble = signTroubleOf(problem);
    if (router.lines.size() < 2) return trouble;
    trouble.partial = std::ranges::any_of(
        router.lines, [&](const auto& line) { return leadsToService(picture, line); });
    const auto* broken =
        base::findBy(router.lines, &cluster::RouterLine::service, problem.target.name);
    if (problem.kind == Problem::Kind::Service && broken && !broken->path.empty())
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
    SignStates(const cluster::Picture& picture, const application::Graph& graph)
        : picture_(picture) {
        for (const Problem& problem : graph.problems)
            problems_.try_emplace(problem.object, &problem);
        for (const application::Edge& edge : graph.edges)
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
        if (pods_.empty()) pods_ = cluster::podsByWorkload(picture_);
        std::vector<std::uint32_t> pods;
        for (const ObjectId& workload : workloads)
            for (const std::uint32_t pod : pods_[{workload.kind, workload.ns, workload.name}])
                if (base::isAmong(picture_.pods[pod].phase, {"Pending", "Running"}))
                    pods.push_back(pod);
        sign.pods = std::max(sign.pods, static_cast<std::int32_t>(pods.size()));
        if (sign.trouble.empty())
            sign.trouble = withoutReadyPod(sign, cluster::troubleAmong(picture_, pods));
    }

private:
    const cluster::Picture& picture_;
    std::map<ObjectId, const Problem*> problems_;
    std::map<ObjectId, std::set<ObjectId>> selected_;
    cluster::PodsByWorkload pods_; // Filled only when some Service has no endpoints.
};

} // namespace

void addSignStates(const cluster::Picture& picture, const application::Graph& graph,
                   std::vector<Sign>& signs) {
    SignStates states(picture, graph);
    for (Sign& sign : signs) states.fill(sign);
}

} // namespace maqueta::diagram
