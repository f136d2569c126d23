// What Traffic, Workloads and the store draw beside machines and pods: shapes with their texts, and
// lines. Each text has a box of its own and is cut to it, so no two overlap in any font.
#pragma once

#include "api/view/object_id.h"
#include "diagram/layout/geometry.h"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::diagram {

struct DrawnText {
    enum class Ink : std::uint8_t { Plain, Soft, Warning, Failed, Good };
    struct Style {
        double size = 1; // Relative to small text.
        bool bold = false;
        Ink ink = Ink::Plain;
    };

    std::string text;
    Box box;
    Style style;
    bool centred = false;
    // The offsets at which the text alternates between soft and bold. It starts soft.
    std::vector<std::size_t> stresses = {};
};

// The workload whose colour a shape takes. An empty name means grey.
struct ShapeHue {
    std::string ns = {}, workload = {};
};

struct DrawnShape {
    enum class Form : std::uint8_t {
        Words,
        Band,
        Record,
        Box,
        PodBox, // A Box that lies below the pods in it.
        Pill,
        Pod,
        Endpoint,
        Container, // A container whose pod the API no longer has.
        Tick,
        Crown,
        Camera,
        Ring,
        Cross,
        NoEntry,
        Stripe, // A row of the grid, in its workload's colour.
        Column, // "No node".
        Notch,  // A cut-out in the left side of a band, for an item that etcd does not store.
        Disk,
        Bar,
        Use, // What a container uses, against its request. It ends at its limit, unless it is
             // dashed.
        Dot,
        Minus,
        Plus,
        Closed, // These two are the handle that opens a record.
        Open
    };
    enum class Look : std::uint8_t { Pale, Plain, Strong, Actor, Warning, Failed, Good };

    Form form = Form::Words;
    Box box;
    Look look = Look::Plain;
    // Selected by a click. The kind may also be "Visitors", "Tray", "Machine", "etcd" or
    // "kubelet".
    api::ObjectId object = {};
    std::string spoken = {}; // For a screen reader. Empty if another shape describes the object.
    std::vector<DrawnText> texts = {};
    ShapeHue hue = {};
    std::optional<Point> tail = {}; // The tip of a close-up's pointer.
    bool aboveLines = false;
    double share = 0;    // How full a bar is.
    double reserved = 0; // The part of it that is requested.
    bool dashed = false; // Marks a record that is not in effect, or a placeholder.
    std::vector<std::string> dropped = {}; // Texts that found no room.
    bool awaitsPacket = false;             // Shown only once the packet has arrived.
};

struct DrawnLine {
    enum class Kind : std::uint8_t {
        Packet,
        Stream,
        Loss,
        Choice, // These two lie on the dark close-up of a rule.
        Chosen,
        Owns, // Between two records.
        Link, // A controller's write, or the way to a disk.
        Thin  // A link without a direction.
    };

    Kind kind = Kind::Packet;
    Road road;
    ShapeHue hue = {};
    double perSecond = 0;
    bool head = true;
    DrawnShape::Look look = DrawnShape::Look::Plain; // Determines the colour of a link.
};

struct ShapeList {
    std::vector<DrawnShape> shapes; // In painting order, back to front.
    std::vector<DrawnLine> lines;
    std::size_t recordsLeftOut = 0;
};

} // namespace maqueta::diagram
