#include "views/export/figure/figure_words.h"

#include "base/strings.h"
#include "diagram/application/board.h"
#include "diagram/workloads/owners.h"
#include "picture/words/pod_refusal.h"
#include "picture/words/workload_trouble.h"
#include "story/storyboard.h"
#include "views/canvas/words.h"
#include "views/export/figure/figure_frame.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <map>
#include <set>

namespace maqueta::views {
namespace {

constexpr qsizetype mostTroubles = 12, mostTroublesOnSlide = 2;
constexpr qsizetype mostKindsInFoot = 6;

QString dotted(QStringList parts) {
    parts.removeAll(QString());
    return parts.join(" · ");
}

// The command line has no translator, and so no plural forms. Nothing is said of a count of 0.
QString howMany(qsizetype count, const QString& one, const QString& several) {
    return count == 0 ? QString() : count == 1 ? one : several.arg(count);
}

QString howManyOfKind(qsizetype count, QString kind) {
    if (count != 1 && !kind.endsWith(QLatin1String("Endpoints"))) {
        static const QRegularExpression finalY(QStringLiteral("(?<![aeiou])y$"));
        if (kind.endsWith('s')) kind += 'e';
        kind.replace(finalY, QStringLiteral("ie")) += 's';
    }
    return QStringLiteral("%1 %2").arg(count).arg(kind);
}

template <class Facts>
qsizetype writtenNodes(const application::Graph& graph) {
    return std::ranges::count_if(
        graph.nodes, [](const application::Node& n) { return !n.generated && n.as<Facts>(); });
}

application::ObjectId workloadOf(const cluster::PodPicture& pod) {
    return {.kind = pod.workloadKind, .ns = pod.ns, .name = pod.workload};
}

// Counts the pods that are meant to stay, of all workloads or of those in a graph.
QString readyPodsText(const cluster::Picture& picture, const application::Graph* graph) {
    std::map<application::ObjectId, std::pair<int, int>> counts; // Ready and wanted pods.
    for (const cluster::PodPicture& pod : picture.pods) {
        if (pod.look == cluster::PodLook::Succeeded) continue;
        auto& [ready, wanted] = counts[workloadOf(pod)];
        ready += pod.look == cluster::PodLook::Ready;
        ++wanted;
    }
    for (const cluster::WorkloadPicture& w : picture.workloads)
        counts[{.kind = w.kindName(), .ns = w.ns, .name = w.name}].second = w.wanted;
    int ready = 0, wanted = 0;
    for (const auto& [id, count] : counts) {
        if (cluster::runsOnce(id.kind) || cluster::runsOnSchedule(id.kind) ||
            (graph && (!graph->find(id) || id.kind == "Pod")))
            continue;
        ready += std::min(count.first, count.second);
        wanted += count.second;
    }
    return wanted == 0 ? QString() : ExportText::tr("%1 of %2 pods ready").arg(ready).arg(wanted);
}

QString servicesText(qsizetype count) {
    return howMany(count, ExportText::tr("1 Service"), ExportText::tr("%1 Services"));
}

QString workloadsText(qsizetype count) {
    return howMany(count, ExportText::tr("1 workload"), ExportText::tr("%1 workloads"));
}

QString applicationCounts(const Frame& frame) {
    const application::Graph& graph = *frame.application;
    const std::vector<std::string> names = namespacesIn(graph);
    const QString only = names.empty() ? QString() : toQString(names.front());
    return dotted({howMany(qsizetype(names.size()), ExportText::tr("Namespace %1").arg(only),
                           ExportText::tr("%1 namespaces")),
                   servicesText(writtenNodes<application::Service>(graph)),
                   workloadsText(writtenNodes<application::Workload>(graph)),
                   graph.running ? readyPodsText(*frame.picture, &graph) : QString()});
}

QString clusterCounts(const Frame& frame) {
    const cluster::Picture& picture = *frame.picture;
    const auto machines = [&](cluster::Role role) {
        return std::ranges::count_if(
            picture.machines, [&](const auto& m) { return m.exists && m.spec.role == role; });
    };
    QString first = servicesText(qsizetype(picture.services.size()));
    if (frame.options().subject == cluster::Subject::Workloads)
        first = workloadsText(qsizetype(diagram::ownersOf(picture).size()));
    if (frame.options().subject == cluster::Subject::ControlPlane)
        first = howMany(machines(cluster::Role::ControlPlane),
                        ExportText::tr("1 control-plane machine"),
                        ExportText::tr("%1 control-plane machines"));
    return dotted({first,
                   howMany(machines(cluster::Role::Etcd), ExportText::tr("1 etcd machine"),
                           ExportText::tr("%1 etcd machines")),
                   howMany(machines(cluster::Role::Worker), ExportText::tr("1 worker"),
                           ExportText::tr("%1 workers")),
                   readyPodsText(picture, nullptr)});
}

QString troubleOf(const std::string& name, const base::Sentence& why) {
    return toQString(name) + ": " + sentenceText(why);
}

// A workload has one line, with the reason of its first pod that does not run. The board has told
// the reason already where it is a problem of the graph.
QStringList podTroubles(const Frame& frame) {
    const application::Graph& graph = *frame.application;
    const bool board = frame.options().subject == cluster::Subject::Application;
    std::set<application::ObjectId> told;
    for (const application::Problem& problem : graph.problems)
        if ((problem.certain || frame.options().detail == application::Detail::Full) &&
            problem.stopsPods())
            told.insert(problem.object);
    QStringList lines;
    std::map<QString, qsizetype> lineOf; // Workloads with the same reason share a line.
    for (const cluster::PodPicture& pod : frame.picture->pods) {
        const base::Sentence why = frame.picture->why(pod);
        if (why.empty() || (board && !graph.find(workloadOf(pod)))) continue;
        const std::array index{std::uint32_t(frame.picture->podIndex(pod.ns, pod.name))};
        if (troubleAmong(*frame.picture, index, true).empty()) continue; // It only starts.
        if (!told.insert(workloadOf(pod)).second) continue;
        const std::string whole = sentenceText(why).toStdString();
        const QString reason = toQString(cluster::withoutPreemption(whole))
                                   .replace(toQString(pod.name), toQString(pod.workload));
        const auto [same, isNew] = lineOf.try_emplace(reason, lines.size());
        if (isNew)
            lines << toQString(pod.workload) + ": " + reason;
        else
            lines[same->second].insert(lines[same->second].indexOf(':'),
                                       ", " + toQString(pod.workload));
    }
    // A controller or an autoscaler can fail while no pod does.
    for (const cluster::WorkloadPicture& w : frame.picture->workloads) {
        const application::ObjectId id{w.kindName(), w.ns, w.name};
        const cluster::Trouble trouble = troubleOfWorkload(*frame.picture, w, {});
        if (cluster::isFailure(trouble) && (!board || graph.find(id)) && told.insert(id).second)
            lines << troubleOf(id.name, trouble.plain);
    }
    return lines;
}

// One mistake, such as the keys that a Secret lacks, may be a problem of many workloads.
QStringList problemsOfFigure(const application::Graph& graph) {
    constexpr qsizetype mostAlike = 3;
    using Cause = std::pair<application::Problem::Kind, application::ObjectId>;
    std::map<Cause, qsizetype> counts;
    for (const application::Problem& problem : graph.problems)
        if (problem.certain) ++counts[{problem.kind, problem.target}];

    QStringList lines;
    for (const application::Problem& problem : graph.problems) {
        qsizetype& count = counts[{problem.kind, problem.target}];
        if (!problem.certain || count == 0) continue;

        lines << sentenceText(problem.message).remove("release-name-");
        if (count > mostAlike && !problem.target.empty())
            lines.last() += ' ' + ExportText::tr("%1 more problems are like this one.")
                                      .arg(std::exchange(count, 0) - 1);
    }
    return lines;
}

QStringList troublesIn(const Frame& frame, const diagram::Board* board, qsizetype most) {
    QStringList lines;
    if (frame.options().subject != cluster::Subject::Application) {
        const cluster::Picture& picture = *frame.picture;
        for (const cluster::FaultPicture& fault : picture.faults) lines << sentenceText(fault.says);
        for (const cluster::MachinePicture& machine : picture.machines)
            if (const base::Sentence why = picture.why(machine);
                !why.empty() && machine.on && machine.plugged)
                lines << troubleOf(machine.spec.name, why);
        for (const application::Problem& problem : frame.application->problems)
            if (problem.certain || problem.stopsPods()) lines << sentenceText(problem.message);
    } else if (board->isFigure) {
        lines = problemsOfFigure(*frame.application);
    }
    lines << podTroubles(frame);
    if (const qsizetype all = lines.size(); all > most) {
        lines.resize(most - 1);
        lines << ExportText::tr("%1 more problems have no room here.").arg(all - lines.size());
    }
    return lines;
}

QStringList applicationRemarks(const Frame& frame) {
    const application::Graph& graph = *frame.application;
    QStringList lines;
    using application::EdgeOrigin;
    std::set<EdgeOrigin> origins;
    bool guessed = false;
    for (const application::Edge& edge : graph.edges) {
        if (edge.type == application::EdgeType::Calls) origins.insert(edge.origin);
        guessed = guessed || edge.guessed;
    }
    for (const application::Problem& problem : graph.problems)
        if (problem.target.kind == "Service" && graph.find(problem.object)->podLabels())
            origins.insert(EdgeOrigin::Variable);
    if (origins.contains(EdgeOrigin::Variable) || origins.contains(EdgeOrigin::Argument) ||
        origins.contains(EdgeOrigin::ConfigMap) || origins.contains(EdgeOrigin::Secret))
        lines << ExportText::tr("Calls are read from addresses in the pods’ configuration.");
    else if (!origins.contains(EdgeOrigin::Annotation) && !origins.contains(EdgeOrigin::SideFile) &&
             writtenNodes<application::Workload>(graph) > 1)
        lines << ExportText::tr(
            "Calls are read from addresses in the pods’ configuration, and none was found.");
    if (guessed)
        lines << ExportText::tr(
            "Dashed calls are guessed from NetworkPolicies, shared ConfigMaps or names.");
    if (graph.running && writtenNodes<application::Workload>(graph) > 0)
        lines << ExportText::tr("The counts come from a model of the cluster.");
    return lines;
}

QString applicationFoot(const diagram::Board& board, const FigureOptions& options) {
    const application::Graph& graph = *board.graph;
    std::set<application::ObjectId> named;
    for (const diagram::Element& element : board.elements)
        if (!element.folded) named.insert(element.id);
    qsizetype drawn = 0, counted = 0;
    for (const application::Node& node : graph.nodes)
        if (!node.generated)
            ++(named.contains(node.id) || node.as<application::Namespace>() ? drawn : counted);
    const qsizetype all = drawn + counted + qsizetype(graph.leftOut.size());
    if (drawn == all)
        return howMany(drawn, ExportText::tr("1 object is drawn"),
                       ExportText::tr("all %1 objects are drawn"));
    const QString share = ExportText::tr("%1 of %2 objects are drawn").arg(drawn).arg(all);
    return dotted({share,
                   howMany(counted, ExportText::tr("1 is only counted"),
                           ExportText::tr("%1 are only counted")),
                   notDrawnText(graph, options)});
}

// Names the kinds of which most objects have no box and are in none.
QString figureFoot(const diagram::Board& board, std::size_t mostKinds) {
    std::set<application::ObjectId> shown;
    for (const diagram::Element& element : board.elements) shown.insert(element.id);
    std::map<std::string, qsizetype> kinds;
    for (const application::Node& node : board.graph->nodes)
        if (!node.generated && !shown.contains(node.id) && !node.as<application::Namespace>() &&
            !node.as<application::Service>() && !node.as<application::Claim>() &&
            !node.as<application::Autoscaler>())
            ++kinds[node.id.kind];
    for (const application::ObjectId& id : board.graph->leftOut) ++kinds[id.kind];
    std::vector<std::pair<std::string, qsizetype>> sorted(kinds.begin(), kinds.end());
    std::ranges::stable_sort(sorted, std::greater(), [](const auto& kind) {
        return std::pair(base::isListed(kind.first, "ConfigMap Secret NetworkPolicy"), kind.second);
    });
    QStringList parts;
    qsizetype others = 0;
    for (const auto& [kind, count] : sorted)
        if (std::size_t(parts.size()) < mostKinds)
            parts << howManyOfKind(count, toQString(kind));
        else
            others += count;
    if (others > 0)
        parts << howMany(others, ExportText::tr("1 other"), ExportText::tr("%1 others"));
    return parts.isEmpty() ? QString() : ExportText::tr("Not drawn: %1").arg(parts.join(", "));
}

// Returns what most workloads say they are part of, or else the beginning of most of their names.
QString nameInLabels(const application::Graph& graph) {
    std::map<std::string, qsizetype> labelled, prefixes;
    for (const application::Node& node : graph.nodes) {
        if (!node.as<application::Workload>()) continue;
        if (const auto whole = node.labels.find("app.kubernetes.io/part-of");
            whole != node.labels.end())
            ++labelled[whole->second];
        const std::string name = base::replaced(node.id.name, "release-name-", "");
        for (std::size_t at = 3; at <= name.size(); ++at)
            if (at == name.size() || name[at] == '-') ++prefixes[name.substr(0, at)];
    }
    // The name of a namespace says more than a longer beginning.
    if (const auto names = namespacesIn(graph);
        names.size() == 1 && prefixes.contains(names.front()))
        prefixes.clear();
    for (const auto* names : {&labelled, &prefixes})
        for (auto name = names->rbegin(); name != names->rend(); ++name)
            if (2 * name->second > writtenNodes<application::Workload>(graph))
                return toQString(name->first);
    return {};
}

QString applicationTitle(const application::Graph& graph, const QString& source) {
    static const QRegularExpression anyFile(
        QStringLiteral("^(k8s|kube(rnetes|$)|manifest|kustomiz|-$|(all|apps?|base|charts?|config|"
                       "default|deploy(ments?)?|"
                       "dev(elopment)?|generic|helm|install|overlays?|prod(uction)?|release|src|"
                       "staging|ya?mls?)$)| "),
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression ending(QStringLiteral(R"(\.([a-z]{2,7}|YA?ML|JSON)$)"));

    // Such a name says nothing of the application, and neither does one of several.
    QString name =
        source.contains(", ") ? QString() : QString(source).remove(ending).remove("example:");
    if (name.isEmpty() || name.contains(anyFile)) name = nameInLabels(graph);
    if (const auto names = namespacesIn(graph);
        name.isEmpty() && names.size() == 1 && names.front() != "default")
        name = toQString(names.front());
    QStringList words = name.replace('_', '-').split('-', Qt::SkipEmptyParts);
    // Capitals within a name follow no rule.
    static const QStringList products{
        "API",   "AWS",        "AKS",           "EKS",        "GKE",      "Go",       "gRPC",
        "in",    "GitHub",     "GitLab",        "JupyterHub", "MariaDB",  "MinIO",    "MongoDB",
        "MySQL", "OpenSearch", "OpenTelemetry", "PostgreSQL", "RabbitMQ", "WordPress"};
    for (QString& word : words)
        if (const auto known = std::ranges::find(
                products, word, [](const QString& each) { return each.toLower(); });
            known != products.end())
            word = *known;
        else if (words.size() == 1 && word != word.toLower())
            continue; // Its authors have chosen its capitals.
        else if (&word == &words.first() || !QStringList{"of", "on", "and", "the"}.contains(word))
            word =
                word.size() < 3 && word != u"my" ? word.toUpper() : word[0].toUpper() + word.mid(1);
    return words.isEmpty() ? ExportText::tr("Application") : words.join(' ');
}

QString clusterFoot(const Frame& frame) {
    const cluster::Picture& picture = *frame.picture;
    const bool signs = frame.options().subject == cluster::Subject::Traffic;
    return dotted({ExportText::tr("the model of the cluster at %1").arg(clockLabel(picture.now)),
                   howMany(signs ? 0 : qsizetype(picture.services.size()),
                           ExportText::tr("1 Service is not drawn"),
                           ExportText::tr("%1 Services are not drawn"))});
}

} // namespace

QString figureTitle(const Frame& frame, const FigureOptions& options) {
    if (!options.title.trimmed().isEmpty()) return options.title;
    if (options.kind == Figure::Architecture)
        return ExportText::tr("The architecture of the cluster");
    if (options.storyboard && options.kind == Figure::Storyboard)
        return sentenceText(options.storyboard->title);
    switch (frame.options().subject) {
    case cluster::Subject::ControlPlane: return ExportText::tr("Control plane");
    case cluster::Subject::Workloads: return ExportText::tr("Workloads");
    case cluster::Subject::Store: return ExportText::tr("Inside etcd");
    case cluster::Subject::Worker: return ExportText::tr("Inside a worker");
    case cluster::Subject::Architecture: return ExportText::tr("The architecture of the cluster");
    case cluster::Subject::Traffic: return ExportText::tr("Traffic");
    case cluster::Subject::Application: break;
    }
    return applicationTitle(*frame.application, options.source);
}

QString notDrawnText(const application::Graph& graph, const FigureOptions& options) {
    const std::vector<std::string>& chosen = options.namespaces;
    std::map<std::string, qsizetype> kinds;
    qsizetype roles = 0, elsewhere = 0, others = 0;
    for (const application::ObjectId& id : graph.leftOut) {
        const std::string& ns = id.kind == "Namespace" ? id.name : id.ns;
        if (!chosen.empty() && !ns.empty() && std::count(chosen.begin(), chosen.end(), ns) == 0)
            ++elsewhere;
        else if (id.group.empty() &&
                 (id.kind.ends_with("Role") || id.kind.ends_with("RoleBinding")))
            ++roles;
        else if (qsizetype(kinds.size()) < mostKindsInFoot || kinds.contains(id.kind))
            ++kinds[id.kind];
        else
            ++others;
    }
    QStringList parts;
    for (const auto& [kind, count] : kinds) parts << howManyOfKind(count, toQString(kind));
    parts << howMany(others, ExportText::tr("1 other object"), ExportText::tr("%1 other objects"))
          << howMany(elsewhere, ExportText::tr("1 object of another namespace"),
                     ExportText::tr("%1 objects of other namespaces"));
    parts.removeAll(QString());
    if (parts.size() > 1) {
        const QString last = parts.takeLast();
        parts = {ExportText::tr("%1 and %2").arg(parts.join(", "), last)};
    }
    const auto sentence = [](qsizetype count, const QString& what) {
        if (count == 0) return QString();
        return (count == 1 ? ExportText::tr("%1 is not drawn") : ExportText::tr("%1 are not drawn"))
            .arg(what);
    };
    return dotted({sentence(roles, howMany(roles, ExportText::tr("1 role or binding"),
                                           ExportText::tr("%1 roles and bindings"))),
                   sentence(qsizetype(graph.leftOut.size()) - roles, parts.value(0))});
}

QString crossingCallsText(const application::Graph& whole, const FigureOptions& options) {
    const auto chosen = [&](const application::ObjectId& id) {
        return std::ranges::count(options.namespaces, id.ns) > 0;
    };
    const auto crosses = [&](const application::Edge& edge) {
        return edge.type == application::EdgeType::Calls && chosen(edge.from) != chosen(edge.to);
    };
    return howMany(std::ranges::count_if(whole.edges, crosses),
                   ExportText::tr("1 call to or from another namespace is not drawn."),
                   ExportText::tr("%1 calls to or from other namespaces are not drawn."));
}

FigureWords figureWords(const Frame& frame, const diagram::Board* board,
                        const FigureOptions& options) {
    FigureWords words;
    words.title = figureTitle(frame, options);
    words.remarks = options.remarks;
    const bool slide = infoOf(options.page).filled;
    if (options.problems && options.kind == Figure::View)
        words.troubles = troublesIn(frame, board, slide ? mostTroublesOnSlide : mostTroubles);
    if (!board || options.kind == Figure::Architecture) {
        words.counts = clusterCounts(frame);
        words.foot = board ? QString() : dotted({options.source, clusterFoot(frame)});
        // A step dims the rest of the view, so the page says why.
        if (!board && (frame.step || !frame.picture->request.empty()))
            words.remarks.prepend(frame.caption.bold + ' ' + frame.caption.rest);
    } else if (board->isFigure) {
        words.counts = toQString(board->common);
        words.foot = figureFoot(*board, 2);
        words.briefFoot = figureFoot(*board, 1);
    } else {
        words.counts = applicationCounts(frame);
        words.remarks = applicationRemarks(frame) + options.remarks;
        words.foot = dotted({options.source, applicationFoot(*board, options)});
    }
    if (!options.titled || (slide && options.title.trimmed().isEmpty())) words.title.clear();
    if (!options.foot || slide) words.foot.clear();
    if (slide) words.counts.clear(), words.remarks.clear();
    return words;
}

} // namespace maqueta::views
