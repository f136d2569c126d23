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
  namespace (text): its namespace; all but kube-system unless given
  {"at": "8m", "expect": "available", "deployment": "*"}

ready  a node is Ready
  node (text; needed): its name, or "*" for all
  {"at": "2m", "expect": "ready", "node": "*"}

leader  a part of the control plane has a leader
  of (one of etcd, kube-scheduler, kube-controller-manager; needed): which part
  {"at": "2m", "expect": "leader", "of": "etcd"}

pods  so many pods are in a phase
  phase (one of Pending, Running, Succeeded, Failed, Unknown; needed): as the API says it
  count (whole number from 0; needed): how many, neither more nor fewer
  namespace (text): their namespace; all but kube-system unless given
  {"at": "5m", "expect": "pods", "phase": "Pending", "count": 0}

Each may have, too:
  within (length of time): it must become true that much later at the latest; without it, it
    must be true at that moment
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
