// A note is what a person draws on a subject: a text, an arrow or a frame. It is no part of the
// cluster. It holds on to a thing of the picture, and goes where that thing goes.
#pragma once

#include "cluster/picture/subject.h"
#include "diagram/layout/geometry.h"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace maqueta::diagram {

inline constexpr std::size_t longestNote = 1000; // A note's text has at most so many characters.

struct Anchor {
    // This is "Deployment/shop/web", "Machine/worker-1", "Process/worker-1/etcd", "Visitors/v1" or
    // "Note/3". It is empty for the ground.
    std::string thing = {};
    Point offset = {}; // It is measured from the place that `share` names, or from the origin.
    Point last = {};   // The point stood here when it was set. It is used while the thing is away.
    // These parts of its width and height name a place on the thing, whatever size it has.
    Point share = {};
    friend bool operator==(const Anchor&, const Anchor&) = default;
};

struct Note {
    enum class Kind : std::uint8_t { Text, Arrow, Frame };

    std::uint32_t id = 0;
    Kind kind = Kind::Text;
    cluster::Subject subject = cluster::Subject::ControlPlane;
    std::string text = {};
    Anchor from = {}; // This is a frame's top left corner, an arrow's tail or a corner of a text.
    Anchor to = {};   // This is the other corner or the head. A text names its corner in `share`.
    // A frame keeps these things inside. Its offsets are then measured from the corners of the box
    // that holds them all.
    std::vector<std::string> around = {};
    double width = 0; // A text is so wide. With 0 it takes the width that its words need.
    friend bool operator==(const Note&, const Note&) = default;
};

} // namespace maqueta::diagram
