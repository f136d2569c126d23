// A Survey decides which objects of a graph form a unit, and which units form a group. It also
// looks up their edges and their state. It must not outlive the graph, the picture or the options.
//
// A Service joins the unit of the one workload that it selects. The unit has the workload's key, so
// it keeps its place when a Service is added. A Service that selects several workloads, or none, is
// a unit of its own. So is a problem that comes and goes with the state.
#pragma once

#include "application/figure/tiers.h"
#include "application/graph.h"
#include "diagram/layered/effort.h"
#include "diagram/layout/layout.h"
#include "picture/pod_table.h"

#include <span>

namespace maqueta::diagram {

// A plan lists what belongs to one unit. A unit without a main object is a group of visitors, or a
// problem that stands apart.
struct Plan {
    std::string key;
    std::string group = {};
    const application::Node* main = nullptr;
    std::vector<const application::Node*> signs = {};  // Services that select only this workload.
    std::vector<std::size_t> problems = {};            // Drawn below the unit.
    std::vector<std::size_t> apart = {};               // Problems that are units of their own.
    std::optional<std::size_t> visitors = {};          // Index into Picture::visitors.
    std::vector<const application::Node*> listed = {}; // Objects of one kind that share a card.
    // The remaining fields are set only on paper.
    application::Tier tier = application::Tier::Backend;
    std::vector<std::size_t> hints = {}; // Problems that are grey lines of a workload's card.
    std::set<std::string, std::greater<>> badges = {}; // The letters of the hubs that it calls.
    std::size_t hubCallers = 0; // Number of callers if the unit is a hub, otherwise 0.
};

struct GroupPlan {
    application::ObjectId id = {}; // Only a namespace has one.
    std::string name = {};
    std::vector<const application::Node*> quotas = {};
    std::size_t workloads = 0;
};

// Ready pods of a workload; for a Job, those that have succeeded.
struct Tally {
    std::int32_t ready = 0;
    std::int32_t wanted = 0;
};

class Survey {
public:
    Survey(const application::Graph& graph, const cluster::Picture* picture,
           const LayoutOptions& options);

    const application::Graph& graph() const { return graph_; }
    // Returns null where the board shows no state.
    const cluster::Picture* picture() const { return picture_; }
    const LayoutOptions& options() const { return options_; }
    layered::Effort& effort() const { return effort_; }
    bool onPaper() const { return options_.pageWidth > 0; }
    std::string say(const base::Sentence& sentence) const {
        return localText(sentence, options_.local);
    }
    // In a window, "…" stands for a prefix that long names share.
    std::string shownName(const std::string& name) const;
    // Translates the singular or the plural pattern, and puts the number in place of {n}.
    std::string count(std::size_t n, const char* one, const char* several) const;

    const std::vector<Plan>& plans() const { return plans_; }
    const std::map<std::string, GroupPlan>& groups() const { return groups_; }

    // Return the edges that leave or reach an object, as indices into Graph::edges.
    std::vector<std::size_t> from(const application::ObjectId& id,
                                  application::EdgeType type) const;
    std::vector<std::size_t> to(const application::ObjectId& id, application::EdgeType type) const;
    // Returns the volume of a claim, or null.
    const application::Node* volumeOf(const application::ObjectId& claim) const;
    // Returns indices into Picture::pods. Up to 200 pods come oldest first, except a StatefulSet's.
    std::span<const std::uint32_t> podsOf(const application::ObjectId& workload) const;
    std::optional<Tally> tallyOf(const application::ObjectId& workload) const;
    // Returns null when nothing is wrong.
    const cluster::Trouble* troubleOf(const application::ObjectId& workload) const;
    int hueOf(const application::ObjectId& workload) const {
        return options_.hueOf ? options_.hueOf(workload.ns, workload.name) : 0;
    }
    // On paper, a problem that is not certain is drawn as a grey hint.
    bool isHint(std::size_t problem) const {
        return onPaper() && !graph_.problems[problem].certain;
    }
    // Returns the key of the unit of a problem that stands apart.
    std::string unitKeyOf(const application::Problem& problem) const;
    // A hub is a unit that many workloads call. They show its letter instead of arrows. Returns
    // that letter for the key of a hub or of its Service, and an empty string for any other key.
    std::string badgeOf(const std::string& key) const {
        return badges_.contains(key) ? badges_.at(key) : "";
    }
    // Returns the Service or router that these visitors ask, or an empty id.
    const application::ObjectId& aimOf(std::size_t visitors) const { return aims_[visitors]; }

private:
    using EdgeIndex = std::map<application::ObjectId, std::vector<std::size_t>>;

    std::vector<std::size_t> ofType(const EdgeIndex& index, const application::ObjectId& id,
                                    application::EdgeType type) const;
    std::vector<const application::Node*> bindingsAndRolesOf(const application::ObjectId& id) const;
    void readPicture();
    void readStates();
    void planLists();
    void planTiers();
    void planHubs();
    void planUnitOf(const application::Node& node);
    void planObjects();
    void planGroups();
    void planProblems();
    std::string groupOf(const Plan& plan);

    const application::Graph& graph_;
    const cluster::Picture* picture_;
    const LayoutOptions& options_;
    mutable layered::Effort effort_{options_.stop};
    std::string namePrefix_;
    EdgeIndex from_;
    EdgeIndex to_;
    cluster::PodsByWorkload pods_;
    std::map<application::ObjectId, Tally> tallies_;
    std::map<application::ObjectId, cluster::Trouble> troubles_;
    std::map<std::string, std::string> badges_;
    std::map<application::ObjectId, std::size_t> homes_; // The first plan that shows each object.
    std::vector<application::ObjectId> aims_;
    std::vector<Plan> plans_;
    std::map<std::string, GroupPlan> groups_;
};

} // namespace maqueta::diagram
