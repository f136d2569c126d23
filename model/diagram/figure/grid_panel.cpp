#include "diagram/figure/grid_panel.h"

#include "base/strings.h"
#include "diagram/figure/machine_cards.h"
#include "diagram/machine/folding.h"
#include "diagram/workloads/record_words.h"
#include "picture/pod_table.h"
#include "picture/words/workload_trouble.h"
#include "story/goals.h"
#include "story/words.h"
#include "story/workload_pods.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

constexpr std::size_t mostPanelRows = 5, mostPanelWorkers = 5;
constexpr double panelRecordWidth = 200, panelHead = 40, panelGutter = 4;

// Those that stay on the node come first, because they are what a reader asks about.
std::vector<story::WorkloadId> workloadsOfDrain(const story::Storyboard& board) {
    story::WorkloadIds all;
    const cluster::Picture& last = *board.panels.back().picture;
    const auto table = cluster::podTableOf(last);
    if (const std::int32_t node = last.machineIndex(cluster::objectName(board.story->cause()));
        node >= 0)
        for (const std::uint32_t pod : table->on(std::size_t(node)))
            story::addWorkload(all, story::workloadOf(last.pods[pod]));

    for (const story::WorkloadId& id : board.story->tally.touched) story::addWorkload(all, id);
    return {all.begin(), all.end()};
}

std::vector<story::WorkloadId> workloadsOfPanels(const story::Storyboard& board) {
    const story::Story& story = *board.story;
    if (story.goal == story::Goal::Drain) return workloadsOfDrain(board);

    const bool isOfController =
        story.goal == story::Goal::Update || stepAt(story, story::Milestone::Autoscaled);
    return isOfController && !story.workload.empty() ? std::vector{story.workload}
                                                     : std::vector<story::WorkloadId>{};
}

// One for each version that is wanted or has a pod in some panel, the newest first.
void addPanelRows(PanelGrid& grid, const story::Storyboard& board, const story::WorkloadId& id) {
    std::map<std::string, std::int64_t> numbers;
    std::set<std::string> shown;
    for (const story::Panel& panel : board.panels) {
        if (const auto* rollout = panel.picture->rolloutOf({id.kind, id.ns, id.name})) {
            shown.insert(rollout->revision);
            for (const auto& [revision, number] : rollout->numbers) numbers[revision] = number;
        }
        for (const std::uint32_t pod : story::podsOf(*panel.picture, id).all)
            shown.insert(panel.picture->pods[pod].revision);
    }
    if (shown.size() < 2 || numbers.empty()) return grid.rows.push_back({id});

    for (const std::string& revision : shown)
        grid.rows.push_back({id, revision, numbers[revision]});
    std::ranges::sort(std::span(grid.rows).last(shown.size()), std::greater(),
                      &PanelGrid::Row::version);
}

// Some panel has the row's pods, and so knows their image and their volumes.
void describeFromPods(PanelGrid::Row& row, const story::Storyboard& board) {
    for (const story::Panel& panel : board.panels)
        for (const std::uint32_t index : story::podsOf(*panel.picture, row.workload).all) {
            const cluster::PodPicture& pod = panel.picture->pods[index];
            if (pod.revision == row.revision) row.image = shortImage(pod.image);
            if (row.revision.empty() && !pod.volumeNode.empty())
                row.volumeNodes.insert(pod.volumeNode);
        }
}

// The drained worker, then those with the rows' pods, in the picture's order.
void addPanelWorkers(PanelGrid& grid, const story::Storyboard& board) {
    std::map<std::string, int> weights{
        {std::string(cluster::objectName(board.story->cause())), 1 << 20}};
    for (const story::Panel& panel : board.panels)
        for (const PanelGrid::Row& row : grid.rows)
            for (const std::uint32_t index : story::podsOf(*panel.picture, row.workload).all) {
                const cluster::PodPicture& pod = panel.picture->pods[index];
                if (pod.machine >= 0)
                    weights[panel.picture->machineAt(pod.machine)->spec.name] +=
                        pod.created >= board.story->action->at - sim::seconds(1) ? 100 : 1;
            }

    const cluster::Picture& last = *board.panels.back().picture;
    for (const cluster::MachinePicture& machine : last.machines)
        if (isMeantForPods(machine) || weights.contains(machine.spec.name))
            grid.workers.push_back(machine.spec.name);
    grid.hasOtherWorkers = grid.workers.size() > mostPanelWorkers;
    if (!grid.hasOtherWorkers) return;

    std::ranges::stable_sort(grid.workers, std::greater(),
                             [&](const std::string& name) { return weights[name]; });
    grid.workers.resize(mostPanelWorkers - 1);
    std::ranges::sort(grid.workers, {},
                      [&](const std::string& name) { return last.machineIndex(name); });
}

class GridPanel {
public:
    GridPanel(Sketch& sketch, const PanelGrid& grid, const story::Panel& panel, double width)
        : sketch_(sketch)
        , grid_(grid)
        , now_(*panel.picture)
        , columns_(grid.workers.size() + (grid.hasOtherWorkers ? 2 : 1))
        , pitch_((width - panelRecordWidth) / static_cast<double>(columns_))
        , rowHeight_(grid.rows.size() > 3 ? 22 : 42) {}

