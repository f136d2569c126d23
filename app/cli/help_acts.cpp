#include "app/cli/help_acts.h"

#include "cluster/acts/fault.h"
#include "document/document.h"

#include <string_view>

namespace maqueta::app {
namespace {

constexpr std::size_t widthOfHelp = 92;

constexpr std::string_view helpBegins =
    R"(A script is a JSON list, or one JSON object a line. Each says "at", the time since the
beginning of the run (500ms, 90s, 5m, 1h30m), and an act or an expectation. In brackets stand a
field's type, its unit, and what it is unless given.

ACTS
)";

constexpr std::string_view helpOfExpectations =
    R"(
EXPECTATIONS
They change nothing. All are judged; when one fails, the exit status is 1.

available  a Deployment has all its replicas, and the controller has seen its newest change
  deployment (text; needed): its name, or "*" for all
  statefulSet, daemonSet (text): in the place of deployment
  namespace (text): its namespace; all but kube-system unless given
  {"at": "8m", "expect": "available", "deployment": "*"}

ready  a node is Ready
  node (text; needed): its name, or "*" for all
  {"at": "2m", "expect": "ready", "node": "*"}

leader  a part of the control plane has a leader
  of (one of etcd, kube-scheduler, kube-controller-manager; needed): which part
  {"at": "2m", "expect": "leader", "of": "etcd"}

members  so many voting members of etcd answer
  count, or atLeast and atMost (whole numbers from 0; one is needed): how many
  {"at": "2m", "expect": "members", "atLeast": 3}

nodes  so many nodes fit
  count, or atLeast and atMost (whole numbers from 0; one is needed): how many
  role (one of worker, control-plane), ready, schedulable (true or false), selector (text)
  {"at": "2m", "expect": "nodes", "role": "worker", "ready": true, "atLeast": 2}

pods  so many pods fit; each filter may be left out
  count, or atLeast and atMost (whole numbers from 0; one is needed): how many
  namespace (text): their namespace; all but kube-system unless given
  workload (text): NAME, NAMESPACE/NAME or KIND/NAMESPACE/NAME of what controls them
  phase (one of Pending, Running, Succeeded, Failed, Unknown): as the API says it
  node, image (text), selector (text, as for kubectl -l), ready (true or false)
  restartsAtLeast, restartsAtMost (whole numbers from 0)
  assumed (true or false): the model does not know its image or its program
  {"at": "5m", "expect": "pods", "phase": "Pending", "count": 0}
  {"at": "5m", "expect": "pods", "node": "worker-2", "selector": "app=web", "count": 0}

spread  the ready pods stand in so many places; it has the fields of pods, too
  over (one of nodes, zones; needed): what is counted
  {"at": "5m", "expect": "spread", "workload": "web", "over": "zones", "atLeast": 2}

field  a field of an object is so
  object (text; needed): KIND/NAMESPACE/NAME or KIND/NAME
  path (text; needed): JSONPath as kubectl takes it, without filters
  equals (any value), atLeast and atMost (numbers or quantities), matches (regular expression),
    absent or unchanged (true or false; since the script began): one of them is needed
  {"at": "2m", "expect": "field", "object": "deploy/web", "path": ".spec.replicas", "atLeast": 3}

exists  there is such an object
  object (text): KIND/NAMESPACE/NAME or KIND/NAME
  kind, namespace (text): in the place of object, any of that kind
  selector (text), not (true or false)
  {"at": "2m", "expect": "exists", "kind": "NetworkPolicy", "namespace": "shop"}

can  RBAC allows it
  serviceAccount (NAMESPACE/NAME) or user (text; one is needed): who asks
  verb, resource (text; needed): as for kubectl auth can-i
  namespace (text, or "*" for all), name (text), groups (list of texts), not (true or false)
  {"at": "2m", "expect": "can", "serviceAccount": "shop/robot", "verb": "list", "resource": "pods"}

can-only  RBAC gives it nothing beyond these rights, in any namespace
  serviceAccount or user, namespace, groups: as for can
  rights (list of texts): each is VERB RESOURCE, or VERB RESOURCE NAME
  {"at": "2m", "expect": "can-only", "serviceAccount": "shop/robot", "rights": ["list pods"]}

reaches  a connection would arrive
  to (text; needed): an address as a program has it, or from outside as visitors have it
  from (text): a pod or a workload; without it somebody outside asks
  every, not (true or false): every connection would arrive, or none
  {"at": "2m", "expect": "reaches", "from": "default/web", "to": "http://db:5432"}

visitors  the visitors fared so since they came
  failedAtMost, answeredAtLeast (whole numbers from 0; one is needed)
  name (text): their name; all unless given
  since (only start): count from the beginning of the script
  {"at": "5m", "expect": "visitors", "name": "v1", "failedAtMost": 0}

log  a container has printed it
  object (text; needed): a pod or a workload
  matches (regular expression; needed)
  container (text), every, not (true or false): in every pod, or in none
  {"at": "5m", "expect": "log", "object": "Job/default/report", "matches": "done"}

file  a file in a running container matches; it has the fields of log, too
  path (text; needed): the file
  {"at": "5m", "expect": "file", "object": "web", "path": "/etc/app/mode", "matches": "^live$"}

all  several are true at once
  of (list of 1 to 20 expectations; needed)
  {"at": "2m", "expect": "all", "of": [{"expect": "ready", "node": "*"}]}

survives  after each loss, tried on a copy, an expectation is met
  lose (one of any-worker, any-control-plane, any-zone; needed): at most 100 losses
  then (expectation; needed): it counts once the cluster has noticed the loss; its within and
    its for count from the loss, and are at most an hour each
  {"at": "5m", "expect": "survives", "lose": "any-zone", "then": {"expect": "members", "count": 2}}

Each may have, too:
  within (length of time): it must become true that much later at the latest; without it, it
    must be true at that moment
  for (length of time): it must then stay true that long
  {"at": "2m", "within": "30s", "expect": "ready", "node": "worker-2"}
)";

