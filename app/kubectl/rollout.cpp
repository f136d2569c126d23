// Commands that follow and undo a rollout. The status of each kind is worded as in
// kubectl/pkg/polymorphichelpers/rollout_status.go.
#include "app/kubectl/builder.h"
#include "app/kubectl/commands.h"

namespace maqueta::app::kubectl {
namespace {

struct Progress {
    enum class State { Waits, Done, Failed } state;
    QString text;
};
using enum Progress::State;

std::int64_t countAt(const Json& object, const char* pointer) {
    return textAt(object, pointer).toLongLong();
}

// Deployments and DaemonSets go through the same stages, and call their pods by different words.
Progress stagesOf(const QString& what, const char* pods, std::int64_t wanted, std::int64_t updated,
                  std::int64_t old, std::int64_t available) {
    const QString waits = "Waiting for " + what + " rollout to finish: ";
    if (updated < wanted)
        return {Waits, waits + QString("%1 out of %2 new %3 have been updated...")
                                   .arg(updated)
                                   .arg(wanted)
                                   .arg(pods)};
    if (old > 0)
        return {Waits, waits + QString("%1 old replicas are pending termination...").arg(old)};
    if (available < updated)
        return {Waits, waits + QString("%1 of %2 updated %3 are available...")
                                   .arg(available)
                                   .arg(updated)
                                   .arg(pods)};
    return {Done, what + " successfully rolled out"};
}

Progress statefulSetProgress(const Json& set) {
    const std::int64_t wanted = countAt(set, "/spec/replicas");
    const std::int64_t updated = countAt(set, "/status/updatedReplicas");
    if (const std::int64_t unready = wanted - countAt(set, "/status/readyReplicas"); unready > 0)
        return {Waits, QString("Waiting for %1 pods to be ready...").arg(unready)};
    if (!at(set, "/spec/updateStrategy/rollingUpdate").is_null()) {
        const std::int64_t due =
            wanted - countAt(set, "/spec/updateStrategy/rollingUpdate/partition");
        if (updated < due)
            return {Waits, QString("Waiting for partitioned roll out to finish: %1 out of %2 new "
                                   "pods have been updated...")
                               .arg(updated)
                               .arg(due)};
        return {Done, QString("partitioned roll out complete: %1 new pods have been updated...")
                          .arg(updated)};
    }
    const Json& revision = at(set, "/status/updateRevision");
    const QString pods = QString(" %1 pods at revision %2...").arg(updated).arg(textOf(revision));
    if (revision != at(set, "/status/currentRevision"))
        return {Waits, "waiting for statefulset rolling update to complete" + pods};
    return {Done, "statefulset rolling update complete" + pods};
}

Progress progressOf(const Json& object) {
    const auto count = [&](const char* pointer) { return countAt(object, pointer); };
    const QString kind = textAt(object, "/kind").toLower().replace("daemonset", "daemon set");
    const QString what = kind + " \"" + textAt(object, "/metadata/name") + '"';
    if (at(object, "/spec/updateStrategy/type") == "OnDelete")
        return {Failed, "rollout status is only available for RollingUpdate strategy type"};
    if (count("/metadata/generation") > count("/status/observedGeneration"))
        return {Waits, "Waiting for " + kind + " spec update to be observed..."};
    if (kind == "statefulset") return statefulSetProgress(object);
    if (kind == "daemon set")
        return stagesOf(what, "pods", count("/status/desiredNumberScheduled"),
                        count("/status/updatedNumberScheduled"), 0,
                        count("/status/numberAvailable"));
    for (const Json& condition : at(object, "/status/conditions"))
        if (at(condition, "/reason") == "ProgressDeadlineExceeded")
            return {Failed, what + " exceeded its progress deadline"};
    const std::int64_t updated = count("/status/updatedReplicas");
    return stagesOf(what, "replicas", count("/spec/replicas"), updated,
                    count("/status/replicas") - updated, count("/status/availableReplicas"));
}

} // namespace

void rolloutStatus(Client& client) {
    const CommandLine& line = client.line;
    if (line.args.isEmpty()) return client.fail("required resource not specified");
    const auto tell = [&client](const std::string& piece) {
        const Json event = Json::parse(piece);
        const Progress progress =
            event["type"] == "DELETED" ? Progress{Failed, "object has been deleted"}
            : event["type"] == "ERROR" ? Progress{Failed, textAt(event, "/object/message")}
                                       : progressOf(event["object"]);
        progress.state == Failed ? client.fail(progress.text) : client.print(progress.text);
        return progress.state == Waits && !client.line.switchedOff.contains("watch");
    };
    Builder builder(client);
    const auto objects = builder.find(line.args, Builder::Fetch::Objects, Builder::Unnamed::All);
    if (objects.empty() && !client.failed()) client.print(builder.noneFound());
    for (const Object& object : objects) {
        const Resource& resource = object.resource;
        if (!QStringList{"deployment.apps", "daemonset.apps", "statefulset.apps"}.contains(
                object.type()))
            return client.fail("no status viewer has been implemented for " +
                               resource.qualified(resource.kind));
        client.follow(resource.path(object.ns) + "?watch=true&fieldSelector=metadata.name%3D" +
                          object.name +
                          "&timeoutSeconds=" + QString::number(line.seconds("timeout").value_or(0)),
                      tell,
                      line.seconds("timeout") ? "timed out waiting for the condition"
                                              : "watch closed before the rollout has ended");
    }
}

void rolloutUndo(Client& client) {
    const std::int64_t revision = client.line.number("to-revision").value_or(0);
    if (revision < 0)
        return client.fail(
            QString("unable to find specified revision %1 in history").arg(revision));
    if (client.line.args.isEmpty()) return client.fail("required resource not specified");
    for (const Object& object : Builder(client).find(client.line.args, Builder::Fetch::Names)) {
        if (object.type() == "statefulset.apps" || object.type() == "daemonset.apps")
            return client.fail(unsupported("rollout undo " + object.resource.kind.toLower()));
        if (object.type() != "deployment.apps")
            return client.fail("no rollbacker has been implemented for \"" + object.resource.kind +
                               '"');
        client.act(
            cluster::UndoRollout{object.ns.toStdString(), object.name.toStdString(), revision});
    }
}

} // namespace maqueta::app::kubectl
