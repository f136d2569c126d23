#include "diagram/machine/card_content.h"

#include "diagram/machine/machine_facts.h"
#include "diagram/machine/pod_cells.h"
#include "diagram/text/label_width.h"
#include "diagram/text/picture_names.h"
#include "diagram/text/wrap.h"
#include "picture/pod_table.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace maqueta::diagram {
namespace {

using cluster::Picture;
using cluster::PodLook;
using cluster::PodPicture;

constexpr std::size_t mostInBriefRow = 4;

struct Tenant {
    PodSlot slot;
    cluster::Trouble trouble;
    bool visited = false;
    WorkloadOrder order = {};
};

double brokenWidth(std::string_view name) {
    const auto [above, below] = brokenName(name);
    return std::max(smallWidth(above), smallWidth(below));
}

void addRow(const Picture& picture, std::vector<PodSlot> pods, bool troubled,
            std::vector<PodRow>& rows) {
    pods.back().withOrdinal = pods.size() == 1 && pods.back().standsFor == 1;
    const double name = smallWidth(labelOf(picture.pods[pods.back().pod], pods.back()));
    rows.push_back({std::move(pods), name, troubled});
}

// Healthy pods that look alike become one with a number. A troubled pod always stands for itself.
void addBriefRows(const Picture& picture, const std::vector<const Tenant*>& group,
                  std::vector<PodRow>& rows) {
    std::map<PodLook, std::vector<PodSlot>> alike;
    std::vector<PodSlot> troubled;
    for (const Tenant* each : group) {
        (each->trouble.empty() ? alike[picture.pods[each->slot.pod].look] : troubled)
            .push_back(each->slot);
        if (troubled.size() == mostInBriefRow)
            addRow(picture, std::exchange(troubled, {}), true, rows);
    }
    if (!troubled.empty()) addRow(picture, std::move(troubled), true, rows);
    for (auto& [look, pods] : alike) {
        if (pods.size() > mostInBriefRow) {
            pods.front().standsFor = pods.size();
            pods.resize(1);
        }
        addRow(picture, std::move(pods), false, rows);
    }
}

PodSet podSetOf(const Picture& picture, std::span<const Tenant> tenants) {
    PodSet set;
    std::vector<std::vector<const Tenant*>> groups;
    for (const Tenant& tenant : tenants) {
        const PodPicture& pod = picture.pods[tenant.slot.pod];
        PodSlot below = tenant.slot;
        below.name = PodName::Below;
        const std::string name = labelOf(pod, below);
        set.pods.push_back({below, smallWidth(name), brokenWidth(name)});
        if (pod.look != PodLook::Terminating) ++set.staying;
        const auto sameWorkload = [&](const auto& group) {
            return picture.pods[group.front()->slot.pod].workloadKey() == pod.workloadKey();
        };
        // The versions of a workload stand below one another.
        auto group = std::find_if(groups.begin(), groups.end(), sameWorkload);
        if (group == groups.end()) ++set.workloads;
        while (group != groups.end() && sameWorkload(*group) &&
               group->front()->slot.version != tenant.slot.version)
            ++group;
        if (group == groups.end() || !sameWorkload(*group)) group = groups.emplace(group);
        group->push_back(&tenant);
    }
    for (const auto& group : groups) {
        std::vector<PodSlot> pods;
        for (const Tenant* each : group) pods.push_back(each->slot);
        const bool troubled = std::any_of(
            group.begin(), group.end(), [](const Tenant* each) { return !each->trouble.empty(); });
        addRow(picture, std::move(pods), troubled, set.rows);
        const std::size_t before = set.brief.size();
        if (group.size() <= mostInBriefRow)
            set.brief.push_back(set.rows.back());
        else
            addBriefRows(picture, group, set.brief);
        set.rows.back().visited = group.front()->visited;
        for (PodRow& row : std::span(set.brief).subspan(before))
            row.visited = group.front()->visited;
    }
    return set;
}

// Each trouble is told once, with the first two workloads that have it.
std::vector<WantedNote> notesOf(const Picture& picture, std::span<const Tenant> tenants) {
    std::vector<std::pair<const Tenant*, std::set<std::string_view>>> found;
    for (const Tenant& tenant : tenants) {
        if (tenant.trouble.empty()) continue;
        auto same = std::find_if(found.begin(), found.end(), [&](const auto& each) {
            return each.first->trouble == tenant.trouble;
        });
        if (same == found.end()) same = found.insert(same, {&tenant, {}});
        same->second.insert(picture.pods[tenant.slot.pod].workload);
    }
    std::vector<WantedNote> notes;
    for (const auto& [first, names] : found) {
        std::string who = labelOf(picture.pods[first->slot.pod], first->slot);
        const std::string prefix =
            picture.pods[first->slot.pod].workload.substr(0, first->slot.prefix);
        if (names.size() > 1)
            who = withoutPrefix(std::string(*names.begin()), prefix) + ", " +
                  withoutPrefix(std::string(*std::next(names.begin())), prefix);
        if (names.size() > 2) who += " +" + std::to_string(names.size() - 2);
        notes.push_back({{first->slot.pod, who}, noteWidth(who, first->trouble)});
    }
    return notes;
}

CardContent contentOf(const Picture& picture, std::uint32_t machine, std::vector<Tenant> tenants,
                      bool daemons) {
    const cluster::MachinePicture& node = picture.machines[machine];
    const auto podOf = [&](const Tenant& t) -> const PodPicture& {
        return picture.pods[t.slot.pod];
    };
    std::stable_sort(tenants.begin(), tenants.end(), [&](const Tenant& a, const Tenant& b) {
        return std::tie(a.order, podOf(a).created) < std::tie(b.order, podOf(b).created);
    });
    CardContent card;
    card.machine = machine;
    card.all = podSetOf(picture, tenants);
    if (const base::Sentence why = picture.why(node, cluster::Wording::Plain); !why.empty())
        card.why = noteWidth({}, {"NotReady", why});
    card.notes = notesOf(picture, tenants);
    card.name = machineNameWidth(hostOf(node.spec.name), 1);
    card.zone = node.spec.zone.empty() ? 0 : smallWidth("zone " + node.spec.zone);
    card.taints = ownTaintsOf(node);
    if (!daemons) return card;
    const auto first = std::stable_partition(tenants.begin(), tenants.end(), [&](const Tenant& t) {
        return !cluster::runsOnEachNode(podOf(t).workloadKind);
    });
    // In the order of their names, they have the same places on every card.
    std::stable_sort(first, tenants.end(), [&](const Tenant& a, const Tenant& b) {
        return podOf(a).workload < podOf(b).workload;
    });
    card.usual = podSetOf(picture, {tenants.begin(), first});
    card.daemons = podSetOf(picture, {first, tenants.end()});
    return card;
}

} // namespace

