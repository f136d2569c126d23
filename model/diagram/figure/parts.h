// The boxes (parts) and arrows (calls) of an application's figure, before anything has a size or a
// position. A workload and its Services are one part. ConfigMaps, Secrets, accounts and policies
// normally get no part.
#pragma once

#include "application/figure/tiers.h"
#include "diagram/application/survey.h"

namespace maqueta::diagram {

struct FigurePart {
    enum class Role : std::uint8_t { Visitors, Entry, Workload, Store, Queue, Missing, Group };

    std::string key;               // As Unit::key.
    application::ObjectId id = {}; // As Unit::id.
    Role role = Role::Workload;
    Role likelyRole = Role::Missing; // Of a missing part, by its name and its port.
    const application::Node* node = nullptr;
    // Its Services, and any other objects that its box stands for.
    std::vector<const application::Node*> services = {};
    std::string group = {};
    std::string name = {};
    std::vector<std::string> facts = {}; // What is unusual about it, the most important first.
    std::string image = {};
    std::string rangeOfPods = {}; // The fact that its autoscaler gives.
    std::set<std::int32_t> ports = {};
    std::int32_t firstPort = 0; // The port to show when the others are only counted.
    std::int64_t bytes = 0;     // Capacity of its volumes.
    std::int32_t pods = 0;
    std::int32_t unready = 0;
    std::optional<std::size_t> problem = {}; // Index into Graph::problems.
    bool broken = false;
    bool hasBytesPerPod = false; // `bytes` is per pod, and not the total.
    bool lacksPods = false;      // It is a Service whose pods are not in the manifests.
    bool narrow = false;         // Two or more pods stand below the name, not beside it.
    bool isListed = false;       // Drawn as a list item: name at the left, port at the right.
    bool isRest = false;         // The box "5 more", for the parts that have no room.
    bool keepsPods = false;      // It shows its pods even with Says::Names.
    bool isApiServer = false;    // Drawn dark, as in the figure of the architecture.
    bool hasOwnStore = false;    // A database that only this part calls is an icon in its box.
    bool hasNamesake = false;    // Another part has the same name as this entry.
    bool isHub = false;          // Many parts call it.
    // The user chose its role, so it is not folded or taken for monitoring.
    bool keepsLines = false;
    bool hasCounts = false;  // Its facts count or name calls, so it always shows them.
    bool lacksLines = false; // Some of its calls are only counted.
    bool atFoot = false;     // Stands in a frame below the layers; see figure_foot.cpp.
};

struct FigureCall {
    std::size_t from = 0; // Indices into FigureParts::parts.
    std::size_t to = 0;
    std::set<std::int32_t> ports = {};
    std::vector<std::string> paths = {};  // URL paths, or the call's name from a side file.
    bool dashed = true;                   // Every call that this arrow stands for is a guess.
    std::optional<std::size_t> edge = {}; // Index into Graph::edges.
    std::optional<std::size_t> problem = {};
    bool pathsInBox = false;   // The paths are written in the target's box.
    bool isGiven = false;      // The user has drawn or confirmed the call.
    std::string label = {};    // The user's name for the call.
    bool hasUsualPort = false; // FigureParts::usual says it, so the line does not.
};

// Which of the parts that many call keep their lines. The others only count their callers.
enum class SharedLines : std::uint8_t { All, OfStores, None };

struct FigureParts {
    std::vector<FigurePart> parts;
    std::vector<FigureCall> calls;
    std::map<std::string, std::string> frames = {}; // The title of each group.
    std::string sharedTitle = {};       // Title of the frame around hubs and monitoring.
    std::set<std::string> omitted = {}; // The names of the parts that had no room.
    std::string usual = {};             // "Unless marked, each part is …"
    std::string shortenedNames = {};    // "Names are shown without …"
    bool knowsCalls = false;            // Enough calls are known to arrange the parts in layers.
    bool guessesOwnStores = false;      // The call to a database that became an icon is a guess.
    bool isFolded = false;              // Set by simplified().
    bool omitsShared = false;           // Set by withSharedPartsApart().
    bool lacksFrames = false;           // Set by withoutFrames().
    bool sharesVolumes = false;         // A claim has a box, and lines lead to it.
    SharedLines sharedLines = SharedLines::None; // Set by simplified().
};

inline bool isWayIn(const FigurePart& part) {
    return part.role == FigurePart::Role::Visitors || part.role == FigurePart::Role::Entry;
}

inline bool holdsData(const FigurePart& part) {
    return part.role == FigurePart::Role::Store || part.role == FigurePart::Role::Queue;
}

inline FigurePart::Role shapeOf(const FigurePart& part) {
    return part.role == FigurePart::Role::Missing ? part.likelyRole : part.role;
}

inline bool isRegistry(const FigurePart& part) {
    return part.node && application::isRegistry(*part.node);
}

inline bool hasLine(const FigureParts& figure, std::size_t part) {
    return std::ranges::any_of(
        figure.calls, [&](const FigureCall& call) { return call.from == part || call.to == part; });
}

inline bool hasCall(const FigureParts& figure, std::size_t from, std::size_t to) {
    return std::ranges::any_of(
        figure.calls, [&](const FigureCall& call) { return call.from == from && call.to == to; });
}

// Returns "a +2" for three things of which "a" is the first, and "a" for one.
inline std::string firstAndCount(const std::string& first, std::size_t count) {
    return count > 1 ? first + " +" + std::to_string(count - 1) : first;
}

// Returns the call between two parts, and adds it first if it is missing.
FigureCall& callBetween(FigureParts& figure, std::size_t from, std::size_t to);
FigureParts partsOf(const Survey& survey);

// workload_facts.cpp. Gives a part that runs pods their number, its ports and its volumes.
void addWorkloadFacts(const Survey& survey, FigurePart& part);
// Returns the edges by which workloads use the claim.
std::map<application::ObjectId, std::size_t> usersOfClaim(const Survey& survey,
                                                          const application::ObjectId& claim);

// corrected/corrected_parts.cpp. Applies the side file, if there is one.
void correctParts(const Survey& survey, FigureParts& figure);

// folded_parts.cpp. Removes the parts that are marked, with their calls.
void eraseParts(FigureParts& figure, const std::vector<bool>& marked);
struct Simplification {
    // A database with one caller becomes an icon in the caller's box. Three or more workloads that
    // differ only in their number become one box, such as "store-0…2".
    bool folds = false;
    bool omitsShared = false; // Monitors and hubs are only named, except stores.
    SharedLines sharedLines = SharedLines::None;
};
FigureParts simplified(FigureParts whole, const Survey& survey, Simplification how);
FigureParts withoutFrames(FigureParts whole);
// Only counts the Jobs, where three or more stand beside an application.
FigureParts withoutManyJobs(FigureParts whole, const Survey& survey);
// Returns "Not shown: …".
std::string omissionsText(const FigureParts& figure, const Survey& survey);
// Keeps `most` unconnected parts of each role, and merges the others into a box "5 more". Broken
// parts always stay.
FigureParts withLonePartsFolded(FigureParts whole, std::size_t most, const Survey& survey);
// Puts one part in the place of each group.
FigureParts withGroupsFolded(const FigureParts& whole, const Survey& survey);

// common.cpp. Takes what most workloads share out of their boxes, and says it once.
void sayCommonOnce(const Survey& survey, FigureParts& figure);

// shared_parts.cpp. The lines of monitors and hubs would cover a figure, so they are only counted.
FigureParts withSharedPartsApart(FigureParts whole, const Survey& survey, bool omitsThem);

} // namespace maqueta::diagram
