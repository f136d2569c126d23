// It finds out what the files and folders are that a person opens or drops on the window.
#pragma once

#include "app/session/jobs.h"

#include <QStringList>
#include <QTimer>

class QWidget;

namespace maqueta::app {

// It looks at the ending, and into a file that has another.
bool isLessonFile(const QString& path);

// Hand-ins are among these paths, or in a folder that is.
bool holdHandIns(const QStringList& paths);

class PathSorter final : public QObject {
    Q_OBJECT

public:
    // It takes files that are dropped on the window, unless a view has its own use for them, and
    // those that macOS hands over after a double click or a drop on the Dock.
    explicit PathSorter(QWidget* window);

    // One of the signals follows: at once for one file, and later for several or for a folder.
    void open(const QStringList& paths);

Q_SIGNALS:
    void lesson(const QString& path);
    void course(const QString& folder);
    void handIns(const QStringList& paths);
    void others(const QStringList& paths); // They are documents, snapshots or manifests.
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
