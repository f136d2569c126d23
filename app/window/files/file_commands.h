// The File menu, what the command line or a drop names, and the window's title.
#pragma once

#include "app/window/feature.h"

#include "app/input/input_options.h"
#include "app/session/jobs.h"

#include <QLabel>

namespace maqueta::app {

class ClusterOpener;
class ObjectActs;

class FileCommands final : public Feature {
    Q_OBJECT

public:
    FileCommands(Workspace& workspace, ObjectActs& objects);

    // For the manifests that the command line names.
    void setStartOptions(InputOptions options) { startOptions_ = std::move(options); }

    std::vector<Action> actions() override;
    bool use(const Drop& drop) override;
    void setMoment(const Moment& moment) override;
    void retranslate() override { showTitle(); }

private:
    std::vector<Action> newActions();
    void fillRecentFiles(QMenu& menu);
    void showOpened();
    void fillVersions(QMenu& menu);
    void openNew(const ReadyMadeCluster& made);
    void openOthers(const QStringList& paths, bool ask);
    void openManifests(const QStringList& paths, bool ask);
    void showWhereRecorded(const Moment& moment);
    void showTitle();

    ObjectActs& objects_;
    ClusterOpener* clusters_;
    InputOptions startOptions_;
    QLabel* copy_;
    QString lessonTitle_;
    const document::Origin* origin_ = nullptr; // Only compared.
    bool changed_ = false;
    bool wasRecorded_ = false;  // the moment before lay in a part that another version ran
    bool saidRecorded_ = false; // that the beginning of this document is a recording
    Jobs jobs_;
};

} // namespace maqueta::app
