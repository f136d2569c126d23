#include "app/session/previews/restore_preview.h"

#include "api/authentication/namespace_objects.h"
#include "api/view/cluster_view.h"
#include "cluster/world.h"

#include <QCoreApplication>

#include <map>

namespace maqueta::app {
namespace {

constexpr qsizetype mostNamed = 5;

struct RestoreText {
    Q_DECLARE_TR_FUNCTIONS(RestoreText)
};

using ObjectsByUid = std::map<std::string_view, const api::Object*>;

ObjectsByUid objectsIn(const store::Root& root) {
    ObjectsByUid objects;
    for (auto at = root.table.begin(); !at.atEnd(); ++at) {
        const auto& object = static_cast<const api::Object&>(*at.value().value);
        objects[object.meta.uid.view()] = &object;
    }
    return objects;
}

// The cluster makes the others by itself, and a kubelet registers its Node again.
bool isPeoples(const api::Object& object) {
    using enum api::Kind;
    return !object.meta.name.empty() && !object.meta.controller() &&
           !api::authentication::isUntouched(object) && object.kind != Lease &&
           object.kind != Event && object.kind != Node && object.kind != Endpoints;
}

// Kinds without a spec have no generation.
bool wasEdited(const api::Object& then, const api::Object& now) {
    return then.meta.generation != now.meta.generation ||
           (then.meta.generation == 0 && then.kind != api::Kind::Pod &&
            then.digest() != now.digest());
}

QString nameOfObject(const api::Object& object) {
    const std::string_view kind = api::info(object.kind).name;
    return QString::fromStdString(std::string(kind) + ' ' + object.meta.name.str()).trimmed();
}

// The objects of `root` that `others` lacks.
QStringList onlyIn(const store::Root& root, const ObjectsByUid& others) {
    const api::ClusterView view(root);
    std::map<std::string, int> pods;
    for (const api::Pod* pod : view.all<api::Pod>())
        if (pod->meta.controller() && !others.contains(pod->meta.uid.view()))
            ++pods[view.workloadOf(*pod).text()];
    QStringList names;
    for (const auto& [uid, object] : objectsIn(root)) {
        if (others.contains(uid) || !isPeoples(*object)) continue;
        const int own = pods[api::idOf(*object).text()];
        names << (own == 0 ? nameOfObject(*object)
                  : own == 1
                      ? RestoreText::tr("%1 and its pod").arg(nameOfObject(*object))
                      : RestoreText::tr("%1 and its %2 pods").arg(nameOfObject(*object)).arg(own));
    }
    return names;
}

QString shortList(QStringList names) {
    names.sort();
    const QString some = names.mid(0, mostNamed).join(", ");
    return names.size() <= mostNamed
               ? some
               : RestoreText::tr("%1, and %2 more").arg(some).arg(names.size() - mostNamed);
}

} // namespace

RestorePreview previewRestore(const cluster::World& world, std::uint32_t snapshot) {
    RestorePreview out{world.restoreCost(snapshot), {}};
    if (snapshot == 0 || snapshot > world.shelf().size()) return out;
    const store::Root present = world.storeRoot();
    const ObjectsByUid then = objectsIn(world.shelf()[snapshot - 1].content.root),
                       now = objectsIn(present);
    QStringList edited;
    for (const auto& [uid, object] : then)
        if (const auto twin = now.find(uid);
            twin != now.end() && isPeoples(*object) && wasEdited(*object, *twin->second))
            edited << nameOfObject(*object);
    const std::pair<QString, QStringList> lists[] = {
        {RestoreText::tr("Comes back: %1."), onlyIn(world.shelf()[snapshot - 1].content.root, now)},
        {RestoreText::tr("Is lost: %1."), onlyIn(present, then)},
        {RestoreText::tr("Loses its later changes: %1."), edited}};
    for (const auto& [pattern, names] : lists)
        if (!names.isEmpty()) out.sentences << pattern.arg(shortList(names));
    if (out.sentences.isEmpty())
        out.sentences << RestoreText::tr(
            "None of your objects was made, edited or deleted since this snapshot.");
    return out;
}

} // namespace maqueta::app
