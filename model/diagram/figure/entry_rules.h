// Decides which ways into an application get a box of their own, where there are many.
#pragma once

#include "diagram/application/survey.h"

namespace maqueta::diagram {

// It is a LoadBalancer or a NodePort.
bool isOpenService(const application::Node& node);

class EntryRules {
public:
    explicit EntryRules(const Survey& survey);

    // The user's layout has a box for it, which therefore stays.
    bool isSaved(const application::ObjectId& id) const;
    bool hasSavedEntry(const application::Node& node) const;

    // Its type is then only a fact in the box of the plan.
    bool isSpareEntry(const application::Node& service, const Plan& plan) const;
    bool joinsRoutes() const { return joinsRoutes_; }
    bool joinsIngresses() const { return joinsIngresses_; }

private:
    bool isOnWayIn(const application::ObjectId& service) const;
    bool hasTooManyRoutes() const;
    bool hasTooManyIngresses() const;

    const Survey& survey_;
    const application::Graph& graph_;
    bool hasManyEntries_;
    bool hasMainEntry_;
    bool isAboutPrograms_;
    bool joinsRoutes_ = hasTooManyRoutes();
    bool joinsIngresses_ = hasTooManyIngresses();
};

} // namespace maqueta::diagram
