#include "app/session/lesson_catalog.h"

#include <QFile>

namespace maqueta::app {

QStringList welcomeLessons() {
    return {QStringLiteral("scheduling"),        QStringLiteral("node-failure"),
            QStringLiteral("leader-election"),   QStringLiteral("rolling-update"),
            QStringLiteral("network-partition"), QStringLiteral("snapshot-recovery")};
}

QStringList nodeLessons() {
    return {QStringLiteral("node-return"), QStringLiteral("node-drain")};
}

QStringList workloadLessons() {
    return {QStringLiteral("stateful-set"),
            QStringLiteral("stateful-node-failure"),
            QStringLiteral("job-retries"),
            QStringLiteral("autoscaler"),
            QStringLiteral("request"),
            QStringLiteral("service-without-pods"),
            QStringLiteral("policy-forgets-dns"),
            QStringLiteral("visitors"),
            QStringLiteral("probes-and-zones"),
            QStringLiteral("update-under-load")};
}

base::Result<lessons::Lesson> loadLesson(const QString& id) {
    QFile file(QStringLiteral(":/lessons/%1.json").arg(id));
    if (!file.open(QIODevice::ReadOnly))
        return base::Error{.message = "there is no lesson called " + id.toStdString()};
    return lessons::readLesson(file.readAll().toStdString(), id.toStdString() + ".json");
}

} // namespace maqueta::app
