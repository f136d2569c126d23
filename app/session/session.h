// The cluster on its own thread, and the window's only way to it.
//
// Everything a person does is put into a queue and carried out there; what there is to see comes
// back as moments, at most sixty a second. The world never leaves that thread: its reference
// counts are not atomic. Signals are delivered on the thread that owns the session.
#pragma once

#include "app/playback/goal.h"
#include "app/playback/moment.h"
#include "app/session/browser_wish.h"
#include "app/session/containers/shell_screen.h"
#include "app/session/frame_pacer.h"
#include "app/session/inspection.h"
#include "app/session/seen_file.h"
#include "cluster/etcd/restore_cost.h"
#include "cluster/query/who_talks.h"
#include "diagram/layout/fleet/fleet_labels.h"
#include "history/history_options.h"
#include "lessons/lesson.h"
#include "manifest/review.h"
#include "views/canvas/drag/drop.h"
#include "views/editor/edit_answer.h"
#include "views/export/picture_export.h"
#include "views/files/file_facts.h"

#include <QObject>
#include <QString>

#include <atomic>
#include <condition_variable>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <thread>

namespace maqueta::app {

class BrowserPort;
struct ContainerDesk;
class EmbeddedServer;
struct Opening;
class Player;
struct Resumed;
class WhatIfDesk;
namespace kubectl {
class Prompt;
}

// The person has confirmed these overwrites.
struct Saving {
    bool overOthers = false;
    bool overReadOnly = false;
};

class Session : public QObject {
    Q_OBJECT

public:
    explicit Session(QObject* parent = nullptr);
    ~Session() override;

    // The newest moment; null until something was opened.
    std::shared_ptr<const Moment> latest() const;
    FramePacer& pacer() { return pacer_; }

    // The default cluster, with a small shop running on it, at a calm moment.
    void openDefault();
    // The same cluster runs another file of resources/examples. The history calls it by the title.
    void openExample(const std::string& file, const QString& title);
    // It is the same cluster with nothing deployed.
    void openEmpty();
    // The cluster begins at power-on, and nothing is deployed.
    void openNew(cluster::Topology topology);
    // Performs a built-in lesson or a file, and shows it from its beginning. It is answered as
    // open() is, with the title for a path and without a length.
    void openLesson(const QString& name);
    void openLesson(lessons::Lesson lesson);
    // Shows a run that has no file, paused at its cursor. Its timeline begins at `begin`.
    void openRun(document::Document document, sim::Time begin = {});
    // The document keeps a teacher's recording, and Moment::recording has it. Null removes it.
    void setRecording(base::Json recording);
    // A student does these in an exercise.
    void skipToTurn();
    void openHint();
    void startAgain();
    void goBackBefore(std::size_t rule);  // A branch starts before the rule was broken.
    void askFailedCopy(std::size_t goal); // failedCopyReady() answers.
    // Writes the work under the student's name. It then counts as saved, but the file does not
    // become the document's. handedIn() or saveFailed() answers.
    void handIn(const QString& path, const QString& name);
    // The answer to the question that the film holds at; or it is passed over.
    void answerQuestion(int number);
    void skipQuestion();
    void closeRequest(); // the one that is followed leaves the picture
    // A long run is told by opening() until opened(), openFailed() or openCancelled() comes.
    void open(const QString& path);
    // What was open before stays.
    void cancelOpening() { openingCancelled_ = true; }
    // Work that another run kept is taken over: the file becomes this run's copy, and there is no
    // document yet that it belongs to. What was open before is put aside as `before`, if that is
    // not empty; when it cannot be, it stays open.
    void openKept(const QString& path, const QString& before = {});
    // Answered by saved(), saveFailed(), or a question, when nothing was written yet:
    // changedOnDisk() or readOnly(). What the person wants all the same comes with the next try.
    void save(const QString& path, const Saving& how = {});
    // Writes what people built as YAML. manifestsSaved() or saveFailed() answers.
    void saveManifests(const QString& path);
    // Where this run keeps its copy of what is not saved (app/window/files/autosave.h); empty =
    // nowhere.
    void keepCopyAt(const QString& path);
    // Writes the copy, silently, when something changed since the last one.
    void autosave();

    // For checkpoints and beats of what is open, now and later.
    void setMemoryBudget(std::size_t bytes);
    // Of the picture: which namespaces it has.
    void setScope(const cluster::PictureScope& scope);

