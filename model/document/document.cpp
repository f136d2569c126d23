#include "document/document.h"

#include "api/validation/name_rules.h"
#include "base/bytes/encoding.h"
#include "base/fields.h"
#include "base/json.h"
#include "base/strings.h"
#include "cluster/defaults.h"
#include "cluster/model_number.h"
#include "document/migrations.h"
#include "document/notes_json.h"
#include "document/origin.h"
#include "document/picture_file.h"
#include "document/save_point_text.h"
#include "document/saved_states.h"
#include "document/side_file_text.h"
#include "machines/etcd/snapshot_bytes.h"
#include "manifest/read_file.h"

#include <cmath>
#include <set>

namespace maqueta::document {
namespace {

using base::Error;
using base::Fields;
using base::Json;
using base::refusal;
using base::within;

constexpr std::size_t mostBranches = 10'000;
constexpr std::size_t mostActsOfBranch = 1'000'000;

void limitEntries(Fields& f, const char* name, std::size_t most) {
    if (const Json* list = f.find(name); list && list->size() > most)
        f.fail({MAQUETA_TEXT("Refusals", "{name} can have at most {most} entries"),
                {{"name", name}, {"most", std::to_string(most)}}});
}

Json actToJson(const history::Act& act) {
    Json json = toJson(act.what);
    json["number"] = act.number;
    json["atNs"] = act.at.ns;
    if (act.ofOtherModel) json["otherModel"] = true;
    if (act.what.isBuiltIn) json["builtIn"] = true;
    return json;
}

// A beginning that is `shared` stands only at the first branch.
Json branchToJson(const history::Branch& branch, const history::SavePoint* shared) {
    Json acts = Json::array();
    for (const history::Act& act : branch.acts) acts.push_back(actToJson(act));
    Json json = {{"name", branch.name},           {"parent", branch.parent},
                 {"inherited", branch.inherited}, {"forkedAtNs", branch.forkedAt.ns},
                 {"undone", branch.undone},       {"acts", std::move(acts)}};
    if (branch.begin && branch.begin.get() == shared)
        json["beginsAsFirst"] = true;
    else if (branch.begin)
        json["begin"] = textOf(*branch.begin);
    if (branch.left) json["left"] = *branch.left;
    if (branch.ended) {
        json["endedAtNs"] = branch.endedAt.ns;
        json["ended"] = *branch.ended;
    }
    return json;
}

// Reads one branch; `error` gets the first thing that is wrong.
history::Branch branchFromJson(const Json& json, const std::vector<history::Branch>& before,
                               std::optional<Error>& error) {
    const std::size_t index = before.size();
    Fields f(json, within({MAQUETA_TEXT("Refusals", "journal")},
                          MAQUETA_TEXT("Refusals", "branch {value}"), std::to_string(index + 1)));
    history::Branch b{.name = f.text("name"), .forkedAt = {}, .acts = {}};
    b.parent = static_cast<std::uint32_t>(
        f.number("parent", 0, 0, index == 0 ? 0 : static_cast<std::int64_t>(index) - 1));
    b.inherited = static_cast<std::size_t>(f.number("inherited", 0, 0, INT32_MAX));
    b.forkedAt.ns = f.number("forkedAtNs", 0, 0, sim::longestRun.ns);
    const Json* acts = f.find("acts");
    if (!acts || !acts->is_array())
        f.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is not a list"), "acts"));
    limitEntries(f, "acts", mostActsOfBranch);
    sim::Time last{};
    if (!f.error()) {
        for (std::size_t i = 0; i < acts->size(); ++i) {
            Fields af((*acts)[i], within(f.place(), MAQUETA_TEXT("Refusals", "action {value}"),
                                         std::to_string(i + 1)));
            history::Act act;
            act.number = static_cast<std::uint64_t>(af.number("number", 0, 1, INT64_MAX));
            act.at.ns = af.number("atNs", -1, 0, sim::longestRun.ns);
            if (!af.error() && (act.number == 0 || act.at.ns < 0))
                af.fail({MAQUETA_TEXT("Refusals", "number or atNs is missing")});
            if (!af.error() && act.at < last)
                af.fail({MAQUETA_TEXT("Refusals", "comes before the previous action")});
            act.ofOtherModel = af.flag("otherModel", false);
            const bool isBuiltIn = af.flag("builtIn", false);
            Json bare = (*acts)[i];
            for (const char* ours : {"number", "atNs", "otherModel", "builtIn"})
                if (bare.is_object()) bare.erase(ours);
            auto what = interventionFromJson(bare);
            if (!what) af.fail(what.error().sentence);
            if (af.error()) {
                error = *af.error();
                return b;
            }
            act.what = *std::move(what);
            act.what.isBuiltIn = isBuiltIn;
            last = act.at;
            b.acts.push_back(std::move(act));
        }
        b.undone = static_cast<std::size_t>(
            f.number("undone", 0, 0, static_cast<std::int64_t>(b.acts.size())));
        if (f.has("left")) b.left = std::make_shared<const std::string>(f.text("left"));
        b.endedAt.ns = f.number("endedAtNs", 0, 0, sim::longestRun.ns);
        if (f.has("ended")) b.ended = std::make_shared<const std::string>(f.text("ended"));
        if (f.flag("beginsAsFirst", false)) {
            if (index > 0) b.begin = before.front().begin;
            if (!b.begin) f.fail(damagedSavedState().sentence);
        } else if (f.has("begin")) {
            auto begin = savePointIn(f.text("begin"));
            if (begin)
                b.begin = std::make_shared<const history::SavePoint>(*std::move(begin));
            else
                f.fail(damagedSavedState().sentence);
        }
        f.nothingElse();
    }
    if (f.error()) error = *f.error();
    return b;
}

std::optional<Error> readTopology(const Json* json, cluster::Topology& topology) {
    if (!json || !json->is_array())
        return refusal({MAQUETA_TEXT("Refusals", "topology is not a list of machines")});
    if (const auto fits = cluster::checkMachineCount(json->size()); !fits) return fits.error();
    std::set<std::string> names;
    for (std::size_t i = 0; i < json->size(); ++i) {
        Fields f((*json)[i],
                 within({MAQUETA_TEXT("Refusals", "topology")},
                        MAQUETA_TEXT("Refusals", "machine {value}"), std::to_string(i + 1)));
        auto machine = machineFromJson((*json)[i], f.place());
        if (!machine) return machine.error();
        if (machine->name.empty())
            f.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is missing"), "name"));
        else if (auto wrong = api::dns1123SubdomainErrors(machine->name); !wrong.empty())
            f.fail({MAQUETA_TEXT("Refusals", "\"{name}\" cannot name a machine: {why}"),
                    {{"name", machine->name}, {"why", wrong.front()}}});
        else if (!names.insert(machine->name).second)
            f.fail({MAQUETA_TEXT("Refusals", "there are two machines called {machine}"),
                    {{"machine", machine->name}}});
        if (f.error()) return f.error();
        topology.machines.push_back(*std::move(machine));
    }
    if (const auto fits = cluster::checkMachineCount(topology); !fits) return fits.error();
    if (topology.count(cluster::Role::ControlPlane) == 0)
        return refusal({MAQUETA_TEXT("Refusals", "topology: there is no control-plane machine")});
    if (topology.count(cluster::Role::Client) == 0)
        return refusal({MAQUETA_TEXT("Refusals", "topology: there is no client machine")});
    return {};
}

std::optional<Error> readJournal(const Json* json, bool ofThisModel, history::Journal& journal) {
    if (!json) return {};
    Fields f(*json, {MAQUETA_TEXT("Refusals", "journal")});
    const Json* list = f.find("branches");
    if (!list || !list->is_array() || list->empty())
        f.fail({MAQUETA_TEXT("Refusals", "branches is not a list of branches")});
    limitEntries(f, "branches", mostBranches);
    if (f.error()) return f.error();
    std::vector<history::Branch> branches;
    std::set<std::uint64_t> numbers;
    std::uint64_t next = 1;
    for (std::size_t i = 0; i < list->size(); ++i) {
        std::optional<Error> error;
        branches.push_back(branchFromJson((*list)[i], branches, error));
        if (error) return error;
        for (const history::Act& act : branches.back().acts) {
            if (!numbers.insert(act.number).second)
                return refusal(
                    {MAQUETA_TEXT("Refusals", "journal: action number {number} appears twice"),
                     {{"number", std::to_string(act.number)}}});
            next = std::max(next, act.number + 1);
        }
    }
    const auto current = static_cast<std::uint32_t>(
        f.number("current", 0, 0, static_cast<std::int64_t>(branches.size()) - 1));
    f.nothingElse();
    if (f.error()) return f.error();
    journal = history::Journal::restored(std::move(branches), current, next);
    for (std::uint32_t i = 0; i < journal.branches().size(); ++i)
        if (const auto& begin = journal.branches()[i].begin)
            if (begin->acts > journal.path(i).size()) return damagedSavedState();
    if (ofThisModel) return {};
    auto saved = fromSavedStates(journal, history::BeginReason::OtherModel);
    if (!saved) return saved.error();
    journal = *std::move(saved);
    return {};
}

} // namespace

base::Result<cluster::Configuration> Settings::configuration() const {
    auto configuration = cluster::configured(values, version);
    if (!configuration) return configuration;

    for (const std::string& image : assumedImages) configuration->kubelet.images.assume(image);
    return configuration;
}

Document newCluster(cluster::Topology topology) {
    // kubeadm leaves both pods of CoreDNS on the first control plane, and DNS is lost with it.
    const bool hasSpares = topology.count(cluster::Role::ControlPlane) > 1 &&
                           topology.count(cluster::Role::Worker) > 1;

    Document document;
    document.settings.values = {
        {cluster::dnsOnWorkersSetting, hasSpares ? 1 : 0},
        {cluster::officialNamesSetting, 1},
        {cluster::courseSetting, topology == cluster::courseTopology() ? 1 : 0}};
    document.topology = std::move(topology);
    return document;
}

Json toJson(const Document& d) {
    Json machines = Json::array();
    for (const cluster::MachineSpec& m : d.topology.machines) machines.push_back(machineToJson(m));
    Json branches = Json::array();
    // All branches of an import begin at its dump, which may be large.
    const history::SavePoint* shared =
        d.origin ? d.journal.branches().front().begin.get() : nullptr;
    for (const history::Branch& b : d.journal.branches())
        branches.push_back(branchToJson(b, branches.empty() ? nullptr : shared));
    Json layout = Json::object();
    for (const auto& [name, at] : d.layout) layout[name] = {at.first, at.second};
    Json json{{"format", "maqueta"},
              {"version", formatVersion},
              {"model", cluster::modelNumber()},
              {"kubernetesVersion", d.settings.version.text()},
              {"topology", machines},
              {"settings", d.settings.values},
              {"seed", d.seed},
              {"journal", {{"branches", std::move(branches)}, {"current", d.journal.current()}}},
              {"cursorNs", d.cursor.ns},
              {"layout", layout},
              {"notes", notesToJson(d.notes)},
              {"groupBy", d.groupBy}};
    if (!d.settings.assumedImages.empty()) json["assumedImages"] = d.settings.assumedImages;
    if (!d.fleet.columns.empty()) json["nodeColumns"] = d.fleet.columns;
    if (!d.fleet.rows.empty()) json["nodeRows"] = d.fleet.rows;
    if (!d.handIn.is_null()) json["handIn"] = d.handIn;
    if (!d.recording.is_null()) json["recording"] = d.recording;
    if (!d.typedTexts.empty()) json["editors"] = typedTextsToJson(d.typedTexts);
    if (d.hasFigure()) json["figure"] = sideFileToJson(d.figure);
    if (d.origin) json["origin"] = originToJson(*d.origin);
    return json;
}

std::string toText(const Document& document) {
    return toJson(document).dump(-1, ' ', true, Json::error_handler_t::replace);
}

std::string withFigure(const std::string& text, const application::SideFile& figure) {
    Json json = Json::parse(text);
    json["figure"] = sideFileToJson(figure);
    return json.dump(-1, ' ', true, Json::error_handler_t::replace);
}

std::string withView(const std::string& text, cluster::Subject view) {
    Json json = Json::parse(text);
    json["view"] = cluster::subjectNames.at(static_cast<std::size_t>(view));
    return json.dump(-1, ' ', true, Json::error_handler_t::replace);
}

base::Result<Document> fromJson(Json json, const std::string& file) {
    upgradeSimulation(json);

    const auto refuse = [&](Error error) {
        error.file = file;
        return error;
    };
    Fields f(json, {MAQUETA_TEXT("Refusals", "simulation file")});
    if (f.text("format") != "maqueta")
        f.fail({MAQUETA_TEXT("Refusals", "this is not a Maqueta simulation file")});
    const std::int64_t version = f.number("version", 0, 1, INT32_MAX);
    if (!f.error() && version > formatVersion)
        f.fail({MAQUETA_TEXT("Refusals", "it is of format {version}, and this program reads up to "
                                         "{most}: open it with a newer Maqueta"),
                {{"version", std::to_string(version)}, {"most", std::to_string(formatVersion)}}});
    if (!f.error() && version < 1)
        f.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is missing"), "version"));
    if (f.error()) return refuse(*f.error());

    Document d;
    if (auto error = readTopology(f.find("topology"), d.topology)) return refuse(*error);
    if (isHandWritten(json)) d = newCluster(std::move(d.topology));

    const bool ofThisModel = f.number("model", 0, 0, INT32_MAX) == cluster::modelNumber();
    if (auto error = readJournal(f.find("journal"), ofThisModel, d.journal)) return refuse(*error);
    const Json* seed = f.find("seed");
    // Up to 2^64: the reader gives what fits in an int64 as one, and only what is larger as
    // unsigned.
    const bool whole = seed && (seed->is_number_unsigned() ||
                                (seed->is_number_integer() && seed->get<std::int64_t>() >= 0));
    if (seed && !whole) f.fail({MAQUETA_TEXT("Refusals", "seed is not a whole number from 0")});
    if (whole) d.seed = seed->get<std::uint64_t>();
    d.cursor.ns = f.number("cursorNs", 0, 0, sim::longestRun.ns);
    if (const Json* settings = f.find("settings")) {
        if (!settings->is_object())
            f.fail({MAQUETA_TEXT("Refusals", "settings is not an object")});
        else
            for (const auto& [name, value] : settings->items()) {
                if (!value.is_number())
                    f.fail(Fields::about(
                        MAQUETA_TEXT("Refusals", "settings: {name} is not a number"), name));
                else
                    d.settings.values[name] = value.get<double>();
            }
    }
    if (const Json* named = f.find("kubernetesVersion")) {
        const auto chosen =
            api::chosenVersion(named->is_string() ? named->get<std::string>() : named->dump());
        if (!chosen) return refuse(chosen.error());
        d.settings.version = *chosen;
    }
    if (const Json* layout = f.find("layout")) {
        if (!layout->is_object())
            f.fail({MAQUETA_TEXT("Refusals", "layout is not an object")});
        else
            for (const auto& [name, at] : layout->items()) {
                const bool point =
                    at.is_array() && at.size() == 2 && at[0].is_number() && at[1].is_number();
                if (!point)
                    f.fail(Fields::about(MAQUETA_TEXT("Refusals", "layout: {name} is not a point"),
                                         name));
                else
                    d.layout[name] = {at[0].get<double>(), at[1].get<double>()};
            }
    }
    if (const Json* list = f.find("notes")) {
        auto notes = notesFromJson(*list);
        if (!notes) return refuse(notes.error());
        d.notes = *std::move(notes);
    }
    if (const Json* editors = f.find("editors")) {
        auto texts = typedTextsFromJson(*editors);
        if (!texts) return refuse(texts.error());
        d.typedTexts = *std::move(texts);
    }
    if (const Json* corrections = f.find("figure")) {
        auto figure = sideFileFromJson(*corrections);
        if (!figure) return refuse(figure.error());
        d.figure = *std::move(figure);
        d.keepsFigureSettings = d.figure.empty();
    }
    d.settings.assumedImages = f.texts("assumedImages");
    d.view = cluster::subjectNamed(f.text("view"));
    d.groupBy = f.text("groupBy");
    d.fleet = {f.text("nodeColumns"), f.text("nodeRows")};
    if (const Json* handIn = f.find("handIn")) d.handIn = *handIn;
    if (const Json* recording = f.find("recording")) d.recording = *recording;
    if (const Json* saved = f.find("origin")) {
        if (auto origin = originFromJson(*saved))
            d.origin = std::make_shared<const Origin>(*std::move(origin));
        else
            f.fail({MAQUETA_TEXT("Refusals", "origin is damaged")});
    }
    f.nothingElse();
    if (f.error()) return refuse(*f.error());
    return d;
}

base::Result<Document> fromFileContent(const std::string& content, const std::string& path) {
    if (cluster::looksLikeSnapshot(content))
        return refusal({MAQUETA_TEXT("Refusals", "this is a snapshot of etcd, not a Maqueta "
                                                 "simulation file: load it into a cluster")},
                       path);
    if (manifest::endsIn(path, {".yaml", ".yml"}) && !looksLikeDocument(content))
        return refusal(
            {MAQUETA_TEXT(
                "Refusals",
                "this is a manifest, not a Maqueta simulation file: apply it to a cluster")},
            path);
    if (!looksLikePicture(content)) return fromText(content, path);
    const auto inside = documentInPicture(content);
    if (!inside) {
        Error error = inside.error();
        error.file = path;
        return error;
    }
    return fromText(*inside, path);
}

base::Result<Document> fromText(std::string_view text, const std::string& path) {
    if (text.size() > largestDocument)
        return refusal({MAQUETA_TEXT("Refusals", "is too large: it has more than {most} bytes"),
                        {{"most", std::to_string(largestDocument)}}},
                       path);
    std::string converted;
    auto json = base::parseSavedJson(base::asUtf8(text, converted), path);
    if (!json) return json.error();
    if (json->is_object() && json->contains("apiVersion") && json->contains("items"))
        return refusal({MAQUETA_TEXT("Refusals",
                                     "this is a dump of a cluster, not a Maqueta simulation file. "
                                     "To import it: maqueta import {file} --out FILE. To see where "
                                     "a pod would go: maqueta explain --cluster {file} --pod POD"),
                        {{"file", path}}},
                       path);
    return fromJson(*std::move(json), path);
}

// Only a text that may be a document is parsed.
bool looksLikeDocument(const std::string& text) {
    std::string converted;
    const std::string_view utf8 = base::asUtf8(text, converted);
    const std::size_t first = utf8.find_first_not_of(" \t\r\n");
    if (first == std::string::npos || utf8[first] != '{') return false;
    if (!base::contains(utf8, "\"maqueta\"")) return false;
    const Json json = Json::parse(utf8, nullptr, false);
    return json.is_object() && json.value("format", Json()) == "maqueta";
}

std::string fileText(const Document& document) {
    return toJson(document).dump(1, ' ', false, Json::error_handler_t::replace) + "\n";
}

base::Result<std::string> checkedFileText(const Document& document, const std::string& path) {
    std::string text = fileText(document);
    const auto again = fromText(text, {});
    if (again) return text;
    return refusal({MAQUETA_TEXT("Refusals", "it is not saved, because it would not open: {why}"),
                    {},
                    {{"why", sentenceOf(again.error())}}},
                   path);
}

} // namespace maqueta::document
