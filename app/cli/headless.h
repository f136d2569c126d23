// A run without a window: what `maqueta run`, `export` and `bench` begin with.
#pragma once

#include "app/cli/script_run.h"
#include "app/input/input_options.h"
#include "document/document.h"
#include "history/history.h"
#include "manifest/review.h"

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::app {

struct HeadlessInput {
    std::string file;                   // a document; empty = the default cluster
    std::vector<std::string> manifests; // files and folders
    std::string script;                 // a file of acts; empty = none
    std::optional<std::uint64_t> seed;
    bool forDrawing = false; // The manifests are adapted, and left to app/picture/design.h.
    InputOptions options = {};
    bool course = false; // Without a file, the course cluster instead of the default one.
};
// From the first positional argument, --apply, --script, --seed and `inputFlags`.
base::Result<HeadlessInput> headlessInput(const Arguments& arguments);

// Everything that was asked for, read and checked. Nothing has run yet.
struct HeadlessPlan {
    std::string file; // The document was read from here. It is empty without one.
    document::Document document;
    cluster::Configuration configuration;
    std::vector<base::Json> objects;              // to apply once every node is Ready
    manifest::Review review;                      // of them: what the model leaves out
    std::vector<manifest::ManifestObject> toDraw; // All that was read, if it is for a drawing.
    std::string title;
    std::string targetNamespace; // beginHistory() adds it to the objects if it is missing.
    Script script;
};
base::Result<HeadlessPlan> planHeadless(const HeadlessInput& input);

// A history at the document's cursor. Says on standard error how far a long replay is, and why the
// cluster goes on from its saved state, if it does. Fails only when `cancelled` said so.
base::Result<history::History> beginHistory(HeadlessPlan& plan,
                                            const std::function<bool()>& cancelled = {});
// Says on standard error why the cluster goes on from its saved state, if it does.
void tellOfBegin(const HeadlessPlan& plan, const history::History& history, bool diverged);
// Checks --from, and returns whether it is `saved`.
base::Result<bool> asksForSavedState(const Arguments& arguments);
// Makes the plan go on from the document's save point, if that skips at least `least`, and says so
// on standard error. Such a run must not be saved (document/preview.h).
bool skipPast(HeadlessPlan& plan, sim::Duration least = {});
// Saves what document::kept() made, and says on standard error if it lacks something.
base::Status saveAndWarn(const document::Document& document, const std::string& path);
// Whether a file of that name can become a document; asked before a run that may take long.
base::Status canBecomeDocument(const std::string& path);
// Runs until every machine that is on has a Ready node, for 60 s at the latest.
void awaitNodes(history::History& history);
// Returns the last refusal. The others go to standard error, so that all can be mended at once.
base::Status checkAccepted(const manifest::Review& review);
// Says on standard error what the readers of manifests noticed, and what the model leaves out.
void tellReview(manifest::Review& review, const cluster::World& world);
// Says on standard error what became of the acts of a document that this run could not repeat:
// those that were refused, and those that took another pod.
void tellOtherCourse(const history::History& history);
// Says on standard error what the API server has warned of, as kubectl does.
void tellApiWarnings(const history::History& history, sim::Time since);
// Says on standard error which rules of an Ingress or a route lead nowhere. The API takes them.
void tellBrokenRules(const cluster::World& world);
// Runs for that long. The manifests are applied as soon as every machine's node is Ready (after 60
// s at the latest), acts of the script at their time. The first refused act ends the run with its
// reason. Returns what became of the script's expectations, and puts its commands into `commands`.
base::Result<std::vector<Checked>> runPlan(history::History& history, const HeadlessPlan& plan,
                                           sim::Duration length,
                                           std::vector<RanCommand>* commands = nullptr);
// A line on standard error for each that failed; the exit status.
int complainOfChecks(const std::vector<Checked>& checks, const std::string& script);

// Whether each object of the plan has had an answer since then, be it a refusal.
bool areAllAnswered(const history::History& history, const HeadlessPlan& plan, sim::Time since);
// Whether all that was applied since then was answered, nothing was refused for what it says, and
// the plan's manifests were accepted. A request of the script that the cluster could not serve is
// no failure of the run: that is what it shows.
base::Status checkAnswers(const history::History& history, const HeadlessPlan& plan,
                          sim::Time since, std::string_view lengthOption = "--for");

} // namespace maqueta::app
