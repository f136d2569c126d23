// A pod selector says which pods a Service, a NetworkPolicy or a PodDisruptionBudget selects. It is
// made once for many pods, and stays on the thread that made it.
#pragma once

#include "api/selectors/selector.h"
#include "application/graph.h"

namespace maqueta::application {

class PodSelector {
public:
    // A node of another kind selects nothing.
    explicit PodSelector(const Node& node);

    // Absent when nothing can be selected. An empty one selects all pods of the namespace.
    const std::optional<api::LabelSelector>& selector() const { return selector_; }

    // `labels` is any range of pairs, such as Workload::podLabels or PodPicture::labels.
    template <class Pairs>
    bool selects(std::string_view ns, const Pairs& labels) const {
        if (!selector_ || ns != ns_) return false;
        api::StringMap map;
        for (const auto& [key, value] : labels) map.set(key, value);
        return selector_->matches(map);
    }

private:
    std::string ns_;
    std::optional<api::LabelSelector> selector_;
};

} // namespace maqueta::application
