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
    void tell(const base::Sentence& notice) override {
        player_.setNews({.text = views::sentenceText(notice)});
    }

private:
    Player& player_;
};

} // namespace

BrowserService::BrowserService(ClusterThread& thread) : SessionService(thread) {}

BrowserService::~BrowserService() = default;

void BrowserService::openPort(const BrowserRequest& request) {
    thread_.change([this, request](Player&) {
        if (!ports_.contains(request.key())) {
            auto port = BrowserPort::open(
                {.to = request.to.toStdString(),
                 .port = request.port,
                 .session = QUuid::createUuid().toString(QUuid::Id128).left(12).toStdString()},
                views::modelText, [this] { thread_.post([] {}); });
            if (!port) return thread_.refuse(port.error());
            ports_[request.key()] = *std::move(port);
        }
        Q_EMIT portOpened(request, ports_[request.key()]->port());
    });
}

void BrowserService::closePort(const BrowserRequest& request) {
    thread_.change([this, request](Player&) { ports_.erase(request.key()); });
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