    double draw(double top) {
        const double height = panelHead + rowHeight_ * static_cast<double>(grid_.rows.size());
        for (std::size_t column = 0; column < columns_; ++column)
            addColumn(column, cell(column, top, height));
        addCorner(top);

        double y = top + panelHead;
        for (const PanelGrid::Row& row : grid_.rows) {
            addRow(row, y);
            addVolumes(row, y);
            y += rowHeight_;
        }

        const base::Sentence obstacle = firstObstacle();
        if (obstacle.empty()) return y;
        sketch_.remark({2, y + 11},
                       shortened(sketch_.say(obstacle), figureBold, cell(columns_, 0, 0).x - 8),
                       tinted(figureBold, Tint::Failed));
        return y + 16;
    }

private:
    bool hasTwoLines() const { return rowHeight_ > 30; }

    Box cell(std::size_t column, double y, double height) const {
        return {panelRecordWidth + panelGutter + pitch_ * static_cast<double>(column), y,
                pitch_ - panelGutter, height};
    }

    std::size_t columnOf(const cluster::PodPicture& pod) const {
        if (pod.machine < 0) return 0;
        const auto worker =
            std::ranges::find(grid_.workers, now_.machineAt(pod.machine)->spec.name);
        return std::min(columns_ - 1, 1 + std::size_t(worker - grid_.workers.begin()));
    }

    void addColumn(std::size_t column, const Box& box) {
        const bool isWorker = column > 0 && column <= grid_.workers.size();
        const std::string name =
            isWorker ? grid_.workers[column - 1]
                     : sketch_.say({column == 0 ? MAQUETA_TEXT("Grid", "No node")
                                                : MAQUETA_TEXT("Grid", "other nodes")});
        const cluster::MachinePicture* machine = isWorker ? now_.machine(name) : nullptr;
        MachineFacts facts{{MachineFact::Kind::Name, {name}}};
        if (machine) facts = factsOf(*machine, {now_, sketch_.local()});

        const std::size_t made =
            sketch_.box(Element::Form::Card, box, name,
                        stateTextOf(facts).empty() ? Element::Mark::None : Element::Mark::Off);
        sketch_[made].hollow = column == 0;
        columnCards_.push_back(made);

        WorkerCard card = cardInFigure(box);
        layOutColumn(card, {.hasSwitch = false});
        sketchFacts(sketch_, made, facts, card, isWorker ? figureBold : figureSoft);
    }

    // The rule that the controller keeps to, or what has no row.
    void addCorner(double top) {
        const PanelGrid::Row& first = grid_.rows.front();
        const story::Pods pods = story::podsOf(now_, first.workload);
        const auto* scaler =
            now_.autoscalerOf(first.workload.kind, first.workload.ns, first.workload.name);
        base::Sentence says;
        if (grid_.rowsLeftOut > 0)
            says = {MAQUETA_TEXT("Grid", "{n} more rows are left out"),
                    {story::number("n", grid_.rowsLeftOut)}};
        else if (first.version > 0 && pods.workload && !pods.workload->maxSurge.empty())
            says = {
                MAQUETA_TEXT("Grid", "{n} Ready, at least {least}"),
                {story::number("n", pods.serving), story::number("least", pods.workload->least)}};
        else if (scaler && grid_.rows.size() == 1 && !scaler->use.empty())
            says = {
                MAQUETA_TEXT("Grid", "{metric} at {use}, target {aim}"),
                {{"metric", scaler->metric}, {"use", scaler->latestUse()}, {"aim", scaler->aim}}};
        if (!says.empty())
            sketch_.remark({2, top + 20},
                           shortened(sketch_.say(says), figureBold, panelRecordWidth), figureBold);
    }

    base::Sentence firstObstacle() const {
        for (const PanelGrid::Row& row : grid_.rows) {
            const story::WorkloadId& id = row.workload;
            const cluster::Trouble trouble =
                cluster::troubleOfWorkload(now_, id.kind, id.ns, id.name);
            if (!trouble.empty())
                return {"{name}: {why}", {{"name", id.name}}, {{"why", trouble.plain}}};

            for (const cluster::BudgetPicture& budget : now_.budgets)
                if (budget.allowed == 0 && budget.ns == id.ns && budget.workload == id.name &&
                    !now_.drains.empty())
                    return {MAQUETA_TEXT("Grid",
                                         "{name}: its budget needs {n} Ready, so no pod may go"),
                            {{"name", id.name}, story::number("n", budget.needed)}};
        }
        return {};
    }

