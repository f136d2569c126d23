// Commands that print what the server holds: get, describe and top.
#include "api/printing/print.h"
#include "api/treatment.h"
#include "app/kubectl/builder.h"
#include "app/kubectl/commands.h"
#include "base/quantity.h"
#include "picture/picture.h"
#include "views/style/trace_words.h"
#include "yaml/write_yaml.h"

#include <algorithm>

namespace maqueta::app::kubectl {
namespace {

using Rows = std::vector<QStringList>;

// Columns are as wide as their widest cell, with three spaces between (cli-runtime/pkg/printers).
QString tableOf(const Rows& rows) {
    QList<qsizetype> widths;
    for (const QStringList& row : rows)
        for (qsizetype i = 0; i < row.size(); ++i) {
            if (widths.size() <= i) widths.append(0);
            widths[i] = std::max(widths[i], row[i].size());
        }
    QStringList lines;
    for (const QStringList& row : rows) {
        QString line;
        for (qsizetype i = 0; i < row.size(); ++i) line += row[i].leftJustified(widths[i] + 3);
        while (line.endsWith(' ')) line.chop(1);
        lines << line;
    }
    return lines.join('\n');
}

QString labelsOf(const Object& object, const char* between) {
    QStringList labels;
    for (const auto& each : at(object.json, "/metadata/labels").items())
        labels << QString::fromStdString(each.key()) + '=' + textOf(each.value());
    return labels.isEmpty() ? "<none>" : labels.join(between);
}

// Prints one table for each kind.
void printTables(Client& client, const std::vector<Object>& objects, bool withKinds) {
    const CommandLine& line = client.line;
    QStringList tables;
    Rows rows;
    for (std::size_t i = 0; i < objects.size(); ++i) {
        const Object& object = objects[i];
        const auto add = [&](QStringList row, const QString& ns, const QString& labels) {
            if (line.has("all-namespaces") && object.resource.namespaced) row.prepend(ns);
            if (line.has("show-labels")) row << labels;
            rows.push_back(std::move(row));
        };
        if (rows.empty() && !line.has("no-headers"))
            add(object.columns.join('\n').toUpper().split('\n'), "NAMESPACE", "LABELS");
        QStringList cells = object.cells;
        if (const qsizetype name = object.columns.indexOf("Name"); withKinds && name >= 0)
            cells[name].prepend(object.type() + '/');
        add(cells, object.ns, labelsOf(object, ","));
        if (i + 1 == objects.size() || objects[i + 1].type() != object.type())
            tables << tableOf(std::exchange(rows, {}));
    }
    client.print(tables.join("\n\n"));
}

QString section(const QString& heading, Rows rows) {
    for (QStringList& row : rows) row[0].prepend("  ");
    return rows.empty() ? QString() : '\n' + heading + ":\n" + tableOf(rows);
}

// Asks the server whether an object exists that another one names.
class ServedObjects final : public api::OtherObjects {
public:
    ServedObjects(Client& client, Builder& builder) : client_(client), builder_(builder) {}
    bool has(api::Kind kind, std::string_view ns, std::string_view name) const override {
        const auto resources = builder_.resourcesOf(textOf(api::info(kind).qualifiedPlural()));
        return !resources.empty() &&
               client_.read(Object{resources[0], textOf(ns), textOf(name)}.path(), {},
                            Client::IfMissing::Ignore);
    }

private:
    Client& client_;
    Builder& builder_;
};

// Tells what the object needs and the cluster lacks, and what the model leaves out of it.
QString remarksOf(const Object& object, const ServedObjects& others) {
    Rows missing, leftOut;
    for (const api::Remark& remark : api::remarksOn(object.json, &others))
        (api::namesMissingObject(remark.says) ? missing : leftOut)
            .push_back({remark.field.empty() ? object.resource.kind : textOf(remark.field),
                        views::sentenceText(remark.says)});
    return section(Kubectl::tr("Missing"), missing) +
           section(Kubectl::tr("Not simulated"), leftOut);
}

QString conditionsOf(const Object& object) {
    Rows rows{{"Type", "Status", "Reason", "Message"}};
    for (const Json& each : at(object.json, "/status/conditions"))
        rows.push_back({textAt(each, "/type"), textAt(each, "/status"), textAt(each, "/reason"),
                        textAt(each, "/message")});
    return rows.size() > 1 ? section("Conditions", rows) : QString();
}

QString eventsOf(Client& client, const Object& object) {
    const auto list = client.get(QString("/api/v1/namespaces/%1/events?fieldSelector=%2")
                                     .arg(object.ns.isEmpty() ? "default" : object.ns,
                                          escaped("involvedObject.kind=" + object.resource.kind +
                                                  ",involvedObject.name=" + object.name)));
    if (!list) return {};
    std::multimap<sim::Time, const Json*> events;
    for (const Json& event : at(*list, "/items")) {
        sim::Time last;
        sim::parseRfc3339(textAt(event, "/lastTimestamp").toStdString(), last);
        events.emplace(last, &event);
    }
    Rows rows{{"Type", "Reason", "Age", "From", "Message"}};
    for (const auto& [last, event] : events)
        rows.push_back({textAt(*event, "/type"), textAt(*event, "/reason"),
                        textOf(api::humanDuration(client.world().now() - last)),
                        textAt(*event, "/source/component"), textAt(*event, "/message")});
    return events.empty() ? "\nEvents:        <none>" : section("Events", rows);
}

// kubectl has no such line. It shows only events, and often nobody is there to write one.
QString whyOf(const cluster::Picture& picture, const Object& object) {
    const std::string name = object.name.toStdString();
    const auto* node = object.type() == "node" ? picture.machine(name) : nullptr;
    const auto* pod = object.type() == "pod" ? picture.pod(object.ns.toStdString(), name) : nullptr;
    return textOf(node ? picture.why(*node).text() : pod ? picture.why(*pod).text() : "");
}

struct Usage {
    std::int64_t milliCpu = 0, bytes = 0;

