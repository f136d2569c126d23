// What kubectl reads: from the picture of an API server that answers, never from etcd behind its
// back.
#include "api/codec/codec.h"
#include "api/kinds/event.h"
#include "api/printing/print.h"
#include "api/selectors/selector.h"
#include "api/treatment.h"
#include "app/kubectl/kubectl_words.h"
#include "app/server/handler/world_backend.h"
#include "manifest/write_yaml.h"
#include "views/style/trace_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace maqueta::app {
namespace {

using base::Json;

struct Found {
    const api::Object* object;
    std::int64_t version;
};

QString text(std::string_view view) {
    return QString::fromUtf8(view.data(), static_cast<qsizetype>(view.size()));
}

// The picture that kubectl sees: of an API server that answers, through the client's cable and the
// load balancer. Without one, `closed` says why in kubectl's words.
const store::Root* openDoor(const cluster::World& world, QString& closed) {
    const auto reachable = [&](const cluster::World::Process& p) {
        return world.machine(p.machine).exists && world.machine(p.machine).on &&
               world.plugged(p.machine) && !p.paused;
    };
    const network::ProcessId balancer = world.balancerProcess();
    bool silent = balancer.valid() && !reachable(world.process(balancer));
    bool refused = balancer.valid() && !world.process(balancer).running;
    std::string why;
    const api::ApiServer* server = WorldBackend(world).server(why);
    const store::Root* root = server && server->ready() ? &server->picture() : nullptr;
    for (std::uint32_t i = 0; i < world.processCount(); ++i) {
        const auto& p = world.process(network::ProcessId{i});
        const bool client = p.kind == cluster::ProcessKind::Client &&
                            !world.isFurtherTerminal(network::ProcessId{i});
        if (client && !reachable(p)) silent = true;
    }
    if (silent) {
        closed = QStringLiteral("Unable to connect to the server: dial tcp: i/o timeout");
        return nullptr;
    }
    if (!root || refused)
        closed = QStringLiteral("The connection to the server was refused - did you specify the "
                                "right host or port?");
    return refused ? nullptr : root;
}

std::vector<Found> listOf(const store::Root& root, api::Kind kind, const std::string& ns) {
    std::vector<Found> out;
    api::forEach(root.table, kind, api::info(kind).namespaced ? ns : "",
                 [&](const api::Versioned& found) {
                     out.push_back({found.object.get(), found.resourceVersion});
                 });
    return out;
}

// Columns as wide as their widest cell, three spaces between (cli-runtime/pkg/printers).
QString table(const std::vector<QStringList>& rows) {
    QList<qsizetype> widths;
    for (const QStringList& row : rows)
        for (qsizetype i = 0; i < row.size(); ++i) {
            if (widths.size() <= i) widths.append(0);
            widths[i] = std::max(widths[i], row[i].size());
        }
    QStringList lines;
    for (const QStringList& row : rows) {
        QString line;
        for (qsizetype i = 0; i < row.size(); ++i)
            line += i + 1 < row.size() ? row[i].leftJustified(widths[i] + 3) : row[i];
        while (line.endsWith(' ')) line.chop(1);
        lines.append(line);
    }
    return lines.join('\n');
}

QString cell(const Json& json) {
    return json.is_string() ? QString::fromStdString(json.get<std::string>())
                            : QString::fromStdString(json.dump());
}

QString fullName(const api::Object& object) {
    QString kind = QString::fromStdString(api::info(object.kind).qualifiedName()).toLower();
    return kind + '/' + text(object.meta.name.view());
}

QString labelsOf(const api::Object& object, const QString& between) {
    QStringList labels;
    for (const auto& [key, value] : object.meta.labels)
        labels.append(text(key.view()) + '=' + text(value.view()));
    return labels.isEmpty() ? QStringLiteral("<none>") : labels.join(between);
}

QString tableOf(api::Kind kind, const std::vector<Found>& found, const KubectlWords& words,
                sim::Time now, bool named) {
    const bool wide = words.value("output") == QLatin1String("wide");
    const bool labelled = words.has("show-labels");
    const bool spaces = words.has("all-namespaces") && api::info(kind).namespaced;
    const auto columns = api::columnsOf(kind);
    std::vector<QStringList> rows(1);
    if (spaces) rows[0].append(QStringLiteral("NAMESPACE"));
    for (const api::Column& column : columns)
        if (wide || column.priority == 0) rows[0].append(text(column.name).toUpper());
    if (labelled) rows[0].append(QStringLiteral("LABELS"));
    for (const Found& f : found) {
        QStringList row;
        if (spaces) row.append(text(f.object->meta.ns.view()));
        const std::vector<Json> cells = api::cellsOf(*f.object, now);
        for (std::size_t i = 0; i < cells.size() && i < columns.size(); ++i)
            if (wide || columns[i].priority == 0)
                row.append(named && columns[i].name == "Name" ? fullName(*f.object)
                                                              : cell(cells[i]));
        if (labelled) row.append(labelsOf(*f.object, QStringLiteral(",")));
        rows.push_back(row);
    }
    if (words.has("no-headers")) rows.erase(rows.begin());
    return table(rows);
}

QString asText(const Json& json, const QString& output) {
    const std::string printed =
        output == QLatin1String("json") ? json.dump(4) : manifest::writeYaml(json);
    return QString::fromStdString(printed).trimmed();
}

// "pods", "deploy", "deployments.apps", "deployment.v1.apps"; Other when there is no such kind.
api::Kind kindOf(const QString& word) {
    const qsizetype dot = word.indexOf('.');
    const api::Kind kind = api::findKindByWord(word.left(dot).toStdString());
    if (kind == api::Kind::Other || dot < 0) return kind;
    const api::KindInfo& info = api::info(kind);
    const QString group = text(info.group);
    const QString rest = word.mid(dot + 1);
    const bool same = rest == group || rest == text(info.version) + '.' + group;
    return same ? kind : api::Kind::Other;
}

// "pods", "deploy,rs", "all"
std::vector<api::Kind> kindsNamed(const QString& words, QString& wrong) {
    if (words == QLatin1String("all"))
        return {api::Kind::Pod,        api::Kind::Service,    api::Kind::DaemonSet,
                api::Kind::Deployment, api::Kind::ReplicaSet, api::Kind::StatefulSet,
                api::Kind::Job};
    std::vector<api::Kind> out;
    for (const QString& word : words.split(',')) {
        out.push_back(kindOf(word));
        if (out.back() == api::Kind::Other && wrong.isEmpty())
            wrong =
                QStringLiteral("error: the server doesn't have a resource type \"%1\"").arg(word);
    }
    return out;
}

QString notFound(api::Kind kind, const std::string& name) {
    return QStringLiteral("Error from server (NotFound): %1 \"%2\" not found")
        .arg(QString::fromStdString(api::info(kind).qualifiedPlural()),
             QString::fromStdString(name));
}

// The conditions and events of an object, as kubectl describe ends.
QString conditionsOf(const Json& object) {
    const Json::json_pointer path("/status/conditions");
    if (!object.contains(path) || object[path].empty()) return {};
    std::vector<QStringList> rows{{"  Type", "Status", "Reason", "Message"}};
    for (const Json& condition : object[path])
        rows.push_back({"  " + cell(condition.value("type", Json(""))),
                        cell(condition.value("status", Json(""))),
                        cell(condition.value("reason", Json(""))),
                        cell(condition.value("message", Json("")))});
    return QStringLiteral("\nConditions:\n") + table(rows);
}

QString eventsOf(const store::Root& root, const api::Object& object, sim::Time now) {
    std::vector<const api::Event*> events;
    const std::string ns = object.meta.ns.empty() ? "default" : object.meta.ns.str();
    for (const Found& found : listOf(root, api::Kind::Event, ns)) {
        const auto* event = api::objectCast<api::Event>(found.object);
        if (event && event->involvedObject.name == object.meta.name &&
            event->involvedObject.kind == api::info(object.kind).name)
            events.push_back(event);
    }
    if (events.empty()) return QStringLiteral("\nEvents:        <none>");
    std::stable_sort(events.begin(), events.end(), [](const auto* a, const auto* b) {
        return a->lastTimestamp < b->lastTimestamp;
    });
    std::vector<QStringList> rows{{"  Type", "Reason", "Age", "From", "Message"}};
    for (const auto* event : events)
        rows.push_back({"  " + text(event->type.view()), text(event->reason.view()),
                        QString::fromStdString(api::humanDuration(now - event->lastTimestamp)),
                        text(event->component.view()), text(event->message.view())});
    return QStringLiteral("\nEvents:\n") + table(rows);
}

// kubectl has no such line: an event is all that it shows, and often nobody is there to write one.
QString whyOf(const cluster::Picture& picture, const api::Object& object) {
    const std::string name = object.meta.name.str();
    if (object.kind == api::Kind::Node) {
        const cluster::MachinePicture* node = picture.machine(name);
        return node ? QString::fromStdString(picture.why(*node).text()) : QString();
    }
    if (object.kind != api::Kind::Pod) return {};
    const cluster::PodPicture* pod = picture.pod(object.meta.ns.str(), name);
    return pod ? QString::fromStdString(picture.why(*pod).text()) : QString();
}

// What it needs and the cluster lacks, and what the model leaves out of it.
QString remarksOn(const Json& object, const store::Root& root) {
    const api::StoredObjects others(root.table);
    std::vector<QStringList> missing, leftOut;
    for (const api::Remark& remark : api::remarksOn(object, &others))
        (api::namesMissingObject(remark.says) ? missing : leftOut)
            .push_back({"  " + (remark.field.empty() ? cell(object["kind"])
                                                     : QString::fromStdString(remark.field)),
                        views::sentenceText(remark.says)});
    const auto section = [](const QString& heading, const std::vector<QStringList>& rows) {
        return rows.empty() ? QString() : QString('\n' + heading + ":\n" + table(rows));
    };
    return section(QCoreApplication::translate("Kubectl", "Missing"), missing) +
           section(QCoreApplication::translate("Kubectl", "Not simulated"), leftOut);
}

QString description(const store::Root& root, const Found& found, const cluster::Picture& picture) {
    const api::Object& object = *found.object;
    std::vector<QStringList> rows;
    const auto row = [&](const QString& key, const QString& value) {
        rows.push_back({key + ':', value});
    };
    row(QStringLiteral("Name"), text(object.meta.name.view()));
    if (!object.meta.ns.empty()) row(QStringLiteral("Namespace"), text(object.meta.ns.view()));
    row(QStringLiteral("Labels"), labelsOf(object, QStringLiteral(", ")));
    const auto columns = api::columnsOf(object.kind);
    const std::vector<Json> cells = api::cellsOf(object, picture.now);
    for (std::size_t i = 0; i < cells.size() && i < columns.size(); ++i)
        if (columns[i].name != "Name") row(text(columns[i].name), cell(cells[i]));
    if (const QString why = whyOf(picture, object); !why.isEmpty()) row(QStringLiteral("Why"), why);
    const Json json = api::encodeForApi(object, found.version);
    return table(rows) + remarksOn(json, root) + conditionsOf(json) +
           eventsOf(root, object, picture.now);
}

// What kubectl says of an output format; empty when `get` prints it here.
QString refuseOutput(const QString& output) {
    for (const char* known : {"", "wide", "yaml", "json", "name"})
        if (output == QLatin1String(known)) return {};
    const QString format = output.section('=', 0, 0);
    for (const char* other :
         {"custom-columns", "custom-columns-file", "go-template", "go-template-file", "jsonpath",
          "jsonpath-as-json", "jsonpath-file", "template"})
        if (format == QLatin1String(other))
            return QStringLiteral("error: ") +
                   notInThisModel(
                       QStringLiteral("-o ") + format,
                       QCoreApplication::translate("Kubectl", "-o yaml and -o json print it all"));
    return QStringLiteral("error: unable to match a printer suitable for the output format \"%1\", "
                          "allowed formats are: json,name,wide,yaml")
        .arg(output);
}

// What is left of the objects after the selector, or those of these names. `missing` gets a line
// for each name that there is not.
std::vector<Found> foundOf(const store::Root& root, const KubectlTarget& target,
                           const std::string& ns, const api::LabelSelector& selector,
                           QStringList& missing) {
    std::vector<Found> all = listOf(root, target.kind, ns);
    if (target.names.empty()) {
        std::erase_if(all,
                      [&](const Found& f) { return !selector.matches(f.object->meta.labels); });
        return all;
    }
    std::vector<Found> found;
    for (const std::string& name : target.names) {
        const auto at = std::find_if(all.begin(), all.end(),
                                     [&](const Found& f) { return f.object->meta.name == name; });
        if (at == all.end())
            missing.append(notFound(target.kind, name));
        else
            found.push_back(*at);
    }
    return found;
}

} // namespace