    // At the moment that is displayed.
    void act(cluster::Intervention what);
    void actTogether(std::vector<cluster::Intervention> acts); // They are undone in one step.
    // Each edit gets one editAnswered(), in their order, after its frame and its inspection. One
    // that changes nothing, or that the API refuses for what it says, leaves no step to undo.
    void edit(cluster::EditObjects what);
    // While somebody builds an application, the film goes by the clock and is not told.
    void setBuilding(bool building);
    // Each of these three is one step of undo. `what` names it: "add a note".
    void moveCards(std::vector<CardPlace> cards);
    void setNotes(std::vector<diagram::Note> notes, const QString& what);
    void setGroupBy(std::string label); // The units lose their places with it.
    void setFleetLabels(diagram::FleetLabels labels);
    // The layout chose these places. They join the saved ones, and are no step of undo.
    void keepPlaces(std::map<std::string, diagram::Point> places);
    // A line at the terminal's prompt; answered by printed(), then commandEnded().
    void command(const QString& line);
    void interruptCommand(); // It ends a command that follows the film.
    // shellShown() tells the screen of a shell whenever it changes, until the shell is closed.
    void openShell(const ShellWish& wish);
    void typeInShell(const QString& id, const QByteArray& keys);
    void resizeShell(const QString& id, int columns);
    void closeShell(const QString& id);
    // filesRead() answers, and again whenever they change.
    void lookAtFiles(const views::FilesWish& wish);
    // The run begins anew at the displayed moment, with kubelet.readsCommands on or off.
    void setReadsCommands(bool reads);
    // Lets kubectl and other clients in; answered by serverOpened() or serverClosed().
    void openServer();
    void closeServer();
    // browserPortOpened() answers, also when the port is open already.
    void openBrowserPort(const BrowserWish& wish);
    void closeBrowserPort(const BrowserWish& wish);
    void undo();
    void redo();
    void undoTo(std::size_t done); // until that many entries of Moment::edits are done
    void switchTo(std::uint32_t branch);
    void renameBranch(std::uint32_t branch, const QString& name);
    void removeBranch(std::uint32_t branch);
    void compareWith(std::uint32_t branch); // beside the shown one; see Moment::comparison
    void stopComparing();
    void play();
    void pause();
    void togglePlay();
    void setSpeed(diagram::Pacing pacing, double rate);
    // The next speed above or below; each call counts, also while a picture is late.
    void changeSpeed(bool faster);
    void stepForward();
    void stepBack();
    void stepEvent();
    void stepEventBack();
    void runUntil(const Goal& goal);
    void cancelRun();
    void scrub(double movie); // the latest wish wins
    void seek(sim::Time to);
    // The person's language is another one: what the session says is said anew.
    void languageChanged();
    // Calls `then` on the window's thread when no command is left: also none that the window gives
    // in answer to an earlier one.
    void whenIdle(std::function<void()> then);
    // What is to be known about a part; answered by inspected(), again whenever it changes.
    void inspect(const views::Part& part);
    // What the drop of a workload would bring at the displayed moment; answered by judged().
    void judgeNewPod(views::NewObject item);
    // What restoring the snapshot would cost at the displayed moment; answered by restoreJudged().
    void judgeRestore(std::uint32_t snapshot);
    // What would become of these files, applied at the displayed moment; answered by reviewed().
    void review(const QStringList& files);
    // Who may talk to whom at the displayed moment; answered by talkKnown().
    void askWhoTalks();
    // The desk of what-ifs hears this on the session's thread. Moment::whatIf tells what it knows.
    void whatIf(std::function<void(WhatIfDesk&)> wish);
    // What leaves as a picture, of the displayed moment; answered by pictureReady().
    void askPicture();
    // A snapshot of the shelf as a file; and a file's comes to the shelf, at the displayed moment.
    // One of another etcd cluster is answered by snapshotForeign() unless `anyCluster`.
    void saveSnapshot(std::uint32_t number, const QString& path);
    void loadSnapshot(const QString& path, bool anyCluster = false);

Q_SIGNALS:
    void changed();                                   // latest() is another one
    void opened(const QString& path, bool recovered); // "" = no file
    void openedWhileBuilding(); // It follows opened() when the document ends with an edit.
    void openFailed(const QString& path, const QString& why);
    void opening(const QString& path, double part, const QString& length); // part: 0 to 1
    void openCancelled();
    void saved(const QString& path);
    void handedIn(const QString& path);
    void manifestsSaved(const QString& path);
    void editAnswered(const maqueta::views::EditAnswer& answer);
    void saveFailed(const QString& path, const QString& why);
    void changedOnDisk(const QString& path); // by somebody else, since it was read or written here
    void readOnly(const QString& path);
    void refused(const QString& why);
    void told(const QString& what);
    void printed(const QString& text);
    void commandEnded();
    void lineWanted(const QString& sign); // A shell in a container gets the next command line.
    void shellShown(const maqueta::app::ShellScreen& screen);
    void filesRead(const maqueta::views::FileFacts& facts);
    void serverOpened(const QString& kubeconfig);
    void serverClosed(const QString& why); // "" = as it was asked
    void browserPortOpened(const maqueta::app::BrowserWish& wish, int port);
    void inspected(const maqueta::app::Inspection& inspection);
    void judged(const maqueta::views::NewPods& pods);
    void snapshotForeign(const QString& path, const QString& why);
    void reviewed(const QStringList& files,
                  const std::shared_ptr<const maqueta::manifest::Review>& review);
    void talkKnown(const std::shared_ptr<const maqueta::cluster::WhoTalks>& rules);
    void pictureReady(const std::shared_ptr<const maqueta::views::ExportSource>& source);
    // The copy is worth seeing from `begin` to its cursor.
    void failedCopyReady(const std::shared_ptr<const maqueta::document::Document>& copy,
                         maqueta::sim::Time begin, const QString& says);
    void restoreJudged(std::uint32_t snapshot, const maqueta::cluster::RestoreCost& cost);

private:
    friend class Recorder; // It reads the run for a teacher who records.
    using Command = std::function<void()>;
    void post(Command command);
    void awaitIdle(std::function<void()> then, std::optional<std::uint64_t> lastRound);
    void run();
    Activity activity() const;
    // After an exception the film pauses and the person is told. The cluster stays.
    void guarded(const Command& command);
    void tick(double ms);
    void answer(const Reply& answer);
    void publish();
    void inspectAgain();
    void tellScreens();
    void tellFiles();
    void attendBrowser();
    bool browserWaits() const;
    void showAtOnce(); // It publishes the frame and the inspection without waiting for a tick.
    void tellEditAnswers(bool giveUp = false);
    void openPrepared(std::vector<base::Json> objects, const QString& title);
    void take(std::unique_ptr<Player> player);
    void showLesson(const lessons::Lesson& lesson);
    Resumed read(const QString& path); // Without a player, a signal tells why.
    void tellResumed(const Resumed& resumed);
    // Returns what tells opening() of long work, and ends it when the person cancels.
    Opening openingOf(const QString& name, const QString& length);
    base::Status writeCopy();
    void dropCopy();
    void tellRefusedActs();
    void tellReplacedPods();
    // Returns what the person saw. It returns nothing while the cluster comes up, and while an edit
    // is about to move the film on.
    std::optional<Displayed> displayed() const;

