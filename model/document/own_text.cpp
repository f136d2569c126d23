#include "document/own_text.h"

#include "base/strings.h"

#include <re2/re2.h>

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

// No object, label or image has a blank in its name, or a login before it.
bool isName(std::string_view text) {
    static const RE2 name(R"([\w.:/*-]*(@sha256:[0-9a-f]+)?)");
    return RE2::FullMatch(text, name);
}

bool hasOnlyNames(const base::Json& json) {
    if (json.is_string()) return isName(json.get_ref<const std::string&>());
    return !json.is_structured() || std::ranges::all_of(json, hasOnlyNames);
}

// Whether an address has a path beside its host or its Service.
bool isMoreThanName(std::string_view address) {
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
    if (act.what.isBuiltIn) return false;

    return std::visit(holdsText, static_cast<const cluster::InterventionVariant&>(act.what)) ||
           !hasOnlyNames(toJson(act.what));
}

} // namespace

bool holdsOwnText(const Document& document) {
    const auto hasText = [](const diagram::Note& note) { return !note.text.empty(); };
    const auto hasOwnAct = [](const history::Branch& branch) {
        return std::ranges::any_of(branch.acts, isOwnText);
    };
    const bool labelsAreNames =
        isName(document.groupBy) && isName(document.fleet.columns) && isName(document.fleet.rows) &&
        std::ranges::all_of(document.topology.machines, isName, &cluster::MachineSpec::zone) &&
        std::ranges::all_of(document.settings.assumedImages, isName);

    return document.origin || !labelsAreNames || holdsOwnText(document.figure) ||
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
