#include "app/session/cluster_thread.h"

#include "app/platform/process.h"
#include "app/session/session.h"
#include "base/recover.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr auto frameTime = FramePacer::frameTime;
constexpr auto longestDelay = 5 * frameTime; // after a pause of the computer the film does not jump
constexpr std::chrono::milliseconds betweenRefreshes{200};

} // namespace

ClusterThread::ClusterThread(Session& session) : session_(session) {
    thread_ = std::thread([this] { platform::onLargeStack([this] { run(); }); });
}

ClusterThread::~ClusterThread() {
    {
        const std::lock_guard lock(mutex_);
        quit_ = true;
        newerScrub_ = true;
    }
    wake_.notify_one();
    thread_.join();
}

std::shared_ptr<const Moment> ClusterThread::latest() const {
    const std::lock_guard lock(mutex_);
    return latest_;
}

void ClusterThread::post(Command command) {
    {
        const std::lock_guard lock(mutex_);
        commands_.push_back(std::move(command));
        ++posted_;
    }
    wake_.notify_one();
}

void ClusterThread::change(std::function<void(Player&)> work) {
    post([this, work = std::move(work)] {
        if (!player_) return;
        work(*player_);
        markDirty();
    });
}

void ClusterThread::scrub(double movie) {
    {
        const std::lock_guard lock(mutex_);
        scrub_ = movie;
        newerScrub_ = true;
    }
    wake_.notify_one();
}

