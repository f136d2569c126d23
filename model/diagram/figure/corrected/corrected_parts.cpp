// Applies the user's corrections from a side file to the boxes and arrows of a figure. Corrections
// that concern objects have already been applied to the graph.
#include "application/figure/corrections.h"
#include "base/strings.h"
#include "diagram/figure/parts.h"
#include "picture/indices.h"

namespace maqueta::diagram {
namespace {

FigurePart::Role shapeOfRole(application::Role role) {
    switch (role) {
    case application::Role::Store: return FigurePart::Role::Store;
    case application::Role::Queue: return FigurePart::Role::Queue;
    case application::Role::Entry: return FigurePart::Role::Entry;
    case application::Role::Person: return FigurePart::Role::Visitors;
    default: return FigurePart::Role::Workload;
    }
}

class PartCorrector {
public:
    PartCorrector(const Survey& survey, FigureParts& figure)
        : survey_(survey), side_(*survey.options().sideFile), figure_(figure) {}

    void run() {
        hideEntries();
        for (const application::SideFile::Call& call : side_.calls)
            for (const std::size_t from : partsCalled(call.from))
                for (const std::size_t to : partsCalled(call.to)) correctCall(call, from, to);

        if (survey_.options().groupBy == application::sideGroupLabel) regroup();
        for (FigurePart& part : figure_.parts) {
            if (const auto* role = correctionOf(part, side_.roles)) setRole(part, role->second);
            if (const auto* label = correctionOf(part, side_.labels)) setLabel(part, *label);
        }
    }

private:
    template <class Value>
    using Correction = std::pair<const std::string, Value>;

    // The full name of a box goes before a short one, and that before the name of its Service.
    // Returns null when none means it.
    template <class Value>
    const Correction<Value>* correctionOf(const FigurePart& part,
                                          const std::map<std::string, Value>& byName) {
        if (const auto own = byName.find(part.id.text()); own != byName.end()) return &*own;
        for (const Correction<Value>& each : byName)
            if (isCalled(part, each.first)) return &each;
        for (const Correction<Value>& each : byName)
            if (workloadsCalled(each.first).contains(part.id)) return &each;
        return nullptr;
    }

    // The entry of an Ingress has the Ingress's name, unless a workload has that, too.
    bool isCalled(const FigurePart& part, const std::string& name) {
        if (application::isCalled(part.id, name)) return true;

        const bool isRouter = part.node && part.id == application::entryIdOf(part.node->id) &&
                              !part.node->as<application::Service>();
        return isRouter && application::isCalled(part.node->id, name) &&
               workloadsCalled(name).empty();
    }

    const std::set<application::ObjectId>& workloadsCalled(const std::string& name) {
        const application::Graph& graph = survey_.graph();
        const auto [known, isNew] = workloads_.try_emplace(name);
        if (isNew) {
            known->second = application::objectsCalled(graph, name);
            std::erase_if(known->second,
                          [&](const auto& id) { return !graph.find(id)->podLabels(); });
        }
        return known->second;
    }

    // The workloads behind one Service stay apart.
    void setLabel(FigurePart& part, const Correction<std::string>& label) {
        const bool isOneOfSeveral =
            !application::isCalled(part.id, label.first) && workloadsCalled(label.first).size() > 1;
        part.name = isOneOfSeveral ? label.second + " (" + part.name + ')' : label.second;
    }

    // The graph has dealt with "*", which means no entry.
    std::vector<std::size_t> partsCalled(const std::string& name) {
        std::vector<std::size_t> parts = cluster::allIndices(figure_.parts.size());
        std::erase_if(
            parts, [&](std::size_t p) { return name == "*" || !isCalled(figure_.parts[p], name); });
        return parts;
    }

    void hideEntries() {
        std::vector<bool> hidden(figure_.parts.size());
        for (const std::string& name : side_.hidden)
            for (const std::size_t part : partsCalled(name)) {
                hidden[part] = true;
                bypass(part);
            }
        eraseParts(figure_, hidden);
    }

    // Visitors still reach what a hidden entry leads to.
    void bypass(std::size_t entry) {
        const std::vector<FigureCall> calls = figure_.calls;
        for (const FigureCall& in : calls)
            for (const FigureCall& out : calls) {
                if (in.to != entry || out.from != entry || in.from == out.to) continue;
                FigureCall& direct = callBetween(figure_, in.from, out.to);
                direct = out;
                direct.from = in.from;
            }
    }

    void correctCall(const application::SideFile::Call& given, std::size_t from, std::size_t to) {
        if (given.hide || from == to) {
            std::erase_if(figure_.calls, [&](const FigureCall& call) {
                return call.from == from && call.to == to;
            });
            return;
        }

        FigureCall& call = callBetween(figure_, from, to);
        figure_.knowsCalls = figure_.knowsCalls || call.dashed;
        call.dashed = false;
        call.isGiven = true;
        call.label = given.label;
        if (!given.label.empty()) call.paths = {given.label};
    }

    // A missing Service, and the entry of a workload's Service, join a group only by their own
    // names.
    void regroup() {
        figure_.frames.clear();
        for (FigurePart& part : figure_.parts) {
            if (const auto* group = correctionOf(part, side_.groups))
                part.group = "Group/" + group->second;
            else if (!part.node || part.id.kind == "Entry/Service")
                part.group.clear();
            if (!part.group.empty()) figure_.frames[part.group] = base::cut(part.group, '/').second;
        }
    }

    void setRole(FigurePart& part, application::Role role) const {
        if (role == application::Role::Person) {
            part.facts.clear();
            part.bytes = part.pods = 0;
            part.image.clear();
        }

        part.role = shapeOfRole(role);
        part.keepsLines = true;
        part.isHub = false;
        // Bands have lines only along the way in, which another role may break.
        if (hasLine(figure_, std::size_t(&part - figure_.parts.data()))) figure_.knowsCalls = true;
    }

    const Survey& survey_;
    const application::SideFile& side_;
    FigureParts& figure_;
    std::map<std::string, std::set<application::ObjectId>> workloads_; // By a name that means them.
};

} // namespace

void correctParts(const Survey& survey, FigureParts& figure) {
    if (survey.options().sideFile) PartCorrector(survey, figure).run();
}

} // namespace maqueta::diagram
