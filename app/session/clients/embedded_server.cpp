#include "app/session/clients/embedded_server.h"

#include "app/platform/process.h"
#include "app/server/handler/leases.h"
#include "views/style/trace_words.h"

#include <QUuid>

#include <algorithm>
#include <utility>

namespace maqueta::app {
namespace {

// A single command waits while the film shows its way. Then, and for the many requests of a helm
// install, the cluster goes by its own clock. Some calm gives the time back.
constexpr std::chrono::milliseconds longestStory{1200};
constexpr int calmForStory = 4;

} // namespace

EmbeddedServer::EmbeddedServer(Player& player, std::function<void()> wake)
    : player_(&player), requests_(std::move(wake)), story_(longestStory) {}

base::Result<std::unique_ptr<EmbeddedServer>>
EmbeddedServer::open(Player& player, std::function<void()> wake, For clients) {
    std::unique_ptr<EmbeddedServer> server(new EmbeddedServer(player, std::move(wake)));
    const auto credentials = makeCredentials();
    if (!credentials) return credentials.error();
    auto listener = Listener::open({.port = 0}, *credentials, server->requests_);
    if (!listener) return listener.error();
    server->listener_ = *std::move(listener);
    server->handler_ = std::make_unique<ApiHandler>(*server, *server->listener_);
    server->clients_ = clients;
    server->credentials_ = *credentials;
    if (clients == For::Terminal) {
        server->relayMark_ = QUuid::createUuid().toString(QUuid::Id128).toStdString();
        return server;
    }

    const std::uint16_t port = server->listener_->port();
    // The same each time this program opens it, so that shells find the next one, too.
    const auto path = ownKubeconfigPath("window-" + std::to_string(platform::processId()));
    if (!path) return path.error();
    auto kubeconfig = Kubeconfig::write(*path, port, *credentials);
    if (!kubeconfig) return kubeconfig.error();
    server->kubeconfig_.emplace(*std::move(kubeconfig));
    return server;
}

EmbeddedServer::~EmbeddedServer() {
    kubeconfig_.reset(); // nobody is sent to a closed server
    handler_.reset();
}

void EmbeddedServer::attend(Player& player) {
    player_ = &player;
    if (requests_.hasRequest()) player.catchUp();
    seen_ && !seen_->jumped(history()) ? handler_->movedOn() : handler_->jumped();
    requests_.deliverTo(*handler_);
    seen_.emplace(history());
    pace(player);
}

void EmbeddedServer::pace(Player& player) {
    const WallClock::time_point now = WallClock::now();
    const WallClock::duration since = now - std::exchange(paced_, now);
    const bool waits = handler_->waiting() > 0;
    story_ = waits ? std::max(story_ - since, WallClock::duration{})
                   : std::min<WallClock::duration>(story_ + since / calmForStory, longestStory);
    // An idle server must not take back what the other one has asked for.
    const bool awaited = waits && (story_ == WallClock::duration{} || !player.playing());
    if (std::exchange(awaited_, awaited) || awaited) player.setAwaited(awaited);

    using enum Player::Watch;
    const Player::Watch watch = watchesOneObject() ? OneObject : handler_->watches() ? List : None;
    if (std::exchange(watch_, watch) != None || watch != None) player.setWatch(watch);
}

ServedCluster::Time EmbeddedServer::time() const {
    if (player_->hasFuture()) return Time::Known;
    return player_->timePasses() ? Time::Runs : Time::Stands;
}

void EmbeddedServer::tell(const base::Sentence& notice) {
    player_->setNews({.text = views::sentenceText(notice)});
}

base::Status EmbeddedServer::act(cluster::Intervention what) {
    // The terminal knows when a line is typed. Of another terminal, only the requests are seen.
    if (clients_ == For::Anybody && !renewsLease(what)) player_->setTyping(true);
    return player_->actions().actForClient(std::move(what));
}

} // namespace maqueta::app
