// Takes snapshots, keeps them as files, loads them from files, and restores them.
#pragma once

#include "app/session/previews/restore_preview.h"
#include "app/window/actions/act_feature.h"
#include "machines/etcd/restore_cost.h"

namespace maqueta::app {

class SnapshotActs final : public ActFeature {
    Q_OBJECT

public:
    explicit SnapshotActs(Workspace& workspace);

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;
    bool use(const Drop& drop) override;

private:
    void fillRestores(QMenu& menu, QPoint at);
    // The snapshot with this number, or else the newest. Shows a refusal when there is none.
    std::optional<cluster::SnapshotPicture> snapshotOf(std::uint32_t number) const;
    void saveSnapshotAs(std::uint32_t number);
    void askSnapshotFile();
    void load(const QString& path);
    // Says why the file was not loaded, and loads it when the person wants it all the same.
    void askForeignSnapshot(const QString& path, const QString& why);
    // Says what the restore would cost, and does it when the person still wants it.
    void askRestore(std::uint32_t snapshot, QPoint at);
    void showRestore(std::uint32_t snapshot, const RestorePreview& preview, QPoint at);
};

} // namespace maqueta::app