    void addRecord(const PanelGrid::Row& row, const cluster::WorkloadPicture* workload,
                   const Box& box) {
        const auto* set = workload ? base::findBy(workload->replicaSets,
                                                  &cluster::ReplicaSetPicture::hash, row.revision)
                                   : nullptr;
        const std::string version = row.version > 0 ? " rev " + std::to_string(row.version) : "";
        const std::string name = shortened(row.workload.name, figureBold, box.w - 80) + version;
        const std::size_t card = sketch_.box(Element::Form::Card, box, name);
        sketch_[card].hollow = !workload || (workload->isDeployment() && row.version > 0 && !set);
        sketch_.write(card, box.corner() + Point{7, 10}, name, figureBold);
        if (!workload || sketch_[card].hollow) return;

        if (set || row.version == 0)
            sketch_.write(card, {box.right() - 7, box.y + 10},
                          "×" + std::to_string(set ? set->wanted : workload->wanted), figureBold,
                          Label::Align::Right);

        std::string kind = set ? "ReplicaSet" : row.workload.kind;
        if (row.version > 0) kind += ", " + (set ? shortImage(set->image) : row.image);
        if (hasTwoLines())
            sketch_.write(card, box.corner() + Point{7, 27},
                          shortened(kind, figureSoft, box.w - 12), figureSoft);
    }

    // The pods are hollow unless they serve. A word says why.
    void addPods(const std::vector<const cluster::PodPicture*>& pods, const Box& box) {
        constexpr double radius = 8, apart = 16;
        const auto serves = [](const cluster::PodPicture* pod) {
            return pod->running && pod->look == cluster::PodLook::Ready;
        };
        const auto other = std::ranges::find_if_not(pods, serves);
        const std::string word =
            other == pods.end() ? "Ready" : sketch_.say(stateWordOf(now_, **other));
        const auto write = [&](double y, const std::string& text) {
            sketch_.remark({box.centre().x, box.y + y}, shortened(text, figurePlain, box.w),
                           figurePlain, Label::Align::Middle);
        };

        const double width = apart * static_cast<double>(pods.size());
        if (width > box.w)
            return write(10, std::to_string(std::ranges::count_if(pods, serves)) + '/' +
                                 std::to_string(pods.size()) + " Ready");

        Point at{box.centre().x - (width - apart) / 2, box.y + 10};
        for (const cluster::PodPicture* pod : pods) {
            sketch_.pod(at, radius, pod->ns, pod->workload, !serves(pod));
            sketch_.explain(serves(pod) ? "Pod" : "UnreadyPod",
                            serves(pod) ? MAQUETA_TEXT("Grid", "ready pod")
                                        : MAQUETA_TEXT("Grid", "pod that is not ready"));
            at.x += apart;
        }
        if (pods.size() == 1 && cluster::hasOrdinals(pods.front()->workloadKind))
            sketch_.remark(at - Point{5, 0}, std::to_string(ordinalIn(pods.front()->name)),
                           figureBold);
        if (hasTwoLines()) write(28, word);
    }

    void addVolumes(const PanelGrid::Row& row, double y) {
        for (std::size_t i = 0; i < grid_.workers.size(); ++i) {
            if (!row.volumeNodes.contains(grid_.workers[i])) continue;
            sketch_.icon(columnCards_[i + 1], cell(i + 1, y, 0).corner() + Point{11, 10},
                         "PersistentVolumeClaim");
            sketch_.explain("PersistentVolumeClaim", MAQUETA_TEXT("Board", "volume"));
        }
    }

    void addRow(const PanelGrid::Row& row, double y) {
        const story::Pods pods = story::podsOf(now_, row.workload);
        addRecord(row, pods.workload, {0, y, panelRecordWidth, rowHeight_ - 2});

        std::map<std::size_t, std::vector<const cluster::PodPicture*>> cells;
        for (const std::uint32_t index : pods.all)
            if (const cluster::PodPicture& pod = now_.pods[index];
                row.revision.empty() || pod.revision == row.revision)
                cells[columnOf(pod)].push_back(&pod);
        for (const auto& [column, its] : cells) addPods(its, cell(column, y, rowHeight_));
    }

    Sketch& sketch_;
    const PanelGrid& grid_;
    const cluster::Picture& now_;
    const std::size_t columns_; // "No node" comes first.
    const double pitch_, rowHeight_;
    std::vector<std::size_t> columnCards_; // Elements of the sketch.
};

} // namespace

PanelGrid panelGridOf(const story::Storyboard& board, const RunOrder& order) {
    std::vector<story::WorkloadId> workloads = workloadsOfPanels(board);
    std::ranges::stable_sort(
        std::span(workloads).first(std::min(workloads.size(), mostPanelRows)), {},
        [&](const story::WorkloadId& id) { return workloadOrder(order, id.ns, id.name); });

    PanelGrid grid;
    for (const story::WorkloadId& id : workloads) addPanelRows(grid, board, id);
    if (grid.rows.empty()) return grid;

    grid.rowsLeftOut = grid.rows.size() - std::min(grid.rows.size(), mostPanelRows);
    grid.rows.resize(grid.rows.size() - grid.rowsLeftOut);
    for (PanelGrid::Row& row : grid.rows) describeFromPods(row, board);
    addPanelWorkers(grid, board);
    return grid;
}

double addGridPanel(Sketch& sketch, const PanelGrid& grid, const story::Panel& panel, double top,
                    double width) {
    return GridPanel(sketch, grid, panel, width).draw(top);
}

} // namespace maqueta::diagram
