// Opens and saves documents for the window, and brings work back after a crash. Knows which file is
// open, and asks before anything is lost.
#pragma once

#include "app/session/session.h"
#include "app/window/files/autosave.h"
#include "app/window/files/manifest_saver.h"
#include "app/window/files/recovery_bar.h"
#include "app/window/files/typed_input.h"
#include "app/window/preferences/preferences.h"
#include "app/window/workspace.h"

#include <QFileInfo>
#include <QProgressDialog>
#include <QTimer>

#include <functional>

namespace maqueta::app {

class DocumentFiles : public QObject {
    Q_OBJECT

public:
    // `bar` offers the work of runs that ended unexpectedly.
    DocumentFiles(const Workspace& workspace, RecoveryBar* bar);

    const QString& path() const { return path_; } // of the document; empty = it has no file yet
    QString ownFolder() const { return path_.isEmpty() ? QString() : QFileInfo(path_).path(); }
    // The title of a run that is somebody else's, until another cluster opens. Usually empty.
    const QString& runTitle() const { return runTitle_; }
    void setRunTitle(const QString& title);
    // The document has changes that no file has.
    void setChanged(bool changed) { changed_ = changed; }
    // The question before leaving adds this, to say what would be lost.
    void setLoss(const QString& loss) { loss_ = loss; }

    void chooseAndOpen();
    // Shows the reason. At start-up the default cluster opens instead.
    void refuseOpening(const QString& why);
    void tellCancelled();
    // The cluster that is open was read from these files, so nothing may replace them.
    void setDumpFiles(std::vector<std::string> files) { dumpFiles_ = std::move(files); }
    void saveAs();
    // Saves to the opened manifests, while the work has no simulation file and needs none.
    void save();
    void saveSimulation();
    void saveToOpenedFiles();
    void saveAsManifests();
    ManifestSaver& manifests() { return manifests_; }
    TypedInput& typed() { return typed_; }
    // Asks about changes that are not saved. Returns whether the document may be left now. When the
    // person chose to save first, it returns false and calls `onceSaved` after that.
    bool mayLeave(std::function<void()> onceSaved);
    // Calls `then` when the document may be left: now, after it was saved, or never.
    void leave(const std::function<void()>& then);

    // For a moment whose run begins at a saved state.
    static QString whyRunBeginsLater(const Moment& moment);

Q_SIGNALS:
    void opened();         // another cluster is shown
    void pathChanged();    // also when the list of recent files has changed
    void documentNeeded(); // The document is about to be saved or closed.

private:
    void connectOpening();
    void connectSaving();
    // Applies what is typed and not yet entered. Returns whether that has changed the document.
    bool takeInput();
    bool hasCorrections() const;
    void saveTo(const QString& path);
    QString folder() const;
    bool refusesToReplace(const QString& path);
    void showOpening(const QString& path, double part, const QString& length);
    void endOpening();
    void showKeptWork();
    void bringBack(const QString& copy);
    void askAboutOthers(const QString& path);
    void askAboutReadOnly(const QString& path);

    const Workspace& workspace_;
    Session& session_ = *workspace_.session;
    Preferences& preferences_ = *workspace_.preferences;
    RecoveryBar* bar_;
    QWidget* window_;
    Autosave autosave_{preferences_.folder()};
    ManifestSaver manifests_{session_, window_};
    TypedInput typed_{session_};
    QTimer autosaveTimer_;
    QProgressDialog* opening_ = nullptr; // while a long run is replayed
    QString path_;
    QString runTitle_;
    QString loss_;
    std::vector<std::string> dumpFiles_;
    bool changed_ = false;
    bool broughtBack_ = false; // what is open was kept by another run, and is not saved since
    std::function<void()> onceSaved_; // waits for the save to end
    std::function<void()> onceBroughtBack_;
};

} // namespace maqueta::app
