// ControllerRevisions: the templates that a StatefulSet or a DaemonSet had, each with a number
// (pkg/controller/history/controller_history.go).
#pragma once

#include "api/kinds/workloads/apps.h"
#include "controllers/loop/kept.h"

#include <vector>

namespace maqueta::controllers {

class RevisionHistory {
public:
    // `hashLabel`: where a revision says its hash.
    RevisionHistory(Sync& sync, const api::Versioned& owner, api::UnparsedTemplate podTemplate,
                    std::int64_t collisionCount, std::string_view hashLabel)
        : sync_(sync)
        , owner_(owner)
        , template_(podTemplate)
        , collisions_(collisionCount)
        , hashLabel_(hashLabel) {}

    // Finds the owner's revisions, and the one of its template: made when there is none, and with
    // the highest number when an older template came back.
    Outcome find(const api::LabelSelector& selector);

    const std::vector<api::Versioned>& all() const { return all_; } // the oldest first
    const api::Versioned& newest() const { return newest_; }        // of the template as it is now
    std::int64_t collisions() const { return collisions_; }
    // An empty Versioned when there is none of that name.
    api::Versioned named(std::string_view name) const;

    // Deletes the oldest `count` of these that `isUsed` does not keep.
    template <class F>
    Outcome deleteOldest(std::int64_t count, F&& isUsed) {
        for (const api::Versioned& revision : all_) {
            if (count <= 0) break;
            if (revision->meta.name == newest_->meta.name || isUsed(revision)) continue;
            if (const Outcome o = remove(revision); o != Outcome::Done) return o;
            --count;
        }
        return Outcome::Done;
    }

private:
    Outcome create(std::int64_t number, const base::Json& data);
    Outcome remove(const api::Versioned& revision);

    Sync& sync_;
    const api::Versioned& owner_;
    api::UnparsedTemplate template_;
    std::int64_t collisions_;
    std::string_view hashLabel_;
    std::vector<api::Versioned> all_;
    api::Versioned newest_;
};

// A revision holds a patch that puts this template in the place of another.
base::Json revisionDataOf(api::UnparsedTemplate podTemplate);
// The template that a revision holds.
sim::Cow<api::PodTemplate> templateOfRevision(const api::Versioned& revision);

} // namespace maqueta::controllers
