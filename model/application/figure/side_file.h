// A side file holds what a person has corrected in the figure of an application. It changes no
// object. The manual has its format, and a simulation file keeps it as JSON.
#pragma once

#include "application/detail.h"
#include "application/object_id.h"

#include <array>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace maqueta::application {

// The label that passes SideFile::groups on to the layout.
inline constexpr const char* sideGroupLabel = "maqueta.dev/group";

// The label of a Service that stands for a dependency which a Helm chart lacks.
inline constexpr const char* missingChartLabel = "maqueta.dev/missing-chart";

// Decides the shape of a box. A side file cannot give Monitor and FrontEnd, which only order boxes.
enum class Role : std::uint8_t { Workload, Store, Queue, Entry, Person, Monitor, FrontEnd };

// Where the boxes, frames and lines of a figure stand, in the units of its page.
struct SavedLayout {
    // A side file lists these by name, so new ones come last.
    enum class Style : std::uint8_t {
        Images,
        Ports,
        Names,
        Pods,
        Narrow,
        Listed,
        Folded,
        NoShared,
        NoFrames,
        AllLines,
        StoreLines
    };
    using Numbers = std::vector<double>;

    std::set<Style> style = {};                 // What the boxes say, and which are left out.
    std::map<std::string, Numbers> boxes = {};  // x, y, width and height.
    std::map<std::string, Numbers> frames = {}; // The same, and then the x of the title.
    std::map<std::pair<std::string, std::string>, Numbers> lines = {}; // x and y of each corner.
    bool isMoved = false; // The user has moved a box, so the layout is kept for every page size.

    bool empty() const { return boxes.empty(); }
    friend bool operator==(const SavedLayout&, const SavedLayout&) = default;
};

// Objects are named as NAME, NAMESPACE/NAME, KIND/NAME or KIND/NAMESPACE/NAME. Of two corrections
// of one thing, the later one counts.
struct SideFile {
    struct Call {
        std::string from, to, label = {};
        bool hide = false;
        bool external = false; // Draw a box for an end that matches no object.
        friend bool operator==(const Call&, const Call&) = default;
    };

    // The settings under which the corrections were made. They are the defaults for an export.
    struct Settings {
        std::string page = "a4";
        Detail detail = Detail::Normal;
        bool state = true, problems = true;
        std::vector<std::string> namespaces = {};
        friend bool operator==(const Settings&, const Settings&) = default;
    };

    std::string title = {};
    Settings settings = {};
    std::vector<Call> calls = {};
    std::set<std::string> hidden = {};
    std::set<std::string> externals = {};           // Boxes for what is outside the cluster.
    std::map<std::string, std::string> groups = {}; // These three are keyed by the name of a box.
    std::map<std::string, std::string> labels = {};
    std::map<std::string, Role> roles = {};
    SavedLayout layout = {};
    bool usesArrangement =
        true; // Without a layout, the boxes stand as the user put them in the window.

    void setCall(Call call);
    bool empty() const { return *this == SideFile{.settings = settings}; }
    friend bool operator==(const SideFile&, const SideFile&) = default;
};

// Returns whether `name`, in one of the forms that SideFile allows, matches the object.
bool isCalled(const ObjectId& id, const std::string& name);
// What a person has corrected or placed keeps its box, whatever a figure would leave out.
bool isCorrected(const ObjectId& id, const SideFile& side);

// The box where outside requests enter has its own name, because the Service behind it may also get
// calls from inside the cluster.
inline constexpr std::string_view entryPrefix = "Entry/";
ObjectId entryIdOf(ObjectId object);
ObjectId visitorsId();
ObjectId externalId(std::string name);

} // namespace maqueta::application