std::vector<KubectlTarget> kubectlTargets(const KubectlWords& words, qsizetype at, QString& wrong) {
    const QStringList named = words.plain.mid(at);
    std::vector<KubectlTarget> targets;
    if (named.isEmpty()) return targets;
    if (!named[0].contains('/')) {
        for (const api::Kind kind : kindsNamed(named[0], wrong)) {
            targets.push_back({.kind = kind, .names = {}});
            for (const QString& name : named.mid(1)) {
                targets.back().names.push_back(name.toStdString());
                if (name.contains('/') && wrong.isEmpty())
                    wrong = QStringLiteral(
                        "error: there is no need to specify a resource type as a separate argument "
                        "when passing arguments in resource/name form");
            }
        }
        return targets;
    }
    for (const QString& word : named) {
        const qsizetype slash = word.indexOf('/');
        if (slash <= 0 || slash + 1 == word.size()) {
            wrong = QStringLiteral("error: arguments in resource/name form must have a single "
                                   "resource and name");
            return targets;
        }
        const std::vector<api::Kind> kinds = kindsNamed(word.left(slash), wrong);
        if (!wrong.isEmpty()) return targets;
        if (targets.empty() || targets.back().kind != kinds.front())
            targets.push_back({.kind = kinds.front(), .names = {}});
        targets.back().names.push_back(word.mid(slash + 1).toStdString());
    }
    return targets;
}