// A round goes to the thread and back, behind all that is queued either way. The session is idle
// when nothing but this round was posted since the last one.
// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): Qt owns the queued call.
void ClusterThread::whenIdle(std::function<void()> then, std::optional<std::uint64_t> lastRound) {
    const auto back = [this, then = std::move(then), lastRound] {
        if (lastRound == posted_ - 1) return then();
        whenIdle(then, posted_);
    };
    post([this, back] {
        if (player_) {
            dirty_ = true;
            tick(0);
            refresh();
        }
        QMetaObject::invokeMethod(&session_, back, Qt::QueuedConnection);
    });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

// Waits for a command, a scrub or the next tick. Returns nothing when the thread has to end.
std::optional<ClusterThread::Batch> ClusterThread::awaitBatch(const TickSchedule& schedule) {
    std::unique_lock lock(mutex_);
    const auto due = [&] { return quit_ || !commands_.empty() || scrub_; };
    if (schedule.interval)
        wake_.wait_until(lock, schedule.next, due);
    else
        wake_.wait(lock, due);
    if (quit_) return std::nullopt;

    Batch batch;
    batch.commands.swap(commands_);
    batch.scrub.swap(scrub_);
    newerScrub_ = false;
    return batch;
}

void ClusterThread::run() {
    const auto start = WallClock::now();
    TickSchedule schedule{.last = start, .next = start, .interval = std::nullopt, .counted = start};
    while (const std::optional<Batch> batch = awaitBatch(schedule)) {
        for (const Command& command : batch->commands) guarded(command);
        if (!player_) continue;

        guarded([&] {
            for (SessionService* service : services_) service->attend(*player_);
            if (!batch->scrub) return;
            player_->pause();
            if (player_->scrub(*batch->scrub, &newerScrub_)) dirty_ = true;
        });
        if (dirty_) pacer_.noteChange();
        tickIfDue(schedule);
    }
}

void ClusterThread::tickIfDue(TickSchedule& schedule) {
    auto& [last, next, interval, counted] = schedule;
    const auto now = WallClock::now();
    const auto before = std::exchange(interval, pacer_.interval(activity()));
    if (!interval) return;

    // When the full frame rate returns, playback continues from the last frame without a jump.
    if (*interval == frameTime && before != frameTime) last = next = now;
    if (!before) next = counted = now;
    if (now < next) return;

    const std::chrono::duration<double, std::milli> passed =
        std::min(now - std::exchange(last, now), *interval + longestDelay);
    const std::chrono::duration<double, std::milli> really = now - std::exchange(counted, now);
    player_->passTime(std::max(0.0, (really - passed).count()));
    guarded([&] { tick(passed.count()); });
    pacer_.noteFrame();

    interval = pacer_.interval(activity());
    if (interval) next = std::max(next + *interval, now + *interval / 4);
}

Activity ClusterThread::activity() const {
    Activity most = player_->activity();
    for (const SessionService* service : services_) most = std::max(most, service->activity());
    return most;
}

void ClusterThread::guarded(const Command& command) {
    const auto thrown = base::recover(command);
    if (!thrown) return;
    // The next frame must not do the same again.
    if (player_) player_->pause();
    for (SessionService* service : services_) service->abort();
    refuse(base::internalError(*thrown));
}

void ClusterThread::tick(double ms) {
    if (player_->awaitsPast()) replayPast();
    for (SessionService* service : services_) service->beforeTick();
    if (player_->tick(ms)) dirty_ = true;
    if (const auto news = player_->takeNews()) tell(*news);
    if (!player_->awaitsPast()) {
        if (player_->history().refusedActs().size() > toldRefused_) tellRefusedActs();
        if (player_->history().replacedPods() > toldReplaced_) tellReplacedPods();
    }
    tellEditAnswers();
    if (dirty_ && std::ranges::none_of(services_, &SessionService::holdsPictureBack)) publish();
    if (WallClock::now() - refreshed_ >= betweenRefreshes) refresh();
}

// The replay waits while a service does work that the user has asked for.
void ClusterThread::replayPast() {
    for (const SessionService* service : services_)
        if (service->activity() == Activity::Work) return;
    markDirty(); // for the progress
    if (const auto ready = player_->replayPast()) {
        for (SessionService* service : services_) service->runReplaced();
        tell(*ready);
    }
}

std::shared_ptr<Moment> ClusterThread::moment() {
    auto moment = player_->moment();
    for (SessionService* service : services_) service->addTo(*moment);
    return moment;
}

// Freeing a picture of thousands of nodes takes milliseconds, which the window cannot spare.
void ClusterThread::keepUntilUnused(const std::shared_ptr<const cluster::Picture>& picture) {
    std::erase_if(published_, [](const auto& kept) { return kept.use_count() <= 1; });
    if (std::ranges::count(published_, picture) == 0) published_.push_back(picture);
}

void ClusterThread::publish() {
    dirty_ = false;
    for (SessionService* service : services_) service->beforeMoment(*player_);
    if (std::ranges::none_of(services_, &SessionService::needsClock)) player_->setHurried(false);
    auto next = moment();
    keepUntilUnused(next->frame.picture);
    {
        const std::lock_guard lock(mutex_);
        latest_ = std::move(next);
    }
    if (announced_.exchange(true)) return; // the window has not looked at the last one yet
    QMetaObject::invokeMethod(
        &session_,
        [this] {
            announced_ = false;
            Q_EMIT session_.changed();
        },
        Qt::QueuedConnection);
}

void ClusterThread::refresh() {
    refreshed_ = WallClock::now();
    for (SessionService* service : services_) service->refresh(*player_);
}

void ClusterThread::showAtOnce() {
    pacer_.noteChange();
    publish();
    refresh();
}

std::unique_ptr<Player> ClusterThread::take(std::unique_ptr<Player> player) {
    pacer_.noteChange();
    if (player_) tellEditAnswers(true);
    for (SessionService* service : services_) service->clusterClosing();
    toldRefused_ = toldReplaced_ = 0;
    return std::exchange(player_, std::move(player));
}

void ClusterThread::languageChanged() {
    player_->moments().languageChanged();
    for (SessionService* service : services_) service->languageChanged();
    refresh();
}

void ClusterThread::tell(const Reply& reply) {
    dirty_ = true;
    if (!reply.ok)
        Q_EMIT session_.refused(reply.text);
    else if (!reply.text.isEmpty())
        Q_EMIT session_.told(reply.text);
}

void ClusterThread::refuse(const base::Error& error) {
    Q_EMIT session_.refused(views::errorText(error));
}

void ClusterThread::tellEditAnswers(bool giveUp) {
    const std::vector<views::EditAnswer> answers = player_->actions().takeEditAnswers(giveUp);
    if (!answers.empty()) showAtOnce();
    for (const views::EditAnswer& one : answers) Q_EMIT session_.editAnswered(one);
}

// Reports saved actions that could not be replayed: they are damaged, or this version refuses them.
void ClusterThread::tellRefusedActs() {
    const auto& all = player_->history().refusedActs();
    QString text = views::errorText(std::next(all.begin(), std::ptrdiff_t(toldRefused_))->second);
    if (all.size() > toldRefused_ + 1)
        text += " · " + Session::tr("and %n more", nullptr, int(all.size() - toldRefused_ - 1));
    toldRefused_ = all.size();
    Q_EMIT session_.refused(text);
}

// Pods may have other names if another version of the model saved the document.
void ClusterThread::tellReplacedPods() {
    toldReplaced_ = player_->history().replacedPods();
    Q_EMIT session_.told(
        Session::tr("Pods that this file's actions name have other names in this run: %1. Another "
                    "pod of the same workload was used each time.")
            .arg(toldReplaced_));
}

} // namespace maqueta::app
