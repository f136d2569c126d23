#include "app/session/session.h"

#include "app/course/lesson_file.h"
#include "app/platform/files.h"
#include "app/playback/lessons/open_lesson.h"
#include "app/playback/open_player.h"
#include "app/session/ready_made_clusters.h"
#include "app/storage/document_file.h"
#include "app/storage/recovery_copy.h"
#include "document/manifests.h"
#include "document/picture_file.h"
#include "document/saved_states.h"
#include "machines/options.h"
#include "views/canvas/words.h"
#include "views/lessons/lesson_words.h"
#include "views/style/trace_words.h"

#include <QDeadlineTimer>
#include <QFile>
#include <QScopeGuard>

#include <filesystem>

namespace maqueta::app {
namespace {

constexpr std::chrono::milliseconds openingUntold{700}; // most documents are open by then
constexpr std::chrono::milliseconds openingToldEvery{100};

// Visitors who came after it belong to the building.
bool endsWithEdit(const history::Journal& journal) {
    bool edit = false;
    for (const history::Act* act : journal.path())
        if (!std::holds_alternative<cluster::SetVisitors>(act->what))
            edit = std::holds_alternative<cluster::EditObjects>(act->what);
    return edit;
}

} // namespace

Session::Session(QObject* parent) : QObject(parent) {}

Session::~Session() {
    closing_ = true;
    cancelOpening();
}

// --- opening

std::unique_ptr<Player> Session::take(std::unique_ptr<Player> player) {
    files_.dropCopy(); // of what was left
    files_.seen = {};
    player->branches().setMemoryBudget(memoryBudget_);
    player->moments().setScope(scope_);
    if (storeQuery_) storeQuery_->revealsSecret = false;
    player->moments().setStoreQuery(storeQuery_);
    player->setBuilding(building_);
    return thread_.take(std::move(player));
}

void Session::show(std::unique_ptr<Player> player) {
    take(std::move(player));
    thread_.publish();
    Q_EMIT opened({}, false);
}

void Session::openDefault() {
    openReadyMade(readyMadeClusters().front());
}

void Session::openEmpty() {
    openMachines(cluster::defaultTopology());
}

void Session::openMachines(const cluster::Topology& topology) {
    openReadyMade({.topology = topology});
}

void Session::openNew(const cluster::Topology& topology) {
    openReadyMade({.topology = topology, .fromPowerOn = true});
}

void Session::openReadyMade(const ReadyMadeCluster& made) {
    thread_.post([this, made, withVisitors = invitesVisitors_] {
        std::unique_ptr<Player> player = playerOf(made, newVersion_, withVisitors);
        player->play();
        show(std::move(player));
    });
}

void Session::openLesson(const QString& name) {
    thread_.post([this, name] {
        auto lesson = loadLesson(name.toStdString());
        if (lesson)
            showLesson(*lesson);
        else
            thread_.refuse(lesson.error());
    });
}

void Session::openLesson(lessons::Lesson lesson) {
    thread_.post([this, lesson = std::move(lesson)] { showLesson(lesson); });
}

void Session::showLesson(const lessons::Lesson& lesson) {
    const QString title = views::inLanguage(lesson.title);
    auto player = lessonPlayer(lesson, openingOf(title, {}));
    if (!player) return Q_EMIT openFailed(title, views::errorText(player.error()));
    if (!*player) return Q_EMIT openCancelled();
    show(*std::move(player));
}

void Session::openRun(document::Document document, sim::Time begin) {
    skipStartOfImport(document);
    thread_.post([this, begin, document = std::move(document)] {
        const auto configuration = document.settings.configuration();
        if (!configuration) return thread_.refuse(configuration.error());
        const Opening how = openingOf(tr("the run"), {});
        auto player =
            std::make_unique<Player>(document, *configuration, std::nullopt, how.progress, begin);
        if (*how.stop) return Q_EMIT openCancelled();
        show(std::move(player));
    });
}

Opening Session::openingOf(const QString& name, const QString& length) {
    openingCancelled_ = false;
    if (closing_) cancelOpening();
    auto progress = [this, name, length, quiet = QDeadlineTimer(openingUntold)](
                        sim::Duration done, sim::Duration all) mutable {
        if (quiet.hasExpired()) {
            Q_EMIT opening(name, done.seconds() / all.seconds(), length);
            quiet.setRemainingTime(openingToldEvery);
        }
        return !openingCancelled_;
    };
    return {progress, &openingCancelled_};
}

Resumed Session::read(const QString& path) {
    auto document = loadDocument(path.toStdString());
    if (!document) {
        Q_EMIT openFailed(path, views::errorText(document.error()));
        return {};
    }
    auto configuration = document->settings.configuration();
    if (!configuration) {
        Q_EMIT openFailed(path, views::errorText(configuration.error()));
        return {};
    }
    skipStartOfImport(*document);
    const QString length = views::clockLabel(document->cursor);
    Resumed resumed = resumedPlayer(*std::move(document), *configuration, openingOf(path, length));
    if (!resumed.player) Q_EMIT openCancelled();
    return resumed;
}

void Session::tellResumed(const Resumed& resumed) {
    if (resumed.whyPlain)
        Q_EMIT refused(tr("The file is open without its exercise: %1")
                           .arg(views::errorText(*resumed.whyPlain)));
    if (resumed.redone)
        Q_EMIT told(tr("Another version of Maqueta saved this work, so the actions of its last "
                       "branch were done again. Its file stays as it is."));
    if (!thread_.player()->lesson().exercise() &&
        (endsWithEdit(thread_.player()->history().journal()) ||
         !thread_.player()->document().figure.empty()))
        Q_EMIT openedWhileBuilding();
}

void Session::open(const QString& path) {
    thread_.post([this, path] {
        SeenFile seen = SeenFile::at(path); // before it is read: a later change is noticed
        Resumed resumed = read(path);
        if (!resumed.player) return;
        take(std::move(resumed.player));
        thread_.player()->play();
        thread_.publish();
        // A picture and a hand-in stay as they are, and work that was done again lacks the file's
        // other branches. What is saved goes to a document of its own.
        const bool apart = isPictureFile(path.toStdString()) || resumed.sealed || resumed.redone;
        if (!apart) files_.seen = std::move(seen);
        Q_EMIT opened(apart ? QString() : path, false);
        tellResumed(resumed);
    });
}

void Session::openKept(const QString& path, const QString& before) {
    thread_.post([this, path, before] {
        Resumed resumed = read(path);
        if (!resumed.player) return;
        if (thread_.player() && !before.isEmpty()) {
            const base::Status kept = platform::replaceFile(
                before.toStdString(), document::fileText(thread_.player()->document()));
            if (!kept) {
                Q_EMIT openFailed(path, views::errorText(kept.error()));
                return;
            }
        }
        take(std::move(resumed.player));
        thread_.player()->editor().setChanged();
        // It is one copy or the other's at every moment.
        if (!files_.copy.isEmpty()) {
            std::error_code failed;
            std::filesystem::rename(path.toStdString(), files_.copy.toStdString(), failed);
            if (!failed) files_.autosaved = thread_.player()->editor().changes();
        }
        thread_.publish();
        Q_EMIT opened({}, true);
        tellResumed(resumed);
    });
}

// --- saving

void Session::save(const QString& path, const Saving& how) {
    thread_.change([this, path, how](Player& player) {
        const std::string file = path.toStdString();
        const document::Document document = player.documentToKeep();
        const auto checked = document::checkedFileText(document, file);
        if (!checked) return Q_EMIT saveFailed(path, views::errorText(checked.error()));
        const std::string& text = *checked;
        if (!how.overOthers && files_.seen.changed(path, text)) return Q_EMIT changedOnDisk(path);
        if (!how.overReadOnly && platform::isReadOnly(file)) return Q_EMIT readOnly(path);
        // A program that is killed between the two never leaves a copy that is older than the file.
        if (files_.autosaved != 0 && files_.autosaved != player.editor().changes() &&
            !files_.writeCopy(player))
            files_.dropCopy();
        const base::Status status =
            platform::replaceFile(file, text, {.evenReadOnly = how.overReadOnly});
        if (!status) return Q_EMIT saveFailed(path, views::errorText(status.error()));
        files_.dropCopy();
        files_.seen = SeenFile(path, text);
        player.editor().saved();
        Q_EMIT saved(path);
        if (const auto warning = document::warningOfSave(document, file)) thread_.refuse(*warning);
    });
}

void Session::handIn(const QString& path, const QString& name) {
    thread_.change([this, path, name](Player& player) {
        if (!player.lesson().exercise()) return;
        player.lesson().setStudent(name.toStdString());
        document::Document work = player.documentToKeep();
        lessons::seal(work);
        const std::string file = path.toStdString();
        const auto text = document::checkedFileText(work, file);
        const base::Status written = text ? platform::replaceFile(file, *text) : text.error();
        if (!written) return Q_EMIT saveFailed(path, views::errorText(written.error()));
        files_.dropCopy();
        player.editor().saved();
        Q_EMIT handedIn(path);
    });
}

void Session::saveManifests(const QString& path) {
    thread_.change([this, path](Player& player) {
        const manifest::ClusterYaml yaml = document::manifestsOf(player.history());
        if (yaml.text.empty())
            return Q_EMIT saveFailed(path,
                                     tr("Nothing is deployed, so there are no manifests to save."));
        if (const base::Status status = platform::replaceFile(path.toStdString(), yaml.text);
            !status)
            return Q_EMIT saveFailed(path, views::errorText(status.error()));
        Q_EMIT manifestsSaved(path);
        QStringList leftOut;
        for (const std::string& object : yaml.leftOut) leftOut << QString::fromStdString(object);
        if (!leftOut.isEmpty())
            Q_EMIT refused(tr("These are left out, because a picture did not hold their values: %1")
                               .arg(leftOut.join(", ")));
    });
}

void Session::keepCopyAt(const QString& path) {
    thread_.post([this, path] { files_.copy = path; });
}

void Session::autosave() {
    thread_.post([this] {
        Player* player = thread_.player();
        if (!player || !player->editor().changed() ||
            player->editor().changes() == files_.autosaved)
            return;
        // A copy that cannot be written is no reason to disturb; the person's own file is
        // untouched.
        static_cast<void>(files_.writeCopy(*player));
    });
}

base::Status Session::Files::writeCopy(Player& player) {
    if (copy.isEmpty()) return {};
    const std::uint64_t changes = player.editor().changes();
    const base::Status status = writeRecoveryCopy(copy.toStdString(), player.document());
    if (status) autosaved = changes;
    return status;
}

void Session::Files::dropCopy() {
    if (autosaved != 0) QFile::remove(copy);
    autosaved = 0;
}

// --- settings, which also hold for what is opened later

void Session::setMemoryBudget(std::size_t bytes) {
    thread_.post([this, bytes] { memoryBudget_ = bytes; });
    change(&Branches::setMemoryBudget, bytes);
}

void Session::setScope(const cluster::PictureScope& scope) {
    thread_.post([this, scope] { scope_ = scope; });
    change(&MomentMaker::setScope, scope);
}

void Session::setStoreQuery(const std::optional<cluster::StoreQuery>& query) {
    thread_.post([this, query] { storeQuery_ = query; });
    change(&MomentMaker::setStoreQuery, query);
}

void Session::setBuilding(bool building) {
    thread_.post([this, building] {
        if (std::exchange(building_, building) == building || !thread_.player()) return;
        thread_.player()->setBuilding(building);
        thread_.markDirty();
    });
}

void Session::languageChanged() {
    thread_.change([this](Player&) { thread_.languageChanged(); });
}

// --- acts and time

std::optional<Displayed> Session::displayed() const {
    if (editsToShow_ > 0) return std::nullopt;
    const auto moment = latest();
    if (!moment) return std::nullopt;
    return Displayed{moment->frame.movieMs, moment->frame.picture->now};
}

void Session::actTogether(std::vector<cluster::Intervention> acts) {
    thread_.change([this, acts = std::move(acts), at = displayed()](Player& player) mutable {
        thread_.tell(
            player.actions().actTogether(std::move(acts), at.value_or(player.displayed())));
    });
}

void Session::edit(cluster::EditObjects what, bool isBuiltIn) {
    ++editsToShow_;
    thread_.post([this, what = std::move(what), isBuiltIn]() mutable {
        const auto shown = qScopeGuard([this] { --editsToShow_; });
        if (!thread_.player()) return Q_EMIT editAnswered({.message = tr("No cluster is open.")});
        thread_.tell(thread_.player()->actions().edit(std::move(what), isBuiltIn));
        thread_.tellEditAnswers();
    });
}

void Session::undo() {
    thread_.change([this](Player& player) {
        thread_.tell(player.actions().undo());
        thread_.showAtOnce();
    });
}

void Session::redo() {
    thread_.change([this](Player& player) {
        thread_.tell(player.actions().redo());
        thread_.showAtOnce();
    });
}

void Session::undoTo(std::size_t done) {
    thread_.change([this, done](Player& player) {
        thread_.tell(player.actions().undoTo(done));
        thread_.showAtOnce();
    });
}

void Session::togglePlay() {
    const auto moment = latest();
    if (moment && moment->playing)
        pause();
    else
        play();
}

} // namespace maqueta::app
