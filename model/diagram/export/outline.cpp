#include "diagram/export/outline.h"

#include "base/sentence.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "diagram/export/outline_draft.h"
#include "diagram/layout/named_parts.h"
#include "diagram/machine/card_content.h"
#include "diagram/text/picture_names.h"
#include "picture/machine_state.h"
#include "picture/pod_table.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace maqueta::diagram {
namespace {

using cluster::MachinePicture;
using cluster::Picture;
using cluster::PodLook;
using cluster::PodPicture;
using cluster::ProcessKind;
using cluster::ProcessPicture;

constexpr double kubeletWidth = 62;
constexpr double kubeletHeight = 17;
constexpr double noteHeight = 20;

class Builder {
public:
    Builder(const Picture& picture, const Layout& layout, const OutlineOptions& options)
        : picture_(picture)
        , layout_(layout)
        , options_(options)
        , only_(options.only.begin(), options.only.end()) {}

    Outline build() {
        draft_.outline.bounds = layout_.bounds;
        if (const auto* shown = layout_.as<ApplicationLayout>())
            outlineBoard(draft_, *shown->board, options_);
        else if (const auto* figure = layout_.as<ArchitectureLayout>())
            outlineBoard(draft_, *figure->board, options_);
        else if (layout_.as<StoreLayout>() || layout_.as<WorkerLayout>())
            outlineStore(draft_, picture_, layout_);
        else
            machines();
        outlineNotes(draft_, picture_, layout_, options_);
        return std::move(draft_.outline);
    }

private:
    void machines() {
        if (only_.empty() && !layout_.fleetAlone()) {
            zones();
            network_ = add({.id = "network",
                            .kind = ShapeKind::Network,
                            .name = say({MAQUETA_TEXT("Outline", "Virtual network")}),
                            .box = layout_.network});
        }
        std::visit([this](const auto& subject) { outline(subject); }, layout_.subject);
        if (only_.empty()) outlineTraffic(draft_, picture_, layout_, options_);
        for (const ControlPlaneCard& card : layout_.controlPlanes()) controlPlane(card);
        if (const Tray* shown = layout_.tray();
            shown &&
            std::ranges::any_of(picture_.pods, [](const auto& pod) { return pod.machine < 0; }))
            tray(*shown);
        for (const WorkerCard& card : layout_.workers) worker(card);
        for (const PodSlot& slot : layout_.podsApart) pod(picture_.pods[slot.pod], slot, {});
        if (only_.empty()) outlineTrafficWords(draft_, layout_);
        if (only_.empty()) outlineStructure(draft_, picture_, options_);
    }
    std::string say(const base::Sentence& sentence) const {
        return localText(sentence, options_.local);
    }
    const MachinePicture& machineAt(std::uint32_t index) const { return picture_.machines[index]; }
    bool wanted(const std::string& name) const { return only_.empty() || only_.contains(name); }
    static std::string called(const PodPicture& pod) { return pod.ns + "/" + pod.name; }

    std::size_t add(Shape shape) { return draft_.add(std::move(shape)); }
    void line(std::string_view id, std::optional<std::size_t> from, std::optional<std::size_t> to,
              const Road& road, bool broken = false) {
        if (from && to)
            draft_.add(Line{
                .id = std::string(id), .from = *from, .to = *to, .road = road, .broken = broken});
    }
    // Nothing gets to it: its cable is out, or a cut of the network runs through it.
    bool cutOff(std::uint32_t index) const {
        if (!machineAt(index).plugged) return true;
        return std::any_of(layout_.gaps.begin(), layout_.gaps.end(),
                           [&](const Gap& cut) { return base::isAmong(index, cut.cables); });
    }

    void zones() {
        for (const ZoneArea& area : layout_.zones) zone(area.label, area.name, area.box);
        if (!layout_.fleet) return;
        for (const FleetZone& column : layout_.fleet->zones)
            if (!column.group.name.empty())
                zone(layout_.fleet->labels.columns, column.group.name, column.box);
        for (const FleetPool& row : layout_.fleet->pools)
            if (!row.group.name.empty())
                add({.id = "pool/" + row.group.name,
                     .kind = ShapeKind::Zone,
                     .name = row.group.name,
                     .box = row.side});
    }
    void zone(const std::string& label, const std::string& value, const Box& box) {

        add({.id = "zone/" + label + "/" + value,
             .kind = ShapeKind::Zone,
             .name = titleOfGroup(label, value, options_.local),
             .box = box});
    }

