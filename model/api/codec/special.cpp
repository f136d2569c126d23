#include "api/codec/special.h"

#include "api/codec/typed.h"
#include "base/strings.h"

#include <array>

namespace maqueta::api::codec {
namespace {

constexpr std::pair<std::string_view, SelectorOperator> operatorNames[] = {
    {"In", SelectorOperator::In},         {"NotIn", SelectorOperator::NotIn},
    {"Exists", SelectorOperator::Exists}, {"DoesNotExist", SelectorOperator::DoesNotExist},
    {"Gt", SelectorOperator::Gt},         {"Lt", SelectorOperator::Lt}};

constexpr std::array<std::pair<const char*, ContainerState::Type>, 3> stateNames{
    {{"waiting", ContainerState::Type::Waiting},
     {"running", ContainerState::Type::Running},
     {"terminated", ContainerState::Type::Terminated}}};

constexpr const char* eventFormFields[] = {"firstTimestamp", "lastTimestamp", "source",
                                           "reportingComponent", "reportingInstance"};

std::string_view nameIn(const Json& json) {
    return json.is_string() ? std::string_view(json.get_ref<const std::string&>())
                            : std::string_view();
}

// Whether the typed fields say all that a Deployment's strategy says.
bool holdsStrategy(const Json& strategy) {
    const Json& rolling = at(strategy, "rollingUpdate");
    for (const char* share : {"maxSurge", "maxUnavailable"}) {
        IntOrPercent any;
        if (const Json& json = at(rolling, share); !json.is_null() && !read(json, any))
            return false;
    }
    const Text type = textAt(strategy, "type");
    if (type == "Recreate") return rolling.is_null();
    return type == "RollingUpdate" && rolling.size() == 2;
}

} // namespace

Json toJson(const IntOrPercent& share) {
    return share.percent ? Json(share.text()) : Json(share.number);
}

bool read(const Json& json, IntOrPercent& out) {
    if (json.is_number_integer()) {
        out = {json.get<std::int32_t>(), false};
        return true;
    }
    const std::string_view text = nameIn(json);
    if (!text.ends_with('%')) return false;
    const auto number = base::wholeNumber<std::int32_t>(text.substr(0, text.size() - 1));
    if (number) out = {*number, true};
    return number.has_value();
}

Json toJson(ConditionStatus status) {
    return text(status);
}
Json toJson(PodPhase phase) {
    return text(phase);
}
Json toJson(SelectorOperator op) {
    for (const auto& [name, known] : operatorNames)
        if (known == op) return name;
    return {};
}

bool read(const Json& json, ConditionStatus& out) {
    const std::string_view name = nameIn(json);
    out = name == "True"    ? ConditionStatus::True
          : name == "False" ? ConditionStatus::False
                            : ConditionStatus::Unknown;
    return true;
}
bool read(const Json& json, PodPhase& out) {
    for (const PodPhase known : {PodPhase::Pending, PodPhase::Running, PodPhase::Succeeded,
                                 PodPhase::Failed, PodPhase::Unknown})
        if (nameIn(json) == text(known)) out = known;
    return true;
}
bool read(const Json& json, SelectorOperator& out) {
    for (const auto& [name, known] : operatorNames)
        if (nameIn(json) == name) out = known;
    return true;
}

Json toJson(const ContainerState& s) {
    using Type = ContainerState::Type;
    Json tree = Json::object();
    if (s.type == Type::None) return tree;
    Json state = Json::object();
    const auto put = [&](const char* name, const Text& text) {
        if (!text.empty()) state[name] = text.view();
    };
    const auto putTime = [&](const char* name, sim::MaybeTime time) {
        if (time) state[name] = sim::rfc3339(*time);
    };
    if (s.type != Type::Running) {
        put("reason", s.reason);
        put("message", s.message);
    }
    if (s.type != Type::Waiting) putTime("startedAt", s.startedAt);
    if (s.type == Type::Terminated) {
        if (s.exitCode != 0) state["exitCode"] = s.exitCode;
        putTime("finishedAt", s.finishedAt);
    }
    for (const auto& [name, type] : stateNames)
        if (type == s.type) tree[name] = state;
    addRest(tree, s.rest);
    return tree;
}

bool read(const Json& json, ContainerState& s) {
    for (const auto& [name, type] : stateNames) {
        const Json& state = at(json, name);
        if (!state.is_object()) continue;
        s.type = type;
        s.reason = textAt(state, "reason");
        s.message = textAt(state, "message");
        s.exitCode = int32At(state, "exitCode");
        s.startedAt = timeAt(state, "startedAt");
        s.finishedAt = timeAt(state, "finishedAt");
    }
    s.rest = restOf(json, toJson(s));
    return true;
}

// Only what was created has a time of it.
void writeMore(const ObjectMeta& meta, Json& tree) {
    if (meta.uid.empty() && meta.creationTime == sim::Time{}) tree.erase("creationTimestamp");
}

void writeMore(const PodStatus& status, Json& tree) {
    const auto list = [&](const char* name, const Text& ip) {
        if (!ip.empty()) tree[name] = Json::array({Json::object({{"ip", ip.view()}})});
    };
    list("podIPs", status.podIp);
    list("hostIPs", status.hostIp);
}

void writeMore(const Node& node, Json& tree) {
    // A rest is added only to an object that is there.
    if (node.specRest) tree.emplace("spec", Json::object());
    if (node.statusRest) tree.emplace("status", Json::object());
    if (node.podCidr.empty() || valueOf(node.specRest).contains("podCIDRs")) return;
    tree["spec"]["podCIDRs"] = Json::array({node.podCidr.view()});
}

// The ranges of a node with two families stay as they came.
void adjustKnown(const Node&, const Json& tree, Json& known) {
    if (at(tree, "spec", "podCIDRs").size() > 1) known["spec"].erase("podCIDRs");
}

void writeMore(const Deployment& d, Json& tree) {
    if (d.specRest && d.specRest->value.contains("strategy")) return; // as it came
    Json& strategy = tree["spec"]["strategy"];
    if (d.strategy == Deployment::Strategy::Recreate)
        strategy = {{"type", "Recreate"}};
    else
        strategy = {
            {"type", "RollingUpdate"},
            {"rollingUpdate",
             {{"maxUnavailable", toJson(d.maxUnavailable)}, {"maxSurge", toJson(d.maxSurge)}}}};
}

void readMore(const Json& tree, Deployment& d) {
    const Json& strategy = at(tree, "spec", "strategy");
    const Json& rolling = at(strategy, "rollingUpdate");
    if (textAt(strategy, "type") == "Recreate") d.strategy = Deployment::Strategy::Recreate;
    read(at(rolling, "maxSurge"), d.maxSurge);
    read(at(rolling, "maxUnavailable"), d.maxUnavailable);
}

// What could not be read as a strategy is kept as it came, for validation to complain about.
void adjustKnown(const Deployment&, const Json& tree, Json& known) {
    if (!holdsStrategy(at(tree, "spec", "strategy"))) known["spec"].erase("strategy");
}

// Leader election writes it from 0 on, a kubelet never.
void writeMore(const Lease& lease, Json& tree) {
    Json& spec = tree["spec"];
    if (spec.is_null()) spec = Json::object();
    if (lease.acquireTime) spec["leaseTransitions"] = lease.leaseTransitions;
}

// The typed fields say who reported an event and when, in whichever form it came. Where it had
// another value or none, the rest has the field, and the rest holds.
void writeMore(const Event& event, Json& tree) {
    if (!event.component.empty()) tree["reportingComponent"] = event.component.view();
    if (!event.host.empty()) tree["reportingInstance"] = event.host.view();
    for (const char* field : eventFormFields)
        if (valueOf(event.rest).contains(field)) tree.erase(field);
}

void readMore(const Json& tree, Event& event) {
    if (!tree.contains("count")) event.count = 0;
    if (event.component.empty()) event.component = textAt(tree, "reportingComponent");
    if (!timeAt(tree, "firstTimestamp")) readInto(at(tree, "eventTime"), event.firstTimestamp);
    if (!timeAt(tree, "lastTimestamp")) {
        event.lastTimestamp = event.firstTimestamp;
        readInto(at(tree, "series", "lastObservedTime"), event.lastTimestamp);
    }
}

void keepEventForm(const Json& tree, Event& event) {
    const Json typed = structToJson(event);
    Json rest = valueOf(event.rest);
    for (const char* field : eventFormFields) {
        const Json& sent = at(tree, field);
        if (sent == at(typed, field)) continue;
        const std::string_view name = field;
        rest[field] = !sent.is_null() || name.ends_with("Timestamp") ? sent
                      : name == "source"                             ? Json::object()
                                                                     : Json("");
    }
    if (!rest.is_null()) event.rest = base::shareJson(std::move(rest));
}

void writeMore(const Namespace& ns, Json& tree) {
    tree["status"]["phase"] = ns.terminatingPhase ? "Terminating" : "Active";
}

void readMore(const Json& tree, Namespace& ns) {
    ns.terminatingPhase = textAt(tree, "status", "phase") == "Terminating";
}

// A selector without terms is one that matches nothing.
void readMore(const Json& tree, NodeAffinity& affinity) {
    const Json& required = at(tree, "requiredDuringSchedulingIgnoredDuringExecution");
    if (required.is_object() && !affinity.required) affinity.required.emplace();
}

// nodeName stands beside the spec that pods of one template share.
void adjustKnown(const PodSpec&, const Json& tree, Json& known) {
    if (tree.contains("nodeName")) known["nodeName"] = "";
}

} // namespace maqueta::api::codec