std::vector<KubectlObject> kubectlObjects(const KubectlWords& words, qsizetype at,
                                          const cluster::World& world, QString& wrong) {
    std::vector<KubectlObject> objects;
    const std::vector<KubectlTarget> targets = kubectlTargets(words, at, wrong);
    if (!wrong.isEmpty()) return objects;
    const bool many = words.has("selector") || words.has("all");
    const auto selector = api::parseLabelSelector(words.value("selector").toStdString());
    if (!selector) wrong = "error: " + QString::fromStdString(selector.error().message);
    for (const KubectlTarget& target : targets) {
        if (!wrong.isEmpty()) break;
        const std::string ns = api::info(target.kind).namespaced ? words.ns() : std::string();
        if (many && !target.names.empty()) {
            wrong = QStringLiteral("error: name cannot be provided when a selector is specified");
        } else if (!many && target.names.empty()) {
            wrong = QStringLiteral("error: resource(s) were provided, but no name was specified");
        } else if (many) {
            const store::Root* root = openDoor(world, wrong);
            if (!root) break;
            for (const Found& f :
                 listOf(*root, target.kind, words.has("all-namespaces") ? std::string() : ns))
                if (selector->matches(f.object->meta.labels))
                    objects.push_back({.kind = target.kind,
                                       .ns = f.object->meta.ns.str(),
                                       .name = f.object->meta.name.str()});
        }
        for (const std::string& name : target.names)
            objects.push_back({.kind = target.kind, .ns = ns, .name = name});
    }
    if (wrong.isEmpty() && objects.empty() && many) wrong = QStringLiteral("No resources found");
    if (!wrong.isEmpty()) objects.clear();
    return objects;
}

