// Warnings from the catalogue of images: a tag that does not exist, a missing password, a port on
// which nothing will listen, and that an unknown image is assumed to work.
//
// A wrong port is reported only if every container of the pod runs a known image's default command,
// and no argument, variable or mounted configuration can have changed the port. Services are
// checked against the workloads of the same input. Unknown images are reported once for the whole
// input. They alone do not make the window ask, because most files have one.
#pragma once

#include "manifest/review.h"

namespace maqueta::cluster {
class World;
}

namespace maqueta::manifest {

enum class RemarkSubject : std::uint8_t { MissingObject, Mistake, UnknownImage, LeftOut };
RemarkSubject subjectOf(const base::Sentence& remark);

// Adds none where the world does not read commands. Review::remarkFor() takes them away again.
void addImageRemarks(Review& review, const cluster::World& world);

} // namespace maqueta::manifest
