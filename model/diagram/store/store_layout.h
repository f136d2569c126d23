// The layout of the view inside etcd. From top to bottom: the keys, each member's log, and a strip
// of workers. During a restore, it compares the keys with the snapshot's instead.
#pragma once

#include "diagram/control_plane/record_cards.h"
#include "diagram/layout/room.h"
#include "story/story.h"

namespace maqueta::diagram {

struct Layout;
struct LayoutOptions;

struct StoreFocus {
    // Each may be null.
    std::shared_ptr<const story::Story> story = {};
    std::shared_ptr<const story::Step> step = {};
    std::shared_ptr<const story::Story> latest = {}; // The last action's story, shown or not.
    bool asks = false; // A lesson asks a question, so the diagram must not reveal the answer.
    bool offersSnapshots = false;
    friend bool operator==(const StoreFocus&, const StoreFocus&) = default;
};

// What a person can click.
struct StoreHandle {
    enum class Kind : std::uint8_t { Close, Key, Fold, LogsOrRestore };

    Kind kind = Kind::Close;
    Box box;
    std::string name;
    std::string key = {}; // For Fold, the prefix of the folded keys.
};

// The view's shapes are in Layout::shapes, and all its machines in Layout::workers.
struct StoreLayout {
    bool showsRestore = false;
    Box band; // The list of keys.
    Box body; // Everything but the footer.
    Box cuts; // The badges of network partitions line this box's upper edge, from the right.
    std::size_t rowsShown = 0, rowCount = 0; // in the band
    // Only a window has these.
    std::vector<StoreHandle> handles;
    std::vector<RecordCard> scalable;
    Box filter, camera, restore;
};

// Picture::store must be set.
Layout storeLayoutOf(const cluster::Picture& picture, const LayoutOptions& options);

} // namespace maqueta::diagram
