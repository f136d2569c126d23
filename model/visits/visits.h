// Visits makes visitors come, and follows each visit: through the load balancer to a node, by the
// rules of its kube-proxy to a pod, from there to the pods that this one calls, and back.
#pragma once

#include "machines/step.h"
#include "traffic/names.h"
#include "visits/way.h"

namespace maqueta::cluster {

inline constexpr sim::Duration visitTimeout = sim::seconds(5); // For the whole answer.
inline constexpr sim::Duration cpuPerAnswer = sim::milliseconds(5);
// Returns the processor time of one answer. A program may state its own.
sim::Duration costOfVisit(const node::Runtime& runtime, const node::PodRecord& pod,
                          const node::ContainerRecord& server);

// Returns how much longer than usual the pod's answers take.
sim::Duration latenessOf(const node::PodRecord& record, sim::Time now);

class Exchanges;
class TrafficStep;

struct SavedRules;

class Visits final : public OwnerOf<VisitsState> {
public:
    Visits(TrafficStep& step, VisitsState& own);

    base::Status set(const SetVisitors& wish);
    // Containers need rules as soon as they go on, so load() comes before Machines::resume().
    void load(const SavedState& saved);
    void resume(const SavedState& saved);
    void noteAction(); // Any action of a person.
    base::Status follow(const SendRequest& wish);
    // Event handlers, called by the world.
    void arrive(std::uint32_t group, std::uint16_t life);
    void goOn(std::uint32_t slot);
    void tell(std::uint64_t answer, std::uint16_t life); // Reports a step of the followed request.
    void look();       // Once a second: reads the rules, silent nodes and the pods' usage.
    void watchNodes(); // Once a second, also without visits. It needs no event of its own.

private:
    friend class Exchanges; // The connections of programs travel as visits.

    // The result of a DNS lookup.
    struct NameAnswer {
        std::vector<network::Ip> addresses = {};
        sim::Time at;
        enum class Trouble : std::uint8_t {
            None,
            Unknown,  // there is no such name
            NoServer, // nobody there answers such questions
            Silent    // the question, or its answer, is lost
        } trouble = Trouble::None;
        bool asked = true;                // it was a name, not an address
        bool forbidden = false;           // a policy dropped the question
        const api::Pod* server = nullptr; // The DNS pod that was asked.
        Hindrance hindrance = {};

        // "No such name" is a reply, too.
        bool serverReplied() const {
            return trouble == Trouble::None || trouble == Trouble::Unknown;
        }
    };
    void begin();
    void followAnew(Visit& visit);
    void planArrival(std::uint32_t group);
    void planArrival(std::uint32_t index, sim::Time at);
    std::int64_t standsFor() const;
    // visits_entrance.cpp
    Entrance entranceOf(std::string_view to, std::int32_t port);
    traffic::HttpWay drawWay(const traffic::Proxy& proxy, const traffic::HttpRequest& request,
                             std::optional<std::size_t> turn = {});
    void enter(Visit&& visit, const Entrance& entrance);
    network::MachineId entryNode(const traffic::Service* service);
    // Routes one connection of this client. A turn takes the place of kube-proxy's draw.
    traffic::Route routeOf(const traffic::Client& client, network::Ip to, const traffic::Port& port,
                           std::optional<std::size_t> turn = {});
    void drawApiServer(Visit& visit, const traffic::Client& client, traffic::Route& way);
    // Sends the visit from a machine to a pod at the destination. `at` may be in the future.
    void send(Visit&& visit, const traffic::Client& client, network::MachineId from,
              const Destination& destination, sim::Time at);
    void endAtRule(Visit&& visit, const Destination& destination, traffic::Fate fate, sim::Time at);
    void sendToPod(Visit&& visit, const traffic::Client& client, network::MachineId from,
                   const traffic::End& chosen, sim::Time at);
    void leave(Visit&& visit, const traffic::Client& client, network::MachineId from,
               const traffic::End& end, sim::Time at);
    void answerFromOutside(Visit&& visit);
    void atPod(Visit&& visit);
    void worked(Visit&& visit);
    void ask(Visit&& visit, const ServingPod& pod, network::MachineId from, const CallAim& call);
    NameAnswer resolve(const ServingPod& pod, network::MachineId from, std::string_view host);
    bool reachDns(const ServingPod& pod, network::MachineId from, NameAnswer& out);
    std::vector<network::Ip> addressesOf(const ServingPod& pod, std::string_view host);
    void answer(Visit&& visit);
    void wait(Visit&& visit, Visit::Stage stage, sim::Time at);
    void giveUp(Visit&& visit); // Nobody answers, so the visit times out.
    void end(const Visit& visit, VisitEnd how, sim::Time at);
    void tellFailure(VisitorGroup& group, const Visit& visit, VisitEnd how);
    // Returns when a packet that is sent then arrives, or nothing when it is lost.
    std::optional<sim::Time> carry(network::MachineId from, network::MachineId to, sim::Time at,
                                   Hindrance& hindrance);
    Hindrance breakBetween(network::MachineId from, network::MachineId to) const;
    std::optional<sim::Time> workOff(const Visit& visit, const node::PodRecord& record,
                                     const node::ContainerRecord& server);
    // visits_nodes.cpp
    const store::Table* servedObjects() const;
    void lookAtNodes();
    void freezeRules(network::MachineId id, bool reached);
    void resumeNodes(const SavedState& saved);
    void resumeRules(const SavedRules& rules, const store::Table& heard);
    void tellDroppedEndpoints(const traffic::Rules& before);

