// The session keeps the ports that lead a person's browser into the cluster.
#include "app/playback/player.h"
#include "app/server/browser/browser_port.h"
#include "app/session/session.h"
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

void Session::openBrowserPort(const BrowserWish& wish) {
    post([this, wish] {
        if (!player_) return;
        if (!browserPorts_.contains(wish.key())) {
            auto port = BrowserPort::open(
                {.to = wish.to.toStdString(),
                 .port = wish.port,
                 .session = QUuid::createUuid().toString(QUuid::Id128).left(12).toStdString()},
                views::modelText, [this] { post([] {}); });
            if (!port) return Q_EMIT refused(views::errorText(port.error()));
            browserPorts_[wish.key()] = *std::move(port);
        }
        Q_EMIT browserPortOpened(wish, browserPorts_[wish.key()]->port());
        dirty_ = true; // The status bar fits itself to the next moment.
    });
}

void Session::closeBrowserPort(const BrowserWish& wish) {
    post([this, wish] { browserPorts_.erase(wish.key()), dirty_ = true; });
}

void Session::attendBrowser() {
    BrowsedCluster cluster(*player_);
    const bool waited = browserWaits();
    for (const auto& each : browserPorts_)
        if (each.second->attend(cluster)) player_->setHurried(true), dirty_ = true;
    if (waited != browserWaits()) dirty_ = true;
}

bool Session::browserWaits() const {
    return std::ranges::any_of(browserPorts_,
                               [](const auto& each) { return each.second->waits(); });
}

} // namespace maqueta::app
