#include "diagram/figure/storyboard_figure.h"

#include "base/strings.h"
#include "diagram/board/text_layout.h"
#include "diagram/figure/grid_panel.h"
#include "diagram/figure/machine_cards.h"
#include "diagram/figure/panel_places.h"
#include "diagram/figure/request_panel.h"
#include "picture/machine_state.h"
#include "picture/pod_table.h"
#include "story/words.h"
#include "story/workload_pods.h"
#include "trace/beat_object.h"

#include <span>

namespace maqueta::diagram {
namespace {

class PanelDrawer {
public:
    PanelDrawer(Sketch& sketch, const story::Storyboard& board, std::size_t index,
                const LayoutOptions& options)
        : sketch_(sketch)
        , board_(board)
        , index_(index)
        , panel_(board.panels[index])
        , now_(*panel_.picture)
        , before_(index > 0 ? board.panels[index - 1].picture.get() : nullptr)
        , options_(options) {}

    // Returns its lower edge.
    double draw(const PanelPlaces& places, const PanelGrid& grid, double top) {
        if (!grid.rows.empty())
            return addCaption(addGridPanel(sketch_, grid, panel_, top, options_.pageWidth) + 8);
        if (board_.story->goal == story::Goal::Follow)
            if (const auto request = toldRequestOf(now_, requestMomentOf(*panel_.step->beat)))
                return addCaption(addRequestPanel(sketch_, *request, top, options_.pageWidth) + 8);

        for (const auto& [name, box] : places.cards) addCard(name, box.movedBy({0, top}));
        for (const auto& [name, box] : places.rows) addRow(name, box.movedBy({0, top}));
        if (places.uncounted > 0)
            sketch_.remark(places.more.centre() + Point{0, top},
                           sketch_.say({MAQUETA_TEXT("Board", "{n} more workers"),
                                        {{"n", std::to_string(places.uncounted)}}}),
                           figureSoft, Label::Align::Middle);
        double y = top + places.height;
        const bool cardsAbove = places.height == panelCard;
        if (panel_.step && !panel_.step->ways.empty() && !copies())
            y = cardsAbove && addArrows(y) ? y + 24 : addWay(y);
        if (panel_.step && panel_.step->milestone == story::Milestone::Dropped)
            y = addEndpointsLine(sketch_, now_, *panel_.step->beat, y, options_.pageWidth);
        if (!places.records.empty() || hasSnapshot(*board_.story))
            y = addRecords(places.records, y + 6);
        return addCaption(y + 8);
    }

private:
    using Form = Element::Form;
    using Mark = Element::Mark;
    using Kind = cluster::ProcessKind;

    // The pod that its step is about. It may have none.
    story::Named told() const { return panel_.step ? panel_.step->pod : story::Named(); }
    bool hasToldPod(const cluster::MachinePicture* machine) const {
        const cluster::PodPicture* pod = now_.pod(told().ns, told().name);
        return pod && machine && now_.machineAt(pod->machine) == machine;
    }
    // A machine that is off is marked NotReady some time later, and a step may tell that.
    std::string stateOf(const cluster::MachinePicture& machine) const {
        const bool marked = panel_.step && panel_.step->milestone == story::Milestone::NodeLost &&
                            cluster::objectName(*panel_.step->beat) == machine.spec.name;
        return marked ? "NotReady" : sketch_.say(shortWordsFor(cluster::stateOf(machine)));
    }
    // Its step copies the records into a snapshot, or back.
    bool copies() const {
        return panel_.step &&
               base::isAmong(panel_.step->beat->kind, std::array{cluster::BeatKind::SnapshotSaved,
                                                                 cluster::BeatKind::RestoreStep});
    }
    const cluster::SnapshotPicture* snapshot() const {
        const story::Story& told = *board_.story;
        if (!hasSnapshot(told)) return nullptr;
        return base::findBy(now_.snapshots, &cluster::SnapshotPicture::number,
                            std::uint32_t(told.effect->get(cluster::field::number).value_or(0)));
    }

    bool acts(const std::string& machine, Kind kind) const {
        return panel_.step && panel_.step->actor.machine == machine &&
               panel_.step->actor.process == kind;
    }

