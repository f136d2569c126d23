// Each of these lenses shows one structure of Kubernetes as a short text.
#include "api/defaulting/defaults.h"
#include "application/wiring/wire.h"
#include "base/quantity.h"
#include "views/editor/fields/lenses.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QRegularExpression>

#include <algorithm>

namespace maqueta::views::form {
namespace {

QString plainAt(const Json& tree, std::string_view path) {
    const Json& value = valueAt(tree, path);
    return value.is_number() ? toQString(value.dump()) : textAt(value);
}

Json showProbe(const Json& value) {
    QString text;
    if (value.contains("httpGet")) {
        const QString path = textAt(value, "/httpGet/path");
        if (path.contains(' ')) return nullptr;
        text = "GET " + (path.startsWith('/') ? path : '/' + path) + ' ' +
               plainAt(value, "/httpGet/port");
    } else if (value.contains("tcpSocket")) {
        text = "TCP " + plainAt(value, "/tcpSocket/port");
    } else if (value.contains("grpc")) {
        text = "gRPC " + plainAt(value, "/grpc/port");
    } else {
        text = textAt(commandLine().show(valueAt(value, "/exec/command"), {}));
        if (text.isEmpty()) return nullptr;
        text.prepend(QLatin1String("run "));
    }
    return text.toStdString();
}

// The timing stays, and so does the rest of a handler whose kind is the same.
Json probeWith(const Json& old, const std::string& handler, const Json& members) {
    Json value = old.is_object() ? old : Json::object();
    for (const char* other : {"httpGet", "tcpSocket", "grpc", "exec"})
        if (other != handler || !value[other].is_object()) value.erase(other);
    value[handler].update(members);
    return value;
}

Reading readProbe(const QString& text, const Json& old, const Context& context) {
    constexpr auto anyCase = QRegularExpression::CaseInsensitiveOption;
    static const QRegularExpression command(QStringLiteral(R"(^(?:run|exec)\s+(.+)$)"), anyCase);
    static const QRegularExpression request(
        QStringLiteral(R"(^(?:(?:GET|HTTP)\s*)?(?::?([\w-]+))?\s*(/\S*)(?:\s+:?([\w-]+))?$)"),
        anyCase);
    static const QRegularExpression socket(
        QStringLiteral(R"(^(?:(TCP|gRPC)\b\s*:?([\w-]*)|:?([0-9]+))$)"), anyCase);
    if (const auto match = command.match(text); match.hasMatch()) {
        const Reading run = commandLine().read(match.captured(1).toStdString(), {}, context);
        if (!run.complaint.isEmpty()) return run;
        return {probeWith(old, "exec", Json::object({{"command", run.value}}))};
    }
    Json members = Json::object();
    std::string handler = "httpGet";
    QString port;
    if (const auto get = request.match(text); get.hasMatch()) {
        members["path"] = get.captured(2).toStdString();
        port = get.captured(3).isEmpty() ? get.captured(1) : get.captured(3);
    } else if (const auto open = socket.match(text); open.hasMatch()) {
        handler = open.captured(1).toLower() == "grpc" ? "grpc" : "tcpSocket";
        port = open.captured(2) + open.captured(3);
    } else {
        return complaint(
            FormText::tr("Write GET /ready 8080, TCP 8080, gRPC 8080 or run and a command."));
    }
    if (port.isEmpty()) port = plainAt(old, '/' + handler + "/port");
    if (port.isEmpty())
        port = plainAt(context.manifest, context.container + "/ports/0/containerPort");
    if (port.isEmpty())
        return complaint(
            FormText::tr("The container names no port. Add one here: %1 8080").arg(text));
    members["port"] = numberOrText().read(port.toStdString(), {}, context).value;
    return {probeWith(old, handler, members)};
}

// A port that stays keeps its name and protocol, and a new number takes those of one that went.
Reading readPorts(const QString& text, const Json& old, const Context& context) {
    static const QRegularExpression between(QStringLiteral(R"([\s,;]+)"));
    std::vector<Json> numbers, left(old.begin(), old.end());
    for (const QString& word : text.split(between, Qt::SkipEmptyParts)) {
        const Reading port = wholeNumber().read(word.toStdString(), {}, context);
        if (!port.complaint.isEmpty()) return port;
        numbers.push_back(port.value);
    }
    std::vector<Json> ports(numbers.size());
    for (const bool same : {true, false})
        for (std::size_t i = 0; i < ports.size(); ++i) {
            const auto found = std::find_if(left.begin(), left.end(), [&](const Json& port) {
                return !same || valueAt(port, "/containerPort") == numbers[i];
            });
            if (!ports[i].is_null() || found == left.end()) continue;
            ports[i] = *found;
            left.erase(found);
        }
    for (std::size_t i = 0; i < ports.size(); ++i) writeAt(ports[i], "/containerPort", numbers[i]);
    return {ports.empty() ? Json() : Json(ports)};
}

const application::Node* budgetOf(const Context& context) {
    for (const application::Edge& edge : context.graph->edges)
        if (edge.to == context.id && edge.from.kind == "PodDisruptionBudget")
            return context.graph->find(edge.from);
    return nullptr;
}

// The text is "minAvailable=2" or "maxUnavailable=25%", and an empty one deletes the budget.
Reading readBudget(const Json& entered, const Json&, const Context& context) {
    cluster::EditObjects act;
    if (const application::Node* budget = budgetOf(context)) {
        act.edits.push_back({*budget->manifest, *budget->manifest});
    } else {
        const auto made = application::wireNew(*context.graph, "PodDisruptionBudget", context.id);
        if (!made) return complaint(sentenceText(made.says));
        act = made.act;
    }
    // The workload may get a label in the same act.
    cluster::ObjectEdit& edit = *std::ranges::find_if(act.edits, [](const auto& each) {
        return valueAt(each.after, "/kind") == "PodDisruptionBudget";
    });
    const QString rule = textAt(entered);
    for (const char* path : {"/spec/minAvailable", "/spec/maxUnavailable"})
        writeAt(edit.after, path, nullptr);
    if (rule.isEmpty())
        edit.after = nullptr;
    else
        writeAt(edit.after, "/spec/" + rule.section('=', 0, 0).toStdString(),
                numberOrText().read(rule.section('=', 1).toStdString(), {}, context).value);
    return {.act = act};
}

} // namespace

Lens probe() {
    return textLens(showProbe, readProbe);
}

Lens portNumbers() {
    const auto shown = [](const Json& value) -> Json {
        if (!value.is_array()) return nullptr;
        QStringList numbers;
        for (const Json& port : value) {
            if (!valueAt(port, "/containerPort").is_number_integer()) return nullptr;
            numbers << plainAt(port, "/containerPort");
        }
        return numbers.join(", ").toStdString();
    };
    return textLens(shown, readPorts);
}

Lens pullPolicy() {
    const auto shown = [](const Json& value, const Context& context) -> Json {
        if (!value.is_null()) return trimmedText().show(value, context);
        Json pod;
        pod["spec"]["containers"][0]["image"] =
            textAt(context.manifest, context.container + "/image").toStdString();
        api::applyDefaults(api::Kind::Pod, pod);
        return valueAt(pod, "/spec/containers/0/imagePullPolicy");
    };
    return {shown, trimmedText().read};
}

Lens backendPort() {
    return textLens(
        [](const Json& value) {
            return Json((plainAt(value, "/number") + textAt(value, "/name")).toStdString());
        },
        [](const QString& text, const Json&, const Context& context) {
            const Json port = numberOrText().read(text.toStdString(), {}, context).value;
            return Reading{Json::object({{port.is_number() ? "number" : "name", port}})};
        });
}

Lens utilization(std::string resource) {
    static constexpr const char* percent = "/resource/target/averageUtilization";
    const auto isOwn = [resource](const Json& metric) {
        return valueAt(metric, "/resource/name") == resource;
    };
    const auto shown = [isOwn](const Json& value, const Context&) -> Json {
        if (!value.is_array() && !value.is_null()) return nullptr;
        const auto own = std::find_if(value.begin(), value.end(), isOwn);
        if (own == value.end()) return "";
        if (!valueAt(*own, percent).is_number_integer()) return nullptr;
        return valueAt(*own, percent).dump() + " %";
    };
    const auto read = [resource, isOwn](const Json& entered, const Json& old,
                                        const Context& context) {
        const Reading aim =
            wholeNumber().read(textAt(entered).remove('%').toStdString(), {}, context);
        if (!aim.complaint.isEmpty()) return aim;
        std::vector<Json> metrics(old.begin(), old.end());
        if (std::none_of(metrics.begin(), metrics.end(), isOwn))
            metrics.push_back(
                {{"type", "Resource"},
                 {"resource", {{"name", resource}, {"target", {{"type", "Utilization"}}}}}});
        writeAt(*std::find_if(metrics.begin(), metrics.end(), isOwn), percent, aim.value);
        if (aim.value.is_null()) std::erase_if(metrics, isOwn);
        return Reading{metrics.empty() ? Json() : Json(metrics)};
    };
    return {shown, read};
}

Lens disruptionBudget() {
    const auto shown = [](const Json&, const Context& context) -> Json {
        const application::Node* budget = budgetOf(context);
        if (!budget) return "";
        for (const std::string member : {"minAvailable", "maxUnavailable"})
            if (const QString count = plainAt(*budget->manifest, "/spec/" + member);
                !count.isEmpty())
                return member + '=' + count.toStdString();
        return "maxUnavailable=100%";
    };
    return {shown, readBudget};
}

Lens machineProperty(OfMachine property) {
    const auto shown = [property](const Json&, const Context& context) -> Json {
        const auto* machine = context.picture ? context.picture->machine(context.id.name) : nullptr;
        if (!machine) return "";
        if (property == OfMachine::Zone) return machine->spec.zone;
        return (property == OfMachine::Cpu ? base::Quantity::fromMilli(machine->spec.cpuMilli)
                                           : base::Quantity::fromBytes(machine->spec.memoryBytes))
            .text();
    };
    const auto read = [property, shown](const Json& entered, const Json&, const Context& context) {
        const Lens lens = property == OfMachine::Zone  ? trimmedText()
                          : property == OfMachine::Cpu ? cores()
                                                       : bytes();
        const Reading typed = lens.read(entered, {}, context);
        if (!typed.complaint.isEmpty()) return typed;
        if (typed.value.is_null() || (property != OfMachine::Zone && typed.value == "0"))
            return complaint(FormText::tr("This can be changed, but not taken away."));
        if (typed.value == shown({}, context)) return Reading{};
        cluster::ChangeMachine act{.machine = context.id.name};
        const auto text = typed.value.get<std::string>();
        if (property == OfMachine::Zone)
            act.zone = text;
        else if (property == OfMachine::Cpu)
            act.cpuMilli = base::Quantity::parse(text)->milliValue();
        else
            act.memoryBytes = base::Quantity::parse(text)->value();
        return Reading{.act = act};
    };
    return {shown, read};
}

} // namespace maqueta::views::form
