#include "app/window/actions/menus.h"

#include <QCoreApplication>

#include <algorithm>

namespace maqueta::app {
namespace {

struct MenuTable {
    Q_DECLARE_TR_FUNCTIONS(MenuTable)

public:
    static std::vector<Action> rows();
};

std::vector<Action> MenuTable::rows() {
    const auto menu = Action::menu;
    const auto handledByView = [](const QString& keys, const QString& text) {
        return Action::handledByView(keys, text);
    };
    return {
        menu("bar", {}, "file edit view cluster lessons help"),

        menu("file", tr("&File"),
             "new open openFolder recent openCluster copyIn - save saveAs export saveBack "
             "saveManifests - "
             "preferences quit"),
        menu("new", tr("New"),
             "newShop newBlog newEmpty newMinikube newCourse - newNoWorkers newTwoStacked "
             "newTwoExternal "
             "powerOn - version shopHasVisitors"),
        menu("version", tr("Kubernetes version"), "versions"),
        menu("powerOn", tr("From power-on"), "newUsual newSmall newLarge newWide newExternalEtcd"),
        menu("copyIn", tr("Copy in"), "copyFolderIn copyFilesIn"),
        menu("recent", tr("Open recent"), "recentFiles"),

        menu("edit", tr("&Edit"),
             "undo redo history - copy copyPicture selectAll delete - editSelected annotate "
             "- find"),
        menu("history", tr("History"), "edits"),
        menu("editSelected", tr("Edit selected"),
             "editObject editYaml editLabels editTaints expose"),
        menu("annotate", tr("Annotate"), "addNote addArrow addFrame"),

        menu("view", tr("&View"), "show zoom panels arrange time stories - legend present"),
        menu("stories", tr("Stories"), "explain tryAnotherWay - explainEveryTime"),
        menu("show", tr("Show"),
             "controlPlane workloads traffic application store worker architecture - namespace "
             "systemPods allKinds "
             "allMessages"),
        menu("namespace", tr("Namespace"), "namespaces"),
        menu("zoom", tr("Zoom"), "fit actualSize zoomIn zoomOut"),
        menu("panels", tr("Panels"),
             "inspector whatHappened - editPanel events queue lesson charts terminal newTerminal "
             "maximizeTerminal - "
             "dockBeside paletteNames resetLayout"),
        menu("arrange", tr("Arrange"), "byRole byZone byLabel inGrid - align tidyUp"),
        menu("byLabel", tr("Workers by label"), "labels"),
        menu("time", tr("Time"),
             "play nextBeat previousBeat nextEvent previousEvent skipWait toBeginning toNewest "
             "slower "
             "faster - runUntil branches lanes"),
        menu("runUntil", tr("Run until"), "goals"),
        menu("branches", tr("Branches"), "branchList"),
        menu("lanes", tr("Timeline"), "oneLane fiveLanes - wholeRun"),

        menu("cluster", tr("&Cluster"),
             "addWorker add deploy - break repair - takeSnapshot snapshots - whatIf sendRequest "
             "whoTalks "
             "connect - selected"),
        menu("background", {},
             "addWorker add deploy - break repair - takeSnapshot snapshots - whoTalks"),
        menu("add", tr("Add"), "customWorker addControlPlane addEtcd autoscaler"),
        menu("deploy", tr("Deploy"), "deployApp - kinds - applyFiles"),
        menu("break", tr("Break"), "failover partition linkTrouble"),
        menu("snapshots", tr("Restore snapshot"), "snapshotList - loadSnapshot saveSnapshot"),
        menu("connect", tr("Connect"), "letClientsIn realShell openInBrowser closeBrowserPorts"),
        menu("selected", tr("Selected"), "partMenu"),

        menu("lessons", tr("&Lessons"),
             "course backToLesson nextLesson demonstrations openLessons - record results "
             "lessonKeys"),
        menu("demonstrations", tr("Demonstrations"), "demonstrationList"),
        menu("openLessons", tr("Open"), "openLesson openCourse"),

        menu("help", tr("&Help"), "firstSteps manual keys signs glossary about"),

        // Not in the menu bar. The preferences and the search for actions offer these.
        menu("theme", tr("Theme"), "systemTheme lightTheme darkTheme"),
        menu("language", tr("Language"), "english spanish"),
        menu("motion", tr("Motion"), "systemMotion fullMotion reducedMotion"),

        handledByView(tr("Tab, Enter"), tr("Walk through the parts, open one")),
        handledByView(tr("Menu"), tr("What can be done with the part")),
        handledByView(tr("Del"), tr("Delete the part, repair the fault")),
        handledByView("F2", tr("Rename the object or the branch")),
        handledByView("O", tr("Show or hide the ReplicaSets")),
        handledByView(tr("W, Tab, Enter"), tr("Draw an arrow: begin, choose, apply")),
        handledByView(tr("Ctrl+Enter"), tr("Apply the YAML, end a note")),
        handledByView(tr("Ctrl+Space"), tr("Complete a field in YAML")),
        handledByView(tr("Ctrl+Shift + arrows"), tr("Resize a note, aim an arrow")),
        handledByView(tr("Alt+Shift + arrows"), tr("Move the tail of an arrow")),
        handledByView("Esc", tr("Cancel, deselect, stop presenting")),
        handledByView(tr("Ctrl + arrows"), tr("Move the selected boxes")),
        handledByView(tr("Drag"), tr("Select several machines")),
        handledByView(tr("Alt + drag"), tr("Move a box without snapping")),
        handledByView(tr("Shift + drop"), tr("Pin the pod to that node")),
        handledByView(tr("Space + drag"), tr("Move the diagram (or middle drag)")),
        handledByView(tr("Wheel"), tr("Scroll a list, or zoom")),
        handledByView(tr("← →, Tab and S"), tr("Drawing a cut: its line, its sides")),
        handledByView(tr("O, Enter"), tr("Drawing a cut: one way, apply")),
        handledByView("+, -, 0", tr("Timeline: zoom in, out, show all")),
    };
}

constexpr std::pair<std::string_view, const char*> keywordTable[] = {
    {"newShop", QT_TRANSLATE_NOOP("Search", "new")},
    {"newBlog",
     QT_TRANSLATE_NOOP("Search", "new statefulset and its database running cluster with a blog")},
    {"newEmpty", QT_TRANSLATE_NOOP("Search", "new empty cluster to build an application")},
    {"newUsual", QT_TRANSLATE_NOOP("Search", "new from power-on")},
    {"newSmall", QT_TRANSLATE_NOOP("Search", "new from power-on")},
    {"newLarge", QT_TRANSLATE_NOOP("Search", "new from power-on")},
    {"newWide", QT_TRANSLATE_NOOP("Search", "new from power-on")},
    {"newExternalEtcd",
     QT_TRANSLATE_NOOP("Search",
                       "new from power-on 3 control planes 4 workers etcd on machines of its own")},
    {"openFolder", QT_TRANSLATE_NOOP("Search", "directory helm chart kustomization")},
    {"openCluster", QT_TRANSLATE_NOOP("Search", "dump kubeconfig context open a cluster")},
    {"saveManifests", QT_TRANSLATE_NOOP("Search", "manifests.yaml save as manifests")},
    {"export",
     QT_TRANSLATE_NOOP("Search", "diagram image screenshot png svg pdf export the picture")},
    {"menuEntry", QT_TRANSLATE_NOOP("Search", "shortcut launcher")},
    {"editObject",
     QT_TRANSLATE_NOOP("Search", "selector probe limits env toleration affinity edit the object")},
    {"editYaml", QT_TRANSLATE_NOOP("Search", "yaml edit its")},
    {"editLabels", QT_TRANSLATE_NOOP("Search", "label labels edit its")},
    {"editTaints", QT_TRANSLATE_NOOP("Search", "taint taints edit the of a worker")},
    {"expose", QT_TRANSLATE_NOOP("Search", "expose")},
    {"copyPicture", QT_TRANSLATE_NOOP("Search", "clipboard copy the picture")},
    {"find", QT_TRANSLATE_NOOP("Search", "find an action")},
    {"fit", QT_TRANSLATE_NOOP("Search", "zoom")},
    {"actualSize", QT_TRANSLATE_NOOP("Search", "zoom 100")},
    {"zoomIn", QT_TRANSLATE_NOOP("Search", "zoom larger")},
    {"zoomOut", QT_TRANSLATE_NOOP("Search", "zoom smaller")},
    {"inspector", QT_TRANSLATE_NOOP("Search", "properties inspector")},
    {"whatHappened", QT_TRANSLATE_NOOP("Search", "summary story conclusion")},
    {"dockBeside", QT_TRANSLATE_NOOP("Search", "terminal and panels at the side")},
    {"systemTheme", QT_TRANSLATE_NOOP("Search", "as the desktop")},
    {"systemMotion", QT_TRANSLATE_NOOP("Search", "as the desktop")},
    {"fullMotion", QT_TRANSLATE_NOOP("Search", "everything moves")},
    {"byRole", QT_TRANSLATE_NOOP("Search", "as the architecture")},
    {"alignCentre", QT_TRANSLATE_NOOP("Search", "align middles across center")},
    {"alignMiddle", QT_TRANSLATE_NOOP("Search", "align middles down center")},
    {"alignTop", QT_TRANSLATE_NOOP("Search", "align upper edges")},
    {"alignBottom", QT_TRANSLATE_NOOP("Search", "align lower edges")},
    {"spreadAcross", QT_TRANSLATE_NOOP("Search", "spread across")},
    {"spreadDown", QT_TRANSLATE_NOOP("Search", "spread down")},
    {"addWorker", QT_TRANSLATE_NOOP("Search", "add node machine new")},
    {"customWorker", QT_TRANSLATE_NOOP("Search", "node add a worker of another size or zone")},
    {"addControlPlane", QT_TRANSLATE_NOOP("Search", "master node add a control-plane machine")},
    {"addEtcd", QT_TRANSLATE_NOOP("Search", "member add a machine to etcd")},
    {"autoscaler", QT_TRANSLATE_NOOP("Search", "let the cluster order workers autoscaler")},
    {"deployApp", QT_TRANSLATE_NOOP("Search", "deploy container run create")},
    {"applyFiles", QT_TRANSLATE_NOOP("Search", "deploy manifests")},
    {"failover", QT_TRANSLATE_NOOP("Search", "failover kill election outage")},
    {"partition", QT_TRANSLATE_NOOP("Search", "partition the network")},
    {"linkTrouble", QT_TRANSLATE_NOOP("Search", "latency loss trouble between two machines")},
    {"repair", QT_TRANSLATE_NOOP("Search", "fix heal everything")},
    {"takeSnapshot", QT_TRANSLATE_NOOP("Search", "backup etcd take snapshot")},
    {"restore", QT_TRANSLATE_NOOP("Search", "restore backup recover")},
    {"saveSnapshot", QT_TRANSLATE_NOOP("Search", "save a snapshot as file")},
    {"loadSnapshot", QT_TRANSLATE_NOOP("Search", "load a snapshot from file")},
    {"whatIfPanel", QT_TRANSLATE_NOOP("Search", "what if")},
    {"todayOrAfterwards", QT_TRANSLATE_NOOP("Search", "today or afterwards")},
    {"whatIfLost", QT_TRANSLATE_NOOP("Search", "lose a zone pool or node")},
    {"saveReport", QT_TRANSLATE_NOOP("Search", "pdf")},
    {"newCourse", QT_TRANSLATE_NOOP("Search", "new cluster controlplane node01 exam")},
    {"letClientsIn", QT_TRANSLATE_NOOP("Search", "kubeconfig let kubectl in")},
    {"openInBrowser", QT_TRANSLATE_NOOP("Search", "service ingress http url port-forward")},
    {"nextBeat", QT_TRANSLATE_NOOP("Search", "one beat forward")},
    {"previousBeat", QT_TRANSLATE_NOOP("Search", "one beat back")},
    {"course", QT_TRANSLATE_NOOP("Search", "lessons exercises the course")},
    {"results", QT_TRANSLATE_NOOP("Search", "grade submissions hand-ins results of a class")},
    {"lessonStrip", QT_TRANSLATE_NOOP("Search", "show the lessons under menus")},
    {"manual", QT_TRANSLATE_NOOP("Search", "help documentation guide handbook")},
    {"keys", QT_TRANSLATE_NOOP("Search", "keys")},
    {"signs", QT_TRANSLATE_NOOP("Search", "all signs")},
    {"openShell", QT_TRANSLATE_NOOP("Search", "exec bash sh terminal open a shell in pod")},
    {"podFiles", QT_TRANSLATE_NOOP("Search", "mounted volumes cp")},
    {"podLog", QT_TRANSLATE_NOOP("Search", "logs")},
};

} // namespace

std::vector<Action> menuTable() {
    return MenuTable::rows();
}

QString keywordsOf(std::string_view id) {
    for (const auto& [action, words] : keywordTable)
        if (action == id) return words + (' ' + QCoreApplication::translate("Search", words));
    return {};
}

bool leavesPageOpen(std::string_view id) {
    constexpr std::string_view ids[] = {
        "open",          "menuEntry", "quit",   "find",       "preferences", "nextPanel",
        "previousPanel", "present",   "course", "openLesson", "openCourse",  "results",
        "keys",          "signs",     "about",  "english",    "spanish"};
    return id.ends_with("Theme") || id.ends_with("Motion") || std::ranges::count(ids, id) > 0;
}

} // namespace maqueta::app