    // Draws the ground and the name of a machine, and writes its state at the right.
    std::size_t addMachine(const std::string& name, const Box& box, bool changed) {
        const cluster::MachinePicture* machine = now_.machine(name);
        const cluster::MachinePicture* earlier = before_ ? before_->machine(name) : nullptr;
        const std::string state = machine ? stateOf(*machine) : "";
        const bool news = !before_ || !earlier || !machine ||
                          sketch_.say(shortWordsFor(cluster::stateOf(*earlier))) != state;
        const bool failed = machine && hasFailed(*machine);
        const Mark mark = failed ? (news ? Mark::Failed : Mark::Off)
                          : !machine || (before_ && !news && !changed) ? Mark::Pale
                          : before_                                    ? Mark::Lead
                                                                       : Mark::None;
        const std::size_t made = sketch_.box(
            Form::Card, box, name, box.h > panelRow && mark == Mark::Lead ? Mark::None : mark);
        sketch_[made].hollow = !machine;
        const Label::Style style =
            mark == Mark::Pale || mark == Mark::Off ? figureSoft : figureBold;
        const double y = box.y + panelRow / 2,
                     taken = state.empty() ? 0 : labelWidth(state, figureBold) + 4;
        sketch_.write(
            made, {box.x + 8, y},
            shortened(name, style, (box.h > panelRow ? box.w - 14 : box.w * 0.85) - taken), style);
        if (!state.empty())
            sketch_.write(made, {box.right() - 7, y}, state,
                          tinted(figureBold, mark == Mark::Failed ? Tint::Failed : Tint::None),
                          Label::Align::Right);
        return made;
    }

    bool hasChanged(const std::string& machine, Kind kind) const {
        const auto look = [&](const cluster::Picture& picture) {
            const cluster::ProcessPicture* p = picture.processOn(picture.machine(machine), kind);
            const bool works = p && p->running && !p->paused;
            return std::pair(works, works && p->leads);
        };
        return acts(machine, kind) || (before_ ? look(*before_) != look(now_) : look(now_).second);
    }

    bool stepsDown(const cluster::ProcessPicture& process, const std::string& machine) const {
        const cluster::ProcessPicture* earlier =
            before_ ? before_->processOn(before_->machine(machine), process.kind) : nullptr;
        return earlier && earlier->leads && !process.leads;
    }

    void addState(std::size_t element, const cluster::ProcessPicture& process, Point at,
                  bool strong) {
        const bool works = process.running && !process.paused;
        const bool spare = !process.leads && (process.kind == Kind::Scheduler ||
                                              process.kind == Kind::ControllerManager);
        const char* sign = !works          ? "Stopped"
                           : process.leads ? (process.kind == Kind::Etcd ? "Crown" : "Key")
                           : spare         ? "Spare"
                                           : "Works";
        sketch_.icon(element, at, sign,
                     !strong         ? Tint::Faint
                     : !works        ? Tint::Failed
                     : process.leads ? Tint::Lead
                                     : Tint::None);
        sketch_.explain(sign, !works          ? MAQUETA_TEXT("Board", "does not run")
                              : process.leads ? (process.kind == Kind::Etcd
                                                     ? MAQUETA_TEXT("Board", "etcd's leader")
                                                     : MAQUETA_TEXT("Board", "holds the Lease"))
                              : spare         ? MAQUETA_TEXT("Board", "stands by")
                                              : MAQUETA_TEXT("Board", "works"));
    }

    void addCard(const std::string& name, const Box& box) {
        constexpr double pitch = 22;
        constexpr std::array kinds{Kind::ApiServer, Kind::Scheduler, Kind::ControllerManager,
                                   Kind::Etcd};
        addMachine(name, box,
                   std::ranges::any_of(kinds, [&](Kind kind) { return hasChanged(name, kind); }));
        Box row{box.x + 3, box.y + 25, box.w - 6, pitch - 2};
        for (const Kind kind : kinds) {
            const cluster::ProcessPicture* process = now_.processOn(now_.machine(name), kind);
            if (!process) continue;
            const bool changed = hasChanged(name, kind),
                       works = process->running && !process->paused;
            const std::string words =
                kind == Kind::Etcd ? "etcd" : sketch_.say(story::nameOf(kind));
            const std::size_t made =
                sketch_.box(changed && works ? Form::Card : Form::Remark, row, words,
                            stepsDown(*process, name) ? Mark::None : Mark::Lead);
            const Label::Style style = changed ? tinted(works ? figureBold : figurePlain,
                                                        works ? Tint::None : Tint::Failed)
                                       : before_ ? figureSoft
                                                 : figurePlain;
            addState(made, *process, {row.x + 12, row.centre().y}, changed || !before_);
            const bool whole = labelWidth(words, style) <= row.w - 25;
            sketch_.write(made, {row.x + 24, row.centre().y}, whole ? words : "Controllers", style);
            if (kind == Kind::Etcd) members_[name] = made;
            row.y += pitch;
        }
    }

