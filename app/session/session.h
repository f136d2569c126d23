// The cluster on its own thread, and the window's only way to it.
//
// Everything a person does is put into a queue and carried out there; what there is to see comes
// back as moments, at most sixty a second. Signals are delivered on the thread that owns the
// session.
#pragma once

#include "api/version.h"
#include "app/session/cluster_thread.h"
#include "app/session/seen_file.h"
#include "picture/store/store_query.h"

#include <QPointer>
#include <atomic>

namespace maqueta::app {

struct ReadyMadeCluster;

struct Opening;
struct Resumed;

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
    std::shared_ptr<const Moment> latest() const { return thread_.latest(); }
    FramePacer& pacer() { return thread_.pacer(); }

    // Runs `work(player)` on the cluster's thread, and hands its result to `then` on this one,
    // unless `context` is gone. Nothing happens while no cluster is open.
    template <class Work, class Then>
    void ask(Work work, QObject* context, Then then) {
        thread_.post([this, work, then, context = QPointer(context)] {
            if (!thread_.player()) return;
            auto reply = [then, context, answer = work(*thread_.player())]() mutable {
                if (context) then(std::move(answer));
            };
            QMetaObject::invokeMethod(this, std::move(reply), Qt::QueuedConnection);
        });
    }
    // Calls a function of a part of the player on the cluster's thread, and shows the result. The
    // person is told its Reply, if it returns one: change(&Branches::remove, 2).
    template <class Part, class Result, class... Parameters>
    void change(Result (Part::*function)(Parameters...), std::decay_t<Parameters>... arguments) {
        thread_.change([=, this](Player& player) mutable {
            const auto call = [&] {
                return (player.part<Part>().*function)(std::move(arguments)...);
            };
            Reply reply;
            if constexpr (std::is_same_v<Result, Reply>)
                reply = call();
            else
                call();
            thread_.tell(reply);
        });
    }
    // Returns a slot that calls change() with the arguments of its signal.
    template <class Part, class Result, class... Parameters>
    auto slot(Result (Part::*function)(Parameters...)) {
        return [=, this](Parameters... arguments) { change(function, arguments...); };
    }
    // Returns what a feature keeps on the cluster's thread (session_service.h).
    template <class Service>
    Service& service() {
        return thread_.service<Service>();
    }
    ClusterThread& clusterThread() { return thread_; }
    // Calls `then` on the window's thread when no command is left: also none that the window gives
    // in answer to an earlier one.
    void whenIdle(std::function<void()> then) { thread_.whenIdle(std::move(then)); }

    // The default cluster, with a small shop running on it, at a calm moment.
    void openDefault();
    // It is the same cluster with nothing deployed.
    void openEmpty();
    void openMachines(const cluster::Topology& topology); // They run, and have no workload.
    // The cluster begins at power-on, and nothing is deployed.
    void openNew(const cluster::Topology& topology);
    void openReadyMade(const ReadyMadeCluster& made);
    // The clusters that the functions above make have this version of Kubernetes.
    api::Version newVersion() const { return newVersion_; }
    void setNewVersion(api::Version version) { newVersion_ = version; }
    void setInvitesVisitors(bool invites) { invitesVisitors_ = invites; } // To the shop.
    // Performs a built-in lesson or a file, and shows it from its beginning. It is answered as
    // open() is, with the title for a path and without a length.
    void openLesson(const QString& name);
    void openLesson(lessons::Lesson lesson);
    // Shows a run that has no file, paused at its cursor. Its timeline begins at `begin`.
    void openRun(document::Document document, sim::Time begin = {});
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
    // Writes the work under the student's name. It then counts as saved, but the file does not
    // become the document's. handedIn() or saveFailed() answers.
    void handIn(const QString& path, const QString& name);

    // For checkpoints and beats of what is open, now and later.
    void setMemoryBudget(std::size_t bytes);
    // Of the picture: which namespaces it has.
    void setScope(const cluster::PictureScope& scope);
    void setStoreQuery(const std::optional<cluster::StoreQuery>& query); // None closes the store.
    // While somebody builds an application, the film goes by the clock and is not told.
    void setBuilding(bool building);
    // The person's language is another one: what the session says is said anew.
    void languageChanged();

    // At the moment that is displayed.
    void act(cluster::Intervention what) { actTogether({std::move(what)}); }
    void actTogether(std::vector<cluster::Intervention> acts); // They are undone in one step.
    // Each edit gets one editAnswered(), in their order, after its frame and its inspection. One
    // that changes nothing, or that the API refuses for what it says, leaves no step to undo.
    void edit(cluster::EditObjects what, bool isBuiltIn = false); // See cluster::Intervention.
    void undo();
    void redo();
    void undoTo(std::size_t done); // until that many entries of Moment::edits are done

    void play() { change(&Playhead::play); }
    void pause() { change(&Playhead::pause); }
    void togglePlay();
    void setSpeed(diagram::Pacing pacing, double rate) {
        change(&Playhead::setSpeed, pacing, rate);
    }
    // The next speed above or below; each call counts, also while a picture is late.
    void changeSpeed(bool faster) { change(&Playhead::changeSpeed, faster); }
    void stepForward() { change(&Playhead::stepForward); }
    void stepBack() { change(&Playhead::stepBack); }
    void stepEvent() { change(&Playhead::stepEvent); }
    void stepEventBack() { change(&Playhead::stepEventBack); }
    void runUntil(const Goal& goal) { change(&Playhead::runUntil, goal); }
    void scrub(double movie) { thread_.scrub(movie); } // The latest call wins.
    void seek(sim::Time to) { change(&Playhead::seek, to); }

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

private:
    friend class Recorder; // It puts the document aside while a teacher tries a lesson.

    struct Files {
        SeenFile seen;               // the document's
        QString copy;                // see keepCopyAt()
        std::uint64_t autosaved = 0; // DocumentEditor::changes() of the last copy

        base::Status writeCopy(Player& player);
        void dropCopy();
    };

    std::unique_ptr<Player> take(std::unique_ptr<Player> player); // It returns the one before.
    void show(std::unique_ptr<Player> player);                    // It has no file.
    void showLesson(const lessons::Lesson& lesson);
    Resumed read(const QString& path); // Without a player, a signal tells why.
    void tellResumed(const Resumed& resumed);
    // Returns what tells opening() of long work, and ends it when the person cancels.
    Opening openingOf(const QString& name, const QString& length);
    // Returns what the person saw. It returns nothing while the cluster comes up, and while an edit
    // is about to move the film on.
    std::optional<Displayed> displayed() const;

    std::atomic<api::Version> newVersion_ = api::newestVersion;
    bool invitesVisitors_ = false;
    std::atomic<bool> openingCancelled_ = false;
    std::atomic<bool> closing_ = false;
    std::atomic<int> editsToShow_ = 0;

    // Used by the cluster's thread alone.
    bool building_ = false;
    std::size_t memoryBudget_ = history::HistoryOptions{}.memoryBudget;
    cluster::PictureScope scope_;
    std::optional<cluster::StoreQuery> storeQuery_;
    Files files_;

    ClusterThread thread_{*this}; // It ends before the other members go.
};

} // namespace maqueta::app
