#include "app/cli/headless.h"

#include "api/kinds/network/gateway_objects.h"
#include "api/view/cluster_view.h"
#include "api/view/manifests.h"
#include "api/walk.h"
#include "app/console/output.h"
#include "app/console/own_inputs.h"
#include "app/console/progress_line.h"
#include "app/input/manifests.h"
#include "app/storage/document_file.h"
#include "application/graph_maker.h"
#include "base/strings.h"
#include "document/picture_file.h"
#include "document/preview.h"
#include "document/replay.h"
#include "machines/options.h"
#include "manifest/image_remarks.h"
#include "manifest/read_file.h"
#include "picture/picture.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <span>
#include <sstream>

namespace maqueta::app {
namespace {

using base::Error;
using base::Json;

// The longest that a cluster is given to come up before manifests are applied all the same.
constexpr sim::Duration longestBoot = sim::seconds(60);
constexpr std::size_t mostToldLines = 10;

bool everyNodeReady(const cluster::World& world) {
    const cluster::Picture picture = cluster::pictureOf(world);
    return std::all_of(picture.machines.begin(), picture.machines.end(),
                       [](const auto& m) { return !m.spec.isNode() || !m.on || m.ready; });
}

// The line of the script that an act came from; 0 when it came from elsewhere.
int lineOfAct(const history::Act* act, const Script& script, sim::Time since) {
    if (!act) return 0;
    for (const ScriptEntry& entry : script.entries) {
        const auto* what = std::get_if<cluster::Intervention>(&entry.what);
        if (what && since + entry.after == act->at && *what == act->what) return entry.line;
    }
    return 0;
}

// " (acts.jsonl:3, acts.jsonl:7)"
std::string placesIn(const Script& script, const std::vector<int>& lines) {
    std::string out;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        out += i == 0 ? " (" : ", ";
        out += i < mostToldLines ? script.file + ":" + std::to_string(lines[i]) : "and more";
    }
    return out.empty() ? out : out + ")";
}

// Applying a bare Namespace over an existing one would take its labels away.
void addTargetNamespace(HeadlessPlan& plan, const store::Root& cluster) {
    const std::string& name = plan.targetNamespace;
    const Json json{{"apiVersion", "v1"}, {"kind", "Namespace"}, {"metadata", {{"name", name}}}};
    const auto isSame = [&](const Json& object) { return api::idOf(object) == api::idOf(json); };
    if (name.empty() || base::isListed(name, "default kube-system kube-public kube-node-lease") ||
        api::ClusterView(cluster.table).get(api::Kind::Namespace, "", name) ||
        std::ranges::any_of(plan.objects, isSame))
        return;
    manifest::ReviewedObject& added = *plan.review.accepted.emplace(plan.review.accepted.begin());
    added.manifest.json = json;
    added.kind = api::Kind::Namespace;
    plan.objects.insert(plan.objects.begin(), json);
}

base::Status planManifests(HeadlessPlan& plan, const HeadlessInput& input) {
    const std::vector<std::filesystem::path> paths(input.manifests.begin(), input.manifests.end());
    const api::Version version = plan.document.settings.version;
    InputOptions options = input.options;
    options.version = version;
    options.adapts = input.forDrawing;
    ManifestInput read = readInput(paths, options);
    if (!read.objects) return read.objects.error();
    const auto titleFor = [&](std::size_t objects) {
        return paths.size() == 1 ? inputName(paths.front()) : std::to_string(objects) + " objects";
    };
    if (input.forDrawing) {
        plan.review.warnings = std::move(read.warnings);
        plan.review.foundCalls = std::move(read.foundCalls);
        plan.toDraw = *std::move(read.objects);
        plan.title = titleFor(plan.toDraw.size());
        return {};
    }

    // What the API server would refuse is refused before anything runs, with its place. What the
    // document did before may have defined more kinds.
    const auto definitions = plan.document.journal.path().empty()
                                 ? manifest::Definitions::AllKnown
                                 : manifest::Definitions::OthersMayExist;
    plan.targetNamespace = input.options.targetNamespace;
    plan.review = manifest::review(*read.objects, nullptr, definitions, version);
    plan.review.warnings = std::move(read.warnings);
    plan.objects = plan.review.objects();
    plan.title = titleFor(plan.objects.size());
    return checkAccepted(plan.review);
}

} // namespace

