// Replays what was recorded on the real thing against the model, case by case.
//
//     conformance controllers FILE...   scenarios of the controllers (tests/data/controllers)
//     conformance autoscaling FILE...   decisions of the autoscaler and the CronJob controller
//                                       (tests/data/autoscaling), a case a line
//     conformance api FILE...           requests and the API server's answers (tests/data/api), a
//                                       case a line, in order
//     conformance agreement FILE...     random requests of that form (real/api_agreement.py); it
//                                       prints what differs, and the shares that agree
//     conformance kubectl FILE...       what kubectl printed, with the kubectl of this machine
//     conformance network FILE...       questions about traffic (tests/data/network), a case a line
//     conformance raft FILE...          scripts of etcd's Raft library (raft/testdata of its
//     sources)
//
// A line per case: its id, and "passed", "failed" with the first difference, or "excluded" with the
// reason; the last line counts them. Files whose names end in .gz are unpacked. Exit status 1 when
// a case failed or none passed, 2 for wrong usage.
#include "conformance/api/agreement.h"
#include "conformance/api/recording.h"
#include "conformance/autoscaling_cases.h"
#include "conformance/kubectl/recording.h"
#include "conformance/network_cases.h"
#include "conformance/raft_cases.h"
#include "conformance/replay.h"
#include "manifest/read_file.h"

#include <cstdio>
#include <exception>
#include <functional>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

