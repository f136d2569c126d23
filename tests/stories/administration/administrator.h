// A story in which commands are typed on machines.
#pragma once

#include "api/view/cluster_view.h"
#include "machines/containers/places.h"
#include "machines/containers/sessions.h"
#include "stories/story.h"

#include <QRegularExpression>

namespace maqueta::tests {

class Administrator : public Story {
public:
    explicit Administrator(int controlPlanes, cluster::Configuration configuration = {})
        : Story(cluster::makeTopology(controlPlanes, 2), 1, std::move(configuration)) {
        boot();
        run(sim::seconds(10));
    }

    // The output, followed by the exit status, must match. Then the cluster runs for 30 s.
    void type(const std::string& machine, const std::string& script,
              const char* pattern = "(^|\n)0$") {
        typeIn("node/" + machine, script, pattern);
    }

    void typeIn(const std::string& pod, const std::string& script, const char* pattern) {
        act(cluster::ExecInContainer{
            .pod = pod,
            .command = {"sh", "-c",
                        "M=/etc/kubernetes/manifests; P=/etc/kubernetes/pki/etcd; " + script},
            .session = "mine"});
        run(sim::seconds(30));
        const shell::Sandbox* inside = cluster::findPod(world(), "default", pod).sandbox;
        const shell::Session* session =
            inside ? inside->session(cluster::sessionIdOf("mine")) : nullptr;
        QVERIFY2(session && session->status, script.c_str());
        const std::string all =
            session->output.text() + std::to_string(session->status.value_or(-1));
        QVERIFY2(QString::fromStdString(all).contains(QRegularExpression(pattern)),
                 (script + '\n' + all).c_str());
    }

    const api::Pod* pod(const char* ns, const std::string& name) const {
        return api::ClusterView(world().storeRoot()).get<api::Pod>(ns, name);
    }

    QString logOf(const std::string& component) const {
        const auto place = cluster::findPod(world(), "kube-system", component + "-control-plane-1");
        return place.sandbox ? place.sandbox->session(component)->output.text().c_str() : "";
    }

    std::size_t voters() const { return world().electorate().conf.voters.size(); }
};

} // namespace maqueta::tests
