#include "app/session/lesson_catalog.h"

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

} // namespace maqueta::app
