#include "api/kinds/attachments.h"

#include "api/kinds/volumes.h"
#include "api/selectors/selector_json.h"
#include "base/hash.h"

#include <cinttypes>
#include <cstdio>

namespace maqueta::api {
namespace {

const base::Json* sectionOf(const Object* object, const char* name) {
    return object && object->rest ? member(&object->rest->value, name) : nullptr;
}

} // namespace

Text attacherOf(const Object& volume, const ObjectLookup& find) {
    Text driver = textMember(member(sectionOf(&volume, "spec"), "csi"), "driver");
    if (driver.empty()) return {};
    const base::Json* required =
        member(sectionOf(find(Kind::CSIDriver, {}, driver), "spec"), "attachRequired");
    return required && *required == false ? Text() : driver;
}

VolumeAttachment readAttachment(const Object& attachment) {
    const base::Json* spec = sectionOf(&attachment, "spec");
    const base::Json* attached = member(sectionOf(&attachment, "status"), "attached");
    return {.volume = textMember(member(spec, "source"), "persistentVolumeName"),
            .node = textMember(spec, "nodeName"),
            .attached = attached && *attached == true && !attachment.meta.terminating()};
}

Text attachmentName(std::string_view volume, std::string_view node) {
    std::string name = "csi-";
    for (std::uint64_t quarter = 1; quarter <= 4; ++quarter) {
        char digits[17];
        std::snprintf(digits, sizeof digits, "%016" PRIx64,
                      base::hashBytes(node, base::hashBytes(volume, quarter)));
        name += digits;
    }
    return name;
}

bool canMount(const Text& ns, const Text& claim, const Text& node, const ObjectLookup& find) {
    const Object* object = find(Kind::PersistentVolumeClaim, ns, claim);
    const Text name = object ? readClaim(*object).volumeName : Text();
    const Object* volume = name.empty() ? nullptr : find(Kind::PersistentVolume, {}, name);
    if (!volume) return false;
    if (attacherOf(*volume, find).empty()) return true;
    const Object* attachment = find(Kind::VolumeAttachment, {}, attachmentName(name, node));
    return attachment && readAttachment(*attachment).attached;
}

} // namespace maqueta::api
