#include "app/whatif/whatif_command.h"

#include "app/cli/headless.h"
#include "app/console/arguments.h"
#include "app/console/output.h"
#include "app/console/progress_line.h"
#include "app/import/cluster_import.h"
#include "app/import/dump_files.h"
#include "app/input/manifests.h"
#include "app/platform/files.h"
#include "app/whatif/answer_text.h"
#include "app/whatif/weak_spots_text.h"
#include "document/origin.h"
#include "machines/options.h"
#include "machines/saved_state.h"
#include "manifest/read_file.h"
#include "scheduler/framework/scoring.h"
#include "whatif/run.h"
#include "whatif/words.h"

#include <algorithm>
#include <filesystem>

namespace maqueta::app {
namespace {

constexpr const char* whatIfHelp = R"(Usage: maqueta whatif FILE QUESTION... [--format text|json]

Makes a change to a copy of the cluster, runs the copy until it settles, and reports what happened.
FILE is a simulation file, or any dump that `maqueta import` reads. FILE is not modified.

  --lose NODES              cut the power of these nodes
  --drain NODES             drain them, like kubectl drain with --ignore-daemonsets and
                            --delete-emptydir-data
  --upgrade                 drain, reboot and uncordon all nodes, one at a time
  --upgrade-only NODES      do the same for these nodes only
  --scale KIND/NS/NAME=N    scale a workload to N pods
  --add NODES:N             add N more nodes like these
  --fit KIND/NS/NAME        count how many more pods of a workload fit, now and after the changes
  --fit POD.yaml            do the same for a new Pod or workload in a file
  --scoring S               the scheduler's scoring strategy: LeastAllocated, MostAllocated or
                            RequestedToCapacityRatio (default: that of FILE, or the first)
  --kubernetes-version V    simulate this version instead of the dump's own
  --weak-spots              try node losses, drains and full nodes, and rank them by their impact
  --try-remedies            also apply each suggested fix to a copy, and report whether it helps
  --remedies OUT.yaml       save the suggested fixes as manifests; review them before you apply them
  --report OUT.pdf          write a report with the answer, the diagram and the assumptions
  --language en|es          the language of the report (default: en)
  --format text|json        the output format

NODES is NAME, node/NAME, node=NAME, zone=NAME, pool=NAME, or any LABEL=VALUE.
zone=b also matches europe-west1-b or us-east-1b, if no other zone has that ending.
You can combine questions. Nodes are added and workloads are scaled before anything is lost.

