// Commands that reach into a container: logs, exec and attach.
#include "api/codec/parts.h"
#include "app/kubectl/builder.h"
#include "app/kubectl/commands.h"

#include <algorithm>

namespace maqueta::app::kubectl {
namespace {

// Finds the pod that POD or KIND/NAME stands for. Of several pods it takes a ready one, and returns
// how many there are in `among`. `cannot` begins the refusal of a kind without pods.
std::optional<Object> podOf(Client& client, Builder& builder, const char* cannot,
                            std::size_t& among) {
    const QString name = client.line.args[0];
    const auto named =
        builder.find({name.contains('/') ? name : "pods/" + name}, Builder::Fetch::Objects);
    if (named.empty()) return std::nullopt;
    const Object& owner = named[0];
    if (owner.type() == "pod") return owner;
    const Json& spec = at(owner.json, "/spec");
    api::LabelSelector selector;
    if (owner.type() == "service" || owner.type() == "replicationcontroller")
        selector.matchLabels = api::codec::stringMapAt(spec, "selector");
    else if (owner.resource.group == "apps" || owner.resource.group == "batch")
        selector = api::codec::selectorAt(spec, "selector");
    if (selector.empty()) {
        client.fail(QString("cannot %1 *%2.%3: selector for *%2.%3 not implemented")
                        .arg(cannot, owner.resource.version, owner.resource.kind));
        return std::nullopt;
    }
    client.line.flags["selector"] = {textOf(selector.text())};
    std::vector<Object> pods = builder.find({"pods"}, Builder::Fetch::Objects);
    among = pods.size();
    if (pods.empty()) return std::nullopt;
    const auto rank = [](const Object& pod) {
        return std::tuple(at(pod.json, "/metadata/deletionTimestamp").is_null(),
                          at(pod.json, "/status/phase") == "Running",
                          at(pod.json, "/status/containerStatuses/0/ready") == true);
    };
    return *std::max_element(pods.begin(), pods.end(),
                             [&](const Object& a, const Object& b) { return rank(a) < rank(b); });
}

// Returns the container that was asked for, or else the first one. It is empty when there is none.
QString containerOf(Client& client, const Object& pod, const QString& wanted) {
    QStringList names;
    for (const Json& each : at(pod.json, "/spec/containers")) names << textAt(each, "/name");
    for (const Json& each : at(pod.json, "/spec/initContainers"))
        names << textAt(each, "/name") + " (init)";
    for (const Json& each : at(pod.json, "/spec/ephemeralContainers"))
        names << textAt(each, "/name") + " (ephem)";
    for (const QString& name : names)
        if (name.section(' ', 0, 0) == wanted) return wanted;
    if (!wanted.isEmpty()) {
        client.fail(QString("container %1 is not valid for pod %2").arg(wanted, pod.name));
        return {};
    }
    const QString marked =
        textAt(pod.json, "/metadata/annotations/kubectl.kubernetes.io~1default-container");
    if (names.contains(marked)) return marked;
    if (names.size() > 1)
        client.print(
            QString("Defaulted container \"%1\" out of: %2").arg(names[0], names.join(", ")));
    return names.value(0);
}

// Returns the beginning of the URL for the pod and the container that the line names.
QString targetOf(Client& client, const char* subresource) {
    Builder builder(client);
    std::size_t among = 1;
    const auto pod = podOf(client, builder, "attach to", among);
    const QString container =
        pod ? containerOf(client, *pod, client.line.value("container")) : QString();
    if (container.isEmpty()) return {};
    return pod->path() + '/' + subresource + "?container=" + escaped(container);
}

// Returns true when it has told how the pod of `run` has ended, or nobody waits for that.
bool toldEndOfRun(Client& client, const QString& path) {
    const auto pod = client.get(path);
    if (!pod) return true;
    const Json& ended = at(*pod, "/status/containerStatuses/0/state/terminated");
    const QString name = textAt(*pod, "/metadata/name");
    const bool awaited = at(*pod, "/spec/restartPolicy") == "Never" && !client.failed();
    if (awaited && ended.is_null()) return false;
    if (awaited && at(ended, "/exitCode") != 0)
        client.print(QString("pod %1/%2 terminated (%3)")
                         .arg(client.line.ns(), name, textAt(ended, "/reason")));
    if (client.line.has("rm"))
        client.write("DELETE", path, {{"propagationPolicy", "Background"}},
                     QString("pod \"%1\" deleted").arg(name));
    return true;
}

} // namespace

void logs(Client& client) {
    const CommandLine& line = client.line;
    const bool selected = line.has("selector");
    if (selected && !line.args.isEmpty())
        return client.fail("only a selector (-l) or a POD name is allowed");
    if (!selected && (line.args.isEmpty() || line.args.size() > 2))
        return client.fail("expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\n"
                           "POD or TYPE/NAME is a required argument for the logs command");
    if (line.args.size() == 2 && line.has("container"))
        return client.fail("only one of -c or an inline [CONTAINER] arg is allowed");
    const std::int64_t tail = line.number("tail").value_or(selected ? 10 : -1);
    if (tail < -1) return client.fail("--tail must be greater than or equal to -1");
    if (const QString name = line.args.value(0);
        !selected && !name.contains('/') &&
        !client.read("/api/v1/namespaces/" + escaped(line.ns()) + "/pods/" + escaped(name), {},
                     Client::IfMissing::Ignore)) {
        if (client.failed()) return;
        return client.fail(
            QString("error from server (NotFound): pods \"%1\" not found in namespace \"%2\"")
                .arg(name, line.ns()));
    }
    Builder builder(client);
    std::vector<Object> pods;
    std::size_t among = 1;
    if (selected)
        pods = builder.find({"pods"}, Builder::Fetch::Objects, Builder::Unnamed::All);
    else if (auto pod = podOf(client, builder, "get the logs from", among))
        pods.push_back(*std::move(pod));
    if (selected && pods.empty() && !client.failed()) client.print(builder.noneFound());
    if (among > 1) client.print(QString("Found %1 pods, using %2").arg(among).arg(pods[0].title()));
    for (const Object& pod : pods) {
        const QString container =
            containerOf(client, pod, line.args.value(1, line.value("container")));
        if (container.isEmpty()) return;
        QString target = pod.path() + "/log?container=" + escaped(container);
        if (tail >= 0) target += "&tailLines=" + QString::number(tail);
        if (const auto since = line.seconds("since"))
            target += "&sinceSeconds=" + QString::number(*since);
        for (const char* flag : {"follow", "previous", "timestamps"})
            if (line.has(flag)) target += QString("&%1=true").arg(flag);
        client.follow(target, [&client](const std::string& lines) {
            client.printPart(lines);
            return true;
        });
    }
}

void exec(Client& client) {
    const QStringList& args = client.line.args;
    if (args.isEmpty()) return client.fail("pod or type/name must be specified");
    if (args.size() < 2)
        return client.fail("you must specify at least one command for the container");
    QString target = targetOf(client, "exec");
    if (target.isEmpty()) return;
    for (const QString& word : args.mid(1)) target += "&command=" + escaped(word);
    client.converse(target, client.line.has("stdin"), "kubectl exec");
}

void attach(Client& client) {
    if (client.line.args.isEmpty())
        return client.fail("at least 1 argument is required for attach");
    if (const QString target = targetOf(client, "attach"); !target.isEmpty())
        client.converse(target, client.line.has("stdin"), "kubectl attach");
}

void attachWhenStarted(Client& client, const QString& path) {
    client.then([&client, path] {
        const auto pod = client.failed() ? std::nullopt : client.get(path);
        if (!pod) return true;
        const Json& status = at(*pod, "/status/containerStatuses/0");
        const QString reason = textAt(status, "/state/waiting/reason");
        if (status.is_null() || reason == "ContainerCreating") return false;
        if (!reason.isEmpty() && at(status, "/lastState").empty())
            client.fail("the container cannot start: " + reason);
        else
            client.converse(path + "/attach?container=" + escaped(textAt(status, "/name")),
                            client.line.has("stdin"), "kubectl run");
        client.then([&client, path] { return toldEndOfRun(client, path); });
        return true;
    });
}

} // namespace maqueta::app::kubectl
