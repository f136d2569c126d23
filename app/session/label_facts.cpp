#include "app/session/label_facts.h"

#include "api/codec/parts.h"
#include "api/view/manifests.h"
#include "picture/picture.h"
#include "picture/pod_table.h"
#include "views/canvas/object_ids.h"

#include <QCoreApplication>

#include <map>

namespace maqueta::app {
namespace {

constexpr std::size_t mostRingedPods = 300;

template <class Labels>
api::StringMap stringMapOf(const Labels& labels) {
    api::StringMap map;
    for (const auto& [key, value] : labels) map.set(api::Text(key), api::Text(value));
    return map;
}

class LabelReader {
    Q_DECLARE_TR_FUNCTIONS(Inspection)

public:
    LabelReader(views::Facts& facts, const cluster::Picture& picture,
                const application::Graph* graph)
        : facts_(facts)
        , picture_(picture)
        , graph_(graph)
        , large_(picture.pods.size() > mostRingedPods) {
        const auto rows = cluster::podTableOf(picture);
        for (const cluster::PodRun& run : rows->runs()) {
            const cluster::PodPicture& first = picture.pods[run.first];
            if (first.onlyRunning) continue;
            std::vector<Labelled>& its = workloads_[{first.workloadKind, first.ns, first.workload}];
            for (std::uint32_t i = run.first; i < run.end; ++i) {
                if (i > run.first && rows->rows()[i].labels == rows->rows()[i - 1].labels) {
                    ++its.back().pods.end;
                    continue;
                }
                its.push_back({{i, i + 1}, stringMapOf(picture.pods[i].labels)});
            }
        }
        if (!graph) return;
        // A workload without pods is judged by its template.
        for (const application::Node& node : graph->nodes)
            if (const auto* workload = node.as<application::Workload>();
                workload && !workloads_.contains(node.id))
                workloads_[node.id].push_back({{}, stringMapOf(workload->podLabels)});
    }

    void run() {
        using namespace api::codec;

        addLabels(tr("Labels"), at(*facts_.manifest, "metadata"));
        if (!facts_.part.object.is(api::Kind::Pod))
            addLabels(tr("Labels of its pods"),
                      api::templateOf(*facts_.manifest).at("metadata").value);
        const auto selector = api::selectorOf(*facts_.manifest);
        if (!selector) return;
        const std::string ns = facts_.part.object.ns.toStdString();
        views::ChipRow row{tr("Selector"), {}};
        const auto add = [&](const api::LabelSelector& one) {
            row.chips.push_back({one.empty() ? tr("all pods") : QString::fromStdString(one.text()),
                                 podsOf(one, ns)});
        };
        for (const auto& label : selector->matchLabels) add({{label}, {}});
        for (const api::Requirement& requirement : selector->matchExpressions)
            add({{}, {requirement}});
        if (selector->empty()) add({});
        facts_.chips.push_back(std::move(row));
        if (api::templateOf(*facts_.manifest).value.is_null())
            facts_.selects = podsOf(*selector, ns);
    }

private:
    struct Labelled {
        cluster::PodRun pods; // Pods with the same labels.
        api::StringMap labels;
    };

    void addLabels(const QString& name, const base::Json& metadata) {
        views::ChipRow row{name, {}};
        for (const auto& label : api::codec::stringMapAt(metadata, "labels")) {
            const api::LabelSelector one{{label}, {}};
            row.chips.push_back({QString::fromStdString(one.text()), carriersOf(one),
                                 std::pair(label.first.str(), label.second.str())});
        }
        if (!row.chips.empty()) facts_.chips.push_back(std::move(row));
    }

    // An empty namespace stands for all. A pod that is named gets a ring. In a large cluster a
    // workload stands for its pods when all of them match, because each item searches the list.
    QVector<views::Part> podsOf(const api::LabelSelector& selector, const std::string& ns) const {
        QVector<views::Part> parts;
        const auto matches = [&](const Labelled& each) { return selector.matches(each.labels); };
        for (const auto& [workload, pods] : workloads_) {
            if (!ns.empty() && workload.ns != ns) continue;
            const bool whole = std::ranges::all_of(pods, matches);
            if (whole) parts << views::partOf(workload);
            if (whole && large_) continue;
            for (const Labelled& each : pods)
                if (matches(each))
                    for (std::uint32_t i = each.pods.first; i < each.pods.end; ++i)
                        parts << views::objectPart("Pod", workload.ns, picture_.pods[i].name);
        }
        return parts;
    }

    QVector<views::Part> carriersOf(const api::LabelSelector& label) const {
        QVector<views::Part> parts = podsOf(label, {});
        if (!graph_) return parts;
        const auto& [key, value] = *label.matchLabels.begin();
        for (const application::Node& node : graph_->nodes)
            if (const auto found = node.labels.find(key.str());
                found != node.labels.end() && found->second == value.str())
                parts << views::partOf(node.id);
        return parts;
    }

    views::Facts& facts_;
    const cluster::Picture& picture_;
    const application::Graph* graph_;
    bool large_;
    std::map<application::ObjectId, std::vector<Labelled>> workloads_;
};

} // namespace

void addLabelFacts(views::Facts& facts, const cluster::Picture& picture,
                   const application::Graph* graph) {
    if (facts.manifest) LabelReader(facts, picture, graph).run();
}

} // namespace maqueta::app
