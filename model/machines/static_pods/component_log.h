// Writes what happens to a control-plane component into its container's log, in its own words.
#pragma once

#include "images/programs/etcd/output.h"
#include "machines/step.h"
#include "store/note.h"

namespace maqueta::cluster {

class ComponentLog final : public StepPart {
public:
    ComponentLog(Step& step, network::ProcessId self) : StepPart(step), self_(self) {}

    void onBeat(const Beat& beat);
    void onNote(const store::Note& note);
    void onClusterMismatch(network::ProcessId peer);
    void lastWords(const std::string& error);

private:
    void started();
    void logMembership(const store::MembershipChanged& change);
    std::string leaderChangeText(const store::LeaderChanged& change) const;
    void klog(char level, std::string_view source, const std::string& message);
    void etcdLog(std::string_view level, const std::string& message,
                 const images::etcd::LogFields& fields = {});
    std::string idOf(store::MemberId member) const;

    network::ProcessId self_;
};

// What a client logs when nothing listens at the server of its kubeconfig.
std::string refusalOf(const Ports& client);

} // namespace maqueta::cluster