    // A worker, or a machine of an external etcd.
    void addRow(const std::string& name, const Box& box) {
        const cluster::MachinePicture* machine = now_.machine(name);
        const cluster::ProcessPicture* member = now_.processOn(machine, Kind::Etcd);
        const bool changed =
            member ? hasChanged(name, Kind::Etcd)
                   : acts(name, Kind::Kubelet) || hasToldPod(machine) ||
                         (before_ && machineLookOf(*before_, name) != machineLookOf(now_, name));
        const std::size_t made = addMachine(name, box, changed);
        if (!machine) return;
        const std::vector<Label> labels = sketch_[made].labels;
        double x = box.x + 20 + labelWidth(labels.front().text, figureBold);
        const double right =
                         box.right() - 8 -
                         (labels.size() > 1 ? labelWidth(labels.back().text, figureBold) + 8 : 0),
                     y = box.centre().y;
        if (member) return addState(made, *member, {x + 4, y}, changed || !before_);
        std::vector<std::pair<bool, const cluster::PodPicture*>> pods; // The new ones come last.
        for (const std::uint32_t index :
             cluster::podTableOf(now_)->on(std::size_t(machine - now_.machines.data()))) {
            const cluster::PodPicture& pod = now_.pods[index];
            const cluster::PodPicture* earlier = before_ ? before_->pod(pod.ns, pod.name) : nullptr;
            const bool isNew = !earlier || earlier->machine < 0 || earlier->running != pod.running;
            pods.emplace_back(told().empty() || !before_ ? isNew
                                                         : story::Named{pod.ns, pod.name} == told(),
                              &pod);
        }
        std::ranges::stable_sort(pods, {}, [](const auto& pod) { return pod.first; });
        // Pods get a little smaller before any is only counted.
        const double fitting = (right - x) / std::max(1.0, double(pods.size()) - 1),
                     pitch = fitting < 9 ? 15 : std::min(15.0, fitting - 0.05);
        const auto room = std::size_t(std::max(0.0, (right - x) / pitch + 1));
        if (pods.size() > room && room > 0) {
            const std::size_t hidden = pods.size() - (room > 2 ? room - 2 : 0);
            sketch_.write(made, {x - 6, y}, '+' + std::to_string(hidden), figureSoft);
            pods.erase(pods.begin(), pods.begin() + std::ptrdiff_t(hidden));
            x += 2 * pitch;
        }
        for (std::size_t i = 0; i < std::min(room, pods.size()); ++i)
            addPod(*pods[i].second, {x + pitch * double(i), y}, pods[i].first, pitch / 2 - 0.1);
    }

    void addPod(const cluster::PodPicture& pod, Point at, bool strong, double radius = 7.4) {
        sketch_[sketch_.pod(at, radius, pod.ns, pod.workload, !pod.running)].mark =
            strong ? Mark::None : Mark::Pale;
        sketch_.explain(pod.running ? "Pod" : "UnreadyPod",
                        pod.running ? MAQUETA_TEXT("Board", "pod")
                                    : MAQUETA_TEXT("Board", "only its record"));
    }

    // Between members of etcd on the cards. Returns false for other ways.
    bool addArrows(double y) {
        const std::vector<story::Way>& ways = panel_.step->ways;
        if (panel_.step->missing || !std::ranges::all_of(ways, [&](const story::Way& way) {
                return way.size() == 2 && members_.contains(way[0].machine) &&
                       members_.contains(way[1].machine);
            }))
            return false;
        double words = 0;
        for (const story::Way& way : ways) {
            const std::size_t from = members_[way[0].machine], to = members_[way[1].machine];
            const Box a = sketch_[from].box, b = sketch_[to].box;
            sketch_.arrow(from, to,
                          {{a.centre().x, a.bottom()},
                           {a.centre().x, y + 21},
                           {b.centre().x, y + 21},
                           {b.centre().x, b.bottom()}},
                          Tint::Lead);
            words = b.centre().x + (a.x < b.x ? -0.5 : 0.5) * (b.w + panelGap);
        }
        sketch_.remark({words, y + 11}, sketch_.say(panel_.step->label),
                       tinted(figurePlain, Tint::Lead), Label::Align::Middle);
        return true;
    }