base::Result<HeadlessInput> headlessInput(const Arguments& arguments) {
    const auto& files = arguments.positional();
    const auto options = inputOptions(arguments);
    if (!options) return options.error();
    HeadlessInput input{.file = files.empty() ? "" : files[0],
                        .manifests = arguments.values("--apply"),
                        .script = arguments.value("--script").value_or(""),
                        .seed = {},
                        .options = *options};
    if (const auto seed = arguments.value("--seed")) {
        auto number = parseCount(*seed);
        if (!number) return base::Error{"--seed: " + number.error().message};
        input.seed = *number;
    }
    return input;
}

base::Result<HeadlessPlan> planHeadless(const HeadlessInput& input) {
    HeadlessPlan plan;
    if (input.file.empty()) {
        plan.document = document::newCluster(input.course ? cluster::courseTopology()
                                                          : cluster::defaultTopology());
    } else {
        auto document = loadDocument(input.file);
        if (!document) return document.error();
        plan.document = *std::move(document);
    }
    plan.file = input.file;
    if (input.seed && *input.seed != plan.document.seed) {
        plan.document.seed = *input.seed;
        // Another run is asked for, so the save points of the saved one say nothing about it.
        history::Journal& journal = plan.document.journal;
        for (std::uint32_t i = 0; i < journal.branches().size(); ++i) {
            journal.keepSavePoint(i, nullptr);
            journal.keepEnd(i, {}, nullptr);
        }
    }
    document::Settings& settings = plan.document.settings;
    const api::Version version = input.options.version.value_or(settings.version);
    const bool hasRun = plan.document.cursor > sim::Time() || !plan.document.journal.path().empty();
    if (version != settings.version && (hasRun || plan.document.origin))
        return Error{.message = "its cluster has Kubernetes " + settings.version.text() +
                                ", and --kubernetes-version is for a new one" +
                                (plan.document.origin ? ": import the dump again with it" : ""),
                     .file = input.file};
    settings.version = version;
    if (!input.manifests.empty())
        if (base::Status read = planManifests(plan, input); !read) return read.error();
    auto configuration = plan.document.settings.configuration();
    if (!configuration) {
        Error error = configuration.error();
        error.file = input.file;
        return error;
    }
    plan.configuration = *std::move(configuration);
    if (!input.script.empty()) {
        auto script = readScript(input.script);
        if (!script) return script.error();
        plan.script = *std::move(script);
        if (base::Status kept = checkInputsStay(input.options.outputs, plan.script.snapshotFiles);
            !kept)
            return kept.error();
    }
    return plan;
}

void tellOfBegin(const HeadlessPlan& plan, const history::History& history, bool diverged) {
    const history::SavePoint* begin = history.journal().begin();
    if (diverged)
        complain({.message = "the replay does not match the saved fingerprint, so the cluster "
                             "continues from its saved state",
                  .file = plan.file},
                 success);
    if (begin && begin->reason == history::BeginReason::WithoutSecrets)
        complain({.message = "it was exported without typed lines, values of Secrets and Helm "
                             "releases, so the cluster continues from its saved state",
                  .file = plan.file},
                 success);
}

base::Result<history::History> beginHistory(HeadlessPlan& plan,
                                            const std::function<bool()>& cancelled) {
    std::optional<document::Replayed> replayed;
    {
        ProgressLine line("opening " + plan.file);
        replayed = document::replay(plan.document, plan.configuration,
                                    [&](sim::Duration done, sim::Duration all) {
                                        return line(done, all) && !(cancelled && cancelled());
                                    });
    }
    if (!replayed)
        return Error{.message = "opening was cancelled, and nothing was written",
                     .file = plan.file};
    tellOfBegin(plan, replayed->history, replayed->diverged);
    addTargetNamespace(plan, replayed->history.world().storeRoot());
    return std::move(replayed->history);
}

