// Classifies the files and folders that the user opens or drops on the window. The first match
// wins:
//
// A .maqueta-lesson, or JSON with `stage` and without `kind`, is a lesson. A zip with a submission
// is results. Any other single file is a document, a snapshot or manifests. Several paths with a
// submission among them are results. Several lesson files are the course of their folder.
//
// A folder with Chart.yaml or a kustomization is manifests. One with several lesson files, and
// fewer documents than that at its top, is a course. One with two submissions, or with one and no
// manifest, is results. One with a lesson file is a course. Any other is manifests.
#pragma once

#include "app/session/jobs.h"

#include <QStringList>
#include <QTimer>

class QMimeData;
class QWidget;

namespace maqueta::app {

QStringList localPathsOf(const QMimeData& data);

// Checks the extension, and the contents of a file with another extension.
bool isLessonFile(const QString& path);

// Whether the paths, or folders among them, contain submissions.
bool holdHandIns(const QStringList& paths);

class PathSorter final : public QObject {
    Q_OBJECT

public:
    // Takes files that are dropped on the window, unless a view has its own use for them, and those
    // that macOS hands over after a double click or a drop on the Dock.
    explicit PathSorter(QWidget* window);
    // That widget gets every drop on itself, also of folders and of several files.
    static void leaveDropsTo(QWidget& widget);

    // One of the signals follows: at once for one file, and later for several, a zip or a folder.
    void open(const QStringList& paths);

Q_SIGNALS:
    void lesson(const QString& path);
    void course(const QString& folder);
    void handIns(const QStringList& paths);
    void others(const QStringList& paths); // Documents, snapshots or manifests.
    void failed(const maqueta::base::Error& error);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QWidget* window_;
    bool takesDrag_ = false;
    QStringList handedOver_;
    QTimer afterHandOver_;
    Jobs jobs_;
};

} // namespace maqueta::app
