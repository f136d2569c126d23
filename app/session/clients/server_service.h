// Lets kubectl and other clients into the cluster.
#pragma once

#include "app/session/cluster_thread.h"

namespace maqueta::app {

class EmbeddedServer;

class ServerService final : public SessionService {
    Q_OBJECT

public:
    explicit ServerService(ClusterThread& thread);
    ~ServerService() override;

    // opened() or closed() answers.
    void open();
    void close();

Q_SIGNALS:
    void opened(const QString& kubeconfig);
    void closed(const QString& why); // "" = as it was asked

private:
    void attend(Player& player) override;
    Activity activity() const override { return server_ ? Activity::Routine : Activity::None; }
    void clusterGoes() override;
    void runReplaced() override { clusterGoes(); }

    std::unique_ptr<EmbeddedServer> server_;
};

} // namespace maqueta::app