base::Result<bool> asksForSavedState(const Arguments& arguments) {
    const std::string from = arguments.value("--from").value_or("start");
    if (from != "saved" && from != "start")
        return Error{"--from is saved or start, not \"" + from + "\""};
    if (from == "saved" && arguments.has("--out"))
        return Error{"--out saves the whole run, so it cannot be used with --from saved"};
    return from == "saved";
}

bool skipPast(HeadlessPlan& plan, sim::Duration least) {
    const auto preview = document::Preview::of(plan.document, least);
    if (!preview) return false;
    plan.document = preview->document();
    // A replay would check the ends of the branches, which only their past leads to.
    for (std::uint32_t i = 0; i < plan.document.journal.branches().size(); ++i)
        plan.document.journal.keepEnd(i, {}, nullptr);
    complain({.message = "continuing from the saved state: commands in containers and counts start "
                         "again. --from start replays the exact run",
              .file = plan.file},
             success);
    return true;
}

base::Status saveAndWarn(const document::Document& document, const std::string& path) {
    if (base::Status saved = saveDocument(document, path); !saved) return saved;
    if (const auto warning = document::warningOfSave(document, path)) complain(*warning, success);
    return {};
}

base::Status canBecomeDocument(const std::string& path) {
    const std::filesystem::path folder = std::filesystem::path(path).parent_path();
    std::error_code none;
    if (!folder.empty() && !std::filesystem::is_directory(folder, none))
        return base::Error{.message = "there is no such folder to save it in", .file = path};
    if (std::filesystem::is_directory(path, none))
        return base::Error{.message = "is a folder", .file = path};
    if (isPictureFile(path) || manifest::endsIn(path, {".svg", ".png"}))
        return base::Error{
            .message = "this saves a simulation file, not a picture: use the extension .maqueta",
            .file = path};
    return {};
}

void awaitNodes(history::History& history) {
    const sim::Time latest = history.now() + longestBoot;
    while (history.now() < latest && !everyNodeReady(history.world()))
        history.advance(std::min(latest, history.now() + sim::milliseconds(500)));
}

base::Status checkAccepted(const manifest::Review& review) {
    if (review.refused.empty()) return {};

    printWarnings(review.warnings); // one of them may be the cause
    for (const Error& refusal : std::span(review.refused).first(review.refused.size() - 1))
        complain(refusal, workFailed);
    return review.refused.back();
}

void tellReview(manifest::Review& review, const cluster::World& world) {
    printWarnings(review.warnings);
    review.remarkFor(world.storeRoot());
    manifest::addImageRemarks(review, world);
    // The summary tells which images are assumed.
    for (const manifest::ToldRemark& remark : review.remarks())
        if (manifest::subjectOf(remark.says) != manifest::RemarkSubject::UnknownImage)
            print(stderr, "%s\n", remark.text().c_str());
}

void tellOtherCourse(const history::History& history) {
    for (const auto& [number, why] : history.refusedActs()) complain(why, success);
    const std::size_t replaced = history.replacedPods();
    if (replaced > 0)
        print(stderr,
              "maqueta: saved actions name %zu %s this run does not have: another pod of the same "
              "workload was used instead\n",
              replaced, replaced == 1 ? "pod that" : "pods that");
}

void tellApiWarnings(const history::History& history, sim::Time since) {
    for (const cluster::Beat& b : history.beats()) {
        if (b.kind != cluster::BeatKind::RequestAnswered || b.at < since) continue;
        std::istringstream lines{std::string(b.get(cluster::field::warnings))};
        for (std::string line; std::getline(lines, line);)
            print(stderr, "warning: %s\n", oneLine(b.object + ": " + line).c_str());
    }
}

void tellBrokenRules(const cluster::World& world) {
    const store::Root root = world.storeRoot();
    bool any = false; // The graph of a large cluster takes a while.
    for (const base::Text& prefix :
         {api::prefixOf(api::Kind::Ingress), base::Text(api::gateway::keyPrefix)})
        api::forEachKey(root.table, prefix, [&](const auto&...) { any = true; });
    if (!any) return;
    const auto graph = application::GraphMaker().make(root, {});
    for (const application::Problem& problem : graph->problems)
        if (traffic::isRouterKind(problem.object.kind) &&
            problem.kind != application::Problem::Kind::Data)
            print(stderr, "%s\n", problem.message.text().c_str());
}