QString kubectlGet(const KubectlWords& words, const cluster::World& world) {
    if (words.plain.size() < 2) return QStringLiteral("error: Required resource not specified.");
    QString wrong = refuseOutput(words.value("output"));
    if (!wrong.isEmpty()) return wrong;
    const std::vector<KubectlTarget> targets = kubectlTargets(words, 1, wrong);
    if (!wrong.isEmpty()) return wrong;
    const auto selector = api::parseLabelSelector(words.value("selector").toStdString());
    if (!selector)
        return QStringLiteral("error: ") + QString::fromStdString(selector.error().message);
    const bool named = !targets.front().names.empty();
    if (named && words.has("selector"))
        return QStringLiteral("error: name cannot be provided when a selector is specified");
    if (named && words.has("all-namespaces"))
        return QStringLiteral(
            "error: a resource cannot be retrieved by name across all namespaces");
    const store::Root* root = openDoor(world, wrong);
    if (!root) return wrong;
    const QString output = words.value("output");
    const std::string ns = words.has("all-namespaces") ? std::string() : words.ns();
    QStringList parts;
    QStringList missing;
    Json items = Json::array();
    for (const KubectlTarget& target : targets) {
        const std::vector<Found> found = foundOf(*root, target, ns, *selector, missing);
        if (found.empty()) continue;
        if (output == QLatin1String("yaml") || output == QLatin1String("json"))
            for (const Found& f : found) items.push_back(api::encodeForApi(*f.object, f.version));
        else if (output == QLatin1String("name"))
            for (const Found& f : found) parts.append(fullName(*f.object));
        else
            parts.append(tableOf(target.kind, found, words, world.now(), targets.size() > 1) +
                         (targets.size() > 1 ? QStringLiteral("\n") : QString()));
    }
    if (items.size() == 1 && named)
        parts.append(asText(items[0], output));
    else if (!items.empty())
        parts.append(asText({{"apiVersion", "v1"},
                             {"items", items},
                             {"kind", "List"},
                             {"metadata", {{"resourceVersion", ""}}}},
                            output));
    if (!words.has("ignore-not-found")) parts.append(missing);
    if (!parts.isEmpty()) return parts.join('\n').trimmed();
    if (words.has("ignore-not-found")) return {};
    const bool everywhere =
        words.has("all-namespaces") || !api::info(targets.front().kind).namespaced;
    return everywhere ? QStringLiteral("No resources found")
                      : QStringLiteral("No resources found in %1 namespace.")
                            .arg(QString::fromStdString(words.ns()));
}

