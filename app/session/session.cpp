#include "app/session/session.h"

#include "app/input/built_in_files.h"
#include "app/kubectl/prompt.h"
#include "app/platform/process.h"
#include "app/playback/player.h"
#include "app/server/browser/browser_port.h"
#include "app/session/containers/container_desk.h"
#include "app/session/drop_preview.h"
#include "app/session/embedded_server.h"
#include "app/session/whatif/whatif_desk.h"
#include "base/recover.h"
#include "cluster/defaults.h"
#include "manifest/manifest.h"
#include "views/style/trace_words.h"

#include <chrono>

namespace maqueta::app {
namespace {

using Clock = std::chrono::steady_clock;

constexpr auto frameTime = FramePacer::frameTime;
constexpr auto longestDelay = 5 * frameTime; // after a pause of the computer the film does not jump
constexpr int framesBetweenInspections = 12;
constexpr sim::Time calmMoment{sim::seconds(60).ns};

std::vector<base::Json> objectsOfExample(const std::string& file) {
    auto objects = manifest::readManifestText(exampleFiles().at(file), file);
    std::vector<base::Json> out;
    if (objects)
        for (manifest::ManifestObject& object : *objects) out.push_back(std::move(object.json));
    return out;
}

} // namespace

Session::Session(QObject* parent)
    : QObject(parent), containers_(std::make_unique<ContainerDesk>()) {
    thread_ = std::thread([this] { platform::onLargeStack([this] { run(); }); });
}

Session::~Session() {
    {
        const std::lock_guard lock(mutex_);
        quit_ = true;
        newerWish_ = true;
        openingCancelled_ = true;
    }
    wake_.notify_one();
    thread_.join();
}

std::shared_ptr<const Moment> Session::latest() const {
    const std::lock_guard lock(mutex_);
    return latest_;
}

std::optional<Displayed> Session::displayed() const {
    if (editsToShow_ > 0) return std::nullopt;
    const auto moment = latest();
    if (!moment) return std::nullopt;
    return Displayed{moment->frame.movieMs, moment->frame.picture->now};
}

void Session::post(Command command) {
    {
        const std::lock_guard lock(mutex_);
        commands_.push_back(std::move(command));
        ++posted_;
    }
    wake_.notify_one();
}

void Session::whenIdle(std::function<void()> then) {
    awaitIdle(std::move(then), {});
}

// A round goes to the thread and back, behind all that is queued either way. The session is idle
// when nothing but this round was posted since the last one.
void Session::awaitIdle(std::function<void()> then, std::optional<std::uint64_t> lastRound) {
    const auto back = [this, then = std::move(then), lastRound] {
        if (lastRound == posted_ - 1) return then();
        awaitIdle(then, posted_);
    };
    post([this, back] {
        if (player_) {
            dirty_ = true;
            tick(0);
            inspectAgain();
        }
        QMetaObject::invokeMethod(this, back, Qt::QueuedConnection);
    });
}

void Session::run() {
    auto last = Clock::now();
    auto nextFrame = last;
    std::optional<Clock::duration> interval;
    for (;;) {
        std::deque<Command> commands;
        std::optional<double> scrub;
        {
            std::unique_lock lock(mutex_);
            const auto due = [&] { return quit_ || !commands_.empty() || scrub_; };
            if (interval)
                wake_.wait_until(lock, nextFrame, due);
            else
                wake_.wait(lock, due);
            if (quit_) return;
            commands.swap(commands_);
            scrub.swap(scrub_);
            newerWish_ = false;
        }
        for (const Command& command : commands) guarded(command);
        if (!player_) continue;
        guarded([&] {
            if (server_) server_->attend(*player_);
            attendBrowser();
            if (!scrub) return;
            player_->pause();
            if (player_->scrub(*scrub, &newerWish_)) dirty_ = true;
        });
        if (dirty_) pacer_.noteChange();
        const auto now = Clock::now();
        const auto before = std::exchange(interval, pacer_.interval(activity()));
        if (!interval) continue;
        // After a rest the film goes on from what was seen last.
        if (*interval == frameTime && before != frameTime) last = nextFrame = now;
        if (!before) nextFrame = now;
        if (now < nextFrame) continue;
        const std::chrono::duration<double, std::milli> passed =
            std::min(now - std::exchange(last, now), *interval + longestDelay);
        guarded([&] { tick(passed.count()); });
        pacer_.noteFrame();
        interval = pacer_.interval(activity());
        if (interval) nextFrame = std::max(nextFrame + *interval, now + *interval / 4);
    }
}

Activity Session::activity() const {
    if (whatIfs_->working()) return Activity::Work;
    const bool listens = server_ || !browserPorts_.empty();
    return std::max(player_->activity(), listens ? Activity::Routine : Activity::None);
}

void Session::guarded(const Command& command) {
    const auto thrown = base::recover(command);
    if (!thrown) return;
    // The next frame must not do the same again.
    if (player_) player_->pause();
    inspected_ = {};
    containers_->filesWish = {};
    if (prompt_) prompt_->interrupt();
    if (whatIfs_) whatIfs_->cancelAll();
    Q_EMIT refused(views::errorText(base::internalError(*thrown)));
}

void Session::tick(double ms) {
    if (whatIfs_->work()) dirty_ = true;
    if (player_->tick(ms)) dirty_ = true;
    if (const auto news = player_->takeNews()) answer(*news);
    if (player_->history().refusedActs().size() > toldRefused_) tellRefusedActs();
    if (player_->history().replacedPods() > toldReplaced_) tellReplacedPods();
    if (prompt_) prompt_->movedOn();
    tellEditAnswers();
    if (dirty_ && !whatIfs_->holdsPictureBack()) publish();
    if (++sinceInspection_ >= framesBetweenInspections) inspectAgain();
}

void Session::publish() {
    dirty_ = false;
    tellScreens();
    auto moment = player_->moment();
    whatIfs_->addTo(*moment);
    {
        const std::lock_guard lock(mutex_);
        latest_ = std::move(moment);
    }
    if (announced_.exchange(true)) return; // the window has not looked at the last one yet
    QMetaObject::invokeMethod(
        this,
        [this] {
            announced_ = false;
            Q_EMIT changed();
        },
        Qt::QueuedConnection);
}

void Session::answer(const Reply& answer) {
    dirty_ = true;
    const QString text = QString::fromStdString(answer.text);
    if (!answer.ok)
        Q_EMIT refused(text);
    else if (!text.isEmpty())
        Q_EMIT told(text);
}

void Session::inspectAgain() {
    sinceInspection_ = 0;
    tellFiles();
    if (!inspected_) return;
    const auto moment = latest();
    Inspection inspection =
        app::inspect(player_->history(), reasons_, inspected_,
                     moment ? moment->frame.application.get() : nullptr,
                     player_->lesson().hidesCauses(), player_->moments().wholePicture());
    const sim::Time begin = player_->begin();
    std::erase_if(inspection.events, [&](const cluster::Beat& beat) { return beat.at < begin; });
    std::erase_if(inspection.because,
                  [&](const cluster::Cause& cause) { return cause.beat.at < begin; });
    if (sameFacts(inspection, lastInspection_)) return;
    lastInspection_ = inspection;
    Q_EMIT inspected(inspection);
}

void Session::setMemoryBudget(std::size_t bytes) {
    post([this, bytes] {
        memoryBudget_ = bytes;
        if (player_) player_->branches().setMemoryBudget(bytes), dirty_ = true;
    });
}

void Session::setScope(const cluster::PictureScope& scope) {
    post([this, scope] {
        scope_ = scope;
        if (player_) player_->moments().setScope(scope), dirty_ = true;
    });
}

void Session::take(std::unique_ptr<Player> player) {
    pacer_.noteChange();
    dropCopy(); // of what was left
    if (prompt_) prompt_->interrupt();
    prompt_.reset();
    containers_->forget();
    if (server_) server_->clusterGoes();
    if (player_) tellEditAnswers(true);
    file_ = {};
    toldRefused_ = toldReplaced_ = 0;
    player_ = std::move(player);
    whatIfs_ = std::make_shared<WhatIfDesk>(*player_);
    player_->branches().setMemoryBudget(memoryBudget_);
    player_->moments().setScope(scope_);
    player_->setBuilding(building_);
}

void Session::openDefault() {
    openExample("shop.yaml", tr("Online shop"));
}

void Session::openExample(const std::string& file, const QString& title) {
    post([this, file, title] { openPrepared(objectsOfExample(file), title); });
}

void Session::openEmpty() {
    post([this] { openPrepared({}, {}); });
}

void Session::openPrepared(std::vector<base::Json> objects, const QString& title) {
    document::Document document;
    document.topology = cluster::defaultTopology();
    take(std::make_unique<Player>(std::move(document), std::move(objects), title.toStdString(),
                                  calmMoment));
    player_->play();
    publish();
    Q_EMIT opened({}, false);
}

void Session::openNew(cluster::Topology topology) {
    post([this, topology = std::move(topology)]() mutable {
        document::Document document;
        document.topology = std::move(topology);
        take(std::make_unique<Player>(std::move(document), cluster::Configuration{}));
        player_->play();
        publish();
        Q_EMIT opened({}, false);
    });
}

void Session::answerQuestion(int number) {
    post([this, number] {
        if (player_ && number >= 0) player_->lesson().answer(static_cast<std::size_t>(number));
        dirty_ = true;
    });
}

void Session::skipQuestion() {
    post([this] {
        if (player_) player_->play(), dirty_ = true;
    });
}

void Session::closeRequest() {
    post([this] {
        if (player_) player_->moments().closeRequest(), dirty_ = true;
    });
}

void Session::act(cluster::Intervention what) {
    post([this, what = std::move(what), at = displayed()]() mutable {
        if (player_)
            answer(player_->actions().act(std::move(what), at.value_or(player_->displayed())));
    });
}

void Session::openServer() {
    post([this] {
        if (!player_) { // there is nothing to come in to yet
            Q_EMIT serverClosed({});
            return;
        }
        if (!server_) {
            auto server =
                EmbeddedServer::open(*player_, [this] { post([this] { dirty_ = true; }); });
            if (!server) {
                Q_EMIT serverClosed(views::errorText(server.error()));
                return;
            }
            server_ = *std::move(server);
        }
        Q_EMIT serverOpened(QString::fromStdString(server_->kubeconfig().path()));
    });
}

void Session::closeServer() {
    post([this] {
        if (!server_) return;
        server_.reset();
        if (player_) player_->setAwaited(false);
        Q_EMIT serverClosed({});
    });
}

void Session::switchTo(std::uint32_t branch) {
    post([this, branch] {
        if (player_) answer(player_->branches().switchTo(branch));
    });
}

void Session::renameBranch(std::uint32_t branch, const QString& name) {
    post([this, branch, name = name.trimmed().toStdString()] {
        if (player_) player_->branches().rename(branch, name), dirty_ = true;
    });
}

void Session::removeBranch(std::uint32_t branch) {
    post([this, branch] {
        if (player_) answer(player_->branches().remove(branch));
    });
}

void Session::compareWith(std::uint32_t branch) {
    post([this, branch] {
        if (player_) answer(player_->branches().compareWith(branch));
    });
}

void Session::stopComparing() {
    post([this] {
        if (player_) player_->branches().stopComparing(), dirty_ = true;
    });
}

void Session::play() {
    post([this] {
        if (player_) player_->play(), dirty_ = true;
    });
}

void Session::pause() {
    post([this] {
        if (player_) player_->pause(), dirty_ = true;
    });
}

void Session::togglePlay() {
    const auto moment = latest();
    if (moment && moment->playing)
        pause();
    else
        play();
}

void Session::setSpeed(diagram::Pacing pacing, double rate) {
    post([this, pacing, rate] {
        if (player_) player_->setSpeed(pacing, rate), dirty_ = true;
    });
}

void Session::changeSpeed(bool faster) {
    post([this, faster] {
        if (player_) player_->changeSpeed(faster), dirty_ = true;
    });
}

void Session::stepForward() {
    post([this] {
        if (player_) player_->stepForward(), dirty_ = true;
    });
}

void Session::stepBack() {
    post([this] {
        if (player_) player_->stepBack(), dirty_ = true;
    });
}

void Session::stepEvent() {
    post([this] {
        if (player_) player_->stepEvent(), dirty_ = true;
    });
}

void Session::stepEventBack() {
    post([this] {
        if (player_) player_->stepEventBack(), dirty_ = true;
    });
}

void Session::runUntil(const Goal& goal) {
    post([this, goal] {
        if (player_) player_->runUntil(goal), dirty_ = true;
    });
}

void Session::cancelRun() {
    post([this] {
        if (player_) player_->cancelRun(), dirty_ = true;
    });
}

void Session::scrub(double movie) {
    {
        const std::lock_guard lock(mutex_);
        scrub_ = movie;
        newerWish_ = true;
    }
    wake_.notify_one();
}

void Session::seek(sim::Time to) {
    post([this, to] {
        if (player_) player_->seek(to), dirty_ = true;
    });
}

void Session::languageChanged() {
    post([this] {
        if (!player_) return;
        player_->moments().languageChanged();
        containers_->forget();
        dirty_ = true;
        inspectAgain();
    });
}

void Session::whatIf(std::function<void(WhatIfDesk&)> wish) {
    post([this, wish = std::move(wish)] {
        if (player_) wish(*whatIfs_), showAtOnce();
    });
}

void Session::judgeNewPod(views::NewObject item) {
    post([this, item, moment = latest()] {
        if (player_ && moment)
            Q_EMIT judged(previewDrop(player_->history().world(), moment->frame, item));
    });
}

void Session::inspect(const views::Part& part) {
    post([this, part] {
        inspected_ = part;
        pacer_.noteChange();
        reasons_.forget(); // the language may be another one
        lastInspection_ = {};
        if (player_) inspectAgain();
    });
}

} // namespace maqueta::app