    Shape machineShape(std::uint32_t index, const Box& box) const {
        const MachinePicture& m = machineAt(index);
        Shape shape{.id = "machine/" + m.spec.name,
                    .kind = ShapeKind::Machine,
                    .state = ShapeState::Good,
                    .name = m.spec.name,
                    .detail = m.ip,
                    .box = box};
        // What has no power is off, whatever else is wrong with it.
        const auto tell = [&](ShapeState state, const base::Sentence& what) {
            if (shape.state != ShapeState::Off) shape.state = state;
            shape.detail += (shape.detail.empty() ? "" : " · ") + say(what);
        };
        if (isOutOfReach(m))
            tell(m.on ? ShapeState::Trouble : ShapeState::Off, wordsFor(cluster::stateOf(m)));
        if (m.exists && !m.on && !m.plugged)
            tell(ShapeState::Off, wordsFor(cluster::MachineState::Unplugged));
        if (m.registered && !m.ready) tell(ShapeState::Trouble, base::verbatim("NotReady"));
        if (m.registered && m.ready && m.on) tell(shape.state, base::verbatim("Ready"));
        if (m.unschedulable) tell(shape.state, base::verbatim("SchedulingDisabled"));
        return shape;
    }

    // Of a machine without a card; -1 = there is none.
    std::optional<std::size_t> pill(std::int32_t machine, const Box& box,
                                    const base::Sentence& name) {
        if (machine < 0) return std::nullopt;
        const auto at = static_cast<std::uint32_t>(machine);
        if (!wanted(machineAt(at).spec.name)) return std::nullopt;
        Shape shape = machineShape(at, box);
        shape.kind = ShapeKind::Pill;
        shape.name = say(name);
        return add(std::move(shape));
    }

    void outline(const ControlPlaneLayout& plane) {
        const auto client =
            pill(plane.clientMachine, plane.client, {MAQUETA_TEXT("Outline", "You · kubectl")});
        balancer_ = pill(plane.loadBalancerMachine, plane.loadBalancer,
                         {MAQUETA_TEXT("Outline", "Load balancer :6443")});
        balancerAt_ = plane.loadBalancer.centre();
        const Point edge{plane.loadBalancer.x, balancerAt_.y};
        line("road/client", client, balancer_, {{{plane.client.right(), edge.y}, edge}});
        line("road/bypass", balancer_, network_,
             {{balancerAt_, {balancerAt_.x, layout_.network.bottom()}}});
    }
    // Its records are among the layout's shapes.
    void outline(const WorkloadsLayout& grid) {
        for (const FleetZone& column : grid.zones.zones)
            if (only_.empty() && !column.group.name.empty())
                zone(grid.zones.labels.columns, column.group.name, column.box);

        std::vector<WorkerCard> tiles = grid.tiles;
        std::erase_if(tiles, [&](const WorkerCard& tile) { return layout_.worker(tile.machine); });
        workersWithoutPlace(tiles);

        const std::size_t first = draft_.outline.shapes.size();
        for (const PodSlot& slot : grid.podsInZones) pod(picture_.pods[slot.pod], slot, {});
        for (Shape& shape : std::span(draft_.outline.shapes).subspan(first))
            shape.shown = Shown::WherePlaced;
    }

    void outline(const auto&) {} // The other views are outlined from their boards or shapes.
    void outline(const TrafficLayout& traffic) {
        std::vector<WorkerCard> tiles;
        for (const std::uint32_t machine : std::set(traffic.folded.begin(), traffic.folded.end())) {
            WorkerCard& tile = tiles.emplace_back();
            tile.machine = machine;
            tile.box = traffic.foldedBox;
            tile.form = MachineForm::Tile;
        }
        workersWithoutPlace(tiles);
    }

    // Mermaid and DOT have room for the workers that the layout only counts.
    void workersWithoutPlace(const std::vector<WorkerCard>& tiles) {
        const std::size_t shapes = draft_.outline.shapes.size(),
                          lines = draft_.outline.lines.size();
        for (const WorkerCard& tile : tiles) worker(tile);

        for (Shape& shape : std::span(draft_.outline.shapes).subspan(shapes))
            shape.shown = Shown::WhereUnplaced;
        for (Line& each : std::span(draft_.outline.lines).subspan(lines))
            each.shown = Shown::WhereUnplaced;
    }