    mutable std::mutex mutex_;
    std::condition_variable wake_;
    std::deque<Command> commands_;         // under mutex_
    std::optional<double> scrub_;          // under mutex_
    std::shared_ptr<const Moment> latest_; // under mutex_
    std::atomic<bool> newerWish_ = false;
    std::atomic<bool> openingCancelled_ = false;
    std::atomic<bool> announced_ = false;
    std::atomic<int> editsToShow_ = 0;
    std::atomic<std::uint64_t> posted_ = 0; // commands so far
    FramePacer pacer_{[this] { post([] {}); }};
    bool quit_ = false; // under mutex_

    // Used by the thread alone.
    std::unique_ptr<Player> player_;
    views::Part inspected_;
    Inspection lastInspection_;
    ReasonsDesk reasons_;
    int sinceInspection_ = 0;
    bool dirty_ = false;
    bool building_ = false;
    std::size_t memoryBudget_ = history::HistoryOptions{}.memoryBudget;
    cluster::PictureScope scope_;
    QString copy_;                // see keepCopyAt()
    std::uint64_t autosaved_ = 0; // Player::changes() of the last copy
    SeenFile file_;               // the document's
    // The person was told of this many of History::refusedActs().
    std::size_t toldRefused_ = 0;
    std::size_t toldReplaced_ = 0; // how many replaced pods the person was told of

    std::unique_ptr<EmbeddedServer> server_;  // for clients; null = closed
    std::unique_ptr<kubectl::Prompt> prompt_; // It reads the history of player_.
    std::shared_ptr<WhatIfDesk> whatIfs_;     // It works on player_, and goes with it.
    std::unique_ptr<ContainerDesk> containers_;
    std::map<QString, std::unique_ptr<BrowserPort>> browserPorts_;

    std::thread thread_;
    std::jthread reading_; // manifests to be reviewed
};

} // namespace maqueta::app