    double addWay(double y) {
        std::vector<std::string> stops;
        const story::Way& way = panel_.step->ways.front();
        const bool amongMembers =
            way.front().process == Kind::Etcd && way.back().process == Kind::Etcd;
        for (const story::Place& place : way)
            if (place.kind == story::Place::Kind::Process)
                stops.push_back(amongMembers ? place.machine
                                : place.process == Kind::Etcd
                                    ? "etcd"
                                    : sketch_.say(story::nameOf(place.process)));
        const std::string text =
            base::joined(stops, " → ") + ": " + sketch_.say(panel_.step->label);
        sketch_.remark({2, y + 13}, shortened(text, figurePlain, options_.pageWidth - 2),
                       tinted(figurePlain, panel_.step->missing ? Tint::Failed : Tint::Lead));
        return y + 20;
    }

    double addRecords(const std::vector<story::WorkloadId>& records, double y) {
        constexpr double width = 98, height = 22, mostWaiting = 4;
        const std::size_t most = hasSnapshot(*board_.story) ? 3 : records.size() == 5 ? 5 : 4;
        const double middle = y + height / 2;
        double x = sketch_[sketch_.remark({2, middle},
                                          sketch_.say({MAQUETA_TEXT("Board", "etcd's records")}),
                                          figureSoft)]
                       .box.right() +
                   panelGap;
        const std::size_t named = std::min(most, records.size());
        for (const story::WorkloadId& name : std::span(records).first(named)) {
            const cluster::WorkloadPicture* record = story::podsOf(now_, name).workload;
            const cluster::WorkloadPicture* earlier =
                before_ ? story::podsOf(*before_, name).workload : nullptr;
            const bool changed =
                before_ ? (record ? record->wanted : -1) != (earlier ? earlier->wanted : -1) ||
                              (record && earlier && record->image != earlier->image)
                        : panel_.step && story::isSame(name, board_.story->workload) &&
                              board_.story->goal != story::Goal::Restore;
            const std::string words = shortened(name.name, figureBold, width - 48) +
                                      (record ? " ×" + std::to_string(record->wanted) : "");
            const std::size_t made = sketch_.box(Form::Card, {x, y, width, height}, words,
                                                 changed   ? Mark::Lead
                                                 : before_ ? Mark::Pale
                                                           : Mark::None);
            sketch_[made].hollow = !record;
            sketch_.write(made, {x + 22, middle}, words,
                          !record   ? tinted(figurePlain, Tint::Faint)
                          : changed ? figureBold
                                    : figureSoft);
            sketch_.pod({x + 12, middle}, 6, name.ns, name.name, true);
            if (!record) sketch_.explain("Missing", MAQUETA_TEXT("Board", "no record"));
            x += width + 5;
        }
        if (named < records.size())
            x = sketch_[sketch_.remark({x + 2, middle},
                                       '+' + std::to_string(records.size() - named), figureSoft)]
                    .box.right() +
                panelGap;
        if (const cluster::SnapshotPicture* saved = snapshot()) {
            addSnapshot(*saved, {x, y, options_.pageWidth - x, height});
            return y + height;
        }
        double shown = 0;
        for (const cluster::PodPicture& pod : now_.pods) {
            if (pod.machine >= 0 || shown == mostWaiting) continue;
            if (shown++ == 0)
                x = sketch_[sketch_.remark({x + 4, middle},
                                           sketch_.say({MAQUETA_TEXT("Board", "no node:")}),
                                           figureSoft)]
                        .box.right();
            addPod(pod, {x + 15 * shown - 4, middle}, true);
        }
        return y + height;
    }