    void add(const Json& amounts) {
        const auto amount = [&](const char* pointer) {
            const auto parsed = base::Quantity::parse(textAt(amounts, pointer).toStdString());
            return parsed ? *parsed : base::Quantity();
        };
        milliCpu += amount("/cpu").milliValue();
        bytes += amount("/memory").value();
    }
    QString cpu() const { return QString("%1m").arg(milliCpu); }
    QString memory() const { return QString("%1Mi").arg(bytes >> 20); }
};

QStringList nodeUsage(const Object& node, const std::vector<Object>& metrics) {
    const auto measured = std::find_if(metrics.begin(), metrics.end(),
                                       [&](const Object& each) { return each.name == node.name; });
    if (measured == metrics.end()) return QStringList(node.name) + QStringList(4, "<unknown>");
    Usage used, room;
    used.add(at(measured->json, "/usage"));
    room.add(at(node.json, "/status/allocatable"));
    const auto percent = [](std::int64_t part, std::int64_t whole) {
        return QString::number(whole > 0 ? part * 100 / whole : 0) + '%';
    };
    return {node.name, used.cpu(), percent(used.milliCpu, room.milliCpu), used.memory(),
            percent(used.bytes, room.bytes)};
}

void addPodUsage(const CommandLine& line, const Object& pod, Rows& rows) {
    QStringList names{pod.name};
    if (line.has("all-namespaces")) names.prepend(pod.ns);
    Usage used;
    for (const Json& container : at(pod.json, "/containers")) {
        used.add(at(container, "/usage"));
        if (!line.has("containers")) continue;
        rows.push_back(names + QStringList{textAt(container, "/name"), used.cpu(), used.memory()});
        used = {};
    }
    if (!line.has("containers")) rows.push_back(names + QStringList{used.cpu(), used.memory()});
}

} // namespace

void get(Client& client) {
    using Fetch = Builder::Fetch;
    const CommandLine& line = client.line;
    if (line.args.isEmpty()) return client.fail("Required resource not specified.");
    const QString output = line.value("output"), format = output.section('=', 0, 0);
    if (format.startsWith("custom-columns") || format.startsWith("jsonpath") ||
        format.contains("template"))
        return client.fail(
            unsupported("-o " + format, Kubectl::tr("-o yaml and -o json print it all")));
    const bool table = output.isEmpty() || output == "wide";
    if (!table && output != "yaml" && output != "json" && output != "name")
        return client.fail(QString("unable to match a printer suitable for the output format "
                                   "\"%1\", allowed formats are: json,name,wide,yaml")
                               .arg(output));
    const bool metadata = line.has("all-namespaces") || line.has("show-labels");
    Builder builder(client);
    const std::vector<Object> objects = builder.find(line.args,
                                                     !table     ? Fetch::Objects
                                                     : metadata ? Fetch::RowsAndObjects
                                                                : Fetch::Rows,
                                                     Builder::Unnamed::All);
    if (objects.empty()) {
        if (!client.failed() && !line.has("ignore-not-found")) client.print(builder.noneFound());
    } else if (table) {
        printTables(client, objects,
                    line.args[0] == "all" || line.args[0].contains(',') ||
                        objects.front().type() != objects.back().type());
    } else if (output == "name") {
        for (const Object& object : objects) client.print(object.title());
    } else {
        Json all = {
            {"apiVersion", "v1"}, {"kind", "List"}, {"metadata", {{"resourceVersion", ""}}}};
        for (const Object& object : objects) all["items"].push_back(object.json);
        const bool one =
            objects.size() == 1 && (line.args.size() > 1 || line.args[0].contains('/'));
        const Json& shown = one ? objects[0].json : all;
        client.print(
            textOf(output == "json" ? shown.dump(4) : manifest::writeYaml(shown)).trimmed());
    }
}

void describe(Client& client) {
    if (client.line.args.isEmpty())
        return client.fail("You must specify the type of resource to describe.");
    Builder builder(client);
    const cluster::Picture picture = cluster::pictureOf(client.world());
    QStringList parts;
    for (const Object& object :
         builder.find(client.line.args, Builder::Fetch::Details, Builder::Unnamed::All)) {
        Rows rows{{"Name:", object.name}};
        if (!object.ns.isEmpty()) rows.push_back({"Namespace:", object.ns});
        rows.push_back({"Labels:", labelsOf(object, ", ")});
        for (qsizetype i = 0; i < object.cells.size(); ++i)
            if (object.columns[i] != "Name")
                rows.push_back({object.columns[i] + ':', object.cells[i]});
        if (const QString why = whyOf(picture, object); !why.isEmpty())
            rows.push_back({"Why:", why});
        parts << tableOf(rows) + remarksOf(object, {client, builder}) + conditionsOf(object) +
                     eventsOf(client, object);
    }
    if (!parts.isEmpty() || !client.failed())
        client.print(parts.isEmpty() ? builder.noneFound() : parts.join("\n\n"));
}

void top(Client& client) {
    const CommandLine& line = client.line;
    const bool nodes = QStringList{"nodes", "node", "no"}.contains(line.args.value(0));
    if (!nodes && !QStringList{"pods", "pod", "po"}.contains(line.args.value(0)))
        return client.fail(QString("unknown command \"%1\"").arg(line.args.value(0)));
    if (line.args.size() > 2) return client.fail(line.args[0] + " [NAME | -l label]");
    if (line.args.size() > 1 && line.has("selector"))
        return client.fail("only one of NAME or selector can be provided");
    Builder builder(client);
    const auto find = [&](const char* resource) {
        return builder.find(QStringList(resource) + line.args.mid(1), Builder::Fetch::Objects,
                            Builder::Unnamed::All);
    };
    const auto metrics = find(nodes ? "nodes.metrics.k8s.io" : "pods.metrics.k8s.io");
    if (client.failed()) return;
    Rows rows;
    QStringList head{"NAME", "CPU(cores)", "MEMORY(bytes)"};
    if (nodes) {
        head = {"NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"};
        for (const Object& node : find("nodes")) rows.push_back(nodeUsage(node, metrics));
    } else {
        if (line.has("containers")) head.prepend("POD");
        if (line.has("all-namespaces")) head.prepend("NAMESPACE");
        for (const Object& pod : metrics) addPodUsage(line, pod, rows);
    }
    if (rows.empty()) return client.print(builder.noneFound());
    std::sort(rows.begin(), rows.end());
    if (!line.has("no-headers")) rows.insert(rows.begin(), head);
    client.print(tableOf(rows));
}

} // namespace maqueta::app::kubectl
