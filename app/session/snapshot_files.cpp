#include "app/session/snapshot_files.h"

#include "app/storage/snapshot_file.h"
#include "machines/etcd/snapshot_bytes.h"
#include "views/style/file_names.h"
#include "views/style/trace_words.h"

#include <QFileInfo>

namespace maqueta::app {

void saveSnapshot(Session& session, std::uint32_t number, const QString& path) {
    session.clusterThread().change([&session, number, path](const Player& player) {
        const auto& shelf = player.history().world().shelf();
        if (number == 0 || number > shelf.size())
            return Q_EMIT session.refused(
                Session::tr("Snapshot %1 does not exist at this moment.").arg(number));
        if (const auto done = saveSnapshotFile(shelf[number - 1], path.toStdString()); !done)
            return session.clusterThread().refuse(done.error());
        Q_EMIT session.told(
            Session::tr("Snapshot %1 is in %2.").arg(number).arg(views::shownPath(path)));
    });
}

void loadSnapshot(Session& session, const QString& path, QObject* context,
                  std::function<void(const QString&)> ifForeign) {
    struct Read {
        base::Result<std::string> bytes;
        base::Status own = {};
    };
    const std::string name = QFileInfo(path).fileName().toStdString();
    const bool anyCluster = !ifForeign;
    const auto read = [=](const Player& player) {
        Read out{readSnapshotFile(path.toStdString())};
        if (out.bytes && !anyCluster)
            if (const auto snapshot = cluster::unpackSnapshot(*out.bytes, name))
                out.own = player.history().world().accepts(*snapshot, name);
        return out;
    };
    session.ask(read, context, [=, &session](Read file) {
        if (!file.bytes) return Q_EMIT session.refused(views::errorText(file.bytes.error()));
        if (!file.own) return ifForeign(views::errorText(file.own.error()));
        session.act(cluster::LoadSnapshot{
            .file = name,
            .content = std::make_shared<const std::string>(*std::move(file.bytes)),
            .anyCluster = anyCluster});
    });
}

} // namespace maqueta::app