bool areAllAnswered(const history::History& history, const HeadlessPlan& plan, sim::Time since) {
    const auto isAnswer = [&](const cluster::Beat& beat) {
        return beat.kind == cluster::BeatKind::RequestAnswered && beat.at >= since;
    };
    return std::ranges::count_if(history.beats(), isAnswer) >= std::ssize(plan.objects);
}

base::Status checkAnswers(const history::History& history, const HeadlessPlan& plan,
                          sim::Time since, std::string_view lengthOption) {
    std::map<std::uint64_t, std::size_t> open; // objects of an act that were not answered, by act
    std::uint64_t ownAct = 0;                  // of the manifests on the command line
    std::size_t asked = 0;
    for (const history::Act* act : history.journal().path()) {
        const auto* apply = std::get_if<cluster::ApplyObjects>(&act->what);
        if (!apply || act->at < since) continue;
        open[act->number] = apply->objects.size();
        asked += apply->objects.size();
        if (apply->title == plan.title && apply->objects == plan.objects) ownAct = act->number;
    }
    std::size_t failed = 0;
    std::string first;
    std::vector<int> lines; // The acts on these lines of the script failed.
    for (const cluster::Beat& b : history.beats()) {
        if (b.kind != cluster::BeatKind::RequestAnswered || b.at < since) continue;
        const auto act = static_cast<std::uint64_t>(b.get(cluster::field::act).value_or(0));
        if (const auto found = open.find(act); found != open.end()) --found->second;
        // In a script a cluster that cannot answer is part of the story; a refusal never is.
        const std::int64_t code = b.get(cluster::field::code).value_or(0);
        const bool refused = code >= 400 && code < 500 && code != 429;
        const bool missed = !b.get(cluster::field::ok) && act == ownAct && ownAct != 0;
        if (!refused && !missed) continue;
        const std::string message(b.get(cluster::field::message));
        if (failed++ == 0) first = oneLine(b.object + ": " + (message.empty() ? b.text : message));
        if (lines.size() > mostToldLines) continue;
        const int line = lineOfAct(history.journal().act(act), plan.script, since);
        if (line > 0 && std::find(lines.begin(), lines.end(), line) == lines.end())
            lines.push_back(line);
    }
    if (failed > 0)
        return Error{.message =
                         std::to_string(failed) +
                         (failed == 1 ? " request failed: " : " requests failed, the first: ") +
                         first + placesIn(plan.script, lines)};
    std::size_t left = 0;
    for (const auto& [act, count] : open) left += count;
    if (left > 0)
        return Error{.message = "the run ended before " + std::to_string(left) + " of " +
                                std::to_string(asked) +
                                " objects were applied: give it more time with " +
                                std::string(lengthOption)};
    return {};
}

base::Result<std::vector<Checked>> runPlan(history::History& history, const HeadlessPlan& plan,
                                           sim::Duration length,
                                           std::vector<RanCommand>* commands) {
    const sim::Time end = history.now() + length;
    ScriptRun script(history, plan.script);
    if (!plan.objects.empty()) {
        const sim::Time latest = std::min(history.now() + longestBoot, end);
        while (history.now() < latest && !everyNodeReady(history.world()))
            if (base::Status status =
                    script.runTo(std::min(latest, history.now() + sim::milliseconds(500)));
                !status)
                return status.error();
        if (base::Status status = history.act(plan.review.act(plan.title)); !status)
            return status.error();
    }
    if (base::Status status = script.runTo(end); !status) return status.error();
    if (commands) *commands = script.commands();
    return script.checked();
}

int complainOfChecks(const std::vector<Checked>& checks, const std::string& script) {
    int status = success;
    for (const Checked& checked : checks)
        if (!checked.ok)
            status = complain({.message = checked.message, .file = script, .line = checked.line},
                              workFailed);
    return status;
}

} // namespace maqueta::app
