#include "views/editor/fields/forms.h"

#include "api/kind.h"
#include "views/editor/fields/lenses.h"
#include "views/editor/fields/offers.h"
#include "views/style/texts.h"

namespace maqueta::views::form {
namespace {

using application::EdgeType;

// clang-format off
class SmallForms {
    Q_DECLARE_TR_FUNCTIONS(SmallForms)

public:
    static std::vector<Column> basicsOf(const std::string& kind) {
        if (kind == "ConfigMap") return configMap();
        if (kind == "Secret") return secret();
        if (kind == "PersistentVolumeClaim") return claim();
        if (kind == "PersistentVolume") return volume();
        if (kind == "HorizontalPodAutoscaler") return autoscaler();
        if (kind == "PodDisruptionBudget") return budget();
        if (kind == "ResourceQuota") return quota();
        if (kind == "Node") return node();
        return {};
    }

    static Field ownLabels() {
        return chips("/metadata/labels", labels(), tr("Labels"),
            about("ObjectMeta.labels"));
    }
    static Field annotations() {
        return keyed("/metadata/annotations", tr("Annotations"),
            about("ObjectMeta.annotations"),
            valueCell(Editor::Text, severalLines()));
    }
    static Field facts() {
        return {.editor = Editor::Facts, .label = tr("In the cluster"),
                .help = tr("The cluster reports these facts, so they cannot be edited.")};
    }

private:
    static Field valueCell(Editor editor, Lens lens) {
        return Field{editor, "/value", std::move(lens), tr("Value")}.wide(4);
    }
    static Field immutable() {
        return toggle("/immutable", true, tr("Immutable"),
            tr("Once this is on, the data cannot change until the object is recreated."));
    }
    static Field accessModes() {
        return choice("/spec/accessModes",
            {{"ReadWriteOnce", tr("one node writes")}, {"ReadWriteOncePod", tr("one pod writes")},
             {"ReadOnlyMany", tr("many nodes read")}, {"ReadWriteMany", tr("many nodes write")}},
            tr("Access"), about("PersistentVolumeClaimSpec.accessModes"))
            .through(joined(words()));
    }
    static Field storageClass() {
        return line("/spec/storageClassName", tr("Storage class"),
            about("PersistentVolumeClaimSpec.storageClassName"));
    }

    static std::vector<Column> configMap() {
        return {{4, {keyed("/data", tr("Data"),
                    tr("Pods read each key as a variable or as a file; Shift+Enter starts a new "
                       "line."), valueCell(Editor::Text, severalLines()))}},
                {1, {immutable()}}};
    }
    static std::vector<Column> secret() {
        return {{4, {keyed("/data", tr("Data"),
                    tr("Type values as they are; the form writes them in base64, which hides them "
                       "from nobody."), valueCell(Editor::HiddenText, codedLines()))}},
                {1, {line("/type", tr("Type"), about("Secret.type"))
                    .offering(spelled({"Opaque", "kubernetes.io/tls", "kubernetes.io/basic-auth",
                                       "kubernetes.io/dockerconfigjson"})).hint("Opaque"),
                     immutable()}}};
    }

    static std::vector<Column> claim() {
        return {
            {1, {line("/spec/resources/requests/storage", bytes(), tr("Size"),
                    about("VolumeResourceRequirements.requests")),
                 accessModes()}},
            {1, {storageClass()}},
            {1, {links(EdgeType::Uses, tr("Volume"),
                    tr("The data of the claim is kept on this volume."))}}};
    }
    static std::vector<Column> volume() {
        return {
            {1, {line("/spec/capacity/storage", bytes(), tr("Size"),
                    about("PersistentVolumeSpec.capacity")),
                 accessModes()}},
            {1, {storageClass(),
                 choice("/spec/persistentVolumeReclaimPolicy",
                    {{"Retain", tr("keep the data")}, {"Delete", tr("delete the volume")}},
                    tr("When its claim goes"),
                    tr("A volume that keeps its data is not given to another claim."))}},
            {2, {line("/spec/hostPath/path", tr("Folder on the node"),
                    about("HostPathVolumeSource.path"))
                    .when(has("/spec/hostPath")),
                 nodeTerms("/spec/nodeAffinity/required/nodeSelectorTerms", tr("Reachable from"),
                    tr("Pods that use the volume run only on nodes that match one of these "
                       "rows."))}}};
    }

