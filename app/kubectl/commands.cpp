#include "app/kubectl/commands.h"

#include "app/kubectl/client.h"

namespace maqueta::app::kubectl {
namespace {

void help(Client& client) {
    client.print(Kubectl::tr(
        "This prompt stands in for kubectl, and has these of its commands:\n"
        "get KIND [NAME...] [-n NAMESPACE | -A] [-l LABELS] [-o wide|yaml|json|name]\n"
        "describe KIND [NAME...], top nodes|pods [NAME] [--containers]\n"
        "logs POD | KIND/NAME | -l LABELS [-c CONTAINER] [--tail=N] [-p] [-f]\n"
        "create deployment NAME --image=IMAGE [--replicas=N], run NAME --image=IMAGE\n"
        "expose KIND/NAME [--port=N] [--target-port=N] [--protocol=UDP] [--type=TYPE] "
        "[--name=NAME]\n"
        "apply -f FILE, delete KIND NAME... | KIND -l LABELS | KIND --all | -f FILE\n"
        "scale KIND/NAME --replicas=N, set image KIND/NAME CONTAINER=IMAGE\n"
        "label KIND/NAME KEY=VALUE... KEY-... [--overwrite]\n"
        "rollout status KIND/NAME [--timeout=2m], rollout undo deployment/NAME [--to-revision=N]\n"
        "cordon NODE, uncordon NODE, drain NODE [--timeout=2m] [--force]\n"
        "exec KIND/NAME -- curl http://SERVICE:PORT\n"
        "help, clear. Tab completes a command; Ctrl+C ends one that follows the film."));
}

struct Command {
    const char* name;
    void (*run)(Client&);
    const char* flags; // It carries out these and --namespace. Any other flag is refused.
};
constexpr Command commands[] = {
    {"get", get, "output selector all-namespaces ignore-not-found no-headers show-labels"},
    {"describe", describe, "selector"},
    {"top", top, "selector all-namespaces no-headers containers"},
    {"logs", logs, "selector container tail follow previous timestamps"},
    {"exec", exec, "container"},
    {"create", create, "image port replicas"},
    {"run", run, "image port"},
    {"expose", expose, "port target-port protocol type name"},
    {"apply", apply, "filename"},
    {"delete", remove, "filename selector all all-namespaces grace-period force now"},
    {"scale", scale, "selector all replicas"},
    {"set image", setImage, "selector all"},
    {"label", label, "selector all all-namespaces overwrite"},
    {"rollout status", rolloutStatus, "selector timeout watch"},
    {"rollout undo", rolloutUndo, "to-revision"},
    {"cordon", cordon, "selector"},
    {"uncordon", uncordon, "selector"},
    // The model's drain always behaves as with the last two.
    {"drain", drain, "selector force timeout ignore-daemonsets delete-emptydir-data"},
    {"help", help, ""},
};

} // namespace

QStringList commandNames() {
    QStringList names;
    for (const Command& command : commands) names << command.name;
    return names;
}

void runCommand(Client& client) {
    CommandLine& line = client.line;
    if (const QString lacks = refusalOf(line.args); !lacks.isEmpty()) return client.fail(lacks);
    if (!line.error.isEmpty()) return client.fail(line.error);
    if (line.args.isEmpty() || line.has("help")) return help(client);
    for (const Command& command : commands) {
        const QStringList name = QString(command.name).split(' ');
        if (line.args.mid(0, name.size()) != name) continue;
        for (const QString& flag : line.flags.keys())
            if (flag != "namespace" && !QString(command.flags).split(' ').contains(flag))
                return client.fail(unsupported("--" + flag));
        line.args.remove(0, name.size());
        return command.run(client);
    }
    const bool group = line.args[0] == "set" || line.args[0] == "rollout";
    client.fail(QString("unknown command \"%1\" for \"kubectl%2\"")
                    .arg(line.args.value(group ? 1 : 0), group ? ' ' + line.args[0] : QString()));
}

} // namespace maqueta::app::kubectl
