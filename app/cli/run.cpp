// maqueta run: simulate without a window and print a summary.
#include "app/cli/headless.h"
#include "app/cli/help_acts.h"
#include "app/cli/summary.h"
#include "app/console/arguments.h"
#include "app/console/commands.h"
#include "app/console/output.h"
#include "app/platform/wall_clock.h"
#include "app/storage/spanish.h"
#include "document/preview.h"

#include <cstdio>

namespace maqueta::app {
namespace {

constexpr const char* runHelp =
    R"(Usage: maqueta run [FILE] [--apply PATH]... [--script FILE] [--for 10m] [--seed N]
                          [--format text|json] [--out FILE]
       maqueta run --help-acts

Runs a cluster without a window and prints a summary of its final state.

  FILE            a simulation file (.maqueta), or an exported picture that contains one. Without
                  FILE, the default cluster starts from power-on
  --apply PATH    deploy the manifests in a file or folder once every node is Ready. They are all
                  checked before the run starts. example:shop is a built-in example
  --script FILE   actions to perform and expectations to check, as a JSON list or as one JSON
                  object per line:
                  {"at": "30s", "act": "power-off", "machine": "worker-2"}
                  {"at": "8m", "expect": "available", "deployment": "*"}
  --help-acts     list every action and expectation with its fields
  --for LENGTH    the simulated time to run, such as 90s, 10m or 1h30m (default: 10m)
  --seed N        the random seed; the same seed gives the same run
  --format F      text or json
  --from WHERE    start: replay FILE, and continue exactly. saved: continue at once from its saved
                  state, where commands begin again; there is no fingerprint and no --out.
                  The default is saved only for a text summary of up to 10m, without --apply,
                  --script or --out, after a run whose last hour had no action. A file from
                  another version of the model always continues from its saved state
  --out FILE      save a simulation file (.maqueta) that opens at the end of the run

Exit status: 0 success, 1 failure, 2 wrong usage. A run also fails if the API server refuses a
request, if objects are not applied in time, or if an expectation is not met.
)";

// Some timers that an action has started are not in a saved state, so its effects would come late.
bool endsWithoutActions(const document::Document& document) {
    const auto acts = document.journal.path();
    return acts.empty() || acts.back()->at + document::longRun <= document.cursor;
}

} // namespace

int runCommand(const std::vector<std::string>& words) {
    auto arguments = Arguments::parse(words,
                                      {inputOption("--apply"),
                                       inputOption("--script"),
                                       {"--for"},
                                       {"--seed"},
                                       {"--format"},
                                       {"--from"},
                                       saveOption,
                                       {"--help", false},
                                       {"--help-acts", false}},
                                      inputFlags);
    if (!arguments) return complainUsage("run", arguments.error().message);
    if (arguments->has("--help")) return printHelpWithInput(runHelp);
    if (arguments->has("--help-acts")) return std::fputs(helpOfActs().c_str(), stdout), success;
    if (arguments->positional().size() > 1)
        return complainUsage("run", "more than one FILE: " + arguments->positional()[1]);
    const std::string format = arguments->value("--format").value_or("text");
    if (format != "text" && format != "json")
        return complainUsage("run", "--format is text or json, not \"" + format + "\"");
    auto length = sim::parseDuration(arguments->value("--for").value_or("10m"));
    if (!length) return complainUsage("run", "--for: " + length.error().message);
    const auto input = headlessInput(*arguments);
    if (!input) return complainUsage("run", input.error().message);
    const auto fromSaved = asksForSavedState(*arguments);
    if (!fromSaved) return complainUsage("run", fromSaved.error().message);
    const auto out = arguments->value("--out");
    if (out)
        if (base::Status can = canBecomeDocument(*out); !can)
            return complain(can.error(), workFailed);
    auto plan = planHeadless(*input);
    if (!plan) return complain(plan.error(), workFailed);
    if (base::Status fits = plan->script.fitsInto(*length, "--for"); !fits)
        return complain(fits.error(), workFailed);
    const auto began = WallClock::now();
    // What a program reads, checks or keeps must not depend on where the run was saved.
    const bool exact = arguments->has("--from") || out || format == "json" ||
                       !input->script.empty() || !input->manifests.empty() ||
                       *length > sim::minutes(10) || !endsWithoutActions(plan->document);
    const bool skipped =
        *fromSaved ? skipPast(*plan) : !exact && skipPast(*plan, document::longRun);
    history::History history = beginHistory(*plan).value();
    tellReview(plan->review, history.world());
    const sim::Time from = history.now();
    std::vector<RanCommand> commands;
    const auto checks = runPlan(history, *plan, *length, &commands);
    if (!checks) return complain(checks.error(), workFailed);
    const std::chrono::duration<double> wall = WallClock::now() - began;
    base::Json result = summaryOf(history, {.seed = plan->document.seed,
                                            .length = *length,
                                            .wallSeconds = wall.count(),
                                            .checks = *checks,
                                            .commands = commands});
    if (skipped) result["fingerprint"] = nullptr;
    if (format == "json")
        printJson(result);
    else
        printSummary(result);
    std::fflush(stdout); // before what failed, where both go to one place
    tellOtherCourse(history);
    tellApiWarnings(history, from);
    tellBrokenRules(history.world());
    int status = complainOfChecks(*checks, plan->script.file);
    if (base::Status answers = checkAnswers(history, *plan, from); !answers)
        status = complain(answers.error(), workFailed);
    if (out) {
        if (base::Status saved =
                saveAndWarn(document::kept(plan->document, history, spanishPattern), *out);
            !saved)
            status = complain(saved.error(), workFailed);
    }
    return status;
}

} // namespace maqueta::app
