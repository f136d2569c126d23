// What the real kubectl has and the terminal of this model lacks: one table, with what a person can
// do here instead.
#include "app/kubectl/kubectl_words.h"

#include <QCoreApplication>

#include <array>

namespace maqueta::app {
namespace {

QString inLocal(const char* text) {
    return QCoreApplication::translate("Kubectl", text);
}

struct Lacking {
    const char* verb;
    const char* next; // the word after it; "" = any
    const char* instead;
};
constexpr const char* byManifest =
    QT_TRANSLATE_NOOP("Kubectl", "change the manifest and apply it: apply -f FILE");
constexpr const char* noProgram =
    QT_TRANSLATE_NOOP("Kubectl", "no program runs in the containers of this model");
constexpr const char* seeHelp = QT_TRANSLATE_NOOP("Kubectl", "\"help\" lists what there is");

// The first row that fits is taken.
constexpr std::array lacking{
    Lacking{"logs", "", noProgram},
    Lacking{"attach", "", noProgram},
    Lacking{"cp", "", noProgram},
    Lacking{"debug", "", noProgram},
    Lacking{"port-forward", "", noProgram},
    Lacking{"annotate", "", byManifest},
    Lacking{"edit", "", byManifest},
    Lacking{"expose", "",
            QT_TRANSLATE_NOOP("Kubectl", "apply the manifest of a Service: apply -f FILE")},
    Lacking{"label", "", byManifest},
    Lacking{"patch", "", byManifest},
    Lacking{"replace", "", byManifest},
    Lacking{"taint", "",
            QT_TRANSLATE_NOOP("Kubectl", "\"cordon NODE\" keeps new pods away from it")},
    Lacking{"autoscale", "",
            QT_TRANSLATE_NOOP("Kubectl", "scale by hand: scale deployment/NAME --replicas=N")},
    Lacking{"wait", "",
            QT_TRANSLATE_NOOP("Kubectl", "\"Run until…\" under the picture goes to that moment")},
    Lacking{"explain", "",
            QT_TRANSLATE_NOOP("Kubectl", "\"get KIND NAME -o yaml\" shows an object's fields")},
    Lacking{"top", "", QT_TRANSLATE_NOOP("Kubectl", "the cards show what is used")},
    Lacking{"events", "", QT_TRANSLATE_NOOP("Kubectl", "\"get events\" lists them")},
    Lacking{"rollout", "status",
            QT_TRANSLATE_NOOP("Kubectl", "\"get deployment NAME\" shows how far it is")},
    Lacking{
        "rollout", "history",
        QT_TRANSLATE_NOOP("Kubectl", "\"get rs -o wide\" shows a ReplicaSet for each revision")},
    Lacking{"rollout", "restart",
            QT_TRANSLATE_NOOP("Kubectl", "\"delete pods -l LABELS\" has all pods made anew")},
    Lacking{"rollout", "pause", byManifest},
    Lacking{"rollout", "resume", byManifest},
    Lacking{"set", "env", byManifest},
    Lacking{"set", "resources", byManifest},
    Lacking{"set", "selector", byManifest},
    Lacking{"set", "serviceaccount", byManifest},
    Lacking{"set", "subject", byManifest},
    Lacking{"api-resources", "", seeHelp},
    Lacking{"api-versions", "", seeHelp},
    Lacking{"auth", "", seeHelp},
    Lacking{"certificate", "", seeHelp},
    Lacking{"cluster-info", "", seeHelp},
    Lacking{"completion", "", seeHelp},
    Lacking{"config", "", seeHelp},
    Lacking{"diff", "", seeHelp},
    Lacking{"kustomize", "", seeHelp},
    Lacking{"options", "", seeHelp},
    Lacking{"plugin", "", seeHelp},
    Lacking{"proxy", "", seeHelp},
    Lacking{"version", "", seeHelp},
    // Signs of the shell.
    Lacking{
        "|", "",
        QT_TRANSLATE_NOOP("Kubectl", "a selector or a name narrows a list: get pods -l app=web")},
    Lacking{"<", "", seeHelp},
    Lacking{">", "", seeHelp},
    Lacking{";", "", QT_TRANSLATE_NOOP("Kubectl", "one command a line")},
    Lacking{"&", "", QT_TRANSLATE_NOOP("Kubectl", "one command a line")},
    Lacking{"$", "", seeHelp},
    Lacking{"`", "", seeHelp},
};

} // namespace

QString notInThisModel(const QString& what, const QString& instead) {
    const QString said = inLocal(QT_TRANSLATE_NOOP("Kubectl", "\"%1\" is not in this model yet"));
    return instead.isEmpty() ? said.arg(what) : said.arg(what) + QStringLiteral(": ") + instead;
}

QString kubectlLacks(const QString& verb, const QString& next) {
    for (const Lacking& row : lacking) {
        const bool any = *row.next == '\0';
        if (verb != QString::fromLatin1(row.verb) ||
            (!any && next != QString::fromLatin1(row.next)))
            continue;
        return notInThisModel(any ? verb : verb + ' ' + next, inLocal(row.instead));
    }
    return {};
}

} // namespace maqueta::app
