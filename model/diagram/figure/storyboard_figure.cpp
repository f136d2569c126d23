#include "diagram/figure/storyboard_figure.h"

#include "base/strings.h"
#include "diagram/application/text_layout.h"
#include "diagram/figure/grid_panel.h"
#include "diagram/figure/live_figure.h"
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
        if (options_.liveFigure) return addCaption(addWorkers(places, addLiveFigure(top)) + 8);
        if (!grid.rows.empty())
            return addCaption(addGridPanel(sketch_, grid, panel_, top, options_.pageWidth) + 8);
        if (board_.story->goal == story::Goal::Follow)
            if (const auto request = toldRequestOf(now_, requestMomentOf(*panel_.step->beat)))
                return addCaption(addRequestPanel(sketch_, *request, top, options_.pageWidth) + 8);

        for (const auto& [name, box] : places.cards) addCard(name, box.movedBy({0, top}));
        for (const auto& [name, box] : places.rows) addRow(name, box.movedBy({0, top}));
        if (places.machinesWithoutRow > 0)
            sketch_.remark(places.more.centre() + Point{0, top},
                           otherWorkersText(sketch_, places.machinesWithoutRow), figureSoft,
                           Label::Align::Middle);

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

    // Returns its lower edge.
    double addLiveFigure(double top) {
        LayoutOptions options = options_;
        options.storyBegin = board_.story->action->at;
        const Board figure = liveFigureAt(now_, options);

        const Box& bounds = figure.bounds;
        sketch_.add(figure, Point{(options_.pageWidth - bounds.w) / 2, top} - bounds.corner());
        return top + bounds.h + 6;
    }

    // Returns their lower edge.
    double addWorkers(const PanelPlaces& places, double top) {
        const FigureGrid grid =
            FigureGrid::across({0, top, options_.pageWidth, panelRow}, 4, {panelGap, 6});
        std::size_t count = 0;
        for (const auto& [name, box] : places.rows)
            if (!now_.processOn(now_.machine(name), Kind::Etcd)) addRow(name, grid[count++]);
        if (places.machinesWithoutRow > 0)
            sketch_.remark(grid[count++].centre(),
                           otherWorkersText(sketch_, places.machinesWithoutRow), figureSoft,
                           Label::Align::Middle);
        return count == 0 ? top : grid[count - 1].bottom();
    }

    // The pod that its step is about. It may have none.
    story::Named told() const { return panel_.step ? panel_.step->pod : story::Named(); }
    bool hasToldPod(const cluster::MachinePicture* machine) const {
        const cluster::PodPicture* pod = now_.pod(told().ns, told().name);
        return pod && machine && now_.machineAt(pod->machine) == machine;
    }
    // A machine that is off is marked NotReady some time later. Only the step that tells it says
    // so.
    MachineFacts factsIn(const cluster::Picture& picture,
                         const cluster::MachinePicture& machine) const {
        const bool isMarked = &picture == &now_ && panel_.step &&
                              panel_.step->milestone == story::Milestone::NodeLost &&
                              cluster::objectName(*panel_.step->beat) == machine.spec.name;
        MachineFacts facts = factsOf(machine, {picture, sketch_.local(), !isMarked});
        if (!isMarked && isOutOfReach(machine))
            std::erase_if(facts, [](const MachineFact& fact) {
                return fact.kind == MachineFact::Kind::Mark;
            });
        return facts;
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

    // A machine stands out in the panel where it changes, and is pale in the later ones.
    Mark markOf(const cluster::MachinePicture* machine, bool partChanged) const {
        if (!machine) return Mark::Pale;

        const cluster::MachinePicture* earlier =
            before_ ? before_->machine(machine->spec.name) : nullptr;
        const bool stateIsNew = !earlier || stateTextOf(factsIn(*before_, *earlier)) !=
                                                stateTextOf(factsIn(now_, *machine));
        if (hasFailed(*machine)) return stateIsNew ? Mark::Failed : Mark::Off;
        if (!before_) return Mark::None;
        return stateIsNew || partChanged ? Mark::Lead : Mark::Pale;
    }

    // Draws a machine as a strip at the top of `box`, and returns its element.
    std::size_t addMachine(const std::string& name, const Box& box, bool changed,
                           WorkerCard& card) {
        const cluster::MachinePicture* machine = now_.machine(name);
        const Mark mark = markOf(machine, changed);
        const bool isRow = box.h <= panelRow;
        const std::size_t made =
            sketch_.box(Form::Card, box, name, !isRow && mark == Mark::Lead ? Mark::None : mark);
        sketch_[made].hollow = !machine;

        // The pods that stand out come first, so that they are never among those that are counted.
        std::vector<std::uint32_t> pods;
        if (const auto table = cluster::podTableOf(now_); machine)
            std::ranges::copy(table->on(std::size_t(now_.machineIndex(name))),
                              std::back_inserter(pods));
        std::stable_partition(pods.begin(), pods.end(),
                              [&](std::uint32_t pod) { return standsOut(now_.pods[pod]); });

        const MachineFacts facts =
            machine ? factsIn(now_, *machine) : MachineFacts{{MachineFact::Kind::Name, {name}}};
        const bool isMember = isRow && now_.processOn(machine, Kind::Etcd);
        layOutStrip(card, {box.x, box.y, box.w, panelRow}, facts, pods,
                    {.countdown = isMember ? 20.0 : 0, .pods = {9, 16}});
        sketchFacts(sketch_, made, facts, card,
                    mark == Mark::Pale || mark == Mark::Off ? figureSoft : figureBold);
        sketchPodsOf(sketch_, now_, card, [&](const auto& pod) { return !standsOut(pod); });
        return made;
    }

    bool hasChanged(const std::string& machine, Kind kind) const {
        const auto look = [&](const cluster::Picture& picture) {
            const cluster::ProcessPicture* p = picture.processOn(picture.machine(machine), kind);
            const bool works = p && p->works();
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
        // In the order of ProcessStanding.
        constexpr std::pair<const char*, Tint> icons[] = {{"Stopped", Tint::Failed},
                                                          {"Crown", Tint::Lead},
                                                          {"Key", Tint::Lead},
                                                          {"Spare", Tint::None},
                                                          {"Works", Tint::None}};
        const ProcessStanding standing = standingOfProcess(process);
        const auto [sign, tint] = icons[std::size_t(standing)];

        sketch_.icon(element, at, sign, strong ? tint : Tint::Faint);
        sketch_.explain(sign, legendTextOf(standing));
    }

    void addProcess(const std::string& machine, const cluster::ProcessPicture& process,
                    const Box& row) {
        const bool changed = hasChanged(machine, process.kind);
        const std::string words = processLabelOf(sketch_, process.kind);
        const std::size_t made =
            sketch_.box(changed && process.works() ? Form::Card : Form::Remark, row, words,
                        stepsDown(process, machine) ? Mark::None : Mark::Lead);
        addState(made, process, {row.x + 12, row.centre().y}, changed || !before_);
        if (process.kind == Kind::Etcd) members_[machine] = made;

        Label::Style style = before_ ? figureSoft : figurePlain;
        if (changed) style = process.works() ? figureBold : tinted(figurePlain, Tint::Failed);
        const bool fits = labelWidth(words, style) <= row.w - 25;
        sketch_.write(made, {row.x + 24, row.centre().y}, fits ? words : "Controllers", style);
    }

    void addCard(const std::string& name, const Box& box) {
        constexpr double pitch = 22;
        constexpr std::array kinds{Kind::ApiServer, Kind::Scheduler, Kind::ControllerManager,
                                   Kind::Etcd};
        WorkerCard card = cardInFigure(box);
        const bool changed =
            std::ranges::any_of(kinds, [&](Kind kind) { return hasChanged(name, kind); });
        addMachine(name, box, changed || hasToldPod(now_.machine(name)), card);
        Box row{box.x + 3, box.y + 25, box.w - 6, pitch - 2};
        for (const Kind kind : kinds) {
            const cluster::ProcessPicture* process = now_.processOn(now_.machine(name), kind);
            if (!process) continue;
            addProcess(name, *process, row);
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
        WorkerCard card = cardInFigure(box);
        const std::size_t made = addMachine(name, box, changed, card);
        if (member) addState(made, *member, card.load.centre(), changed || !before_);
    }

    // The pod that the step is about stands out. Without one, every pod that has changed does.
    bool standsOut(const cluster::PodPicture& pod) const {
        if (!before_) return true;
        if (!told().empty()) return story::Named{pod.ns, pod.name} == told();

        const cluster::PodPicture* earlier = before_->pod(pod.ns, pod.name);
        return !earlier || earlier->machine < 0 || earlier->running != pod.running;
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
        for (const story::DiagramPart& place : way)
            if (place.kind == story::DiagramPart::Kind::Process)
                stops.push_back(amongMembers ? place.machine
                                             : processLabelOf(sketch_, place.process));
        const std::string text =
            base::joined(stops, " → ") + ": " + sketch_.say(panel_.step->label);
        sketch_.remark({2, y + 13}, shortened(text, figurePlain, options_.pageWidth - 2),
                       tinted(figurePlain, panel_.step->missing ? Tint::Failed : Tint::Lead));
        return y + 20;
    }

    // Writes pale words, and returns their right edge.
    double addNote(Point at, std::string text) {
        return sketch_[sketch_.remark(at, std::move(text), figureSoft)].box.right();
    }

    bool hasRecordChanged(const story::WorkloadId& name) const {
        if (!before_)
            return panel_.step && story::isSame(name, board_.story->workload) &&
                   board_.story->goal != story::Goal::Restore;

        const cluster::WorkloadPicture* record = story::podsOf(now_, name).workload;
        const cluster::WorkloadPicture* earlier = story::podsOf(*before_, name).workload;
        if (!record || !earlier) return record != earlier;
        return record->wanted != earlier->wanted || record->image != earlier->image;
    }

    void addRecord(const story::WorkloadId& name, const Box& box) {
        const cluster::WorkloadPicture* record = story::podsOf(now_, name).workload;
        const bool changed = hasRecordChanged(name);
        const std::string words = shortened(name.name, figureBold, box.w - 48) +
                                  (record ? " ×" + std::to_string(record->wanted) : "");

        const Mark unchanged = before_ ? Mark::Pale : Mark::None;
        const std::size_t made =
            sketch_.box(Form::Card, box, words, changed ? Mark::Lead : unchanged);
        Label::Style style = changed ? figureBold : figureSoft;
        if (!record) {
            style = tinted(figurePlain, Tint::Faint);
            sketch_[made].hollow = true;
            sketch_.explain("Missing", MAQUETA_TEXT("Board", "no record"));
        }

        sketch_.write(made, {box.x + 22, box.centre().y}, words, style);
        sketch_.pod({box.x + 12, box.centre().y}, 6, name.ns, name.name, true);
    }

    void addPodsWithoutNode(Point at) {
        constexpr int mostShown = 4;
        int shown = 0;
        for (const cluster::PodPicture& pod : now_.pods) {
            if (pod.machine >= 0 || shown == mostShown) continue;
            if (shown++ == 0)
                at.x = addNote({at.x + 4, at.y}, sketch_.say({MAQUETA_TEXT("Board", "no node:")}));
            sketch_.pod({at.x + 15 * shown - 4, at.y}, 7.4, pod.ns, pod.workload, !pod.running);
            explainPod(sketch_, pod);
        }
    }

    // Draws the line of etcd's records, and returns its lower edge.
    double addRecords(const std::vector<story::WorkloadId>& records, double y) {
        constexpr double width = 98;
        constexpr double height = 22;
        const double middle = y + height / 2;
        double x =
            addNote({2, middle}, sketch_.say({MAQUETA_TEXT("Board", "etcd's records")})) + panelGap;

        // Five fit if no count of the rest follows them.
        std::size_t named = records.size() <= 5 ? records.size() : 4;
        if (hasSnapshot(*board_.story)) named = std::min<std::size_t>(named, 3);
        for (const story::WorkloadId& name : std::span(records).first(named)) {
            addRecord(name, {x, y, width, height});
            x += width + 5;
        }
        if (named < records.size())
            x = addNote({x + 2, middle}, '+' + std::to_string(records.size() - named)) + panelGap;

        if (const cluster::SnapshotPicture* saved = snapshot())
            addSnapshot(*saved, {x, y, options_.pageWidth - x, height});
        else
            addPodsWithoutNode({x, middle});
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

Board storyboardFigure(const story::Storyboard& storyboard, const LayoutOptions& options,
                       std::size_t first, std::size_t count) {
    Board board;
    Sketch sketch(board, options);
    const PanelPlaces places = placesOf(storyboard, options.pageWidth);
    const PanelGrid grid = panelGridOf(storyboard, options.order);
    double y = 0;
    for (std::size_t i = first; i < storyboard.panels.size() && i - first < count; ++i)
        y = PanelDrawer(sketch, storyboard, i, options).draw(places, grid, y);
    if (storyboard.story->goal == story::Goal::Follow || !grid.rows.empty() || options.liveFigure)
        return board;
    board.common =
        sketch.say({MAQUETA_TEXT("Board", "Each panel marks what has changed. The rest is pale.")});
    return board;
}

} // namespace maqueta::diagram
