#include "picture/record_picture.h"

#include "api/codec/codec.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "picture/picture.h"

namespace maqueta::cluster {
namespace {

base::Sentence summaryOfService(const ServicePicture& service) {
    if (service.ports.empty()) return base::verbatim(service.type);

    std::string ports = base::replaced(service.ports.front(), "/TCP", "");
    if (!service.nodePorts.empty() && service.nodePorts.front() > 0)
        ports += ':' + std::to_string(service.nodePorts.front());
    return {MAQUETA_TEXT("Reasons", "{type} {ports} · {n} {n|endpoint|endpoints}"),
            {{"type", service.type}, {"ports", ports}, {"n", std::to_string(service.ready)}}};
}

base::Sentence countOfKeys(const api::Object& object) {
    const base::Json json = api::encode(object, 0);
    std::size_t keys = 0;
    for (const char* member : {"data", "binaryData"})
        if (json.contains(member)) keys += json[member].size();
    return {MAQUETA_TEXT("Reasons", "{n} {n|key|keys}"), {{"n", std::to_string(keys)}}};
}

base::Sentence summaryOfPod(const PodPicture& pod, const Picture& picture) {
    const MachinePicture* node = picture.machineAt(pod.machine);
    if (!node) return {MAQUETA_TEXT("Reasons", "no node yet")};
    return {MAQUETA_TEXT("Reasons", "on {node}"), {{"node", node->spec.name}}};
}

base::Sentence summaryOfStored(const api::Object& object, const Picture& picture) {
    using api::Kind;
    if (object.meta.terminating()) return base::verbatim("Terminating");
    if (object.kind == Kind::ConfigMap || object.kind == Kind::Secret) return countOfKeys(object);

    const base::Text &ns = object.meta.ns, &name = object.meta.name;
    if (const auto* service = object.kind == Kind::Service ? picture.service(ns, name) : nullptr)
        return summaryOfService(*service);
    if (const auto* pod = object.kind == Kind::Pod ? picture.pod(ns, name) : nullptr)
        return summaryOfPod(*pod, picture);
    return {};
}

} // namespace

bool RecordPicture::isOfWorkload() const {
    return id.kind != "Pod" && api::info(id.kind).hasPods();
}

RecordPicture recordPictureOf(const api::ObjectId& id, bool wasDeleted,
                              const api::ClusterView& view, const Picture& picture) {
    const bool isCustom = api::info(id.kind).kind == api::Kind::Other;
    const api::Object* stored = isCustom ? nullptr : view.get(id);
    if (stored) return {id, summaryOfStored(*stored, picture)};
    if (isCustom && !wasDeleted) return {id};
    return {id, {MAQUETA_TEXT("Reasons", "deleted")}, false};
}

} // namespace maqueta::cluster
