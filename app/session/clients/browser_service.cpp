#include "app/session/clients/browser_service.h"

#include "app/server/browser/browser_port.h"
#include "views/style/trace_words.h"

#include <QUuid>

namespace maqueta::app {
namespace {

class BrowsedCluster final : public ServedCluster {
public:
    explicit BrowsedCluster(Player& player) : player_(player) {}
    const history::History& history() const override { return player_.history(); }
    base::Status act(cluster::Intervention what) override {
        return player_.actions().actForClient(std::move(what));
    }

private:
    Player& player_;
};

} // namespace

BrowserService::BrowserService(ClusterThread& thread) : SessionService(thread) {}

BrowserService::~BrowserService() = default;

void BrowserService::openPort(const BrowserWish& wish) {
    thread_.change([this, wish](Player&) {
        if (!ports_.contains(wish.key())) {
            auto port = BrowserPort::open(
                {.to = wish.to.toStdString(),
                 .port = wish.port,
                 .session = QUuid::createUuid().toString(QUuid::Id128).left(12).toStdString()},
                views::modelText, [this] { thread_.post([] {}); });
            if (!port) return thread_.refuse(port.error());
            ports_[wish.key()] = *std::move(port);
        }
        Q_EMIT portOpened(wish, ports_[wish.key()]->port());
    });
}

void BrowserService::closePort(const BrowserWish& wish) {
    thread_.change([this, wish](Player&) { ports_.erase(wish.key()); });
}

void BrowserService::attend(Player& player) {
    BrowsedCluster cluster(player);
    const bool waited = needsClock();
    for (const auto& each : ports_)
        if (each.second->attend(cluster)) player.setHurried(true), thread_.markDirty();
    if (waited != needsClock()) thread_.markDirty();
}

bool BrowserService::needsClock() const {
    return std::ranges::any_of(ports_, [](const auto& each) { return each.second->waits(); });
}

} // namespace maqueta::app
