#include "api/later_remarks.h"
#include "app/console/arguments.h"
#include "app/console/output.h"
#include "app/explain/explain.h"
#include "app/explain/explain_text.h"
#include "app/import/dump_files.h"
#include "app/input/manifests.h"
#include "manifest/manifest.h"
#include "scheduler/explain/cluster_input.h"
#include "scheduler/explain/verdict_json.h"

#include <cstdio>

namespace maqueta::app {
namespace {

using base::Json;
using scheduler::Explanation;
using scheduler::NodeVerdict;
using PodRef = base::Ref<const api::Pod>;

// One missing pod may change the answer, so a dump with a flaw is refused.
base::Result<scheduler::ClusterInput> clusterInDump(const std::vector<std::string>& files,
                                                    std::optional<api::Version> chosen) {
    const auto reading = readDumpFiles(files);
    if (!reading) return reading.error();
    printWarnings(reading->warnings);
    if (!reading->flaws.empty()) return reading->flaws.front();
    if (!reading->dump.gap.empty()) printWarnings({base::refusal(reading->dump.gap)});
    const api::Version dumped = api::versionIn(reading->dump.version).value_or(api::newestVersion);
    scheduler::ClusterInput cluster(chosen.value_or(api::nearestVersion(dumped)));
    for (std::size_t i = 0; i < reading->sources.size(); ++i) {
        const auto& [file, place] = reading->sources[i];
        if (const base::Status status = cluster.add(reading->dump.objects[i]); !status)
            return base::Error{status.error().message, reading->files[file], place.line,
                               place.column};
    }
    if (cluster.cache().nodeCount() == 0)
        return base::Error{"there is no Node in the dump", files.front()};
    return cluster;
}

struct Asked {
    PodRef pod;
    std::string runsOn; // a node; "" = it has none yet
    std::vector<api::Remark> remarks;
};

// Who asks about a pod that runs has its file from `kubectl get pod -o yaml`: it is bound to a
// node, and what the API server wrote into it would be refused in a new pod.
std::string unbind(Json& pod) {
    Json& metadata = pod["metadata"];
    for (const char* field : {"resourceVersion", "managedFields", "selfLink"})
        metadata.erase(field);
    const auto spec = pod.find("spec");
    if (spec == pod.end() || !spec->is_object()) return {};
    const auto node = spec->find("nodeName");
    if (node == spec->end() || !node->is_string()) return {};
    const std::string name = node->get<std::string>();
    spec->erase(node);
    return name;
}

base::Result<Asked> readPod(const PodQuestion& question, const scheduler::ClusterInput& cluster) {
    ManifestInput input = readInput({question.pod}, question.options);
    printWarnings(input.warnings);
    auto& objects = input.objects;
    if (!objects) return objects.error();
    manifest::ManifestObject& object = objects->front();
    const auto kind = object.json["kind"].get<std::string>();
    if (kind != "Pod")
        return object.errorAt("/kind", base::verbatim("this is a " + kind + "; a Pod is needed"));
    if (objects->size() > 1)
        return (*objects)[1].errorAt("", {"there is more than one object; one Pod is needed"});
    const std::string runsOn = unbind(object.json);
    auto pod = cluster.admit(object.json);
    if (!pod) return object.errorAt("", base::sentenceOf(pod.error()));
    return Asked{*std::move(pod), runsOn,
                 api::remarksOnLaterFields(object.json, cluster.version())};
}

Json nodeJson(const NodeVerdict& node) {
    Json json{{"node", node.node.view()}};
    if (!node.status.ok()) {
        json["plugin"] = node.status.plugin;
        json["code"] = text(node.status.code);
        json["reasons"] = *node.status.reasons;
        return json;
    }
    json["total"] = node.total;
    json["top"] = node.top;
    Json& plugins = json["plugins"] = Json::array();
    for (const scheduler::PluginVerdict& each : node.plugins)
        plugins.push_back({{"plugin", each.plugin},
                           {"raw", each.raw},
                           {"normalized", each.normalized},
                           {"weight", each.weight},
                           {"weighted", each.weighted()}});
    return json;
}

void printAnswerAsJson(const Explanation& verdict, const api::Pod& pod,
                       const std::vector<std::string>& remarks) {
    Json nodes = Json::array();
    for (const NodeVerdict& node : ranked(verdict)) nodes.push_back(nodeJson(node));
    const Json json{{"pod", pod.meta.ns + "/" + pod.meta.name},
                    {"verdict", scheduler::toJson(verdict)},
                    {"nodes", std::move(nodes)},
                    {"remarks", remarks}};
    printJson(json);
}

} // namespace

base::Result<PodAnswer> answerAbout(const PodQuestion& question) {
    auto cluster = clusterInDump(question.dump, question.options.version);
    if (!cluster) return cluster.error();
    const auto asked = readPod(question, *cluster);
    if (!asked) return asked.error();
    const api::Pod& pod = *asked->pod;
    cluster->leaveOut(pod);
    PodAnswer answer{asked->pod, cluster->decide(pod, question.scoring), cluster->remarks(pod)};
    for (const api::Remark& remark : asked->remarks)
        answer.remarks.push_back(remark.field + ": " + remark.says.text());
    if (!asked->runsOn.empty())
        answer.remarks.insert(answer.remarks.begin(),
                              "it is bound to " + asked->runsOn +
                                  " already; the nodes are compared as if it were not");
    return answer;
}

int explainPod(const PodQuestion& question) {
    const auto answer = answerAbout(question);
    if (!answer) return complain(answer.error(), workFailed);
    if (question.json)
        printAnswerAsJson(answer->verdict, *answer->pod, answer->remarks);
    else
        print(stdout, "%s", verdictText(answer->verdict, *answer->pod, answer->remarks).c_str());
    return success;
}

} // namespace maqueta::app
