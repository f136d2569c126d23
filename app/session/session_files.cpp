// Documents as files: opened, saved, and copied for the case that the program ends unexpectedly.
#include "app/platform/files.h"
#include "app/playback/lessons/open_lesson.h"
#include "app/playback/open_player.h"
#include "app/session/session.h"
#include "app/storage/document_file.h"
#include "app/storage/recovery_copy.h"
#include "cluster/defaults.h"
#include "document/picture_file.h"
#include "views/style/trace_words.h"

#include <QDeadlineTimer>
#include <QFile>

#include <filesystem>
#include <iterator>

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

Opening Session::openingOf(const QString& name, const QString& length) {
    {
        const std::lock_guard lock(mutex_);
        openingCancelled_ = quit_;
    }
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
    auto configuration = cluster::configured(document->settings.values);
    if (!configuration) {
        Q_EMIT openFailed(path, views::errorText(configuration.error()));
        return {};
    }
    skipStartOfImport(*document);
    const QString length = QString::fromStdString(sim::clockText(document->cursor, 0));
    Resumed resumed = resumedPlayer(*std::move(document), *configuration, openingOf(path, length));
    if (!resumed.player) Q_EMIT openCancelled();
    return resumed;
}

void Session::tellResumed(const Resumed& resumed) {
    if (resumed.whyPlain)
        Q_EMIT refused(tr("The document is open without its exercise: %1")
                           .arg(views::errorText(*resumed.whyPlain)));
    if (resumed.redone)
        Q_EMIT told(tr("Another version of Maqueta saved this work, so the acts of its last branch "
                       "were done again. Its file stays as it is."));
    if (!player_->lesson().exercise() && endsWithEdit(player_->history().journal()))
        Q_EMIT openedWhileBuilding();
}

void Session::open(const QString& path) {
    post([this, path] {
        SeenFile seen = SeenFile::at(path); // before it is read: a later change is noticed
        Resumed resumed = read(path);
        if (!resumed.player) return;
        take(std::move(resumed.player));
        player_->play();
        publish();
        // A picture and a hand-in stay as they are, and work that was done again lacks the file's
        // other branches. What is saved goes to a document of its own.
        const bool apart = isPictureFile(path.toStdString()) || resumed.sealed || resumed.redone;
        if (!apart) file_ = std::move(seen);
        Q_EMIT opened(apart ? QString() : path, false);
        tellResumed(resumed);
    });
}

void Session::openKept(const QString& path, const QString& before) {
    post([this, path, before] {
        Resumed resumed = read(path);
        if (!resumed.player) return;
        if (player_ && !before.isEmpty()) {
            const base::Status kept = platform::replaceFile(
                before.toStdString(), document::fileText(player_->document()));
            if (!kept) {
                Q_EMIT openFailed(path, views::errorText(kept.error()));
                return;
            }
        }
        take(std::move(resumed.player));
        player_->editor().setChanged();
        // It is one copy or the other's at every moment.
        if (!copy_.isEmpty()) {
            std::error_code failed;
            std::filesystem::rename(path.toStdString(), copy_.toStdString(), failed);
            if (!failed) autosaved_ = player_->editor().changes();
        }
        publish();
        Q_EMIT opened({}, true);
        tellResumed(resumed);
    });
}

void Session::save(const QString& path, const Saving& how) {
    post([this, path, how] {
        if (!player_) return;
        const std::string file = path.toStdString();
        const document::Document document = player_->documentToKeep();
        const auto checked = document::checkedFileText(document, file);
        if (!checked) {
            Q_EMIT saveFailed(path, views::errorText(checked.error()));
            return;
        }
        const std::string& text = *checked;
        if (!how.overOthers && file_.changed(path, text)) {
            Q_EMIT changedOnDisk(path);
            return;
        }
        if (!how.overReadOnly && platform::isReadOnly(file)) {
            Q_EMIT readOnly(path);
            return;
        }
        // A program that is killed between the two never leaves a copy that is older than the file.
        if (autosaved_ != 0 && autosaved_ != player_->editor().changes() && !writeCopy())
            dropCopy();
        const base::Status status =
            platform::replaceFile(file, text, {.evenReadOnly = how.overReadOnly});
        if (!status) {
            Q_EMIT saveFailed(path, views::errorText(status.error()));
            return;
        }
        dropCopy();
        file_ = SeenFile(path, text);
        player_->editor().saved();
        dirty_ = true;
        Q_EMIT saved(path);
        if (const auto warning = document::warningOfSave(document, file))
            Q_EMIT refused(views::errorText(*warning));
    });
}

// What a document did not get through with: a damaged act, or one that this version refuses.
void Session::tellRefusedActs() {
    const auto& all = player_->history().refusedActs();
    QString text = views::errorText(std::next(all.begin(), std::ptrdiff_t(toldRefused_))->second);
    if (all.size() > toldRefused_ + 1)
        text +=
            QStringLiteral(" · ") + tr("and %n more", nullptr, int(all.size() - toldRefused_ - 1));
    toldRefused_ = all.size();
    Q_EMIT refused(text);
}

// Of a document that another version of the model made.
void Session::tellReplacedPods() {
    toldReplaced_ = player_->history().replacedPods();
    Q_EMIT told(tr("Pods that acts of this document name are called otherwise in this run: %1. "
                   "Another one of the same workload was taken each time.")
                    .arg(toldReplaced_));
}

void Session::keepCopyAt(const QString& path) {
    post([this, path] { copy_ = path; });
}

void Session::autosave() {
    post([this] {
        if (!player_ || !player_->editor().changed() || player_->editor().changes() == autosaved_)
            return;
        // A copy that cannot be written is no reason to disturb; the person's own file is
        // untouched.
        static_cast<void>(writeCopy());
    });
}

base::Status Session::writeCopy() {
    if (copy_.isEmpty()) return {};
    const std::uint64_t changes = player_->editor().changes();
    const base::Status status = writeRecoveryCopy(copy_.toStdString(), player_->document());
    if (status) autosaved_ = changes;
    return status;
}

void Session::dropCopy() {
    if (autosaved_ != 0) QFile::remove(copy_);
    autosaved_ = 0;
}

} // namespace maqueta::app
