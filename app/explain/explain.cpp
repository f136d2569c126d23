// maqueta explain: what the scheduler decides about a pod, node by node and plugin by plugin.
#include "app/explain/explain.h"
#include "app/console/arguments.h"
#include "app/console/commands.h"
#include "app/console/output.h"
#include "manifest/read_file.h"
#include "scheduler/explain/case.h"
#include "scheduler/explain/verdict_json.h"

#include <cstdio>
#include <map>
#include <sstream>

namespace maqueta::app {
namespace {

using base::Json;

constexpr const char* explainHelp =
    R"(Usage: maqueta explain CASES.jsonl[.gz]... [--check]
       maqueta explain --cluster DUMP... --pod POD.yaml [--scoring STRATEGY]
                       [--format text|json]

Explains a decision of kube-scheduler: which nodes can take a pod, how each plugin scores
them, why the other nodes are ruled out, and which pods preemption would delete to make room.

  CASES           test cases, one JSON object per line: {"id", "input": {"nodes", "pods", "pod",
                  "objects"}}. One line {"id", "expected"} is printed for each case
  --check         compare each decision with the case's "expected" instead, and print the
                  differences and a count for each family of cases
  --cluster DUMP  the output of `kubectl get nodes,pods,... -A -o json`, or any other dump that
                  `maqueta import` reads. More files and folders may follow
  --pod POD       the manifest of the pod to schedule
  --scoring S     the scoring strategy of NodeResourcesFit: LeastAllocated (the default),
                  MostAllocated or RequestedToCapacityRatio
  --format F      text or json

Exit status: 0 success, 1 a decision differs or the input has an error, 2 wrong usage.
)";

struct Count {
    int agree = 0;
    int differ = 0;
};
using Families = std::map<std::string, Count>;

std::string textOf(const Json& json, const char* name, const char* otherwise) {
    const auto found = json.find(name);
    return found != json.end() && found->is_string() ? found->get<std::string>() : otherwise;
}

void printVerdict(const std::string& id, const Json& verdict) {
    printJson({{"id", id}, {"expected", verdict}}, -1);
}

void printDifferences(const std::string& id, const std::vector<std::string>& wrong) {
    constexpr std::size_t most = 20;
    print(stdout, "%s\n", id.c_str());
    for (std::size_t i = 0; i < wrong.size() && i < most; ++i)
        print(stdout, "  %s\n", wrong[i].c_str());
    if (wrong.size() > most) print(stdout, "  and %zu more\n", wrong.size() - most);
}

// One line of a file of cases; whether it went well.
bool runCase(const Json& one, bool check, api::Version version, Families& families) {
    const std::string id = textOf(one, "id", "?");
    const auto input = one.find("input");
    const auto verdict = input == one.end() ? base::Result<Json>(base::Error{"a case has no input"})
                                            : scheduler::decideCase(*input, version);
    Count& count = families[textOf(one, "family", "without a family")];
    if (!verdict) {
        ++count.differ;
        print(stderr, "maqueta: %s: %s\n", id.c_str(), verdict.error().text().c_str());
        return false;
    }
    if (!check) {
        printVerdict(id, *verdict);
        return true;
    }
    const auto expected = one.find("expected");
    const auto wrong = scheduler::differences(*verdict, expected == one.end() ? Json() : *expected);
    ++(wrong.empty() ? count.agree : count.differ);
    if (!wrong.empty()) printDifferences(id, wrong);
    return wrong.empty();
}

// Whether every case of the file went well.
base::Result<bool> runFile(const std::string& path, bool check, api::Version version,
                           Families& families) {
    const auto text = manifest::readFile(path);
    if (!text) return text.error();
    bool well = true;
    std::istringstream lines(*text);
    int number = 0;
    for (std::string line; std::getline(lines, line);) {
        ++number;
        if (line.find_first_not_of(" \t\r") == std::string::npos) continue;
        auto one = base::parseJson(line, path);
        if (!one) {
            base::Error error = one.error();
            error.line = number;
            return error;
        }
        if (!one->is_object()) return base::Error{"a case must be a JSON object", path, number, 1};
        well = runCase(*one, check, version, families) && well;
    }
    return well;
}

int runCases(const std::vector<std::string>& files, bool check, api::Version version) {
    Families families;
    bool well = true;
    for (const std::string& file : files) {
        const auto done = runFile(file, check, version, families);
        if (!done) return complain(done.error(), workFailed);
        well = well && *done;
    }
    if (!check) return well ? success : workFailed;
    int agree = 0, all = 0;
    for (const auto& [family, count] : families) {
        print(stdout, "%-20s %4d of %4d agree\n", family.c_str(), count.agree,
              count.agree + count.differ);
        agree += count.agree;
        all += count.agree + count.differ;
    }
    print(stdout, "%-20s %4d of %4d agree\n", "all", agree, all);
    return well ? success : workFailed;
}

} // namespace

int explainCommand(const std::vector<std::string>& words) {
    const auto arguments = Arguments::parse(words,
                                            {{"--check", false},
                                             {"--cluster"},
                                             {"--pod"},
                                             {"--scoring"},
                                             {"--format"},
                                             {"--help", false}},
                                            inputFlags);
    if (!arguments) return complainUsage("explain", arguments.error().message);
    if (arguments->has("--help")) return printHelpWithInput(explainHelp);
    std::vector<std::string> files = arguments->values("--cluster");
    const bool cluster = !files.empty();
    files.insert(files.end(), arguments->positional().begin(), arguments->positional().end());
    const std::string format = arguments->value("--format").value_or("text");
    if (format != "text" && format != "json")
        return complainUsage("explain", "--format is text or json, not \"" + format + "\"");
    const auto pod = arguments->value("--pod");
    if (cluster != pod.has_value())
        return complainUsage("explain",
                             cluster ? "--cluster needs --pod" : "--pod needs --cluster");
    if (cluster && arguments->has("--check"))
        return complainUsage("explain", "--check is for a file of cases");
    if (files.empty()) return complainUsage("explain", "no file of cases is named");
    const std::string name = arguments->value("--scoring").value_or("LeastAllocated");
    const auto scoring = scheduler::scoringNamed(name);
    if (!scoring) return complainUsage("explain", "there is no scoring strategy \"" + name + "\"");
    const auto options = inputOptions(*arguments);
    if (!options) return complainUsage("explain", options.error().message);
    if (cluster) return explainPod({files, *pod, *scoring, format == "json", *options});
    // The recorded cases are decisions of the oldest version.
    return runCases(files, arguments->has("--check"),
                    options->version.value_or(api::oldestVersion));
}

} // namespace maqueta::app
