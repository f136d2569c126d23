// The form page with the fields that the scheduler reads.
#include "api/names.h"
#include "views/editor/fields/forms.h"
#include "views/editor/fields/lenses.h"
#include "views/editor/fields/offers.h"

namespace maqueta::views::form {
namespace {

// clang-format off
class PlacementForm {
    Q_DECLARE_TR_FUNCTIONS(PlacementForm)

public:
    explicit PlacementForm(const std::string& pod) : pod_(pod), spec_(pod + "/spec") {}

    Page page() const { return {tr("Placement"), {{1, byNodes()}, {1, byPods()}}}; }

private:
    static constexpr const char* must = "/requiredDuringSchedulingIgnoredDuringExecution";
    static constexpr const char* should = "/preferredDuringSchedulingIgnoredDuringExecution";

    static Field weight() {
        return line("/weight", wholeNumber(), tr("Weight"),
            about("PreferredSchedulingTerm.weight")).needed().wide(1);
    }
    static Field place(const std::string& term) {
        return line(term + "/topologyKey", tr("Place"),
            about("PodAffinityTerm.topologyKey"))
            .offering(Options{{api::names::labelHostname.data(), tr("a node")},
                              {api::names::labelZone.data(), tr("a zone")}}).needed().wide(3);
    }
    static Field pods(const std::string& term) {
        return line(term + "/labelSelector", joined(labelSelector()), tr("Pods with"))
            .offering(podLabels).needed();
    }
    // A new row is about the workload's own pods, and waits for its place.
    auto ownPods(const std::string& term, const char* rest) const {
        return [own = pod_ + "/metadata/labels", term, rest](const Context& context) {
            Json row = Json::parse(rest);
            writeAt(row, term + "/labelSelector/matchLabels", valueAt(context.manifest, own));
            return row;
        };
    }
    Field rule(const char* affinity, QString label, QString help) const {
        return rows(spec_ + affinity + must, std::move(label), std::move(help),
            {pods({}), place({})}).startingWith(ownPods({}, "{}"));
    }
    Field wish(const char* affinity, QString label, QString help) const {
        const std::string term = "/podAffinityTerm";
        return rows(spec_ + affinity + should, std::move(label), std::move(help),
            {pods(term), place(term), weight()}).startingWith(ownPods(term, R"({"weight": 100})"));
    }

    std::vector<Field> byNodes() const {
        const std::string affinity = spec_ + "/affinity/nodeAffinity";
        return {
            chips(spec_ + "/nodeSelector", labels(), tr("Node selector"),
                about("PodSpec.nodeSelector"))
                .offering(nodeLabels).hint(tr("any node")),
            rows(spec_ + "/tolerations", tr("Tolerations"),
                tr("The pods may run on a node in spite of a taint that matches one of these "
                   "rows."),
                {line("/key", tr("Taint")).offering(taintKeys).needed().wide(3),
                 line("/value", tr("Value")).hint(tr("any")).then([](Json& row) {
                     row["operator"] = row.contains("value") ? "Equal" : "Exists";
                 }),
                 choice("/effect", anyEffect(), tr("Effect")).wide(3).then([](Json& row) {
                     if (valueAt(row, "/effect") != "NoExecute") row.erase("tolerationSeconds");
                 }),
                 line("/tolerationSeconds", wholeNumber(), tr("For (s)"),
                    about("Toleration.tolerationSeconds"))
                    .when(is("/effect", "NoExecute")).wide(1)})
                .startingWith(R"({"operator": "Exists"})"),
            nodeTerms(affinity + must + "/nodeSelectorTerms", tr("Node affinity, required"),
                tr("The pods run only on nodes that match one of these rows.")),
            rows(affinity + should, tr("Node affinity, preferred"),
                tr("The scheduler prefers nodes that match these rows, and takes others if it "
                   "must."),
                {line("/preference/matchExpressions", joined(nodeRequirements()),
                    FormText::tr("Nodes with")).offering(nodeLabels).needed().wide(5), weight()})
                .startingWith(R"({"weight": 100})"),
            line(spec_ + "/schedulerName", tr("Scheduler"),
                about("PodSpec.schedulerName")).offering(schedulers)
                .hint("default-scheduler"),
            line(spec_ + "/nodeName", tr("Fixed node"),
                about("PodSpec.nodeName")).offering(nodeNames)
                .besidePrevious(),
            line(spec_ + "/priorityClassName", tr("Priority class"),
                about("PodSpec.priorityClassName")).besidePrevious()};
    }
    static Options anyEffect() {
        Options options = taintEffects();
        options.insert(options.begin(), {{}, tr("any")});
        return options;
    }

    std::vector<Field> byPods() const {
        return {
            rows(spec_ + "/topologySpreadConstraints", tr("Spread"),
                about("PodSpec.topologySpreadConstraints"),
                {pods({}), place({}),
                 line("/maxSkew", wholeNumber(), tr("Skew"),
                    about("TopologySpreadConstraint.maxSkew")).needed().wide(1),
                 choice("/whenUnsatisfiable",
                    {{"DoNotSchedule", tr("wait")}, {"ScheduleAnyway", tr("run anyway")}},
                    tr("Otherwise"), about("TopologySpreadConstraint.whenUnsatisfiable"))})
                .startingWith(
                    ownPods({}, R"({"maxSkew": 1, "whenUnsatisfiable": "DoNotSchedule"})")),
            rule("/affinity/podAntiAffinity", tr("Pod anti-affinity, required"),
                about("PodAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution")),
            wish("/affinity/podAntiAffinity", tr("Pod anti-affinity, preferred"),
                about("PodAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution")),
            rule("/affinity/podAffinity", tr("Pod affinity, required"),
                about("PodAffinity.requiredDuringSchedulingIgnoredDuringExecution")),
            wish("/affinity/podAffinity", tr("Pod affinity, preferred"),
                about("PodAffinity.preferredDuringSchedulingIgnoredDuringExecution"))};
    }

    std::string pod_;
    std::string spec_;
};
// clang-format on

} // namespace

Page placementPage(const std::string& pod) {
    return PlacementForm(pod).page();
}

} // namespace maqueta::views::form
