// What kubectl or its shell has and the prompt lacks, and what to do instead.
#include "app/kubectl/commands.h"

namespace maqueta::app::kubectl {
namespace {

struct Unsupported {
    const char* commands; // Commas separate them.
    const char* instead;
};
constexpr Unsupported unsupportedCommands[] = {
    {"cp", QT_TRANSLATE_NOOP("Kubectl", "\"exec POD -- cat FILE\" prints a file")},
    {"debug", QT_TRANSLATE_NOOP("Kubectl", "\"exec -it POD -- sh\" opens a shell in a pod")},
    {"port-forward",
     QT_TRANSLATE_NOOP("Kubectl", "\"Open in my browser\" leads to a Service or an Ingress")},
    {"annotate,edit,patch,replace,rollout pause,rollout resume,set env,set resources,"
     "set selector,set serviceaccount,set subject",
     QT_TRANSLATE_NOOP("Kubectl", "change the manifest and apply it: apply -f FILE")},
    {"taint", QT_TRANSLATE_NOOP("Kubectl", "\"cordon NODE\" keeps new pods away from it")},
    {"autoscale",
     QT_TRANSLATE_NOOP("Kubectl", "scale by hand: scale deployment/NAME --replicas=N")},
    {"wait", QT_TRANSLATE_NOOP("Kubectl", "\"Run until…\" under the diagram goes to that moment")},
    {"explain", QT_TRANSLATE_NOOP("Kubectl", "\"get KIND NAME -o yaml\" shows an object's fields")},
    {"events", QT_TRANSLATE_NOOP("Kubectl", "\"get events\" lists them")},
    {"rollout history",
     QT_TRANSLATE_NOOP("Kubectl", "\"get rs -o wide\" shows a ReplicaSet for each revision")},
    {"rollout restart",
     QT_TRANSLATE_NOOP("Kubectl", "\"delete pods -l LABELS\" has all pods made anew")},
    {"api-resources,api-versions,auth,certificate,cluster-info,completion,config,diff,kustomize,"
     "options,plugin,proxy,version,<,>,$,`",
     QT_TRANSLATE_NOOP("Kubectl", "\"help\" lists what there is")},
    {"|", QT_TRANSLATE_NOOP("Kubectl", "a selector or a name narrows a list: get pods -l app=web")},
    {";,&", QT_TRANSLATE_NOOP("Kubectl", "one command a line")},
};

} // namespace

// The model may well have it, so the refusal blames the prompt.
QString unsupported(const QString& what, const QString& instead) {
    const QString said = Kubectl::tr("this stand-in for kubectl lacks \"%1\"").arg(what);
    return instead.isEmpty() ? said : QString(said + ": " + instead);
}

QString refusalOf(const QStringList& args) {
    for (const Unsupported& row : unsupportedCommands)
        for (const QString& command : QString(row.commands).split(','))
            if (command == args.value(0) || command == args.mid(0, 2).join(' '))
                return unsupported(command, Kubectl::tr(row.instead));
    return {};
}

} // namespace maqueta::app::kubectl
