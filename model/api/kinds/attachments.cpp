#include "api/kinds/attachments.h"

#include "api/codec/typed.h"
#include "api/kinds/volumes.h"
#include "base/hash.h"

#include <cinttypes>
#include <cstdio>

namespace maqueta::api {

Text attacherOf(const Object& volume, const ObjectLookup& find) {
    const std::optional<CsiVolumeSource> csi = readVolume(volume).csi;
    if (!csi || csi->driver.empty()) return {};
    const Object* driver = find(Kind::CSIDriver, {}, csi->driver);
    return !driver || codec::readCached<CsiDriver>(driver->rest).attachRequired ? csi->driver
                                                                                : Text();
}

const CsiNode& readCsiNode(const Object& csiNode) {
    return codec::readCached<CsiNode>(csiNode.rest);
}

VolumeAttachment readAttachment(const Object& attachment) {
    VolumeAttachment result = codec::readCached<VolumeAttachment>(attachment.rest);
    if (attachment.meta.terminating()) result.attached = false;
    return result;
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
