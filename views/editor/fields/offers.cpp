#include "views/editor/fields/offers.h"

#include "views/editor/fields/forms.h"
#include "views/editor/fields/lenses.h"
#include "views/style/texts.h"

#include <set>

namespace maqueta::views::form {
namespace {

// An offer has each value once, in order.
using Offered = std::set<std::string>;

Options optionsOf(const Offered& values) {
    Options options;
    for (const std::string& value : values)
        if (!value.empty()) options.push_back({toQString(value)});
    return options;
}

std::string labelTerm(const std::string& key, const std::string& value) {
    return key + '=' + value;
}

template <class Kind, class Collect>
Options fromNeighbours(const Context& context, Collect collect) {
    Offered values;
    for (const application::Node& node : context.graph->nodes)
        if (const Kind* facts = node.as<Kind>(); facts && node.id.ns == context.id.ns)
            collect(*facts, values);
    return optionsOf(values);
}

template <class Collect>
Options fromMachines(const Context& context, Collect collect) {
    Offered values;
    if (context.picture)
        for (const cluster::MachinePicture& machine : context.picture->machines)
            if (machine.registered) collect(machine, values);
    return optionsOf(values);
}

} // namespace

Options spelled(std::initializer_list<const char*> values) {
    Options options;
    for (const char* value : values) options.push_back({QString::fromUtf8(value)});
    return options;
}

Offer namesOf(std::string kind) {
    return [kind](const Context& context) {
        Offered names;
        for (const application::Node& node : context.graph->nodes)
            if (node.id.kind == kind && (node.id.ns.empty() || node.id.ns == context.id.ns))
                names.insert(node.id.name);
        return optionsOf(names);
    };
}

Options keysOfData(const Context& context) {
    return fromNeighbours<application::Data>(context, [](const auto& data, Offered& values) {
        values.insert(data.keys.begin(), data.keys.end());
    });
}

Options podLabels(const Context& context) {
    return fromNeighbours<application::Workload>(context, [](const auto& each, Offered& values) {
        for (const auto& [key, value] : each.podLabels) values.insert(labelTerm(key, value));
    });
}

Options servicePorts(const Context& context) {
    return fromNeighbours<application::Service>(context, [](const auto& each, Offered& values) {
        for (const auto& port : each.ports) values.insert(std::to_string(port.port));
    });
}

Options containerPorts(const Context& context) {
    return fromNeighbours<application::Workload>(context, [](const auto& each, Offered& values) {
        for (const std::int32_t port : each.ports) values.insert(std::to_string(port));
    });
}

Options namespaces(const Context& context) {
    Options options = namesOf("Namespace")(context);
    options.push_back({QStringLiteral("*"), FormText::tr("every namespace")});
    return options;
}

Options nodeNames(const Context& context) {
    return fromMachines(context,
                        [](const auto& each, Offered& values) { values.insert(each.spec.name); });
}

// The labels of system and processor are the same on all machines, so they choose none.
Options nodeLabels(const Context& context) {
    return fromMachines(context, [](const auto& each, Offered& values) {
        for (const auto& [key, value] : each.labels)
            if (!key.ends_with("/os") && !key.ends_with("/arch"))
                values.insert(labelTerm(key, value));
    });
}

Options zones(const Context& context) {
    return fromMachines(context,
                        [](const auto& each, Offered& values) { values.insert(each.spec.zone); });
}

Options taintKeys(const Context& context) {
    return fromMachines(context, [](const auto& each, Offered& values) {
        for (const std::string& taint : each.taints)
            values.insert(taint.substr(0, taint.find_first_of("=:")));
    });
}

Options schedulers(const Context& context) {
    Options options;
    for (const QString& name : context.schedulers) options.push_back({name});
    return options;
}

Options usualProbes(const Context& context) {
    const Json& first = valueAt(context.manifest, context.container + "/ports/0/containerPort");
    const QString port = toQString(first.is_number() ? first.dump() : "8080");
    return {{"GET /ready " + port, FormText::tr("a page answers")},
            {"TCP " + port, FormText::tr("the port is open")},
            {"gRPC " + port, FormText::tr("the health service answers")},
            {QStringLiteral("run cat /tmp/ready"), FormText::tr("a command succeeds")}};
}

Options volumeNames(const Context& context) {
    Offered names;
    for (const Json& volume : valueAt(context.manifest, podPath(context.id) + "/spec/volumes"))
        names.insert(textAt(volume, "/name").toStdString());
    for (const Json& claim : valueAt(context.manifest, "/spec/volumeClaimTemplates"))
        names.insert(textAt(claim, "/metadata/name").toStdString());
    return optionsOf(names);
}

Options usualBudgets(const Context& context) {
    QStringList rules{"minAvailable=1",   "minAvailable=2",   "minAvailable=3",
                      "minAvailable=50%", "maxUnavailable=1", "maxUnavailable=25%"};
    const QString present = textAt(disruptionBudget().show({}, context));
    if (!present.isEmpty() && !rules.contains(present)) rules << present;
    Options options{{{}, FormText::tr("none")}};
    for (const QString& rule : rules)
        options.push_back(
            {rule, (rule.startsWith(QLatin1String("min")) ? FormText::tr("keep at least %1")
                                                          : FormText::tr("take at most %1 away"))
                       .arg(rule.section('=', 1))});
    return options;
}

} // namespace maqueta::views::form
