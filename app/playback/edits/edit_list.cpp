#include "app/playback/edits/edit_list.h"

#include "app/server/handler/leases.h"
#include "base/check.h"
#include "history/save_point.h"
#include "views/canvas/wiring/moved_places.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::app {
namespace {

std::string sessionOf(std::uint64_t number, const history::Journal& journal) {
    const history::Act* act = number == 0 ? nullptr : journal.act(number);
    return act ? cluster::sessionOf(act->what) : std::string();
}

QString nameOfCanvasEdit(const Edit& edit) {
    const CanvasChange& change = edit.after;
    if (change.notes) return edit.what;
    if (change.figure) return EditList::tr("correct the print layout");
    if (change.fleet) return EditList::tr("regroup the nodes");
    if (change.groupBy)
        return change.groupBy->empty()
                   ? EditList::tr("group by namespace")
                   : EditList::tr("group by %1").arg(QString::fromStdString(*change.groupBy));
    const std::string& key = change.places.front().key;
    const auto count = std::ranges::count_if(change.places, [](const CardPlace& place) {
        return !place.key.starts_with(views::movedPrefix);
    });
    if (count == 1)
        return EditList::tr("move %1").arg(QString::fromStdString(key.substr(key.rfind('/') + 1)));
    return (isUnitKey(key) ? EditList::tr("move %1 workloads") : EditList::tr("move %1 machines"))
        .arg(count);
}

} // namespace

EditList::EditList(const history::Journal& journal, sim::Time begin) {
    std::vector<std::uint64_t> numbers;
    for (std::uint32_t i = 0; i < journal.branches().size(); ++i) {
        const history::Branch& branch = journal.branches()[i];
        const std::vector<const history::Act*> path = journal.path(i);
        const std::size_t own =
            path.size() - std::min(path.size(), branch.acts.size() - branch.undone);
        // Nobody can run to before the moment where a run begins.
        const std::size_t first = std::max(own, branch.begin ? branch.begin->acts : 0);
        for (std::size_t k = first; k < path.size(); ++k)
            if (path[k]->at >= begin && !renewsLease(path[k]->what))
                numbers.push_back(path[k]->number);
    }
    std::ranges::sort(numbers);
    for (const std::uint64_t number : numbers) addAct(number, journal);
}

void EditList::addAct(std::uint64_t number, const history::Journal& journal) {
    const std::string session = sessionOf(number, journal);
    const history::Act* act = number == 0 ? nullptr : journal.act(number);
    const history::Act* first =
        done_.empty() || done_.back().act == 0 ? nullptr : journal.act(done_.back().act);
    // The Terminal opens with its first line.
    const bool opened = first && done_.back().more.empty() &&
                        cluster::continuesSession(first->what) &&
                        std::holds_alternative<cluster::ExecInContainer>(first->what);
    const bool joins = act && first &&
                       journal.branchOf(done_.back().act) == journal.branchOf(number) &&
                       (opened || cluster::followsTypedLine(act->what) ||
                        (!session.empty() && cluster::sessionOf(first->what) == session));
    joins ? joinAct(number) : add({.act = number});
}

void EditList::joinAct(std::uint64_t number) {
    MAQUETA_CHECK(!done_.empty());
    done_.back().more.push_back(number);
    listed_.erase(done_.back().act);
    undone_.clear();
}

void EditList::joinToTypedLine(const history::Journal& journal) {
    const std::uint64_t number = journal.path().back()->number;
    if (done_.size() < 2 || done_.back().act != number) return;

    const history::Act* line = journal.act(done_[done_.size() - 2].act);
    if (!line || !cluster::continuesSession(line->what) ||
        journal.branchOf(line->number) != journal.branchOf(number))
        return;

    done_.pop_back();
    joinAct(number);
}

std::optional<Edit> EditList::nextRedo(const history::Journal& journal) const {
    if (!undone_.empty()) return undone_.back();
    if (const history::Act* act = journal.nextRedo()) return Edit{.act = act->number};
    return std::nullopt;
}

void EditList::add(Edit edit) {
    done_.push_back(std::move(edit));
    undone_.clear();
}

void EditList::attach(Edit change) {
    MAQUETA_CHECK(!done_.empty());
    done_.back().before = std::move(change.before);
    done_.back().after = std::move(change.after);
}

void EditList::undid() {
    MAQUETA_CHECK(!done_.empty());
    undone_.push_back(std::move(done_.back()));
    done_.pop_back();
}

void EditList::redid(const Edit& edit) {
    if (!undone_.empty()) undone_.pop_back();
    done_.push_back(edit);
}

void EditList::clear() {
    done_.clear();
    undone_.clear();
}

void EditList::forgetGone(const history::Journal& journal) {
    const auto gone = [&](const Edit& edit) {
        return edit.act != 0 && !journal.branchOf(edit.act);
    };
    std::erase_if(done_, gone);
    std::erase_if(undone_, gone);
    listed_.clear(); // The branches have other numbers now.
}

QString EditList::nameOf(const Edit& edit, const history::Journal& journal) {
    if (edit.act == 0) return nameOfCanvasEdit(edit);
    const history::Act* act = journal.act(edit.act);
    if (!act) return {};
    // A typed line is named after what its kubectl has done.
    std::vector<const history::Act*> named;
    if (!cluster::continuesSession(act->what)) named.push_back(act);
    for (const std::uint64_t number : edit.more)
        if (const history::Act* further = journal.act(number);
            further && !cluster::continuesSession(further->what))
            named.push_back(further);
    const QString first = views::actText((named.empty() ? act : named.front())->what);
    const int others = std::max(int(named.size()) - 1, 0);
    if (others == 0) return first;
    return tr("%1, and %n more", nullptr, others).arg(first);
}

std::vector<EditInfo> EditList::list(const history::Journal& journal) {
    std::vector<EditInfo> out;
    const auto add = [&](const Edit& edit, bool undone) {
        if (edit.act == 0)
            out.push_back({.text = nameOf(edit, journal), .at = {}});
        else if (const auto known = listed_.find(edit.act); known != listed_.end())
            out.push_back(known->second);
        else
            out.push_back(listed_[edit.act] = {.text = nameOf(edit, journal),
                                               .at = journal.act(edit.act)->at,
                                               .branch = *journal.branchOf(edit.act)});
        out.back().undone = undone;
    };
    for (const Edit& edit : done_) add(edit, false);
    for (auto edit = undone_.rbegin(); edit != undone_.rend(); ++edit) add(*edit, true);
    return out;
}

} // namespace maqueta::app
