// kubectl exec: no program runs in the containers of this model, but one can ask another.
#include "app/kubectl/kubectl.h"
#include "app/kubectl/kubectl_words.h"

#include <QCoreApplication>
#include <QProcess>

namespace maqueta::app {

// "exec deploy/web -- curl http://db:5432"
KubectlAnswer kubectlExec(const QString& line, const cluster::World& world) {
    const qsizetype dashes = line.indexOf(QStringLiteral(" -- "));
    const KubectlWords words = readKubectl(line.left(dashes));
    if (!words.wrong.isEmpty()) return {QStringLiteral("error: ") + words.wrong};
    const QStringList program =
        dashes < 0 ? words.plain.mid(2)
                   : QProcess::splitCommand(line.mid(dashes + 4).replace('\'', '"'));
    if (words.plain.size() < 2)
        return {QStringLiteral("error: pod or type/name must be specified")};
    if (program.isEmpty())
        return {QStringLiteral("error: you must specify at least one command for the container")};
    std::vector<std::string> command;
    for (const QString& word : program) command.push_back(word.toStdString());
    std::optional<PodProgram> known = readProgram(command);
    if (!known)
        return {
            QStringLiteral("error: ") +
            notInThisModel(QStringLiteral("exec -- ") + program.first(),
                           QCoreApplication::translate(
                               "Kubectl", "of all programs it has curl, wget and nslookup: exec "
                                          "deploy/web -- curl http://db:5432"))};
    QString target = words.plain.value(1);
    if (!target.contains('/')) target.prepend(QStringLiteral("pod/"));
    KubectlWords named = words;
    named.plain = {QStringLiteral("exec"), target};
    QString why;
    const std::vector<KubectlObject> objects = kubectlObjects(named, 1, world, why);
    if (objects.empty()) return {why};
    const KubectlObject& from = objects.front();
    if (kubectlExists(from.kind, from.ns, from.name, world).isEmpty())
        return {QStringLiteral("Error from server (NotFound): %1 \"%2\" not found")
                    .arg(QString::fromStdString(std::string(api::info(from.kind).plural)),
                         QString::fromStdString(from.name))};
    cluster::SendRequest& request = known->request;
    request.ns = from.ns;
    (from.kind == api::Kind::Pod ? request.pod : request.workload) = from.name;
    if (!known->acts()) return {kubectlOutcome(outputOf(*known, world))};
    return {{}, {request}, known};
}

QString kubectlOutcome(const ProgramOutput& output) {
    QString text = QString::fromStdString(output.out + output.errors);
    if (output.exitCode != 0)
        text += QStringLiteral("command terminated with exit code %1").arg(output.exitCode);
    return text.trimmed();
}

} // namespace maqueta::app
