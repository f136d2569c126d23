#include "app/cli/help_acts.h"

#include "acts/fault.h"
#include "document/document.h"

#include <string_view>

namespace maqueta::app {
namespace {

constexpr std::size_t widthOfHelp = 92;

constexpr std::string_view helpBegins =
    R"(A script is a JSON list, or one JSON object per line. Each entry has "at", the time since the
start of the run (500ms, 90s, 5m, 1h30m), and either an action ("act") or an expectation
("expect"). The parentheses after a field give its type, its unit and its default.

ACTIONS
)";

constexpr std::string_view helpOfExpectations =
    R"(
EXPECTATIONS
Expectations do not change the run. All of them are checked. If one fails, the exit status is 1.
Regular expressions use RE2 syntax and match anywhere in the text; ^ and $ match at each line.
A workload is NAME, NAMESPACE/NAME or KIND/NAMESPACE/NAME, and stands for the pods it controls.

available  a Deployment has all its replicas, and its controller has seen the latest change
  deployment (text; required): the name, or "*" for all
  statefulSet, daemonSet (text): use one of these instead of deployment
  namespace (text): by default, all namespaces except kube-system
  {"at": "8m", "expect": "available", "deployment": "*"}

ready  a node is Ready
  node (text; required): the name, or "*" for all
  {"at": "2m", "expect": "ready", "node": "*"}

leader  a control-plane component has a running leader
  of (one of etcd, kube-scheduler, kube-controller-manager; required): the component
  {"at": "2m", "expect": "leader", "of": "etcd"}

members  a given number of voting etcd members respond
  count, or atLeast and atMost (whole numbers from 0; one is required): the number of members
  {"at": "2m", "expect": "members", "atLeast": 3}

nodes  a given number of nodes match the filters
  count, or atLeast and atMost (whole numbers from 0; one is required): the number of nodes
  role (one of worker, control-plane), ready, schedulable (true or false), selector (text)
  {"at": "2m", "expect": "nodes", "role": "worker", "ready": true, "atLeast": 2}

pods  a given number of pods match the filters, which are all optional
  count, or atLeast and atMost (whole numbers from 0; one is required): the number of pods
  namespace (text): by default, all namespaces except kube-system
  workload (text): the workload that controls the pods
  phase (one of Pending, Running, Succeeded, Failed, Unknown): a pod on a machine that is off or
    not Ready counts as Unknown
  node (text), selector (text, as for kubectl -l), ready (true or false)
  image (text): without a tag, it matches every tag
  restartsAtLeast, restartsAtMost, usedMiBAtLeast (whole numbers from 0)
  assumed (true or false): Maqueta does not know the image or its program, and assumes it works
  {"at": "5m", "expect": "pods", "phase": "Pending", "count": 0}
  {"at": "5m", "expect": "pods", "node": "worker-2", "selector": "app=web", "count": 0}

spread  the ready pods run on a given number of nodes or zones; also takes the fields of pods
  over (one of nodes, zones; required): what to count
  {"at": "5m", "expect": "spread", "workload": "web", "over": "zones", "atLeast": 2}

field  a field of an object meets a condition
  object (text; required): KIND/NAMESPACE/NAME or KIND/NAME
  path (text; required): a JSONPath as for kubectl, without filters. If it selects several
    values, each must meet the condition; matches sees them joined by spaces
  equals (any value), atLeast and atMost (numbers or quantities), matches (regular expression),
    absent or unchanged (true or false; since the script started): one of them is required.
    "500m" equals 0.5. A field that is not set meets only absent; the API omits most zeros
  {"at": "2m", "expect": "field", "object": "deploy/web", "path": ".spec.replicas", "atLeast": 3}

exists  an object exists
  object (text): KIND/NAMESPACE/NAME or KIND/NAME
  kind, namespace (text): instead of object, any object of this kind
  selector (text), not (true or false)
  {"at": "2m", "expect": "exists", "kind": "NetworkPolicy", "namespace": "shop"}

can  RBAC allows a request
  serviceAccount (NAMESPACE/NAME) or user (text; one is required): who makes the request
  verb, resource (text; required): as for kubectl auth can-i
  namespace (text, or "*" for all), name (text), groups (list of texts), not (true or false)
  {"at": "2m", "expect": "can", "serviceAccount": "shop/robot", "verb": "list", "resource": "pods"}

can-only  RBAC grants nothing beyond these rights and those of every account, in any namespace
  serviceAccount or user, namespace, groups: as for can
  rights (list of texts): each is VERB RESOURCE, or VERB RESOURCE NAME
  {"at": "2m", "expect": "can-only", "serviceAccount": "shop/robot", "rights": ["list pods"]}

reaches  a connection would arrive; nothing is sent, and packet loss is ignored
  to (text; required): the address that a program would use; from outside, as for visitors
  from (text): a pod or a workload; by default, a client outside the cluster
  every, not (true or false): every connection would arrive, or none would
  workload, image (text): it counts only if this workload, or a container of this image, takes it
  {"at": "2m", "expect": "reaches", "from": "default/web", "to": "http://db:5432"}

visitors  the counts of failed and answered visits are within limits; false if nobody came
  failedAtMost, answeredAtLeast (whole numbers from 0; one is required)
  name (text): the name of the visitors; by default, all visitors
  since (only start): count from the start of the script, not from the first visit
  {"at": "5m", "expect": "visitors", "name": "v1", "failedAtMost": 0}

log  the log of a container's current run matches
  object (text; required): a pod or a workload
  matches (regular expression; required)
  container (text), every, not (true or false): it must match in every pod, or in none
  {"at": "5m", "expect": "log", "object": "Job/default/report", "matches": "done"}

file  a file in a running container matches; also takes the fields of log
  path (text; required): the path of the file
  machine (text): instead of object, a file that was written on this machine
  {"at": "5m", "expect": "file", "object": "web", "path": "/etc/app/mode", "matches": "^live$"}

snapshot  a file on a machine is a snapshot of etcd that holds an object
  machine, path (text; required): where the file is
  object (text; required): KIND/NAMESPACE/NAME or KIND/NAME
  not (true or false): it is a snapshot without that object
  {"at": "5m", "expect": "snapshot", "machine": "control-plane-1", "path": "/a", "object": "ns/a"}

any  at least one of several expectations is true; takes the field of all
  not (true or false): none is true
  {"at": "2m", "expect": "any", "of": [{"expect": "ready", "node": "worker-1"}]}

all  several expectations are true at the same time
  of (list of 1 to 20 expectations; required): they cannot have within or for
  {"at": "2m", "expect": "all", "of": [{"expect": "ready", "node": "*"}]}

survives  an expectation is met after each possible loss, tried on a copy of the cluster
  lose (one of any-worker, any-control-plane, any-zone; required): at most 100 losses are tried
  then (expectation; required): checked once the cluster has noticed the loss. Its "within" and
    "for" count from the loss, and are at most one hour each
  {"at": "5m", "expect": "survives", "lose": "any-zone", "then": {"expect": "members", "count": 2}}

after  an expectation is met after some actions, tried on a copy of the cluster
  acts (list of 1 to 20 actions; required): "at" counts from the trial's beginning. The pod of an
    exec may be a workload
  wait (length of time; required): how long after the last action "then" begins to count
  then (expectation; required)
  {"at": "5m", "expect": "after", "acts": [{"act": "cordon", "node": "worker-1"}], )"
    R"("wait": "9s", "then": {"expect": "ready", "node": "*"}}

Every expectation also accepts:
  within (length of time): how long it may take to become true; by default, it must be true
    at once
  for (length of time): how long it must then stay true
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

// "cpuMilli (whole number from 0, thousandths of a core; 0): CPU use"
std::string lineOf(const document::ActField& field) {
    std::string text = field.name + " (" + field.type;
    if (!field.unit.empty()) text += ", " + field.unit;
    if (field.needed) text += "; required";
    if (!field.usual.empty()) text += "; " + field.usual;
    return text + "): " + field.says;
}

std::string textOfFaults() {
    std::string text = "\nFAULTS, with the range, unit and default of their amounts\n";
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