std::string labelOf(const PodPicture& pod, const PodSlot& slot) {
    const bool isBelow = slot.name == PodName::Below;
    std::string label = (isBelow || slot.withOrdinal) && cluster::hasOrdinals(pod.workloadKind)
                            ? pod.name
                            : pod.workload;
    if (slot.prefix > 0) label.replace(0, slot.prefix, "…");
    if (slot.withNamespace) label.insert(0, pod.ns + '/');
    if (isBelow) return label;

    if (slot.version > 0) label += " rev " + std::to_string(slot.version);
    if (slot.standsFor > 1) label += " × " + std::to_string(slot.standsFor);
    return label;
}

std::vector<std::string> nameLinesOf(const PodPicture& pod, const PodSlot& slot, double words,
                                     bool onPaper) {
    if (slot.name == PodName::None || words > slot.nameBox.h) return {};

    const std::string name = labelOf(pod, slot);
    const auto fits = [&](std::string_view text) {
        return labelWidth(text, words) <= slot.nameBox.w;
    };
    if (fits(name) || slot.nameBox.h < 2 * linePitch * words - 0.5) return {name};

    const auto [above, below] = brokenName(name);
    if (fits(above) && fits(below)) return {std::string(above), std::string(below)};

    const std::string first = name.substr(0, (name.size() + 1) / 2),
                      second = name.substr(first.size());
    return onPaper && fits(first) && fits(second) ? std::vector{first, second} : std::vector{name};
}

double smallWidth(std::string_view text) {
    constexpr double margin = 0.2;
    return text.empty() ? 0 : labelWidth(text, 1) + margin;
}

double noteWidth(std::string_view who, const cluster::Trouble& trouble) {
    constexpr double signs = 2, longestWho = 12, otherLanguage = 1.2;
    return std::min(labelWidth(who, 1, Typeface::Bold), longestWho) + signs +
           labelWidth(trouble.word, 1, Typeface::Bold) +
           otherLanguage * smallWidth(trouble.plain.text());
}

CardContents contentsOf(const Picture& picture, std::span<const std::uint32_t> workers,
                        const RunOrder& order, std::string_view namePrefix) {
    CardContents out;
    out.daemons = std::any_of(picture.workloads.begin(), picture.workloads.end(),
                              [](const auto& each) { return cluster::runsOnEachNode(each.kind); });
    std::map<std::string_view, std::string_view> homes;
    std::set<std::string_view> namesakes;
    const auto table = cluster::podTableOf(picture);
    const auto isBound = [](const cluster::PodRow& row) { return row.machine >= 0; };
    for (const cluster::PodRun& run : table->runs()) {
        if (std::none_of(table->rows().begin() + run.first, table->rows().begin() + run.end,
                         isBound))
            continue;
        const PodPicture& pod = picture.pods[run.first];
        if (homes.try_emplace(pod.workload, pod.ns).first->second != pod.ns)
            namesakes.insert(pod.workload);
    }

    for (const std::uint32_t machine : workers) {
        std::vector<Tenant> tenants;
        for (const std::uint32_t i : table->on(machine)) {
            const PodPicture& pod = picture.pods[i];
            PodSlot slot;
            slot.pod = i;
            slot.version = picture.versionOf(pod);
            slot.withNamespace = namesakes.contains(pod.workload);
            if (!slot.withNamespace && pod.workload.starts_with(namePrefix))
                slot.prefix = namePrefix.size();
            const bool visited = !picture.visitors.empty() &&
                                 std::any_of(picture.services.begin(), picture.services.end(),
                                             [&](const auto& service) {
                                                 return service.leadsTo(pod.ns, pod.workload);
                                             });
            tenants.push_back({slot, picture.troubleOf(pod), visited,
                               workloadOrder(order, pod.ns, pod.workload)});
        }

        CardContent card = contentOf(picture, machine, std::move(tenants), out.daemons);
        for (PodSet* set : {&card.all, &card.usual})
            if (order.cells) set->pods = podsInCells(picture, set->pods, *order.cells);
        out.cards.push_back(std::move(card));
    }
    return out;
}

} // namespace maqueta::diagram
