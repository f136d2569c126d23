// The record of an object that a typed command has written. Every view draws it, whatever its kind.
#pragma once

#include "api/view/object_id.h"
#include "base/sentence.h"

namespace maqueta::api {
class ClusterView;
}

namespace maqueta::cluster {

struct Picture;

struct RecordPicture {
    api::ObjectId id;
    base::Sentence summary = {}; // "1 key". Many kinds have none.
    bool exists = true;          // A deleted one stays while its story is told.
    bool isTold = false;

    bool isOfWorkload() const; // A pod is none.
    friend bool operator==(const RecordPicture& a, const RecordPicture& b) {
        return a.id == b.id && a.exists == b.exists && a.isTold == b.isTold &&
               a.summary.text() == b.summary.text();
    }
};

// Custom objects are not looked up. They count as existing unless `wasDeleted`.
RecordPicture recordPictureOf(const api::ObjectId& id, bool wasDeleted,
                              const api::ClusterView& view, const Picture& picture);

} // namespace maqueta::cluster
