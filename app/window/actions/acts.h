// Everything a person can do to a part of the picture, as menus, forms and drops. Each ends in one
// cluster::Intervention that is handed to the session; nothing here changes a cluster.
#pragma once

#include "app/session/session.h"
#include "views/canvas/drag/drag_item.h"
#include "views/canvas/part.h"

#include <QMenu>
#include <QPoint>

#include <functional>

namespace maqueta::app {

class Acts : public QObject {
    Q_OBJECT

public:
    Acts(Session& session, QWidget* window) : QObject(window), session_(session), window_(window) {}

    // The window's table binds this key, and the menu of a Deployment shows it.
    static constexpr QKeyCombination undoRolloutKey = Qt::CTRL | Qt::SHIFT | Qt::Key_U;

    static constexpr QKeyCombination shellKey = Qt::CTRL | Qt::Key_T;

    // Adds what can be done with the part to the menu.
    void fillMenu(QMenu& menu, const views::Part& part, QPoint at);
    // A palette item or a file arrived at a part; pinned: its pods go to that node and no other.
    void use(const views::DragItem& item, const views::Part& target, QPoint at,
             bool pinned = false);
    // Takes one fault of the picture away.
    void heal(int fault);
    void cutNetwork(const QStringList& sideA, const QStringList& sideB, bool oneWay);
    void power(const QString& machine, bool on);
    void powerAll(const QStringList& machines, bool on); // It is undone in one step.
    // What is selected: of two machines a trouble of links is asked for.
    void setSelection(const QVector<views::Part>& parts);
    // Delete on a part; of a machine it asks which of the two ways.
    void remove(const views::Part& part, QPoint at);
    // kubectl rollout undo, of the Deployment that the part is or belongs to.
    void undoRollout(const views::Part& part);
    // Returns a host that the rule is for.
    void takeSnapshot(const QString& machine = {});
    // Of that number; where there is none, the newest.
    void saveSnapshotAs(std::uint32_t number);
    void askSnapshotFile();
    // Says why the file was not loaded, and loads it when the person wants it all the same.
    void askForeignSnapshot(const QString& path, const QString& why, QPoint at);
    void healEverything();
    void addMachine(cluster::Role role);
    void showWhoTalks();
    // The part is a Service or a router, or has a Service.
    void openInBrowser(const views::Part& part);

    // Makes a new object at once, and joins it to the target where it can. Its pods go to `node`.
    void create(std::string_view kind, const views::Part& target = {}, const QString& node = {});
    // Offers a Service for a workload or for that of a pod. For any other part it asks for which.
    void askExpose(const views::Part& part, QPoint at);
    void askWorker(QPoint at);
    void askFiles();
    void applyFiles(const QStringList& paths);

Q_SIGNALS:
    void began(); // something is done to the cluster
    void creating(const QString& kind);
    void editWanted(const maqueta::cluster::EditObjects& act);
    void formWanted(const maqueta::views::Part& part);
    // The part is a pod, or has pods.
    void shellWanted(const maqueta::views::Part& part, QPoint at);
    void filesWanted(const maqueta::views::Part& part);
    void logWanted(const maqueta::views::Part& part);
    void manifestsApplied();
    void refused(const QString& why);
    void openAsked(const QString& path);       // in the place of what is open
    void fileDropped(const QString& path);     // It holds manifests or a dump.
    void cutAsked(const QStringList& oneSide); // to be drawn on the canvas

private:
    // The two kinds of act, told apart by a sign: hands always work, requests can fail.
    // An entry is disabled where an exercise refuses acts `like` its own. One without only looks.
    using Like = std::optional<cluster::Intervention>;
    QString hands(const QString& text, const Like& like = cluster::InjectFault{}) const;
    QString kubectl(const QString& text, const Like& like = cluster::DeleteObject{}) const;
    bool refuses(const Like& like) const;
    static void sign(QMenu& menu);
    void fillMachineMenu(QMenu& menu, const views::Part& part, QPoint at);
    void fillHardwareMenu(QMenu& menu, const views::Part& part, QPoint at,
                          const cluster::Picture& now, const cluster::MachinePicture& m);
    void fillProcessMenu(QMenu& menu, const views::Part& part);
    void fillPodMenu(QMenu& menu, const views::Part& part, QPoint at);
    void fillWorkloadMenu(QMenu& menu, const views::Part& part, QPoint at, bool belowPod = false);
    void fillInsides(QMenu& menu, const views::Part& part, QPoint at);
    // It offers "It exists" for each image of the part's pods that the catalogue holds to be none.
    void fillImages(QMenu& menu, const views::Part& part);
    // What the programs of a pod or of a workload do wrong.
    void fillPrograms(QMenu& menu, const views::Part& part, QPoint at);
    void misbehave(const views::Part& part, cluster::Misbehave::How how);
    // acts_traffic.cpp
    void fillTrafficMenu(QMenu& menu, const views::Part& part, QPoint at);
    void fillRequests(QMenu& menu, const views::Part& part);
    void request(const views::Part& from, const std::string& ns, const std::string& service);
    void askVisitors(const views::Part& part, QPoint at);
    void askAutoscaler(QPoint at);
    std::string aimOf(const views::Part& sign) const;
    void fillBrowser(QMenu& menu, const views::Part& part);
    QVector<BrowserWish> browserWishes(const views::Part& part) const;
    void fillShelfMenu(QMenu& menu, QPoint at);
    void fillSnapshotMenu(QMenu& menu, const views::Part& part, QPoint at);
    void fillGroundMenu(QMenu& menu, QPoint at);
    void askScale(const views::Part& part, QPoint at);
    void askImage(const views::Part& part, QPoint at);
    // Says what the restore would cost, and does it when the person still wants it.
    void askRestore(std::uint32_t snapshot, QPoint at);
    void showRestore(std::uint32_t snapshot, const cluster::RestoreCost& cost, QPoint at);
    // Of a machine that hosts etcd: says what that would cost, and whether etcd agrees.
    void askRemoval(const QString& machine, QPoint at);
    void takeAway(const QString& machine, QPoint at);
    void askUsage(const views::Part& part, QPoint at);
    void fillCreateMenu(QMenu& menu);
    void addEditEntry(QMenu& menu, const views::Part& part, const QString& text);
    // Faults that sit at such a place, each as an entry.
    void fillFaults(QMenu& menu, cluster::FaultPlace place, const cluster::Fault& where);
    void useFile(const views::DroppedFile& file);
    void useFault(cluster::FaultKind kind, const views::Part& target, QPoint at);
    // What is wrong between which two machines, how much of it, and which way.
    void askLink(cluster::FaultKind kind, const QString& from, const QString& to, QPoint at);
    // The other one when the machine is one of two that are selected.
    QString partnerOf(const QString& machine) const;
    // Of the machine, those that run; chosen() gets the kind.
    void askProcess(const QString& title, const std::string& machine, QPoint at,
                    const std::function<void(cluster::ProcessKind)>& chosen);
    void applyExample(const QString& name);
    // With what should be known before a machine of that role joins.
    QString withWarning(const QString& text, cluster::Role role) const;
    void act(cluster::Intervention what);
    void edit(const cluster::EditObjects& what);
    // These two return null when there is none.
    std::shared_ptr<const application::Graph> graph() const;
    std::shared_ptr<const cluster::Picture> picture() const;
    const cluster::MachinePicture* machine(const cluster::Picture& picture,
                                           const QString& name) const;

    Session& session_;
    QWidget* window_;
    QStringList chosen_; // the machines that are selected
};

} // namespace maqueta::app