  maqueta whatif prod.maqueta --lose zone=b --add pool=large:3 --fit Deployment/shop/checkout

An answer begins with "Uncertain:" if something missing or not modelled could change it.
The exit status is 0 even if the answer is that workloads go down or do not fit.
)";

whatif::Nodes nodesIn(const std::string& word) {
    const std::size_t equals = word.find('=');
    whatif::Nodes nodes{"node", word};
    if (equals != std::string::npos) nodes = {word.substr(0, equals), word.substr(equals + 1)};
    // `kubectl get nodes -o name` prints "node/NAME".
    for (const std::string_view kind : {"node/", "nodes/", "no/", "Node/"})
        if (nodes.key == "node" && nodes.value.starts_with(kind)) nodes.value.erase(0, kind.size());
    return nodes;
}

// Parses "KIND/NAMESPACE/NAME", or "KIND/NAME" for the namespace "default".
std::optional<whatif::Workload> workloadIn(const std::string& word) {
    const std::size_t first = word.find('/');
    const std::size_t last = word.rfind('/');
    if (first == 0 || first == std::string::npos || last + 1 == word.size()) return std::nullopt;
    return whatif::Workload{word.substr(0, first),
                            first == last ? "default" : word.substr(first + 1, last - first - 1),
                            word.substr(last + 1)};
}

// Removes the last `sign` and the number after it from `word`, and returns the number.
std::optional<std::int32_t> takeCount(std::string& word, char sign) {
    const std::size_t at = word.rfind(sign);
    if (at == std::string::npos) return std::nullopt;
    const auto count = parseCount(std::string_view(word).substr(at + 1));
    if (!count) return std::nullopt;
    word.resize(at);
    return static_cast<std::int32_t>(std::min<std::uint64_t>(*count, INT32_MAX));
}

bool namesManifests(const std::string& word) {
    std::error_code unknown;
    return word == "-" || manifest::endsIn(word, {".yaml", ".yml", ".json"}) ||
           (std::filesystem::exists(word, unknown) &&
            api::findKindByWord(word.substr(0, word.find('/'))) == api::Kind::Other);
}

base::Result<whatif::Question> questionIn(const Arguments& arguments) {
    const auto wrong = [](const std::string& option, const char* form, const std::string& word) {
        return base::Error{option + " takes " + form + ", not \"" + word + "\""};
    };
    for (const char* option : {"--lose", "--drain", "--upgrade-only", "--add"})
        for (const std::string& word : arguments.values(option))
            if (word.empty() || word.starts_with('='))
                return wrong(option, "the name of a node, or LABEL=VALUE", word);
    whatif::Question question;
    for (const std::string& word : arguments.values("--lose"))
        question.changes.emplace_back(whatif::Lose{nodesIn(word)});
    for (const std::string& word : arguments.values("--drain"))
        question.changes.emplace_back(whatif::Drain{nodesIn(word)});
    if (arguments.has("--upgrade")) question.changes.emplace_back(whatif::Upgrade{});
    for (const std::string& word : arguments.values("--upgrade-only"))
        question.changes.emplace_back(whatif::Upgrade{nodesIn(word)});
    for (const std::string& word : arguments.values("--scale")) {
        std::string name = word;
        const auto replicas = takeCount(name, '=');
        const auto workload = workloadIn(name);
        if (!replicas || !workload) return wrong("--scale", "KIND/NAMESPACE/NAME=NUMBER", word);
        question.changes.emplace_back(whatif::Scale{*workload, *replicas});
    }
    for (const std::string& word : arguments.values("--add")) {
        std::string like = word;
        const auto count = takeCount(like, ':');
        if (!count) return wrong("--add", "NODES:NUMBER, such as pool=large:3", word);
        question.changes.emplace_back(whatif::AddNodes{nodesIn(like), *count});
    }
    if (arguments.values("--fit").size() > 1) return base::Error{"--fit takes one workload"};
    if (const auto word = arguments.value("--fit"); word && !namesManifests(*word)) {
        question.fit = workloadIn(*word);
        if (!question.fit) return wrong("--fit", "KIND/NAMESPACE/NAME or a file", *word);
    }
    return question;
}

base::Status readFitFile(const std::string& path, const InputOptions& options,
                         whatif::Question& question) {
    const ManifestInput input = readInput({path}, options);
    printWarnings(input.warnings);
    if (!input.objects) return input.objects.error();
    auto asked = whatif::fitQuestion(*input.objects);
    if (!asked) return base::Error{asked.error().message, path};
    asked->changes = std::move(question.changes);
    question = *std::move(asked);
    return {};
}

// A scheduler reads its configuration when it starts, so the processes start again.
cluster::World withScoring(const cluster::World& world, std::optional<scheduler::Scoring> scoring) {
    cluster::Configuration configuration = world.configuration();
    if (!scoring || configuration.scheduler.scoring == static_cast<int>(*scoring)) return world;
    configuration.scheduler.scoring = static_cast<int>(*scoring);
    return {world.save(), configuration, world.seed()};
}

base::Result<whatif::Run> runWithProgress(const cluster::World& world,
                                          const whatif::Question& question,
                                          const base::Sentence& gap) {
    constexpr std::size_t eventsOfOneStep = 20'000;
    auto run = whatif::Run::start(world, question, gap);
    if (!run) return run.error();
    ProgressLine line(sentenceOf(question).text());
    while (!run->work(eventsOfOneStep))
        line.count(static_cast<std::size_t>(100 * run->progress()), 100);
    const whatif::Answer& answer = run->answer();
    if (answer.refused.empty()) return run;
    return base::Error{"the cluster refuses the change: " + answer.refused};
}

// Returns what is wrong with the options for weak spots and the report, or an empty text.
std::string faultOfOutputs(const Arguments& arguments, bool canReport) {
    for (const std::string option : {"--try-remedies", "--remedies"})
        if (arguments.has(option) && !arguments.has("--weak-spots"))
            return option + " needs --weak-spots";
    // Requiring an extension also prevents overwriting the simulation file by mistake.
    const std::string remedies = arguments.value("--remedies").value_or(".yaml");
    if (!remedies.ends_with(".yaml") && !remedies.ends_with(".yml"))
        return "--remedies takes a file that ends in .yaml";
    const std::string report = arguments.value("--report").value_or(".pdf");
    if (!report.ends_with(".pdf") && !report.ends_with(".PDF"))
        return "--report takes a file that ends in .pdf";
    const std::string language = arguments.value("--language").value_or("en");
    if (language != "en" && language != "es") return "--language is en or es";
    if (arguments.has("--report") && !canReport) return "--report is not part of this build";
    return {};
}

base::Result<HeadlessPlan> documentOrDump(const std::string& file, const InputOptions& options) {
    if (!manifest::endsIn(file, {".maqueta", ".svg", ".png"})) {
        const ClusterSource source{.paths = {file}, .version = options.version};
        auto reading = readCluster(source);
        // An error without a line number means that the whole file has the wrong format.
        if (reading && reading->dump.objects.empty() && reading->files.size() == 1 &&
            !reading->flaws.empty() && reading->flaws.front().line == 0)
            return reading->flaws.front();
        if (reading && holdsCluster(reading->dump)) {
            printWarnings(reading->warnings);
            printWarnings(reading->flaws);
            auto document = documentOfCluster(*std::move(reading), source);
            if (!document) return document.error();
            HeadlessPlan plan;
            plan.file = file;
            plan.document = *std::move(document);
            auto configuration = plan.document.settings.configuration();
            if (!configuration) return configuration.error();
            plan.configuration = *std::move(configuration);
            return plan;
        }
    }
    HeadlessInput input;
    input.file = file;
    input.options = options;
    return planHeadless(input);
}

// The answer or the weak spots may be null.
void printFindings(const whatif::Answer* answer, const WeakSpotsResult* weak,
                   const document::Origin* origin, bool asJson) {
    std::vector<base::Sentence> ofRuns = answer ? answer->assumed : std::vector<base::Sentence>();
    if (weak)
        for (const base::Sentence& sentence : weak->spots.assumed)
            if (std::ranges::none_of(ofRuns, [&](const base::Sentence& known) {
                    return known.text() == sentence.text();
                }))
                ofRuns.push_back(sentence);
    const std::vector<std::string> assumed = assumptionsOf(ofRuns, origin);
    if (asJson) {
        base::Json json = answer ? answerJson(*answer)
                                 : base::Json{{"question", "Find weak spots"},
                                              {"ok", weak->spots.ranked.empty()}};
        if (weak) json["weak_spots"] = weakSpotsJson(*weak);
        json["headline"] =
            (answer ? whatif::inARow({answer->headline, answer->rest}) : weak->spots.headline)
                .text();
        whatif::Doubts doubts = answer ? answer->doubts : weak->spots.doubts;
        if (weak) doubts.add(weak->spots.doubts);
        json["uncertain"] = assumptionsOf(doubts.sentences(), nullptr);
        json["assumed"] = assumed;
        return printJson(json);
    }
    if (answer) printAnswer(*answer);
    if (answer && weak) print(stdout, "\n");
    if (weak) printWeakSpots(*weak);
    printAssumptions(assumed);
}

struct WhatIfSettings {
    std::string file;
    InputOptions input;
    std::optional<scheduler::Scoring> scoring;

