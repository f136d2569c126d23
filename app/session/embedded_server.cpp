#include "app/session/embedded_server.h"

#include <algorithm>
#include <utility>

#include <unistd.h>

namespace maqueta::app {
namespace {

// A single command waits while the film shows its way. Then, and for the many requests of a helm
// install, the cluster goes by its own clock. Some calm gives the time back.
constexpr std::chrono::milliseconds longestStory{1200};
constexpr int calmForStory = 4;

} // namespace

OpenDoor::OpenDoor(Player& player, std::function<void()> wake)
    : player_(&player), inbox_(std::move(wake)), story_(longestStory) {}

base::Result<std::unique_ptr<OpenDoor>> OpenDoor::open(Player& player, std::function<void()> wake) {
    std::unique_ptr<OpenDoor> door(new OpenDoor(player, std::move(wake)));
    const auto credentials = makeCredentials();
    if (!credentials) return credentials.error();
    auto listener = Listener::open({.port = 0}, *credentials, door->inbox_);
    if (!listener) return listener.error();
    door->listener_ = *std::move(listener);
    door->desk_ = std::make_unique<Desk>(*door, *door->listener_);
    const std::uint16_t port = door->listener_->port();
    // The same each time this program opens it, so that shells find the next one, too.
    const auto path = ownKubeconfigPath("window-" + std::to_string(::getpid()));
    if (!path) return path.error();
    auto kubeconfig = Kubeconfig::write(*path, port, *credentials);
    if (!kubeconfig) return kubeconfig.error();
    door->kubeconfig_.emplace(*std::move(kubeconfig));
    return door;
}

OpenDoor::~OpenDoor() {
    kubeconfig_.reset(); // nobody is sent to a closed door
    desk_.reset();
}

OpenDoor::Seen OpenDoor::here() const {
    const history::History& history = player_->history();
    const std::size_t acts = history.actsDone();
    const history::Act* last = acts > 0 ? history.journal().pathAct(acts - 1) : nullptr;
    return {history.now(), acts, last ? last->number : 0};
}

// What they know of is still a part of what has happened.
bool OpenDoor::wentOn() const {
    const history::History& history = player_->history();
    if (!seen_ || history.now() < seen_->now || history.actsDone() < seen_->acts) return false;
    const history::Act* last =
        seen_->acts > 0 ? history.journal().pathAct(seen_->acts - 1) : nullptr;
    return (last ? last->number : 0) == seen_->lastAct;
}

void OpenDoor::attend(Player& player) {
    player_ = &player;
    wentOn() ? desk_->movedOn() : desk_->jumped();
    inbox_.deliverTo(*desk_);
    seen_ = here();
    pace(player);
}

void OpenDoor::pace(Player& player) {
    const Clock::time_point now = Clock::now();
    const Clock::duration since = now - std::exchange(paced_, now);
    const bool waits = desk_->waiting() > 0;
    story_ = waits ? std::max(story_ - since, Clock::duration{})
                   : std::min<Clock::duration>(story_ + since / calmForStory, longestStory);
    player.setAwaited(waits && (story_ == Clock::duration{} || !player.playing()));
}

ServedCluster::Time OpenDoor::time() const {
    if (player_->knowsWhatComes()) return Time::Known;
    return player_->timePasses() ? Time::Runs : Time::Stands;
}

base::Status OpenDoor::act(cluster::Intervention what) {
    return player_->actForClient(std::move(what));
}

} // namespace maqueta::app
