// Copies real files into a shell's folder: reads them in the background, asks before it replaces
// one, and says what has arrived. One copy runs at a time, and the others wait.
#pragma once

#include "app/session/containers/container_service.h"
#include "app/session/jobs.h"
#include "app/window/containers/real_files.h"

#include <QWidget>

#include <deque>

namespace maqueta::app {

class FileCopier final : public QObject {
    Q_OBJECT

public:
    FileCopier(ContainerService& service, QWidget* page);

    void copy(const QString& shell, const QStringList& paths);

Q_SIGNALS:
    void told(const QString& text);

private:
    struct Copy {
        QString shell;
        RealFiles real;
        Existing existing = Existing::Ask;
    };

    void sendFirst();
    void takeResult(const QString& shell, const CopyResult& result);
    void askAbout(const QStringList& differing);
    QString summaryOf(const CopyResult& result) const;
    void finishFirst(const QString& text);

    ContainerService& service_;
    QWidget* page_;
    std::deque<Copy> copies_;
    Jobs jobs_{1};
};

} // namespace maqueta::app