    whatif::Question question;
    bool hasQuestion = false;
    bool findsWeakSpots = false;
    bool triesRemedies = false;

    bool asJson = false;
    std::optional<std::string> remediesPath;
    std::optional<std::string> reportPath;
    std::string language;
};

// Every error is a usage error.
base::Result<WhatIfSettings> whatIfSettingsIn(const Arguments& arguments, bool canReport) {
    const std::string format = arguments.value("--format").value_or("text");
    if (format != "text" && format != "json")
        return base::Error{"--format is text or json, not \"" + format + "\""};
    const auto scoring = scheduler::scoringNamed(arguments.value("--scoring").value_or(""));
    if (arguments.has("--scoring") && !scoring)
        return base::Error{
            "--scoring is LeastAllocated, MostAllocated or RequestedToCapacityRatio"};
    const auto input = inputOptions(arguments);
    if (!input) return input.error();

    auto question = questionIn(arguments);
    if (!question) return question.error();
    if (arguments.positional().size() != 1 || arguments.positional().front().empty())
        return base::Error{"name one simulation file or one dump"};
    const bool hasQuestion = !question->changes.empty() || arguments.has("--fit");
    if (!hasQuestion && !arguments.has("--weak-spots"))
        return base::Error{"no question was given: try --lose, --drain, --fit or --weak-spots"};
    if (const std::string fault = faultOfOutputs(arguments, canReport); !fault.empty())
        return base::Error{fault};

    return WhatIfSettings{.file = arguments.positional().front(),
                          .input = *input,
                          .scoring = scoring,
                          .question = *std::move(question),
                          .hasQuestion = hasQuestion,
                          .findsWeakSpots = arguments.has("--weak-spots"),
                          .triesRemedies = arguments.has("--try-remedies"),
                          .asJson = format == "json",
                          .remediesPath = arguments.value("--remedies"),
                          .reportPath = arguments.value("--report"),
                          .language = arguments.value("--language").value_or("en")};
}

// Puts the result of trying each fix before its caveat, where the report prints it.
void addTrialsToCaveats(WeakSpotsResult& weak) {
    for (std::size_t i = 0; i < weak.tried.size(); ++i)
        if (std::optional<whatif::Remedy>& remedy = weak.spots.ranked[i].remedy)
            remedy->caveat = whatif::inARow({weak.tried[i].says, remedy->caveat});
}

// Runs the questions, prints the findings and writes the requested files. Returns the exit status.
// `origin` is null unless the cluster was imported.
int answerWhatIf(const WhatIfSettings& settings, const cluster::World& world,
                 const document::Origin* origin, WriteReport writeReport) {
    const base::Sentence gap = origin ? origin->gap : base::Sentence();
    std::optional<whatif::Run> run;
    if (settings.hasQuestion) {
        auto ran = runWithProgress(world, settings.question, gap);
        if (!ran) return complain(ran.error(), workFailed);
        run.emplace(*std::move(ran));
    }
    const whatif::Answer* answer = run ? &run->answer() : nullptr;

    std::optional<WeakSpotsResult> weak;
    if (settings.findsWeakSpots) weak = searchWeakSpots(world, settings.triesRemedies, gap);
    printFindings(answer, weak ? &*weak : nullptr, origin, settings.asJson);

    if (settings.remediesPath && weak) {
        const base::Status written =
            platform::replaceFile(*settings.remediesPath, remediesAsYaml(weak->spots.ranked));
        if (!written) return complain(written.error(), workFailed);
    }

    if (!settings.reportPath) return success;
    if (weak) addTrialsToCaveats(*weak);
    return writeReport({.path = *settings.reportPath,
                        .language = settings.language,
                        .name = std::filesystem::path(settings.file).filename().string(),
                        .origin = origin,
                        .today = &world,
                        .afterwards = run ? &run->afterwards() : nullptr,
                        .answer = answer,
                        .weakSpots = weak ? &weak->spots : nullptr});
}

} // namespace