    void process(std::size_t parent, std::uint32_t machine, ProcessKind kind, const char* name,
                 const Box& box) {
        for (const ProcessPicture& p : picture_.processes) {
            if (p.machine != machine || p.kind != kind) continue;
            Shape shape{.id = "process/" + machineAt(machine).spec.name + "/" +
                              std::string(text(kind)),
                        .kind = ShapeKind::Process,
                        .state = ShapeState::Good,
                        .name = name,
                        .box = box,
                        .parent = parent};
            if (!p.running) {
                shape.state = ShapeState::Off;
                shape.detail = say({MAQUETA_TEXT("Outline", "does not run")});
            } else if (p.paused) {
                shape.state = ShapeState::Trouble;
                shape.detail = say({MAQUETA_TEXT("Outline", "paused")});
            } else if (p.leads) {
                shape.state = ShapeState::Leads;
                shape.detail = kind == ProcessKind::Etcd
                                   ? say({MAQUETA_TEXT("Outline", "leader of term {term}"),
                                          {{"term", std::to_string(p.term)}}})
                                   : say({MAQUETA_TEXT("Outline", "holds the Lease")});
            } else if (!p.healthy && kind != ProcessKind::Scheduler &&
                       kind != ProcessKind::ControllerManager) {
                shape.state = ShapeState::Waiting;
            }
            add(std::move(shape));
            return;
        }
    }

    void controlPlane(const ControlPlaneCard& card) {
        if (!wanted(machineAt(card.machine).spec.name)) return;
        const std::string& name = machineAt(card.machine).spec.name;
        const std::size_t at = add(machineShape(card.machine, card.box));
        planes_[card.machine] = at;
        constexpr const char* names[chipCount] = {"API server", "etcd", "Scheduler",
                                                  "Controller Manager"};
        for (std::size_t i = 0; i < chipCount; ++i)
            if (!card.chips[i].empty())
                process(at, card.machine, processOfChip[i], names[i], card.chips[i]);
        const bool broken = cutOff(card.machine);
        line("ramp/" + name, at, network_, card.cable, broken);
        if (card.store) return;
        Road feeder{{balancerAt_, {card.cable.points.back().x, balancerAt_.y}}};
        feeder.to(card.cable.reversed());
        line("feeder/" + name, balancer_, at, feeder, !machineAt(card.machine).plugged);
    }

    static ShapeState stateOf(const PodPicture& pod) {
        switch (pod.look) {
        case PodLook::Ready:
        case PodLook::Succeeded: return ShapeState::Good;
        case PodLook::Waiting:
        case PodLook::Assigned:
        case PodLook::Starting:
        case PodLook::Running: return ShapeState::Waiting;
        case PodLook::Unknown:
        case PodLook::Terminating: return ShapeState::Off;
        case PodLook::Failed: return ShapeState::Trouble;
        }
        return ShapeState::Good;
    }

    void pod(const PodPicture& pod, const PodSlot& slot, std::optional<std::size_t> parent) {
        if (isReplaced(slot, layout_) || (!parent && !wanted(called(pod)))) return;
        // Other pods have a hash in their name, which says nothing to a reader.
        const bool numbered = cluster::hasOrdinals(pod.workloadKind) || pod.workloadKind == "Pod";
        add({.id = "pod/" + called(pod),
             .kind = ShapeKind::Pod,
             .state = stateOf(pod),
             .name = slot.standsFor > 1 ? labelOf(pod, slot)
                     : numbered         ? pod.name
                                        : pod.workload,
             .detail = pod.reason.empty() ? pod.phase : pod.phase + " · " + pod.reason,
             .box = squareAround(slot.at, slot.radius),
             .parent = parent,
             .workload = pod.workload,
             .label = slot.name,
             .shortName = labelOf(pod, slot)});
    }
    void unseen(std::size_t count, const std::string& of, std::size_t parent, const Box& box) {
        if (count == 0) return;
        add({.id = "more/" + of,
             .kind = ShapeKind::Note,
             .name = say({MAQUETA_TEXT("Outline", "{count} more pods"),
                          {{"count", std::to_string(count)}}}),
             .box = {box.x, box.bottom() - noteHeight, box.w, noteHeight},
             .parent = parent});
    }

