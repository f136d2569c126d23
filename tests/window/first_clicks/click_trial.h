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

    // It counts the visits itself, for each of the last seconds.
    void runTo(sim::Time end) {
        for (auto age = std::ssize(countsByAge_) - 1; age >= 0; --age) {
            const sim::Time then = end - sim::seconds(age);
            if (then <= world_.now()) continue;

            world_.runUntil(then, *this);
            std::shift_right(countsByAge_.begin(), countsByAge_.end(), 1);
            countsByAge_.front() = visitsSoFar();
        }
    }

    bool click(const cluster::Intervention& what) {
        const cluster::Picture now = picture();
        teller_.settle(now);
        rowsBeforeClick_ = rowsOf(teller_, now);
        hadStopped_ =
            !rowsBeforeClick_.empty() && captionOf(teller_, now).has({"nothing can change"});
        beforeClick_ = visitsSoFar();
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
        return ShownJudge(shown, world_,
                          countedIn(shown.visits ? shown.visits->period : sim::Duration{}))
            .falsehood();
    }

    // Returns what is false about all that is shown after the last click, or nothing.
    std::string follow() {
        const sim::Time begin = world_.now();
        Caption last, stuck;
        for (const int seconds : {20, 45, 70, 130, 250, 420, 900}) {
            if (std::string lie = falsehoodOnTheWayTo(begin + sim::seconds(seconds)); !lie.empty())
                return lie;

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

    // Returns what a caption says of visits and the trial's own counts do not bear out, or nothing.
    std::string falsehoodOfVisits(const Caption& caption) const {
        static const QRegularExpression total("(\\d+) in all|Since your action, (\\d+)");
        constexpr std::int64_t underWay = 12;
        const cluster::VisitCounts lately =
            countedIn(cluster::VisitSummary::longestPeriod + sim::seconds(1));
        const cluster::VisitCounts now = visitsSoFar();
        const bool noneWaits = now.sent == now.answered + now.timedOut + now.refused;
        if (caption.has({"visits fail:", "visits fail."}) &&
            lately.timedOut + lately.refused == 0 && noneWaits)
            return "no visit fails";

        // After two clicks, the caption may be about the first.
        const auto said = total.match(QString::fromStdString(caption.text()));
        const std::int64_t lost =
            (now.sent - now.answered) - (beforeClick_.sent - beforeClick_.answered);
        const bool isOfLastClick = teller_.story() == teller_.stories().back();
        if (!said.hasMatch() || !isOfLastClick) return {};

        const std::int64_t count = said.captured(said.lastCapturedIndex()).toLongLong();
        const bool mayBeOfEarlierClick = rowsBeforeClick_.size() > 1;
        const bool fits =
            count <= lost + underWay && (mayBeOfEarlierClick || count >= lost - underWay);
        return fits ? "" : std::to_string(lost) + " visits were lost";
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

    // In the first 70 seconds, captions about visitors change quickly.
    std::string falsehoodOnTheWayTo(sim::Time end) {
        constexpr sim::Duration pace = sim::seconds(5), longestWay = sim::seconds(25);
        while (!world_.traffic()->groups.empty() && world_.now() + pace < end &&
               end - world_.now() <= longestWay) {
            runTo(world_.now() + pace);
            const Caption said = settledCaption();
            if (const std::string lie = falsehoodOfVisits(said); !lie.empty())
                return lie + ", on the way: " + said.text();
        }

        runTo(end);
        const std::string lie =
            world_.traffic()->groups.empty() ? "" : falsehoodOfVisits(caption());
        return lie.empty() ? lie : lie + ": " + caption().text();
    }

    cluster::VisitCounts countedIn(sim::Duration period) const {
        const cluster::VisitCounts &now = countsByAge_.front(),
                                   &then = countsByAge_.at(std::size_t(period.wholeSeconds()));
        return {.sent = now.sent - then.sent,
                .answered = now.answered - then.answered,
                .timedOut = now.timedOut - then.timedOut,
                .refused = now.refused - then.refused};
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
    std::array<cluster::VisitCounts, 12> countsByAge_{}; // By second.
    cluster::VisitCounts beforeClick_;
    std::vector<ShownRow> rowsBeforeClick_;
    bool hadStopped_ = false; // Before the last click, nothing could change.
};

} // namespace maqueta::first_clicks
