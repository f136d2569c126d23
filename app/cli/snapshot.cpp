// maqueta snapshot: snapshots of the store as files, without a window; the words are those of
// etcdctl and etcdutl.
#include "app/cli/headless.h"
#include "app/console/arguments.h"
#include "app/console/commands.h"
#include "app/console/output.h"
#include "app/storage/document_file.h"
#include "app/storage/snapshot_file.h"
#include "app/storage/spanish.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "document/picture_file.h"
#include "machines/etcd/snapshot_bytes.h"

#include <algorithm>
#include <cstdio>
#include <filesystem>

namespace maqueta::app {
namespace {

using base::Json;

constexpr const char* snapshotHelp =
    R"(Usage: maqueta snapshot save [FILE] --out SNAPSHOT [--machine NAME] [--apply PATH]...
                             [--script FILE] [--at 5m] [--seed N]
       maqueta snapshot status SNAPSHOT [--format text|json]
       maqueta snapshot restore FILE SNAPSHOT [--out OUT] [--any-cluster]
                             [--bump-revision N --mark-compacted]

Saves, inspects and restores etcd snapshot files.

save     runs a cluster and saves the data of one etcd member, like etcdctl snapshot save
  FILE            a simulation file (.maqueta). Without FILE, the default cluster starts from
                  power-on
  --out SNAPSHOT  the file to write
  --machine NAME  the machine whose etcd member is read (default: the leader)
  --apply PATH    deploy the manifests in a file or folder once every node is Ready.
                  example:shop is a built-in example
  --script FILE   actions to perform, as for maqueta run
  --at LENGTH     how long to run first, such as 90s or 5m (default: 5m; a FILE without --apply
                  or --script stays at its saved time)
  --seed N        the random seed

status   checks a snapshot file and describes its contents
  --format F      text or json

restore  restores a snapshot file into every etcd member of a simulation, at its saved time, and
         prints what was recovered and what was lost
  --out OUT       the simulation file to write (default: overwrite FILE)
  --any-cluster   also accept a snapshot of another etcd cluster
  --bump-revision N --mark-compacted
                  continue N revisions above the snapshot and mark all lower ones as compacted.
                  Clients that remember a later revision then list again, and do not mistake old
                  data for new. 1000000000 covers a week of 1,500 writes per second. As with
                  etcdutl, give both options or neither

Exit status: 0 success, 1 failure (nothing was written), 2 wrong usage.
)";

// A restore takes some seconds; one that waits longer waits for somebody to mend the cluster.
constexpr sim::Duration longestRestore = sim::minutes(5);

int wrongWay(std::string_view message) {
    return complainUsage("snapshot", message);
}

void printFacts(const Json& facts) {
    std::size_t widest = 0;
    for (const auto& [name, value] : facts.items()) widest = std::max(widest, name.size());
    for (const auto& [name, value] : facts.items())
        print(stdout, "%-*s  %s\n", static_cast<int>(widest), name.c_str(),
              (value.is_string() ? value.get<std::string>() : value.dump()).c_str());
}

int saveToFile(const std::vector<std::string>& words) {
    auto arguments = Arguments::parse(words,
                                      {outputOption("--out"),
                                       {"--machine"},
                                       inputOption("--apply"),
                                       inputOption("--script"),
                                       {"--at"},
                                       {"--seed"}},
                                      inputFlags);
    if (!arguments) return wrongWay("save: " + arguments.error().message);
    const auto& files = arguments->positional();
    if (files.size() > 1) return wrongWay("save: more than one FILE: " + files[1]);
    const auto out = arguments->value("--out");
    if (!out) return wrongWay("save: --out is missing: name the snapshot file to write");
    const auto at = arguments->value("--at");
    auto length = sim::parseDuration(at.value_or("5m"));
    if (!length) return wrongWay("--at: " + length.error().message);
    const auto input = headlessInput(*arguments);
    if (!input) return wrongWay(input.error().message);
    auto plan = planHeadless(*input);
    if (!plan) return complain(plan.error(), workFailed);
    if (base::Status fits = plan->script.fitsInto(*length, "--at"); !fits)
        return complain(fits.error(), workFailed);
    history::History history = beginHistory(*plan).value();
    tellReview(plan->review, history.world());
    const bool ownMoment =
        !input->file.empty() && input->manifests.empty() && input->script.empty() && !at;
    std::vector<Checked> checks;
    if (!ownMoment) {
        auto run = runPlan(history, *plan, *length);
        if (!run) return complain(run.error(), workFailed);
        checks = *std::move(run);
    }
    const cluster::SaveSnapshot act{arguments->value("--machine").value_or("")};
    if (base::Status status = history.act(act); !status)
        return complain(status.error(), workFailed);
    const auto& shelf = history.world().shelf();
    const cluster::ShelfSnapshot& snapshot = shelf[shelf.size() - 1];
    if (base::Status status = saveSnapshotFile(snapshot, *out); !status)
        return complain(status.error(), workFailed);
    print(stdout, "Snapshot saved at %s: revision %lld, %zu keys, from %s\n", out->c_str(),
          static_cast<long long>(snapshot.content.revision), snapshot.content.keys,
          snapshot.machine.c_str());
    return complainOfChecks(checks, plan->script.file);
}

int showStatus(const std::vector<std::string>& words) {
    auto arguments = Arguments::parse(words, {{"--format"}});
    if (!arguments) return wrongWay("status: " + arguments.error().message);
    const auto& files = arguments->positional();
    if (files.size() != 1) return wrongWay("status: give exactly one SNAPSHOT");
    const std::string format = arguments->value("--format").value_or("text");
    if (format != "text" && format != "json")
        return wrongWay("--format is text or json, not \"" + format + "\"");
    auto snapshot = loadSnapshotFile(files[0]);
    if (!snapshot) return complain(snapshot.error(), workFailed);
    const store::Snapshot& content = snapshot->content;
    const Json facts = {{"hash", cluster::hexText(content.hash)},
                        {"revision", content.revision},
                        {"totalKey", content.keys},
                        {"totalSize", content.bytes},
                        {"clusterId", cluster::hexText(content.clusterId)},
                        {"machine", snapshot->machine},
                        {"taken", sim::clockText(snapshot->taken, 3)},
                        {"format", formatOfSnapshotFile(files[0])}};
    if (format == "json")
        printJson(facts);
    else
        printFacts(facts);
    return success;
}

int restoreIntoDocument(const std::vector<std::string>& words) {
    auto arguments = Arguments::parse(
        words,
        {saveOption, {"--any-cluster", false}, {"--bump-revision"}, {"--mark-compacted", false}});
    if (!arguments) return wrongWay("restore: " + arguments.error().message);
    const auto& files = arguments->positional();
    if (files.size() != 2)
        return wrongWay("restore: give FILE and SNAPSHOT: the simulation file, and the snapshot to "
                        "restore into it");
    const auto bump = parseCount(arguments->value("--bump-revision").value_or("0"));
    if (!bump) return wrongWay("--bump-revision: " + bump.error().message);
    if (*bump > static_cast<std::uint64_t>(store::latestRevision))
        return wrongWay("--bump-revision: " + std::to_string(*bump) + " is more than " +
                        std::to_string(store::latestRevision));
    if ((*bump > 0) != arguments->has("--mark-compacted"))
        return wrongWay("--mark-compacted and --bump-revision N above 0 go together");
    auto plan = planHeadless({.file = files[0], .manifests = {}, .script = {}, .seed = {}});
    if (!plan) return complain(plan.error(), workFailed);
    const std::string out = arguments->value("--out").value_or(files[0]);
    if (isPictureFile(out))
        return complain({.message = "a picture cannot be overwritten with a simulation file: name "
                                    "the new file with --out",
                         .file = out},
                        workFailed);
    auto bytes = readSnapshotFile(files[1]);
    if (!bytes) return complain(bytes.error(), workFailed);
    history::History history = beginHistory(*plan).value();
    const cluster::LoadSnapshot load{
        .file = base::validUtf8(std::filesystem::path(files[1]).filename().string()),
        .content = std::make_shared<const std::string>(*std::move(bytes)),
        .anyCluster = arguments->has("--any-cluster")};
    if (base::Status status = history.act(load); !status) {
        base::Error error = status.error();
        error.file = files[1];
        if (!load.anyCluster && cluster::unpackSnapshot(*load.content, files[1]).ok())
            error.message += ": --any-cluster";
        return complain(error, workFailed);
    }
    const auto number = static_cast<std::uint32_t>(history.world().shelf().size());
    if (base::Status status = history.act(cluster::RestoreSnapshot{
            .snapshot = number, .bumpRevision = static_cast<std::int64_t>(*bump)});
        !status)
        return complain(status.error(), workFailed);
    const sim::Time latest = history.now() + longestRestore;
    while (history.world().restoring() && history.now() < latest)
        history.advance(history.now() + sim::milliseconds(100));
    if (history.world().restoring())
        return complain({.message = "the restore had not finished after " +
                                    sim::clockText(sim::Time{longestRestore.ns}, 0) +
                                    ": etcd has no leader. Is a majority of the control-plane "
                                    "machines on, and can they reach each other?",
                         .file = files[0]},
                        workFailed);
    tellOtherCourse(history);
    if (const auto& images = history.world().shelf()[number - 1].assumedImages; !images.empty())
        print(
            stderr,
            "The snapshot's cluster ran no commands, so these images are now assumed to work: %s\n",
            oneLine(base::joined(images, ", ")).c_str());

    if (base::Status status =
            saveAndWarn(document::kept(plan->document, history, spanishPattern), out);
        !status)
        return complain(status.error(), workFailed);
    for (const cluster::Beat& b : history.beats()) {
        if (b.kind != cluster::BeatKind::RestoreDone ||
            b.get(cluster::field::number) != static_cast<std::int64_t>(number))
            continue;
        const auto count = [&](cluster::BeatKey<std::int64_t> key) {
            return static_cast<long long>(b.get(key).value_or(0));
        };
        print(stdout,
              "%s restored into %s: %lld objects are back, %lld are lost, %lld pods lost "
              "their record, %lld leases are out of date, %lld watches start again\n",
              files[1].c_str(), out.c_str(), count(cluster::field::returning),
              count(cluster::field::lost), count(cluster::field::orphaned),
              count(cluster::field::endedLeases), count(cluster::field::watches));
    }
    return success;
}

struct Verb {
    std::string_view name;
    int (*run)(const std::vector<std::string>& words);
};
constexpr Verb verbs[] = {
    {"save", saveToFile}, {"status", showStatus}, {"restore", restoreIntoDocument}};

} // namespace

int snapshotCommand(const std::vector<std::string>& words) {
    if (std::find(words.begin(), words.end(), "--help") != words.end())
        return printHelpWithInput(snapshotHelp);
    if (words.empty()) return wrongWay("choose save, status or restore");
    for (const Verb& verb : verbs)
        if (verb.name == words.front())
            return verb.run(std::vector<std::string>(words.begin() + 1, words.end()));
    return wrongWay("save, status or restore, not \"" + words.front() + "\"");
}

} // namespace maqueta::app