namespace {

using maqueta::tests::CaseResult;

CaseResult failed(const std::string& path, const std::string& why) {
    return {CaseResult::Outcome::Failed, path, why};
}

using Results = std::vector<CaseResult>;

Results scenario(const std::string& path, std::istream& in) {
    const maqueta::base::Json json = maqueta::base::Json::parse(in, nullptr, false);
    if (json.is_discarded() || !json.is_object()) return {failed(path, "is not a JSON object")};
    try {
        return {maqueta::tests::replayScenario(json)};
    } catch (const std::exception& e) {
        return {failed(path, std::string("is not a scenario: ") + e.what())};
    }
}

// A case a line. `runCase` returns nothing for a line that does not count.
Results lines(const std::string& path, std::istream& in,
              const std::function<std::optional<CaseResult>(const maqueta::base::Json&)>& runCase) {
    Results results;
    std::string line;
    for (int number = 1; std::getline(in, line); ++number) {
        if (line.find_first_not_of(" \t\r") == std::string::npos) continue;
        const std::string place = path + ":" + std::to_string(number);
        const maqueta::base::Json json = maqueta::base::Json::parse(line, nullptr, false);
        if (json.is_discarded() || !json.is_object()) {
            results.push_back(failed(place, "is not a JSON object"));
            continue;
        }
        try {
            if (auto result = runCase(json)) results.push_back(*std::move(result));
        } catch (const std::exception& e) {
            results.push_back(failed(place, std::string("is not a case: ") + e.what()));
        }
    }
    return results;
}

// A file holds one scenario, or one on each line.
Results controllers(const std::string& path, std::istream& in) {
    if (path.find(".jsonl") == std::string::npos) return scenario(path, in);
    return lines(path, in, maqueta::tests::replayScenario);
}

Results api(const std::string& path, std::istream& in) {
    maqueta::tests::ApiRecording recording;
    return lines(path, in, [&](const maqueta::base::Json& row) {
        bool counts = false;
        std::optional<CaseResult> result = recording.run(row, counts);
        if (!counts) result.reset();
        return result;
    });
}

Results autoscaling(const std::string& path, std::istream& in) {
    return lines(path, in, maqueta::tests::runAutoscalingCase);
}

Results network(const std::string& path, std::istream& in) {
    return lines(path, in, maqueta::tests::runNetworkCase);
}

// Named by folder and file: "interaction/campaign".
Results raft(const std::string& path, std::istream& in) {
    std::string id = path.substr(0, path.rfind(".txt"));
    if (const auto file = id.rfind('/'); file != std::string::npos && file > 0)
        id = id.substr(id.rfind('/', file - 1) + 1);
    try {
        return {maqueta::tests::runRaftScript(id, in)};
    } catch (const std::exception& e) {
        return {failed(id, std::string("is not a script: ") + e.what())};
    }
}

class Report {
public:
    void add(const CaseResult& result) {
        const char* word = "passed";
        if (result.outcome == CaseResult::Outcome::Failed) word = "failed";
        if (result.outcome == CaseResult::Outcome::Excluded) word = "excluded";
        ++(*word == 'p' ? passed_ : *word == 'f' ? failures_ : excluded_);
        std::printf("%s %s%s%s\n", result.id.c_str(), word, result.text.empty() ? "" : ": ",
                    result.text.c_str());
        std::fflush(stdout);
    }
    int close() const {
        std::printf("%d passed, %d failed, %d excluded\n", passed_, failures_, excluded_);
        return failures_ > 0 || passed_ == 0 ? 1 : 0;
    }

private:
    int passed_ = 0, failures_ = 0, excluded_ = 0;
};

// A file that cannot be read has failed.
int run(Results (*casesIn)(const std::string&, std::istream&),
        const std::vector<std::string>& files) {
    Report report;
    for (const std::string& file : files) {
        const auto text = maqueta::manifest::readFile(file);
        std::istringstream in(text ? *text : std::string());
        const Results results =
            text ? casesIn(file, in) : Results{failed(file, text.error().message)};
        for (const CaseResult& result : results) report.add(result);
    }
    return report.close();
}

int agreement(const std::vector<std::string>& files) {
    maqueta::tests::ApiAgreement counted;
    for (const std::string& file : files) {
        const auto text = maqueta::manifest::readFile(file);
        if (!text) {
            std::fprintf(stderr, "conformance: %s\n", text.error().message.c_str());
            return 1;
        }
        std::istringstream in(*text);
        counted.replay(in);
    }
    return counted.report() ? 0 : 1;
}

// All files are one session at the prompt.
int kubectl(const std::vector<std::string>& files) {
    Report report;
    maqueta::tests::KubectlRows rows;
    for (const std::string& file : files) {
        const auto text = maqueta::manifest::readFile(file);
        if (!text) report.add(failed(file, text.error().message));
        std::istringstream in(text ? *text : std::string());
        for (const CaseResult& result : lines(file, in, [&](const maqueta::base::Json& row) {
                 rows[row.at("n").get<int>()].update(row);
                 return std::optional<CaseResult>();
             }))
            report.add(result);
    }
    const std::string why =
        maqueta::tests::replayKubectl(rows, [&](const CaseResult& result) { report.add(result); });
    if (!why.empty()) std::fprintf(stderr, "conformance: %s\n", why.c_str());
    return report.close();
}

} // namespace

int main(int argc, char** argv) {
    const std::vector<std::string> args(argv + 1, argv + argc);
    if (args.size() >= 2 && args[0] == "controllers")
        return run(controllers, {args.begin() + 1, args.end()});
    if (args.size() >= 2 && args[0] == "autoscaling")
        return run(autoscaling, {args.begin() + 1, args.end()});
    if (args.size() >= 2 && args[0] == "api") return run(api, {args.begin() + 1, args.end()});
    if (args.size() >= 2 && args[0] == "agreement")
        return agreement({args.begin() + 1, args.end()});
    if (args.size() >= 2 && args[0] == "kubectl") return kubectl({args.begin() + 1, args.end()});
    if (args.size() >= 2 && args[0] == "raft") return run(raft, {args.begin() + 1, args.end()});
    if (args.size() >= 2 && args[0] == "network")
        return run(network, {args.begin() + 1, args.end()});
    std::fputs("usage: conformance controllers|autoscaling|api|agreement|kubectl|network|raft "
               "FILE...\n",
               stderr);
    return 2;
}
