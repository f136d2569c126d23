#include "app/kubectl/kubectl.h"

#include "api/codec/parts.h"
#include "app/kubectl/kubectl_words.h"
#include "base/hash.h"
#include "manifest/review.h"
#include "views/style/trace_words.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>

#include <filesystem>

namespace maqueta::app {
namespace {

QString say(const char* text) {
    return QCoreApplication::translate("Kubectl", text);
}

KubectlAnswer wrong(const QString& why) {
    return {QStringLiteral("error: ") + why};
}

std::string kindName(const KubectlObject& object) {
    return std::string(api::info(object.kind).name);
}

// An act for each object that the line names, or what is wrong with it.
template <class ActOf>
KubectlAnswer onEach(const KubectlWords& words, qsizetype at, const cluster::World& world,
                     ActOf&& actOf) {
    QString why;
    KubectlAnswer answer;
    for (const KubectlObject& object : kubectlObjects(words, at, world, why))
        answer.acts.push_back(actOf(object));
    answer.text = why;
    if (why.isEmpty() && answer.acts.empty())
        return wrong(QStringLiteral("resource(s) were provided, but no name was specified"));
    return answer;
}

// The objects of all files that -f names; `why` tells what is wrong with them.
std::vector<manifest::ManifestObject> objectsOfFiles(const KubectlWords& words, QString& why) {
    std::vector<std::filesystem::path> files;
    for (const QString& file : words.values("filename")) {
        if (file == QLatin1String("-") || file.contains(QLatin1String("://"))) {
            why = notInThisModel(QStringLiteral("-f ") + file,
                                 say(QT_TRANSLATE_NOOP("Kubectl", "save it to a file first")));
            return {};
        }
        files.emplace_back(file.toStdString());
    }
    auto objects = manifest::readManifests(files);
    if (!objects) {
        why = views::errorText(objects.error());
        return {};
    }
    return *std::move(objects);
}

// How long the pods may take to end (kubectl/pkg/cmd/delete/delete.go): without --force a grace
// period of 0 becomes 1, because 0 takes the record away while the containers still run.
std::optional<std::int64_t> graceOf(const KubectlWords& words, QString& why) {
    std::optional<std::int64_t> grace = words.number("grace-period");
    if (words.has("grace-period") && !grace)
        why = QStringLiteral("invalid argument \"%1\" for \"--grace-period\" flag")
                  .arg(words.value("grace-period"));
    if (grace && *grace < 0) grace.reset();
    if (words.has("now") && grace)
        why = QStringLiteral("--now and --grace-period cannot be specified together");
    if (words.has("now")) grace = 1;
    if (grace == 0 && !words.has("force")) grace = 1;
    if (!grace && words.has("force")) grace = 0;
    if (words.has("force") && *grace > 0)
        why = QStringLiteral(
            "--force and --grace-period greater than 0 cannot be specified together");
    return grace;
}

KubectlAnswer remove(const KubectlWords& words, const cluster::World& world) {
    QString why;
    const std::optional<std::int64_t> grace = graceOf(words, why);
    if (!why.isEmpty()) return wrong(why);
    KubectlAnswer answer;
    if (words.has("filename")) {
        if (words.plain.size() > 1)
            return wrong(QStringLiteral("when paths, URLs, or stdin is provided as input, you may "
                                        "not specify resource arguments as well"));
        for (const manifest::ManifestObject& object : objectsOfFiles(words, why)) {
            const base::Json& meta = object.json["metadata"];
            const base::Text ns = api::codec::textAt(meta, "namespace");
            answer.acts.push_back(cluster::DeleteObject{.kind = object.json.value("kind", ""),
                                                        .ns = ns.empty() ? words.ns() : ns.str(),
                                                        .name = meta.value("name", ""),
                                                        .graceSeconds = grace});
        }
        if (!why.isEmpty()) return wrong(why);
    } else {
        answer = onEach(words, 1, world, [&](const KubectlObject& object) {
            return cluster::DeleteObject{.kind = kindName(object),
                                         .ns = object.ns,
                                         .name = object.name,
                                         .graceSeconds = grace};
        });
    }
    if (grace == 0 && !answer.acts.empty())
        answer.text = QStringLiteral(
            "Warning: Immediate deletion does not wait for confirmation that the running resource "
            "has been terminated. The resource may continue to run on the cluster indefinitely.");
    return answer;
}

KubectlAnswer scale(const KubectlWords& words, const cluster::World& world) {
    const auto replicas = words.number("replicas");
    if (!replicas || *replicas < 0 || *replicas > INT32_MAX)
        return wrong(QStringLiteral("The --replicas=COUNT flag is required, and COUNT must be "
                                    "greater than or equal to 0"));
    return onEach(words, 1, world, [&](const KubectlObject& object) {
        return cluster::ScaleObject{kindName(object), object.ns, object.name,
                                    static_cast<std::int32_t>(*replicas)};
    });
}

// kubectl set image deployment/web web=nginx:1.28 [side=...]; "*" stands for the first container.
KubectlAnswer setImage(KubectlWords words, const cluster::World& world) {
    QStringList images;
    while (words.plain.size() > 2 && words.plain.last().contains('='))
        images.prepend(words.plain.takeLast());
    if (images.isEmpty()) return wrong(QStringLiteral("at least one image update is required"));
    KubectlAnswer answer;
    for (const QString& pair : images) {
        const QString container = pair.section('=', 0, 0);
        const QString image = pair.section('=', 1);
        if (container.isEmpty() || image.isEmpty())
            return wrong(QStringLiteral("at least one image update is required"));
        const KubectlAnswer one = onEach(words, 2, world, [&](const KubectlObject& object) {
            return cluster::SetImage{kindName(object), object.ns, object.name,
                                     container == QLatin1String("*") ? "" : container.toStdString(),
                                     image.toStdString()};
        });
        if (one.acts.empty()) return one;
        answer.acts.insert(answer.acts.end(), one.acts.begin(), one.acts.end());
    }
    return answer;
}

// kubectl rollout undo deployment/web [--to-revision=N]
KubectlAnswer undoRollout(const KubectlWords& words, const cluster::World& world) {
    const std::int64_t revision = words.number("to-revision").value_or(0);
    if (revision < 0)
        return wrong(
            QStringLiteral("unable to find specified revision %1 in history").arg(revision));
    QString why;
    KubectlAnswer answer;
    for (const KubectlObject& object : kubectlObjects(words, 2, world, why)) {
        if (object.kind != api::Kind::Deployment)
            return wrong(QStringLiteral("no rollbacker has been implemented for \"%1\"")
                             .arg(QString::fromStdString(kindName(object))));
        answer.acts.push_back(cluster::UndoRollout{object.ns, object.name, revision});
    }
    if (!why.isEmpty()) return {why};
    return answer.acts.empty() ? wrong(QStringLiteral("required resource not specified")) : answer;
}

// cordon, uncordon and drain: NODE..., or -l.
template <class ActOf>
KubectlAnswer onNodes(KubectlWords words, const cluster::World& world, ActOf&& actOf) {
    if (words.plain.size() < 2 && !words.has("selector"))
        return wrong(QStringLiteral("You must provide one or more resources"));
    for (QString& word : words.plain)
        if (word.startsWith(QLatin1String("node/"))) word = word.mid(5);
    words.plain.insert(1, QStringLiteral("nodes"));
    return onEach(words, 1, world, [&](const KubectlObject& node) { return actOf(node.name); });
}

KubectlAnswer cordon(const KubectlWords& words, const cluster::World& world, bool unschedulable) {
    return onNodes(words, world, [&](const std::string& node) {
        return cluster::Cordon{node, unschedulable};
    });
}

// As Go reads a duration: "90s", "2m", "1h30m"; nothing when it makes no sense.
std::optional<std::int64_t> secondsOf(const QString& text) {
    static const QRegularExpression whole(
        QStringLiteral("^(?:(\\d{1,6})h)?(?:(\\d{1,6})m)?(?:(\\d{1,9})s)?$"));
    if (text == QLatin1String("0")) return 0;
    const QRegularExpressionMatch match = whole.match(text);
    if (text.isEmpty() || !match.hasMatch()) return std::nullopt;
    return match.captured(1).toLongLong() * 3600 + match.captured(2).toLongLong() * 60 +
           match.captured(3).toLongLong();
}

KubectlAnswer drain(const KubectlWords& words, const cluster::World& world) {
    std::optional<std::int64_t> limit;
    if (words.has("timeout")) {
        limit = secondsOf(words.value("timeout"));
        if (!limit)
            return wrong(QStringLiteral("invalid argument \"%1\" for \"--timeout\" flag: time: "
                                        "invalid duration")
                             .arg(words.value("timeout")));
        if (*limit == 0) limit.reset(); // as long as it takes
    }
    return onNodes(words, world, [&](const std::string& node) {
        return cluster::Drain{.node = node, .timeoutSeconds = limit, .force = words.has("force")};
    });
}

// What the model leaves out of objects that it takes, as kubectl tells a server's warnings. Of
// those that are only stored the answer says so.
QString warningsFor(const std::vector<manifest::ManifestObject>& objects,
                    const cluster::World& world) {
    const store::Root root = world.storeRoot();
    QStringList lines;
    for (const manifest::ToldRemark& remark : manifest::review(objects, &root).remarks()) {
        const manifest::ToldRemark::Place& first = remark.places.front();
        if (first.field.empty() && first.stored) continue;
        lines << QStringLiteral("Warning: %1: %2")
                     .arg(QString::fromStdString(first.field.empty() ? first.title : first.field),
                          views::sentenceText(remark.says));
    }
    return lines.join(QLatin1Char('\n'));
}

KubectlAnswer apply(const KubectlWords& words, const cluster::World& world) {
    const QStringList files = words.values("filename");
    if (files.isEmpty()) return wrong(QStringLiteral("must specify -f"));
    if (words.plain.size() > 1)
        return wrong(QStringLiteral("Unexpected args: [%1]").arg(words.plain.mid(1).join(' ')));
    QString why;
    std::vector<manifest::ManifestObject> objects = objectsOfFiles(words, why);
    if (!why.isEmpty()) return wrong(why);
    const QString warnings = warningsFor(objects, world);
    cluster::ApplyObjects act{{}, QFileInfo(files.first()).fileName().toStdString()};
    for (manifest::ManifestObject& object : objects) act.objects.push_back(std::move(object.json));
    return {warnings, {std::move(act)}};
}

// "nginx" of "registry.example/web/nginx:1.25@sha256:..."; a name that had to be changed gets
// letters behind it (kubectl/pkg/cmd/create/create_deployment.go).
std::string containerNameOf(const QString& image) {
    QString name = image.section('/', -1).section(':', 0, 0).section('@', 0, 0);
    if (!name.contains('_') && !name.contains('.')) return name.toStdString();
    name.replace('_', '-').replace('.', '-');
    static constexpr std::string_view letters = "bcdfghjklmnpqrstvwxz2456789";
    std::string out = name.toStdString() + '-';
    std::uint64_t rest = base::hashBytes(image.toStdString());
    for (int i = 0; i < 5; ++i, rest /= letters.size()) out += letters[rest % letters.size()];
    return out;
}

// kubectl create deployment, kubectl run: the objects that those make
// (kubectl/pkg/cmd/create/create_deployment.go, kubectl/pkg/cmd/run/run.go).
KubectlAnswer create(const KubectlWords& words, const cluster::World& world) {
    const bool run = words.verb() == QLatin1String("run");
    const QString what = words.plain.value(1);
    if (!run && what != QLatin1String("deployment") && what != QLatin1String("deploy"))
        return wrong(notInThisModel(
            QStringLiteral("create ") + what,
            say(QT_TRANSLATE_NOOP("Kubectl", "write its manifest and apply it: apply -f FILE"))));
    const std::string name = words.plain.value(run ? 1 : 2).toStdString();
    const QStringList images = words.values("image");
    if (name.empty()) return wrong(QStringLiteral("NAME is required"));
    if (images.isEmpty() || images.contains(QString()))
        return wrong(QStringLiteral("required flag(s) \"image\" not set"));
    if (words.plain.size() > (run ? 2 : 3))
        return wrong(notInThisModel(
            words.plain.mid(run ? 2 : 3).join(' '),
            say(QT_TRANSLATE_NOOP("Kubectl", "no program runs in the containers of this model"))));
    const char* label = run ? "run" : "app";
    const base::Json labels = {{label, name}};
    base::Json containers = base::Json::array();
    for (const QString& image : run ? QStringList(images.last()) : images)
        containers.push_back(
            {{"name", run ? name : containerNameOf(image)}, {"image", image.toStdString()}});
    if (const auto port = words.number("port"))
        containers[0]["ports"] = base::Json::array({{{"containerPort", *port}}});
    const base::Json spec = {{"containers", std::move(containers)}};
    base::Json object = {
        {"apiVersion", run ? "v1" : "apps/v1"},
        {"kind", run ? "Pod" : "Deployment"},
        {"metadata", {{"name", name}, {"namespace", words.ns()}, {"labels", labels}}}};
    if (run)
        object["spec"] = spec;
    else
        object["spec"] = {{"replicas", words.number("replicas").value_or(1)},
                          {"selector", {{"matchLabels", labels}}},
                          {"template", {{"metadata", {{"labels", labels}}}, {"spec", spec}}}};
    const api::Kind kind = run ? api::Kind::Pod : api::Kind::Deployment;
    if (const QString there = kubectlExists(kind, words.ns(), name, world); !there.isEmpty())
        return {there};
    return {{}, {cluster::ApplyObjects{{std::move(object)}, name}}};
}

KubectlAnswer listOfCommands() {
    return {say(QT_TRANSLATE_NOOP(
        "Kubectl", "get KIND [NAME...] [-n NAMESPACE | -A] [-l LABELS] [-o wide|yaml|json|name]\n"
                   "describe KIND [NAME...]\n"
                   "create deployment NAME --image=IMAGE [--replicas=N], run NAME --image=IMAGE\n"
                   "apply -f FILE, delete KIND NAME... | KIND -l LABELS | KIND --all | -f FILE\n"
                   "scale KIND/NAME --replicas=N, set image KIND/NAME CONTAINER=IMAGE\n"
                   "rollout undo deployment/NAME [--to-revision=N]\n"
                   "cordon NODE, uncordon NODE, drain NODE [--timeout=2m] [--force], clear\n"
                   "exec KIND/NAME -- curl http://SERVICE:PORT\n"
                   "What is asked for takes the cluster's time: when paused, its answer waits."))};
}

} // namespace

KubectlAnswer kubectl(const QString& line, const cluster::World& world) {
    if (readKubectl(line.section(QStringLiteral(" -- "), 0, 0)).verb() == QLatin1String("exec"))
        return kubectlExec(line, world);
    const KubectlWords words = readKubectl(line);
    const QString verb = words.verb();
    const QString next = words.plain.value(1);
    if (const QString lacking = kubectlLacks(verb, next); !lacking.isEmpty()) return wrong(lacking);
    if (!words.wrong.isEmpty()) return wrong(words.wrong);
    if (verb.isEmpty() || verb == QLatin1String("help")) return listOfCommands();
    if (verb == QLatin1String("get")) return {kubectlGet(words, world)};
    if (verb == QLatin1String("describe")) return {kubectlDescribe(words, world)};
    if (verb == QLatin1String("delete")) return remove(words, world);
    if (verb == QLatin1String("scale")) return scale(words, world);
    if (verb == QLatin1String("set") && next == QLatin1String("image"))
        return setImage(words, world);
    if (verb == QLatin1String("rollout") && next == QLatin1String("undo"))
        return undoRollout(words, world);
    if (verb == QLatin1String("apply")) return apply(words, world);
    if (verb == QLatin1String("create") || verb == QLatin1String("run"))
        return create(words, world);
    if (verb == QLatin1String("cordon")) return cordon(words, world, true);
    if (verb == QLatin1String("uncordon")) return cordon(words, world, false);
    if (verb == QLatin1String("drain")) return drain(words, world);
    if (verb == QLatin1String("set") || verb == QLatin1String("rollout"))
        return wrong(QStringLiteral("unknown command \"%1\" for \"kubectl %2\"").arg(next, verb));
    return wrong(QStringLiteral("unknown command \"%1\" for \"kubectl\"").arg(verb));
}

QString kubectlOutcome(const cluster::Intervention& act, const cluster::Beat& answered) {
    namespace field = cluster::field;
    const auto said = [&](cluster::BeatKey<std::string> key) {
        return QString::fromStdString(std::string(answered.get(key)));
    };
    if (answered.kind == cluster::BeatKind::EvictionBlocked) {
        // "Pod default/web-1"
        const QString pod = QString::fromStdString(answered.object).section(' ', 1);
        return QStringLiteral("error when evicting pods/\"%1\" -n \"%2\" (will retry after 5s): %3")
            .arg(pod.section('/', 1), pod.section('/', 0, 0), said(field::message));
    }
    if (!answered.get(field::ok)) {
        if (answered.get(field::code) == 0)
            return QStringLiteral("Unable to connect to the server: ") + said(field::message);
        if (const auto* drain = std::get_if<cluster::Drain>(&act))
            return QStringLiteral("error: unable to drain node \"%1\" due to error: %2")
                .arg(QString::fromStdString(drain->node), said(field::message));
        return QStringLiteral("Error from server (%1): %2")
            .arg(said(field::reason), said(field::message));
    }
    // "Deployment.apps/web"
    const QString object = QString::fromStdString(answered.object);
    const qsizetype slash = object.indexOf('/');
    const QString kind = object.left(slash).toLower();
    const QString name = object.mid(slash + 1);
    if (const auto* gone = std::get_if<cluster::DeleteObject>(&act))
        return (gone->graceSeconds == 0 ? QStringLiteral("%1 \"%2\" force deleted")
                                        : QStringLiteral("%1 \"%2\" deleted"))
            .arg(kind, name);
    QString verb = said(field::verb);
    if (std::holds_alternative<cluster::ScaleObject>(act)) verb = QStringLiteral("scaled");
    if (const auto* cordon = std::get_if<cluster::Cordon>(&act))
        verb = cordon->unschedulable ? QStringLiteral("cordoned") : QStringLiteral("uncordoned");
    if (std::holds_alternative<cluster::Drain>(act) && verb == QLatin1String("patched"))
        verb = QStringLiteral("cordoned");
    const QString done = QStringLiteral("%1/%2 %3").arg(kind, name, verb);
    if (!answered.get(field::stored)) return done;
    return say(QT_TRANSLATE_NOOP("Kubectl", "%1; stored, nothing acts on it in this model"))
        .arg(done);
}

} // namespace maqueta::app
