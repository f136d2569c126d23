#include "document/own_text.h"

#include "base/strings.h"

#include <algorithm>

namespace maqueta::document {
namespace {

template <class Act, class... Acts>
concept OneOf = (std::same_as<Act, Acts> || ...);

// These hold only numbers, and the names of machines, objects and images.
template <class Act>
concept HoldsOnlyNames =
    OneOf<Act, cluster::AddMachine, cluster::RemoveMachine, cluster::ChangeMachine,
          cluster::PowerOff, cluster::PowerOn, cluster::CrashProcess, cluster::StartProcess,
          cluster::PullCable, cluster::PlugCable, cluster::CutNetwork, cluster::HealNetwork,
          cluster::HealCut, cluster::InjectFault, cluster::HealFault, cluster::HealEverything,
          cluster::SetUsage, cluster::Misbehave, cluster::SaveSnapshot, cluster::MoveLeader,
          cluster::DisarmAlarms, cluster::RestoreSnapshot, cluster::ScaleObject, cluster::SetImage,
          cluster::ResizePod, cluster::UndoRollout, cluster::DeleteObject, cluster::Cordon,
          cluster::Drain, cluster::RemoveWorker, cluster::PublishImage>;

// Whether an address has a path, a query or a login beside its host or its Service.
bool isMoreThanName(std::string_view address) {
    if (address.find_first_of("@?#") != std::string_view::npos) return true;
    if (address.ends_with('/')) address.remove_suffix(1);

    const bool hasTwoSlashes = address.starts_with("service/") || base::contains(address, "://");
    const bool hasOneSlash = address.starts_with("ingress/") || address.starts_with("name/");
    const int ownSlashes = hasTwoSlashes ? 2 : int{hasOneSlash};
    return std::ranges::count(address, '/') > ownSlashes;
}

bool isOwnText(const history::Act& act) {
    const auto holdsText = []<class Act>(const Act& each) {
        if constexpr (OneOf<Act, cluster::SetVisitors, cluster::SendRequest>)
            return isMoreThanName(each.to);
        else if constexpr (OneOf<Act, cluster::WriteToContainer>)
            return !each.bytes.empty();
        else
            return !HoldsOnlyNames<Act>;
    };
    return !act.what.isBuiltIn &&
           std::visit(holdsText, static_cast<const cluster::InterventionVariant&>(act.what));
}

} // namespace

bool holdsOwnText(const Document& document) {
    const auto hasText = [](const diagram::Note& note) { return !note.text.empty(); };
    const auto hasOwnAct = [](const history::Branch& branch) {
        return std::ranges::any_of(branch.acts, isOwnText);
    };
    return document.origin || holdsOwnText(document.figure) ||
           std::ranges::any_of(document.notes, hasText) ||
           std::ranges::any_of(document.journal.branches(), hasOwnAct);
}

bool holdsOwnText(const application::SideFile& corrections) {
    const auto hasText = [](const application::SideFile::Call& call) {
        return !call.label.empty() || call.external;
    };
    return !corrections.title.empty() || !corrections.labels.empty() ||
           !corrections.groups.empty() || !corrections.externals.empty() ||
           std::ranges::any_of(corrections.calls, hasText);
}

} // namespace maqueta::document