    static std::vector<Column> autoscaler() {
        return {
            {1, {number("/spec/minReplicas", tr("Fewest pods"),
                    about("HorizontalPodAutoscalerSpec.minReplicas")).hint("1"),
                 number("/spec/maxReplicas", tr("Most pods"),
                    about("HorizontalPodAutoscalerSpec.maxReplicas")).besidePrevious(),
                 number("/spec/behavior/scaleDown/stabilizationWindowSeconds",
                    tr("Seconds before it shrinks"),
                    tr("The load must stay low for this long before pods are taken away."))
                    .hint("300")}},
            {1, {line("/spec/metrics", utilization("cpu"), tr("CPU target"),
                    tr("Pods are added while they use more than this share of the CPU that they "
                       "request.")),
                 line("/spec/metrics", utilization("memory"), tr("Memory target"),
                    tr("Pods are added while they use more than this share of the memory that "
                       "they request.")).besidePrevious()}},
            {1, {links(EdgeType::Scales, tr("Scales"),
                    about("HorizontalPodAutoscalerSpec.scaleTargetRef"))}}};
    }
    static std::vector<Column> budget() {
        return {
            {1, {line("/spec/minAvailable", numberOrText(), tr("Keep at least"),
                    about("PodDisruptionBudgetSpec.minAvailable"))
                    .excluding("/spec/maxUnavailable"),
                 line("/spec/maxUnavailable", numberOrText(), tr("Or take at most"),
                    about("PodDisruptionBudgetSpec.maxUnavailable"))
                    .excluding("/spec/minAvailable").besidePrevious()}},
            {1, {chips("/spec/selector", labelSelector(), tr("Selector"),
                    about("PodDisruptionBudgetSpec.selector"))
                    .offering(podLabels)}},
            {1, {links(EdgeType::Protects, tr("Protects"),
                    tr("The selector finds the pods of these workloads."))}}};
    }
    static std::vector<Column> quota() {
        Field all = keyed("/spec/hard", tr("All limits"),
            about("ResourceQuotaSpec.hard"),
            line("/value", anyAmount(), tr("At most")).needed());
        all.cells.front() = std::move(all.cells.front()).offering(spelled(
            {"limits.cpu", "limits.memory", "requests.storage", "persistentvolumeclaims",
             "services", "configmaps", "secrets"}));
        return {
            {1, {number("/spec/hard/pods", tr("Pods"),
                    tr("The namespace may have this many pods that have not ended."))
                    .through(anyAmount()),
                 line("/spec/hard/requests.cpu", cores(), tr("CPU requested"),
                    tr("All pods of the namespace together may request this much CPU.")),
                 line("/spec/hard/requests.memory", bytes(), tr("Memory requested"),
                    tr("All pods of the namespace together may request this much memory."))
                    .besidePrevious()}},
            {2, {std::move(all)}}};
    }

    static std::vector<Column> node() {
        return {
            {2, {line({}, machineProperty(OfMachine::Cpu), tr("CPU"),
                    tr("The machine is switched off and on, and then reports this many cores.")),
                 line({}, machineProperty(OfMachine::Memory), tr("Memory"),
                    tr("The machine is switched off and on, and then reports this much memory."))
                    .besidePrevious(),
                 line({}, machineProperty(OfMachine::Zone), tr("Zone"),
                    tr("The machine is switched off, and starts again in this zone."))
                    .offering(zones),
                 toggle("/spec/unschedulable", true, tr("Cordoned"),
                    about("NodeSpec.unschedulable"))}},
            {5, {ownLabels()}},
            {4, {rows("/spec/taints", tr("Taints"),
                    about("NodeSpec.taints"),
                    {line("/key", tr("Key")).needed().wide(3), line("/value", tr("Value")),
                     choice("/effect", taintEffects(), tr("Effect")).wide(3)})
                    .startingWith(R"({"effect": "NoSchedule"})")}}};
    }
};
// clang-format on

} // namespace

bool hasPods(const application::ObjectId& id) {
    return id.group.empty() && api::info(id.kind).hasPods();
}

std::string podPath(const application::ObjectId& id) {
    return api::info(id.kind).templatePointer();
}

// The API keeps the address of a Service that an update leaves out, and says nothing. So a Service
// is made anew when it becomes headless or stops being so.
cluster::EditObjects actFor(const Json& before, const Json& after) {
    const Condition headless = is("/spec/clusterIP", "None");
    if (headless(before) != headless(after)) return {{{before, nullptr}, {nullptr, after}}};
    return {{{before, after}}};
}

Page detailsPage(std::vector<Field> more) {
    more.insert(more.begin(), SmallForms::ownLabels());
    return {FormText::tr("Details"),
            {{2, std::move(more)}, {3, {SmallForms::annotations()}}, {2, {SmallForms::facts()}}}};
}

std::vector<Page> pagesOf(const application::ObjectId& id, const std::string& container) {
    if (hasPods(id)) return workloadPages(id, container);
    if (id == application::drawnId("Gateway", id.ns, id.name)) return gatewayPages();
    if (id == application::drawnId("HTTPRoute", id.ns, id.name)) return routePages();
    const std::string kind = id.group.empty() ? id.kind : std::string();
    if (kind == "Service") return servicePages();
    if (kind == "Ingress") return ingressPages();
    if (kind == "NetworkPolicy") return policyPages();
    std::vector<Column> basics = SmallForms::basicsOf(kind);
    if (basics.empty()) return {detailsPage()};
    return {{FormText::tr("Basics"), std::move(basics)}, detailsPage()};
}

Field nodeTerms(std::string path, QString label, QString help) {
    return rows(std::move(path), std::move(label), std::move(help),
                {line("/matchExpressions", joined(nodeRequirements()), FormText::tr("Nodes with"))
                     .offering(nodeLabels)
                     .hint("disk in (ssd, nvme)")
                     .needed()});
}

Options protocols() {
    return spelled({"TCP", "UDP", "SCTP"});
}

Options taintEffects() {
    return spelled({"NoSchedule", "PreferNoSchedule", "NoExecute"});
}

} // namespace maqueta::views::form
