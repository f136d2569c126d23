// Makes clicks on a copy of a cluster, follows them for 15 minutes, and has what the window says
// judged on the way.
#pragma once

#include "story/judging/cluster_checks.h"
#include "window/first_clicks/advice.h"
#include "window/first_clicks/shown_judge.h"

namespace maqueta::first_clicks {

class ClickTrial final : private cluster::Observer {
public:
    explicit ClickTrial(const history::History& booted) : world_(booted.world()) {
        for (const cluster::Beat& beat : booted.beats()) teller_.see(beat);
    }

    cluster::Picture picture() const { return cluster::pictureOf(world_); }
    Caption caption() const { return captionOf(teller_, picture()); }

    void runTo(sim::Time end) {
        world_.runUntil(
            std::max(world_.now(), sim::Time{end.ns - cluster::VisitSummary::period.ns}), *this);
        const cluster::VisitCounts before = visitsSoFar();
        world_.runUntil(end, *this);

        const cluster::VisitCounts after = visitsSoFar();
        counted_ = {.sent = after.sent - before.sent, .answered = after.answered - before.answered};
    }

    bool click(const cluster::Intervention& what) {
        const cluster::Picture now = picture();
        teller_.settle(now);
        rowsBeforeClick_ = rowsOf(teller_, now);
        hadStopped_ =
            !rowsBeforeClick_.empty() && captionOf(teller_, now).has({"nothing can change"});
        return world_.apply(what, ++acts_, *this).ok();
    }

    Shown shown() const {
        const cluster::Picture now = picture();
        return {captionOf(teller_, now),
                rowsOf(teller_, now),
                recordsOf(now),
                now.visitors.empty() ? std::nullopt : std::optional(now.visits().lately),
                storeNumberOf(world_, now),
                story::hasWorker(now)};
    }

    std::string falsehoodOf(const Shown& shown) const {
        if (std::string lie = falsehoodOfEarlierRows(shown); !lie.empty()) return lie;
        return ShownJudge(shown, world_, counted_).falsehood();
    }

    // Returns what is false about all that is shown after the last click, or nothing.
    std::string follow() {
        const sim::Time begin = world_.now();
        Caption last, stuck;
        for (const int seconds : {20, 45, 70, 130, 250, 420, 900}) {
            runTo(begin + sim::seconds(seconds));
            const Caption before = std::exchange(last, settledCaption());
            const bool isNews = last.outcome != before.outcome || last.says != before.says;
            if (const std::string lie = isNews ? falsehoodOf(shown()) : ""; !lie.empty())
                return lie + ", at " + std::to_string(seconds) + " s: " + last.text();
            if (last.isStuck()) stuck = last;
        }

        if (last.outcome == Outcome::Open) return "it never ends: " + last.text();
        if (last.outcome == Outcome::Met && !stuck.says.empty() && !stuck.has({"isit", "for now"}))
            return "it ends unaided: " + stuck.text();
        for (const ShownRow& row : rowsOf(teller_, picture()))
            if (row.outcome == Outcome::Open) return "a row never ends: " + row.brief;
        return {};
    }

    // Follows each advice of the caption on a copy. Returns the first that does not help, or
    // nothing.
    std::string uselessAdvice(const Caption& stuck) const {
        for (const Advice& advice : adviceIn(stuck, picture())) {
            const std::string which = '"' + advice.words + "\" in: " + stuck.text();
            if (advice.clicks.empty()) return "nothing offers " + which;

            ClickTrial trial = *this;
            for (const cluster::Intervention& each : advice.clicks)
                if (!trial.click(each)) return "it refuses " + which;
            trial.runTo(world_.now() + sim::minutes(8));
            if (trial.stillSays(stuck.says)) return "no help from " + which;
        }
        return {};
    }

private:
    void onBeat(const cluster::Beat& beat) override {
        static const bool isTraced = qEnvironmentVariableIsSet("MAQUETA_CLICK");
        if (isTraced)
            qInfo("%.1f %s %s", beat.at.seconds(), beat.object.c_str(), beat.text.c_str());
        teller_.see(beat);
    }

    // The caption may have gone on to the newest action, so each action is asked.
    bool stillSays(const std::string& words) const {
        const cluster::Picture now = picture();
        const auto saysThem = [&](const auto& each) {
            return base::contains(story::conclusionOf(*each, now).says.text(), words);
        };
        return captionOf(teller_, now).has({words}) ||
               std::ranges::any_of(teller_.stories(), saysThem);
    }

    Caption settledCaption() {
        const cluster::Picture now = picture();
        teller_.settle(now);
        return captionOf(teller_, now);
    }

    cluster::VisitCounts visitsSoFar() const {
        const auto& groups = world_.traffic()->groups;
        return groups.empty() ? cluster::VisitCounts{} : groups.front().all;
    }

    std::string falsehoodOfEarlierRows(const Shown& shown) const {
        if (shown.rows.size() <= rowsBeforeClick_.size()) return {};

        for (std::size_t i = 0; i < rowsBeforeClick_.size(); ++i)
            if (const ShownRow& old = rowsBeforeClick_[i]; old.isFinal && shown.rows[i] != old)
                return "the row \"" + old.brief + "\" has become \"" + shown.rows[i].brief + '"';

        const auto namesOutage = [](const ShownRow& row) {
            return row.outcome == Outcome::Ended && base::contains(row.brief, " for ");
        };
        const bool isOver = hadStopped_ && shown.caption.outcome == Outcome::Met;
        return isOver && std::ranges::none_of(shown.rows, namesOutage) ? "no row recalls the outage"
                                                                       : "";
    }

    cluster::World world_;
    story::Teller teller_;
    std::uint64_t acts_ = 100;
    cluster::VisitCounts counted_;
    std::vector<ShownRow> rowsBeforeClick_;
    bool hadStopped_ = false; // Before the last click, nothing could change.
};

} // namespace maqueta::first_clicks
