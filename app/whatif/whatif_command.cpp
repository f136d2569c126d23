#include "app/whatif/whatif_command.h"

#include "app/cli/headless.h"
#include "app/console/arguments.h"
#include "app/console/output.h"
#include "app/console/progress_line.h"
#include "app/whatif/answer_text.h"
#include "whatif/run.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr const char* whatIfHelp = R"(Usage: maqueta whatif FILE QUESTION... [--format text|json]

Does something to a copy of the cluster, runs it until it has settled, and says what happened.
FILE is a document, such as one from `maqueta import`. It does not change.

  --lose NODES              their machines lose power
  --drain NODES             kubectl drain --ignore-daemonsets --delete-emptydir-data
  --upgrade                 drain, reboot and uncordon one node after the other
  --upgrade-only NODES      the same for these nodes
  --scale KIND/NS/NAME=N    a workload gets N pods
  --add NODES:N             N more nodes like these
  --fit KIND/NS/NAME        how many more of its pods fit, today and after the changes
  --format text|json

NODES is NAME or node=NAME, zone=NAME, pool=NAME, or any LABEL=VALUE.
Questions can be combined. Nodes are added and workloads are scaled before anything is lost.

  maqueta whatif prod.maqueta --lose zone=b --add pool=large:3 --fit Deployment/shop/checkout

The exit status is 0 also when the answer is no.
)";

whatif::Nodes nodesIn(const std::string& word) {
    const std::size_t equals = word.find('=');
    if (equals == std::string::npos) return {"node", word};
    return {word.substr(0, equals), word.substr(equals + 1)};
}

// It takes "KIND/NAMESPACE/NAME", or "KIND/NAME" for the namespace "default".
std::optional<whatif::Workload> workloadIn(const std::string& word) {
    const std::size_t first = word.find('/'), last = word.rfind('/');
    if (first == 0 || first == std::string::npos || last + 1 == word.size()) return std::nullopt;
    return whatif::Workload{word.substr(0, first),
                            first == last ? "default" : word.substr(first + 1, last - first - 1),
                            word.substr(last + 1)};
}

// It takes the number behind the last `sign` off the word.
std::optional<std::int32_t> takeCount(std::string& word, char sign) {
    const std::size_t at = word.rfind(sign);
    if (at == std::string::npos) return std::nullopt;
    const auto count = parseCount(std::string_view(word).substr(at + 1));
    if (!count) return std::nullopt;
    word.resize(at);
    return static_cast<std::int32_t>(std::min<std::uint64_t>(*count, INT32_MAX));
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
    if (const auto word = arguments.value("--fit")) {
        question.fit = workloadIn(*word);
        if (!question.fit) return wrong("--fit", "KIND/NAMESPACE/NAME", *word);
    }
    return question;
}

base::Result<whatif::Answer> answerWithProgress(const cluster::World& world,
                                                const whatif::Question& question) {
    constexpr std::size_t eventsOfOneStep = 20'000;
    auto run = whatif::Run::start(world, question);
    if (!run) return run.error();
    ProgressLine line(sentenceOf(question).text());
    while (!run->work(eventsOfOneStep))
        line.count(static_cast<std::size_t>(100 * run->progress()), 100);
    const whatif::Answer& answer = run->answer();
    if (answer.refused.empty()) return answer;
    return base::Error{"the cluster refuses the change: " + answer.refused};
}

} // namespace

int whatIfCommand(const std::vector<std::string>& words) {
    const auto arguments = Arguments::parse(words, {{"--lose"},
                                                    {"--drain"},
                                                    {"--upgrade", false},
                                                    {"--upgrade-only"},
                                                    {"--scale"},
                                                    {"--add"},
                                                    {"--fit"},
                                                    {"--format"},
                                                    {"--help", false}});
    if (!arguments) return complainUsage("whatif", arguments.error().message);
    if (arguments->has("--help")) return std::fputs(whatIfHelp, stdout), success;
    const std::string format = arguments->value("--format").value_or("text");
    if (format != "text" && format != "json")
        return complainUsage("whatif", "--format is text or json, not \"" + format + "\"");
    const auto question = questionIn(*arguments);
    if (!question) return complainUsage("whatif", question.error().message);
    if (arguments->positional().size() != 1 || arguments->positional().front().empty())
        return complainUsage("whatif", "name one document, such as one from maqueta import");
    if (question->changes.empty() && !question->fit)
        return complainUsage("whatif", "nothing is asked: try --lose, --drain or --fit");

    HeadlessInput input;
    input.file = arguments->positional().front();
    auto plan = planHeadless(input);
    if (!plan) return complain(plan.error(), workFailed);
    const std::shared_ptr<const document::Origin> origin = plan->document.origin;
    auto history = beginHistory(*plan);
    if (!history) return complain(history.error(), workFailed);
    // An imported cluster has its nodes from the first moment on.
    if (!origin) awaitNodes(*history);

    const auto answer = answerWithProgress(history->world(), *question);
    if (!answer) return complain(answer.error(), workFailed);
    const std::vector<std::string> assumed = assumptionsOf(answer->assumed, origin.get());
    if (format == "json") {
        base::Json json = answerJson(*answer);
        json["assumed"] = assumed;
        printJson(json);
    } else {
        printAnswer(*answer);
        printAssumptions(assumed);
    }
    return success;
}

} // namespace maqueta::app
