// A band of signs has the visitors at its left, a sign for each Service and router, and the
// NetworkPolicies above them. A caller stands left of whom it calls, as far as that is possible.
//
// A sign is the box of a Service, a router or a group of visitors. It has three lines in a single
// row, else two or one. Each fold allows one lower form, which is taken if it saves more than a
// line. A problem replaces other text, because a wider sign would move its neighbours.
//
// One row shows every arrow. Several rows show only those of visitors and routers, between
// neighbours, refused ones, and those of the sign that is selected or pointed at. A workload
// without a Service has no sign, so its calls appear only in the Application view.
#pragma once

#include "base/sentence.h"
#include "diagram/layout/band.h"

#include <optional>
#include <string>
#include <vector>

namespace maqueta::diagram {

class FrameBuilder;

// Room before a sign's name and for its tip, in heights of small text.
inline constexpr double signLead = 2.1;
inline constexpr double signTip = 0.95;
// Returns the size of the name on a sign with this many lines.
constexpr double signNamePx(int lines) {
    return lines > 1 ? 15 : 13;
}

// All members are empty while nothing is wrong.
struct SignTrouble {
    base::Sentence word = {};  // Kubernetes' term: "no endpoints".
    base::Sentence plain = {}; // "no pod is ready"
    base::Sentence whole = {}; // A complete sentence with more detail.
    bool partial = false;      // Another rule of the router still leads to a Service.

    bool empty() const { return word.empty(); }
};

struct Sign {
    enum class Kind : std::uint8_t { Visitors, Service, Router };

    Kind kind = Kind::Service;
    std::string ns; // Visitors have none.
    std::string name;
    std::size_t number = 0;      // Its number in Asking (calls.h).
    std::string routerKind = {}; // "Ingress", "Gateway" or "HTTPRoute".
    std::string workload = {};   // The workload whose hue a Service has.
    std::int32_t pods = 0;       // A Service's pods, ready or not.
    SignTrouble trouble = {};
    Box box = {};
    int lines = 2;
    bool saysNamespace = false; // Shown as "shop/web", because no heading gives its namespace.

    std::string kindName() const;
    std::string title() const { return saysNamespace ? ns + '/' + name : name; }
};

struct PolicySign {
    std::string ns;
    std::string name;
    std::string title;                     // The name, after its namespace if there are several.
    base::Sentence says;                   // "guards db · lets in only api"
    std::vector<std::size_t> guarded = {}; // The signs whose pods it protects, by Sign::number.
    Box box = {};
    int lines = 1;
};

struct CallEdge {
    std::size_t from = 0, to = 0;    // Indices into SignBand::signs; in Asking, numbers.
    bool refused = false;            // A policy does not let the call through.
    std::optional<int> percent = {}; // Its share of a rule's requests.
    bool always = true;              // If false, drawn only while one of its ends is pointed at.
    Road road = {};
    Box word = {}; // The label's box; empty if there is no room.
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
    std::size_t callEdgesUnseen = 0; // Number of calls that are not always drawn.
    Box callsNote;                   // The note that counts them.
    bool posts = false;              // Each sign has a free way down to the network.
    double bottom = 0;
};

// Adds a note to the layout's `more` when some signs find no room.
SignBand placeSigns(FrameBuilder& frame, const Band& band);
// On a page every sign and every call has room: they stand in the columns of the layered layout.
SignBand placeSignsOnPage(FrameBuilder& frame, const Band& band);

} // namespace maqueta::diagram
