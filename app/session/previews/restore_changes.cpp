#include "app/session/previews/restore_changes.h"

#include "api/authentication/namespace_objects.h"
#include "api/codec/codec.h"
#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/kinds/volumes.h"
#include "api/system_objects.h"
#include "api/view/cluster_view.h"

#include <QCoreApplication>

#include <map>

namespace maqueta::app {
namespace {

struct ChangeText {
    Q_DECLARE_TR_FUNCTIONS(ChangeText)
};

using ObjectsByUid = std::map<std::string_view, const api::Object*>;

// Leaves out what has a controller or changes all the time.
ObjectsByUid notableObjectsIn(const store::Root& root) {
    ObjectsByUid objects;
    for (auto at = root.table.begin(); !at.atEnd(); ++at) {
        const auto& object = static_cast<const api::Object&>(*at.value().value);
        const bool isRoutine = object.kind == api::Kind::Lease || object.kind == api::Kind::Event;
        if (!isRoutine && !object.meta.name.empty() && !object.meta.controller())
            objects[object.meta.uid.view()] = &object;
    }
    return objects;
}

bool isUpkeep(const api::Object& object) {
    return api::isSystemObject(object) || api::authentication::isUntouched(object) ||
           object.kind == api::Kind::Endpoints ||
           object.meta.annotations.contains(api::names::provisionedBy);
}

// The cluster sets taints of its own, and gives each node its addresses.
base::Json wishOfNode(const api::Node& node, base::Json labels) {
    base::Json wish = base::Json::array({std::move(labels), node.unschedulable});
    for (const api::Taint& taint : *node.taints)
        if (!taint.key.view().starts_with("node.kubernetes.io/"))
            wish.push_back(taint.key + "=" + taint.value);
    return wish;
}

// What a person can have written. The question tells of replicas in words of their own.
base::Json wishOf(const api::Object& object) {
    base::Json json = api::encode(object, 0);
    json["metadata"] = json["metadata"].value("labels", base::Json());
    if (const auto* node = api::objectCast<api::Node>(&object))
        return wishOfNode(*node, json["metadata"]);

    json.erase("status");
    if (api::info(object.kind).hasPods() && json.contains("spec")) json["spec"].erase("replicas");
    if (object.kind == api::Kind::Pod) json["spec"].erase("nodeName");
    return json;
}

bool wasEdited(const api::Object& then, const api::Object& now) {
    return then.digest() != now.digest() && wishOf(then) != wishOf(now);
}

QString nameOfObject(const api::Object& object) {
    return QString::fromStdString(std::string(api::kindNameOf(object)) + ' ' +
                                  object.meta.name.str());
}

// Adds the objects of `root` that `others` lacks to `names`, or to `upkeep`. A Node counts as
// upkeep, because its kubelet registers it.
void addMissing(const store::Root& root, const ObjectsByUid& others, QStringList& names,
                QStringList& upkeep) {
    const api::ClusterView view(root);
    std::map<std::string, int> pods;
    for (const api::Pod* pod : view.all<api::Pod>())
        if (pod->meta.controller()) ++pods[view.workloadOf(*pod).text()];

    for (const auto& [uid, object] : notableObjectsIn(root)) {
        if (others.contains(uid)) continue;
        QString name = nameOfObject(*object);
        const int own = pods[api::idOf(*object).text()];
        if (own == 1) name = ChangeText::tr("%1 and its pod").arg(name);
        if (own > 1) name = ChangeText::tr("%1 and its %2 pods").arg(name).arg(own);
        (isUpkeep(*object) || object->kind == api::Kind::Node ? upkeep : names) << name;
    }
}

} // namespace

RestoreChanges changesBetween(const store::Root& snapshot, const store::Root& present) {
    const ObjectsByUid then = notableObjectsIn(snapshot), now = notableObjectsIn(present);
    RestoreChanges out;
    addMissing(snapshot, now, out.returning, out.upkeep);
    addMissing(present, then, out.lost, out.upkeep);

    for (const auto& [uid, object] : then) {
        const auto twin = now.find(uid);
        if (twin == now.end() || !wasEdited(*object, *twin->second)) continue;

        const api::ObjectId id = api::idOf(*object);
        if (isUpkeep(*twin->second))
            out.upkeep << nameOfObject(*object);
        else
            out.edited << views::objectPart(id.kind, id.ns, id.name);
    }
    return out;
}

QString shortList(QStringList names) {
    constexpr qsizetype mostNamed = 5;
    names.sort();
    if (names.size() > mostNamed)
        return ChangeText::tr("%1, and %2 more")
            .arg(names.mid(0, mostNamed).join(", "), QString::number(names.size() - mostNamed));
    if (names.size() < 2) return names.value(0);

    const QString last = names.takeLast();
    return ChangeText::tr("%1 and %2").arg(names.join(", "), last);
}

} // namespace maqueta::app