// Breaks between words; what follows is further in.
std::string wrapped(const std::string& text, std::size_t indent) {
    std::string out(indent, ' ');
    std::size_t column = indent;
    for (std::size_t at = 0; at < text.size();) {
        const std::size_t end = std::min(text.find(' ', at), text.size());
        if (column + (end - at) > widthOfHelp) {
            out.back() = '\n';
            out.append(indent + 2, ' ');
            column = indent + 2;
        }
        out.append(text, at, end - at);
        column += end - at;
        if (end < text.size()) out += ' ', ++column;
        at = end + 1;
    }
    return out + "\n";
}

// "cpuMilli (whole number from 0, thousandths of a core; 0): processor time"
std::string lineOf(const document::ActField& field) {
    std::string text = field.name + " (" + field.type;
    if (!field.unit.empty()) text += ", " + field.unit;
    if (field.needed) text += "; needed";
    if (!field.usual.empty()) text += "; " + field.usual;
    return text + "): " + field.says;
}

std::string textOfFaults() {
    std::string text = "\nFAULTS, and their amounts\n";
    for (const cluster::FaultInfo& row : cluster::allFaults()) {
        text += "  " + std::string(row.name);
        if (!row.unit.empty())
            text += " (" + std::to_string(row.least) + " to " + std::to_string(row.most) + ", " +
                    std::string(row.unit) + "; " + std::to_string(row.usual) + ")";
        text += "\n";
    }
    return text;
}

} // namespace

std::string helpOfActs() {
    std::string text(helpBegins);
    for (const document::ActInfo& act : document::allActs()) {
        text += "\n" + std::string(act.name) + "  " + std::string(act.says) + "\n";
        for (const document::ActField& field : act.fields) text += wrapped(lineOf(field), 2);
        text += "  {\"at\": \"3m\", " + std::string(act.example.substr(1)) + "\n";
    }
    return text + textOfFaults() + std::string(helpOfExpectations);
}

} // namespace maqueta::app