int whatIfCommand(const std::vector<std::string>& words, WriteReport writeReport) {
    const auto arguments = Arguments::parse(words, {{"--lose"},
                                                    {"--drain"},
                                                    {"--upgrade", false},
                                                    {"--upgrade-only"},
                                                    {"--scale"},
                                                    {"--add"},
                                                    inputOption("--fit"),
                                                    inputOption("--scoring"),
                                                    {"--kubernetes-version"},
                                                    {"--weak-spots", false},
                                                    {"--try-remedies", false},
                                                    outputOption("--remedies"),
                                                    outputOption("--report"),
                                                    {"--language"},
                                                    {"--format"},
                                                    {"--help", false}});
    if (!arguments) return complainUsage("whatif", arguments.error().message);
    if (arguments->has("--help")) {
        std::fputs(whatIfHelp, stdout);
        return success;
    }

    auto settings = whatIfSettingsIn(*arguments, writeReport != nullptr);
    if (!settings) return complainUsage("whatif", settings.error().message);
    if (const auto path = arguments->value("--fit"); path && !settings->question.fit)
        if (const base::Status read = readFitFile(*path, settings->input, settings->question);
            !read)
            return complain(read.error(), workFailed);

    auto plan = documentOrDump(settings->file, settings->input);
    if (!plan) return complain(plan.error(), workFailed);
    const std::shared_ptr<const document::Origin> origin = plan->document.origin;
    auto history = beginHistory(*plan);
    if (!history) return complain(history.error(), workFailed);
    // An imported cluster has its nodes from the first moment on.
    if (!origin) awaitNodes(*history);

    const cluster::World world = withScoring(history->world(), settings->scoring);
    return answerWhatIf(*settings, world, origin.get(), writeReport);
}

} // namespace maqueta::app