    // It stands at the right end of the room, with an outline for each of its records.
    void addSnapshot(const cluster::SnapshotPicture& saved, const Box& room) {
        constexpr double width = 190, pitch = 15;
        constexpr std::size_t mostRecords = 6;
        const Box box{room.right() - width, room.y, width, room.h};
        const double middle = box.centre().y;
        const std::string name = "Snapshot " + std::to_string(saved.number);
        const std::size_t made =
            sketch_.box(Form::Card, box, name, copies() ? Mark::Lead : Mark::Pale);
        sketch_.write(made, {box.x + 8, middle}, name, copies() ? figureBold : figureSoft);
        const std::size_t all = saved.workloads ? saved.workloads->size() : 0;
        for (std::size_t i = 0; i < std::min(all, mostRecords); ++i)
            sketch_.pod({box.x + 100 + pitch * double(i), middle}, 6, (*saved.workloads)[i].ns,
                        (*saved.workloads)[i].name, true);
        if (!copies()) return;
        const Point near{room.x, middle}, far{box.x, middle};
        const std::size_t records = sketch_.box(Form::Remark, {room.x - 1, room.y, 1, room.h}, {});
        if (panel_.step->beat->kind == cluster::BeatKind::SnapshotSaved)
            sketch_.arrow(records, made, {near, far}, Tint::Lead);
        else
            sketch_.arrow(made, records, {far, near}, Tint::Lead);
    }

    // Where the title has said who did what, the sentence says what that means.
    std::string sentence() const {
        const story::Step* step = panel_.step.get();
        if (!step) return sketch_.say(panel_.says);
        if (base::isAmong(step->milestone,
                          std::array{story::Milestone::Action, story::Milestone::Changes,
                                     story::Milestone::Scheduled, story::Milestone::AwaitsReady,
                                     story::Milestone::Autoscaled}) &&
            !step->why.empty() && board_.story->goal != story::Goal::Follow)
            return sketch_.say(step->why);
        return story::saidOf(step->says,
                             [&](const char* pattern) {
                                 return options_.local ? options_.local(pattern)
                                                       : std::string(pattern);
                             })
            .text();
    }

    // The changes since a snapshot are shown with all that came of them.
    std::string time() const {
        const bool lasts = panel_.step && panel_.step->beat->at < now_.now;
        return (lasts ? sim::clockText(panel_.step->beat->at, 1) + " – " : "") +
               sim::clockText(now_.now, 1);
    }

    double addCaption(double y) {
        constexpr double indent = 32, line = 16;
        const std::size_t disc =
            sketch_.box(Form::Card, {0, y + 3, 22, 22}, std::to_string(index_ + 1), Mark::Dark);
        sketch_.name(disc, tinted(figureBold, Tint::Inverse));
        // A panel has one sentence, and the first says most.
        std::string says = sentence();
        if (const std::size_t stop = says.find(". "); stop != std::string::npos)
            says.erase(stop + 1);
        if (panel_.step && !panel_.says.empty()) says += ' ' + sketch_.say(panel_.says);
        Element& words = sketch_[sketch_.box(Form::Remark,
                                             {indent, y, options_.pageWidth - indent, line}, says)];
        Shortfall ignored;
        TextLayout text(words, ignored, {0, 12}, words.box.w, line);
        text.sentence(sketch_.say(panel_.title), {14, 600}).put(' ' + time(), figureCode);
        const double bottom = y + line + text.newLine().sentence(says, figurePlain).grown();
        words.box.h = bottom - y;
        // A rule parts it from the next panel.
        const std::size_t rule =
            sketch_.box(Form::Remark, {0, bottom + 2, options_.pageWidth, 1}, {});
        if (index_ + 1 < board_.panels.size()) sketch_[rule].rules = {5};
        return bottom + 17;
    }

    Sketch& sketch_;
    const story::Storyboard& board_;
    std::size_t index_;
    const story::Panel& panel_;
    const cluster::Picture& now_;
    const cluster::Picture* before_;
    const LayoutOptions& options_;
    std::map<std::string, std::size_t> members_; // The row of etcd on each card.
};

} // namespace

Board storyboardFigure(const story::Storyboard& storyboard, const LayoutOptions& options) {
    Board board;
    Sketch sketch(board, options);
    const PanelPlaces places = placesOf(storyboard, options.pageWidth);
    const PanelGrid grid = panelGridOf(storyboard, options.hueOf);
    double y = 0;
    for (std::size_t i = 0; i < storyboard.panels.size(); ++i)
        y = PanelDrawer(sketch, storyboard, i, options).draw(places, grid, y);
    if (storyboard.story->goal == story::Goal::Follow || !grid.rows.empty()) return board;
    board.common =
        sketch.say({MAQUETA_TEXT("Board", "Each panel marks what has changed. The rest is pale.")});
    return board;
}

} // namespace maqueta::diagram
