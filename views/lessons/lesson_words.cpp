#include "views/lessons/lesson_words.h"

#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QStringList>

namespace maqueta::views {
namespace {

using cluster::ProcessKind;

std::optional<ProcessKind> processNamed(const QString& name) {
    for (const ProcessKind kind :
         {ProcessKind::Etcd, ProcessKind::ApiServer, ProcessKind::Scheduler,
          ProcessKind::ControllerManager, ProcessKind::Kubelet, ProcessKind::LoadBalancer,
          ProcessKind::Client})
        if (name == QLatin1String(cluster::text(kind).data())) return kind;
    return std::nullopt;
}

} // namespace

lessons::Language lessonLanguage() {
    //: The code of the language that lessons are told in: en or es.
    return LessonText::tr("en") == "es" ? lessons::Language::Spanish : lessons::Language::English;
}

QString inLanguage(const lessons::Words& words) {
    return toQString(words.in(lessonLanguage()));
}

QString answersInLine(QStringList answers) {
    for (qsizetype i = 0; i < answers.size(); ++i)
        answers[i].prepend(letterOf(std::size_t(i)) + ") ");
    return answers.join(" · ");
}

QString goalText(const lessons::Goal& goal) {
    if (!goal.text.empty()) return inLanguage(goal.text);
    QString text = sentenceText(expectations::sentenceOf(goal.expectation));
    const bool beginsWithName =
        modelText(goal.expectation.what->sentence().pattern).starts_with('{');
    return beginsWithName ? text : text.replace(0, 1, text.left(1).toUpper());
}

Part partNamed(const std::string& text) {
    const QStringList words = toQString(text).section(" = ", 0, 0).split(' ', Qt::SkipEmptyParts);
    const QString kind = words.value(0);
    if (kind == "machine") return machinePart(words.value(1));
    if (kind == "process")
        if (const auto process = processNamed(words.value(2)))
            return processPart(*process, words.value(1));
    const auto object = [](const QString& ofKind, const QString& path) {
        if (!path.contains('/')) return objectPart({ofKind, {}, path});
        return objectPart({ofKind, path.section('/', 0, 0), path.section('/', 1)});
    };
    if (kind == "pod") return object(QStringLiteral("Pod"), words.value(1));
    if (kind == "workload" || kind == "object") {
        // A custom object has its group behind its kind.
        Part part = object(words.value(1).section('.', 0, 0), words.value(2));
        part.object.group = words.value(1).section('.', 1);
        return objectPart(part.object);
    }
    if (kind == "visitors") return visitorsPart(words.mid(1).join(' ').toStdString());
    if (kind == "rail") return processPart(ProcessKind::Etcd);
    if (kind == "tray") return {.kind = Part::Kind::Tray};
    if (kind == "network") return {.kind = Part::Kind::Network};
    if (kind == "shelf") return {.kind = Part::Kind::Shelf};
    return {};
}

QVector<Part> partsToChoose(const lessons::Question& question) {
    QVector<Part> parts;
    for (const lessons::Question::Answer& answer : question.answers)
        if (const Part part = partNamed(answer.part); part && !parts.contains(part)) parts << part;
    return parts.size() > 1 ? parts : QVector<Part>();
}

std::string nameOfPart(const Part& part) {
    const ObjectReference& object = part.object;
    const std::string path =
        (object.ns.isEmpty() ? object.name : object.ns + '/' + object.name).toStdString();
    const std::string machine = part.machine.toStdString();
    switch (part.kind) {
    case Part::Kind::Machine: return "machine " + machine;
    case Part::Kind::Process:
        if (machine.empty()) return "rail";
        if (const std::string kind(cluster::text(part.process)); processNamed(toQString(kind)))
            return "process " + machine + ' ' + kind;
        return {};
    case Part::Kind::Pod: return "pod " + path;
    case Part::Kind::Object:
        return "object " +
               (object.group.isEmpty() ? object.kind : object.kind + '.' + object.group)
                   .toStdString() +
               ' ' + path;
    case Part::Kind::Visitors: return "visitors " + part.visitors.toStdString();
    case Part::Kind::Network: return "network";
    case Part::Kind::Tray: return "tray";
    case Part::Kind::Shelf: return "shelf";
    default: return {};
    }
}

} // namespace maqueta::views
