// Serves the window's cluster to kubectl and other real clients. The server lives on the cluster's
// thread; the listener's thread only transfers bytes.
//
// Clients see the displayed moment as the present. A jump in time ends their watches.
//
// A single command is delayed by up to 1.2 s while playback animates its request. After that, and
// for the many requests of a `helm install`, the cluster runs in real time until it responds.
#pragma once

#include "app/platform/wall_clock.h"
#include "app/playback/player.h"
#include "app/server/handler/api_handler.h"
#include "app/server/handler/jump_detector.h"
#include "app/server/transport/kubeconfig.h"
#include "app/server/transport/listener.h"
#include "app/server/transport/request_queue.h"

#include <functional>
#include <memory>
#include <optional>

namespace maqueta::app {

class EmbeddedServer final : public ServedCluster {
public:
    // The Terminal has a server of its own, for which no kubeconfig is written.
    enum class For : bool { Anybody, Terminal };
    // `wake` is called on another thread when a request arrives. It must schedule attend().
    static base::Result<std::unique_ptr<EmbeddedServer>>
    open(Player& player, std::function<void()> wake, For clients = For::Anybody);
    ~EmbeddedServer() override;

    const Kubeconfig& kubeconfig() const { return *kubeconfig_; }
    std::uint16_t port() const { return listener_->port(); }
    const Credentials& credentials() const { return credentials_; }
    void setClientTypesLines(bool types) { typesLines_ = types; }
    bool watchesOneObject() const { return handler_->watchesOneObject(); }

    // Passes new requests to the cluster, and sends pending responses and watch events.
    void attend(Player& player);
    // Call when another document replaces the cluster. Clients see that as a jump in time.
    void clusterClosing() { seen_.reset(); }

    const history::History& history() const override { return player_->history(); }
    base::Status act(cluster::Intervention what) override;
    void tell(const base::Sentence& notice) override;
    base::Status permits(const cluster::Intervention& what) const override {
        return player_->lesson().permits(what);
    }
    Time time() const override;
    bool servesTerminal() const override { return clients_ == For::Terminal; }
    std::string relayMark() const override { return relayMark_; }
    bool clientTypesLines() const override { return typesLines_; }

private:
    EmbeddedServer(Player& player, std::function<void()> wake);
    void pace(Player& player);

    Player* player_;
    For clients_ = For::Anybody;
    Credentials credentials_;
    std::string relayMark_;
    bool typesLines_ = false;
    bool awaited_ = false;                      // As last passed to Player::setAwaited().
    Player::Watch watch_ = Player::Watch::None; // As last passed to Player::setWatch().
    RequestQueue requests_;
    std::optional<JumpDetector> seen_;
    WallClock::time_point paced_ = WallClock::now();
    WallClock::duration story_; // how much longer clients wait for playback to show their requests
    std::unique_ptr<Listener> listener_;
    std::unique_ptr<ApiHandler> handler_;
    std::optional<Kubeconfig> kubeconfig_;
};

} // namespace maqueta::app