    void setKnown(const store::Table& objects);
    void readRules();
    void charge();
    void writeLogs();
    ServingPodRef servingPod(const traffic::End& end) const; // Null when the end is no pod.
    // Takes the newest version of the pod. False when the pod is gone.
    bool refresh(VisitedPod& visited) const;
    // Notes a step of the visit in the flow log. Its first `callers` pods have led to the step.
    void noteFlow(Visit& visit, std::size_t callers, std::string_view to, FlowEnd end);
    void logStep(const Visit& visit, FlowStep<std::string_view> step);
    Hindrance causeOfLoss(const Visit& visit, const FlowStep<std::string_view>& step) const;
    // visits_follow.cpp. These do nothing unless the request is followed.
    void beginLeg(Visit& visit, const api::Pod* pod, network::MachineId from,
                  std::string_view asks);
    void tellDoor(const Visit& visit, const Entrance& entrance, const traffic::Service* service);
    void tellNoEntry(const Visit& visit);
    void tellRule(const Visit& visit, const Entrance& entrance);
    void tellController(const Visit& visit, const traffic::Proxy& proxy,
                        const traffic::HttpWay& way, std::string asked);
    void tellThroughApi(Visit& visit, RequestEvent way, network::MachineId from,
                        std::string_view asks);
    void tellForwarded(Visit& visit, const api::Pod& pod, network::MachineId machine,
                       std::int32_t port);
    RequestEvent noteDns(RequestLeg& leg, const ServingPod& pod, const NameAnswer& name) const;
    void tellWhere(const Visit& visit, const ServingPod& pod, const NameAnswer& name,
                   std::string_view host);
    const traffic::Service* noteDestination(RequestLeg& leg, const traffic::Client& client,
                                            const Destination& destination) const;
    void tellWhich(const Visit& visit, const traffic::Client& client,
                   const Destination& destination, const traffic::Route& way, sim::Time at);
    void tellAllowed(const Visit& visit, const traffic::Client& client, const traffic::End& chosen,
                     sim::Time at, bool getsThere);
    void tellAnswer(const Visit& visit, sim::Time at);
    void tellLost(const Visit& visit, network::MachineId machine);
    void tellEnd(const Visit& visit, VisitEnd how, sim::Time at);
    void planHop(const Visit& visit, RequestEvent event);
    RequestLeg* legOf(const Visit& visit) const;
    void plan(const Visit& visit, Question question, bool good, base::Sentence says, sim::Time at);
    TrafficState& state() const { return own_.traffic.write(); }
    const TrafficState& seen() const { return *own_.traffic; }
    WorldDataplane dataplane() const { return {w_, own_.traffic}; }
    Exchanges exchanges() const;

    TrafficStep& trafficStep_;
};

} // namespace maqueta::cluster
