// These remarks say what the catalogue of images foresees: a tag that does not exist, a missing
// password, a port on which nothing will listen, and that an unknown image is assumed to work.
#pragma once

#include "manifest/review.h"

namespace maqueta::cluster {
class World;
}

namespace maqueta::manifest {

enum class RemarkSubject : std::uint8_t { MissingObject, Mistake, UnknownImage, LeftOut };
RemarkSubject subjectOf(const base::Sentence& remark);

// It adds none where the world does not read commands. Review::remarkFor() takes them away again.
void addImageRemarks(Review& review, const cluster::World& world);

} // namespace maqueta::manifest
