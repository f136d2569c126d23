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
        "create deployment NAME --image=IMAGE [--replicas=N] [-- COMMAND...]\n"
        "run NAME --image=IMAGE [-it] [--rm] [--restart=Never] [-- COMMAND...]\n"
        "expose KIND/NAME [--port=N] [--target-port=N] [--protocol=UDP] [--type=TYPE] "
        "[--name=NAME]\n"
        "apply -f FILE, delete KIND NAME... | KIND -l LABELS | KIND --all | -f FILE\n"
        "scale KIND/NAME --replicas=N, set image KIND/NAME CONTAINER=IMAGE\n"
        "label KIND/NAME KEY=VALUE... KEY-... [--overwrite]\n"
        "rollout status KIND/NAME [--timeout=2m], rollout undo deployment/NAME [--to-revision=N]\n"
        "cordon NODE, uncordon NODE, drain NODE [--timeout=2m] [--force]\n"
        "exec POD | KIND/NAME [-c CONTAINER] [-it] -- COMMAND..., attach POD [-it]\n"
        "help, clear. Tab completes a command; Ctrl+C ends one that follows playback."));
}

constexpr Command commands[] = {
    {"get", get, "output selector all-namespaces ignore-not-found no-headers show-labels", anyKind},
    {"describe", describe, "selector", anyKind},
    {"top", top, "selector all-namespaces no-headers containers", anyKind},
    {"logs", logs, "selector container tail follow previous timestamps since", "pods"},
    {"exec", exec, "container stdin tty", "pods"},
    {"attach", attach, "container stdin tty", "pods"},
    {"create", create, "image port replicas"},
    {"run", run, "image port command env labels restart stdin tty attach rm"},
    {"expose", expose, "port target-port protocol type name", anyKind},
    {"apply", apply, "filename"},
    {"delete", remove, "filename selector all all-namespaces grace-period force now", anyKind},
    {"scale", scale, "selector all replicas", anyKind},
    {"set image", setImage, "selector all", anyKind},
    {"label", label, "selector all all-namespaces overwrite", anyKind},
    {"rollout status", rolloutStatus, "selector timeout watch", anyKind},
    {"rollout undo", rolloutUndo, "to-revision", anyKind},
    {"cordon", cordon, "selector", "nodes"},
    {"uncordon", uncordon, "selector", "nodes"},
    // The model's drain always behaves as with the last two.
    {"drain", drain, "selector force timeout ignore-daemonsets delete-emptydir-data", "nodes"},
    {"help", help, ""},
};

} // namespace

std::span<const Command> allCommands() {
    return commands;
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