    void tray(const Tray& shown) {
        std::optional<std::size_t> at;
        if (only_.empty())
            at = add({.id = "tray",
                      .kind = ShapeKind::Tray,
                      .name = say({MAQUETA_TEXT("Outline", "Waiting for a node")}),
                      .box = shown.box});
        for (const PodSlot& slot : shown.waiting) pod(picture_.pods[slot.pod], slot, at);
        if (at) unseen(shown.unseen, "tray", *at, shown.box);
    }

    void worker(const WorkerCard& card) {
        const MachinePicture& m = machineAt(card.machine);
        std::optional<std::size_t> at;
        // Among many workers, a control plane that takes workloads has a second card.
        const std::string second = layout_.controlPlane(card.machine) ? "/workloads" : "";
        if (wanted(m.spec.name) && card.isInside) {
            at = planes_.at(card.machine);
        } else if (wanted(m.spec.name)) {
            auto shape = machineShape(card.machine, card.box);
            shape.id += second;
            at = add(std::move(shape));
        }
        if (at && !card.isTile() && !layout_.grid())
            process(
                *at, card.machine, ProcessKind::Kubelet, "kubelet",
                {card.box.right() - kubeletWidth - 8, card.box.y + 3, kubeletWidth, kubeletHeight});
        if (!card.isTile() || !at) {
            for (const PodSlot& slot : card.pods) pod(picture_.pods[slot.pod], slot, at);
            if (at) unseen(card.podsUnseen, "machine/" + m.spec.name, *at, card.podArea);
        } else {
            counted(card, *at);
        }
        if (at && m.exists && !card.isInside)
            line("ramp/" + m.spec.name + second, network_, at, card.cable, cutOff(card.machine));
    }
    // Of many workers: how many pods of which workload, as one note.
    void counted(const WorkerCard& card, std::size_t at) {
        std::map<std::string, int> counts;
        for (const std::uint32_t index : pods_->on(card.machine))
            ++counts[picture_.pods[index].workload];
        if (counts.empty()) return;
        std::string all;
        for (const auto& [workload, count] : counts) {
            if (!all.empty()) all += ", ";
            all += workload;
            if (count > 1) all += " ×" + std::to_string(count);
        }
        add({.id = "pods/" + machineAt(card.machine).spec.name,
             .kind = ShapeKind::Note,
             .name = std::move(all),
             .box = card.podArea.empty() ? card.box : card.podArea,
             .parent = at});
    }

    const Picture& picture_;
    const Layout& layout_;
    const OutlineOptions& options_;
    std::map<std::uint32_t, std::size_t> planes_; // The shapes of control planes, by machine.
    std::set<std::string> only_;
    std::shared_ptr<const cluster::PodTable> pods_ = cluster::podTableOf(picture_);
    std::optional<std::size_t> network_;
    std::optional<std::size_t> balancer_;
    Point balancerAt_;
    OutlineDraft draft_;
};

} // namespace

Outline outlineOf(const Picture& picture, const Layout& layout, const OutlineOptions& options) {
    return Builder(picture, layout, options).build();
}

std::string plainText(std::string_view text) {
    constexpr std::string_view replacement = "\xEF\xBF\xBD"; // U+FFFD
    std::string out;
    const std::string valid = base::validUtf8(text);
    text = valid;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        const auto byte = static_cast<unsigned char>(c);
        const std::string_view three = text.substr(i, 3);
        if (c == '\n' || c == '\r' || c == '\t') {
            out += ' ';
        } else if (byte < 0x20 || byte == 0x7f) {
            out += replacement;
        } else if (byte == 0xC2 && static_cast<unsigned char>(three[1]) < 0xA0) {
            out += replacement; // U+0080 to U+009F are control characters, too
            i += 1;
        } else if (three == "\xEF\xBF\xBE" || three == "\xEF\xBF\xBF") {
            out += replacement; // U+FFFE, U+FFFF: no characters
            i += 2;
        } else {
            out += c;
        }
    }
    return out;
}

} // namespace maqueta::diagram