QString kubectlDescribe(const KubectlWords& words, const cluster::World& world) {
    if (words.plain.size() < 2)
        return QStringLiteral("error: You must specify the type of resource to describe.");
    QString wrong;
    const std::vector<KubectlTarget> targets = kubectlTargets(words, 1, wrong);
    if (!wrong.isEmpty()) return wrong;
    const auto selector = api::parseLabelSelector(words.value("selector").toStdString());
    if (!selector)
        return QStringLiteral("error: ") + QString::fromStdString(selector.error().message);
    const store::Root* root = openDoor(world, wrong);
    if (!root) return wrong;
    const cluster::Picture picture = world.picture();
    QStringList parts;
    QStringList missing;
    for (const KubectlTarget& target : targets)
        for (const Found& found : foundOf(*root, target, words.ns(), *selector, missing))
            parts.append(description(*root, found, picture));
    parts.append(missing);
    if (!parts.isEmpty()) return parts.join(QStringLiteral("\n\n"));
    return QStringLiteral("No resources found in %1 namespace.")
        .arg(QString::fromStdString(words.ns()));
}

QString kubectlExists(api::Kind kind, const std::string& ns, const std::string& name,
                      const cluster::World& world) {
    QString closed;
    const store::Root* root = openDoor(world, closed);
    if (!root || !root->table.find(api::keyOf(kind, ns, name))) return {};
    return QStringLiteral("Error from server (AlreadyExists): %1 \"%2\" already exists")
        .arg(QString::fromStdString(api::info(kind).qualifiedPlural()),
             QString::fromStdString(name));
}

} // namespace maqueta::app
