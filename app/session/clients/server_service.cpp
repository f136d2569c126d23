#include "app/session/clients/server_service.h"

#include "app/session/clients/embedded_server.h"
#include "views/style/trace_words.h"

namespace maqueta::app {

ServerService::ServerService(ClusterThread& thread) : SessionService(thread) {}

ServerService::~ServerService() = default;

void ServerService::open() {
    thread_.post([this] {
        if (!thread_.player()) return Q_EMIT closed({}); // there is nothing to come in to yet
        if (!server_) {
            auto server =
                EmbeddedServer::open(*thread_.player(), [this] { thread_.change([](Player&) {}); });
            if (!server) return Q_EMIT closed(views::errorText(server.error()));
            server_ = *std::move(server);
        }
        Q_EMIT opened(QString::fromStdString(server_->kubeconfig().path()));
    });
}

void ServerService::close() {
    thread_.change([this](Player& player) {
        if (!std::exchange(server_, nullptr)) return;
        player.setAwaited(false);
        player.setWatch(Player::Watch::None);
        Q_EMIT closed({});
    });
}

void ServerService::attend(Player& player) {
    if (server_) server_->attend(player);
}

void ServerService::clusterClosing() {
    if (server_) server_->clusterClosing();
}

} // namespace maqueta::app
