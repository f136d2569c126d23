// A band of signs has the visitors at its left, a sign for each Service and router, and the
// NetworkPolicies above them. A caller stands left of whom it calls, as far as that is possible.
#pragma once

#include "base/sentence.h"
#include "diagram/layout/band.h"

#include <optional>
#include <string>
#include <vector>

namespace maqueta::diagram {

class FrameBuilder;

// A sign keeps this room before its name, and for its tip. Both count heights of small words.
inline constexpr double signLead = 2.1;
inline constexpr double signTip = 0.95;
// A name is made this large on a sign of so many lines.
constexpr double signNamePx(int lines) {
    return lines > 1 ? 15 : 13;
}

// All of these are empty while nothing is wrong.
struct SignTrouble {
    base::Sentence word = {};  // Kubernetes says this: "no endpoints".
    base::Sentence plain = {}; // "no pod is ready"
    base::Sentence whole = {}; // This sentence stands alone, and tells more.
    bool partial = false;      // Another rule of the router still leads to a Service.

    bool empty() const { return word.empty(); }
};

struct Sign {
    enum class Kind : std::uint8_t { Visitors, Service, Router };

    Kind kind = Kind::Service;
    std::string ns; // Visitors have none.
    std::string name;
    std::size_t number = 0;      // A Service or a router has this number in Asking (calls.h).
    std::string routerKind = {}; // It is "Ingress", "Gateway" or "HTTPRoute".
    std::string workload = {};   // A Service wears the hue of this workload,
    std::int32_t pods = 0;       // and counts so many pods, ready or not.
    SignTrouble trouble = {};
    Box box = {};
    int lines = 2;
    bool saysNamespace = false; // It writes "shop/web", because no heading tells its namespace.

    std::string kindName() const;
    std::string title() const { return saysNamespace ? ns + '/' + name : name; }
};

struct PolicySign {
    std::string ns;
    std::string name;
    std::string title;   // This is its name, behind its namespace where there are several.
    base::Sentence says; // "guards db · lets in only api"
    std::vector<std::size_t> guarded = {}; // It guards the pods of these signs, by Sign::number.
    Box box = {};
    int lines = 1;
};

struct CallEdge {
    std::size_t from = 0, to = 0;    // These are indices into SignBand::signs.
    bool refused = false;            // A policy does not let the call through.
    std::optional<int> percent = {}; // It gets this share of a rule's requests.
    bool always = true;              // Else it is drawn while somebody points at one of its ends.
    Road road = {};
    Box word = {}; // Its word stands here. The box is empty where that has no room.
};

// The signs of a namespace stand below its heading.
struct SignHeading {
    std::string ns;
    Box box;
};

struct SignBand {
    std::vector<Sign> signs; // Visitors come first.
    std::vector<PolicySign> policies;
    std::vector<SignHeading> headings;
    std::vector<CallEdge> callEdges;
    std::size_t callEdgesUnseen = 0; // So many are not always drawn,
    Box callsNote;                   // and a line of words says so here.
    bool posts = false;              // Each sign has a free way down to the road.
    double bottom = 0;
};

// Adds a note to the layout's `more` when some signs find no room.
SignBand placeSigns(FrameBuilder& frame, const Band& band);
// On a page every sign and every call has room: they stand in the columns of the layered layout.
SignBand placeSignsOnPage(FrameBuilder& frame, const Band& band);

} // namespace maqueta::diagram
