// Copies into the record of a followed request what each place on its way has seen.
#pragma once

#include "api/view/cluster_view.h"
#include "trace/trace.h"
#include "traffic/http/proxies.h"
#include "traffic/route.h"
#include "visits/followed.h"
#include "visits/way.h"
#include "visits/world_dataplane.h"

namespace maqueta::cluster {

// Each returns the event.
RequestEvent noteName(RequestLeg& leg, const traffic::Rules& rules, const api::Pod& asker,
                      std::span<const network::Ip> answer);
RequestEvent noteRouter(RequestLeg& leg, const traffic::Proxy& proxy, const traffic::HttpWay& way,
                        const traffic::Rules& rules, std::string asked);
RequestEvent notePolicy(RequestLeg& leg, const traffic::Policies& policies,
                        const traffic::Client& client, const traffic::End& end,
                        const base::Text& protocol);

void noteService(RequestLeg& leg, const traffic::Service& service, const store::Table& objects);
// The TCP ports on which the pod listens now: "80, 443".
std::string openPortsOf(const api::Pod& pod, const WorldDataplane& dataplane);
const api::Pod* podOf(const traffic::Endpoint& endpoint, const api::ClusterView& view);
inline constexpr std::size_t mostEndpointsAsked = 100;
// Returns a pod behind that port which listens there, and is of another workload than `pod`.
const api::Pod* listenerOfOtherWorkload(const api::Pod& pod, const traffic::Service& service,
                                        const traffic::ServicePort& port,
                                        const traffic::Dataplane& dataplane,
                                        const api::ClusterView& view);
const char* causeOfNoEndpoint(const traffic::Service& service, const store::Table& objects);
// The pod has not taken the connection.
void noteRefusal(RequestLeg& leg, const api::Pod& pod, const WorldDataplane& dataplane, bool hangs);
void noteLoss(RequestLeg& leg, const Machines& world, network::MachineId machine);
// `leg.toAddress` is the one that was chosen.
void noteEndpoints(RequestLeg& leg, std::span<const network::Ip> candidates);
void noteReceiver(RequestLeg& leg, const traffic::End& end, const store::Table& objects);

bool hasFailed(const RequestLeg& leg);
// `reached` is the Service that takes the visit, or null.
RequestEvent entranceEventOf(const Entrance& entrance, const traffic::Service* reached);
// The event, and the pattern of its answer.
std::pair<RequestEvent, const char*> refusalAtRule(traffic::Fate fate);
base::Sentence receiverInWords(const RequestLeg& leg, const traffic::Route& way);
RequestEvent hopOf(const RequestLeg& leg);

// What the captions of its beats may say.
Fields captionFieldsOf(const RequestLeg& leg);

} // namespace maqueta::cluster
