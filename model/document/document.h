// A .maqueta file: everything that a run is a function of, and where the person was looking.
//
// JSON: topology, configuration, seed, journal tree, cursor, layout, notes; and for models that
// behave otherwise a save point of each branch (history/save_point.h). Reading checks everything
// before anything is used: a document opens whole or not at all, and the error tells where and why.
// Writing is atomic: a new file is completed and synced beside the old one, which it then replaces.
#pragma once

#include "acts/topology.h"
#include "api/version.h"
#include "application/figure/side_file.h"
#include "base/fields.h"
#include "base/json.h"
#include "base/result.h"
#include "base/translated_text.h"
#include "diagram/fleet/fleet_labels.h"
#include "diagram/notes/note.h"
#include "document/typed_text.h"
#include "history/journal.h"
#include "picture/subject.h"

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace maqueta::cluster {
struct Configuration;
}
namespace maqueta::history {
class History;
}

namespace maqueta::document {

struct Origin;

// A reader refuses files of a newer format. migrations.h upgrades those of an older one.
inline constexpr int formatVersion = 5;

inline constexpr std::size_t largestDocument = std::size_t{1} << 30; // bytes

struct Settings {
    // What of the configuration a document may set, by name ("kubelet.leaseRenewSeconds"); others
    // are the defaults.
    std::map<std::string, double> values;
    api::Version version = {}; // of Kubernetes
    // Their containers run no command, and are assumed to work.
    std::vector<std::string> assumedImages = {};

    // The reason when a value is unknown or out of range.
    base::Result<cluster::Configuration> configuration() const;
    friend bool operator==(const Settings&, const Settings&) = default;
};

struct Document {
    cluster::Topology topology;
    Settings settings;
    std::uint64_t seed = 1;
    history::Journal journal;
    sim::Time cursor;
    // Cards stand here on the canvas: a machine under its name, a unit under its key.
    std::map<std::string, std::pair<double, double>> layout;
    std::vector<diagram::Note> notes = {};
    std::string groupBy = {}; // This label groups the application. Namespaces do when it is empty.
    diagram::FleetLabels fleet = {};
    // A student's work on an exercise, and a teacher's on a lesson. model/lessons reads them.
    base::Json handIn = nullptr;
    base::Json recording = nullptr;
    std::shared_ptr<const Origin> origin = {}; // Only an imported cluster has one (origin.h).
    TypedTexts typedTexts = {};
    application::SideFile figure = {};
    // The settings of a figure are saved only beside corrections, except in its own picture.
    bool keepsFigureSettings = false;
    // The view of the picture that it was read from. Only withView() writes it.
    std::optional<cluster::Subject> view = {};

    bool hasFigure() const { return !figure.empty() || keepsFigureSettings; }

    friend bool operator==(const Document&, const Document&) = default;
};

// The cluster that the window, the command line and a hand-written file start on these machines.
Document newCluster(cluster::Topology topology);

// The document as it is saved for good: at the run's cursor, with a save point of each branch. A
// branch that has none yet is run for it.
Document kept(Document document, history::History& run, base::Translate spanish);
// What the person should know when kept() had to leave a save point out.
std::optional<base::Error> warningOfSave(const Document& document, const std::string& path);

base::Json toJson(const Document& document);
// As one line of ASCII.
std::string toText(const Document& document);
// Returns a result of toText() with the corrections and the settings of a figure.
std::string withFigure(const std::string& text, const application::SideFile& figure);
std::string withView(const std::string& text, cluster::Subject view);
base::Result<Document> fromJson(base::Json json, const std::string& file);
base::Result<Document> fromText(std::string_view text, const std::string& path);

// Reads the bytes of a .maqueta file, or of a picture that holds a document (picture_file.h).
base::Result<Document> fromFileContent(const std::string& content, const std::string& path);
// Returns whether a text says that it is a document. It may still be damaged.
bool looksLikeDocument(const std::string& text);
// What a .maqueta file holds. Bytes that are not UTF-8 become U+FFFD.
std::string fileText(const Document& document);
// The same, after it was read back: a file that would not open must never replace one that does.
base::Result<std::string> checkedFileText(const Document& document, const std::string& path);

// One intervention as it stands in documents and scripts: {"act": "power-off", "machine":
// "worker-2"}.
base::Json toJson(const cluster::Intervention& act);
base::Result<cluster::Intervention> interventionFromJson(const base::Json& json);
// The same among fields of somebody else's, such as the time of a script's act; `f` remembers what
// is wrong.
cluster::Intervention readIntervention(base::Fields& f);

// The acts as people write them, from the table that reads and writes them (intervention.cpp).
struct ActField {
    std::string name;
    std::string type;
    std::string unit;
    std::string usual; // what is meant when it is left out; empty: `says` tells
    std::string says;
    bool needed = false;
};
struct ActInfo {
    std::string_view name;
    std::string_view says;
    std::string_view example; // as in a script, without its time
    std::vector<ActField> fields;
};
std::vector<ActInfo> allActs();
base::Json machineToJson(const cluster::MachineSpec& spec);
base::Result<cluster::MachineSpec> machineFromJson(const base::Json& json,
                                                   const base::Sentence& place);

} // namespace maqueta::document
