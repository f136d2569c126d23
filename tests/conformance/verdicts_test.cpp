// The verdicts of the real kube-scheduler 1.32, recorded: every field of every case.
#include "manifest/read_file.h"
#include "scheduler/explain/case.h"
#include "scheduler/explain/verdict_json.h"
#include "test_program.h"

#include <QTest>

#include <filesystem>
#include <map>
#include <sstream>

using namespace maqueta;
using base::Json;

namespace {

std::filesystem::path recorded() {
    return std::filesystem::path(tests::sourceDir()) / "tests/data/scheduler/verdicts.jsonl.gz";
}

struct Count {
    int agree = 0;
    int differ = 0;
};

// Prints the first differences of the cases that disagree; how many there were by family.
std::map<std::string, Count> replay(const std::filesystem::path& file) {
    std::map<std::string, Count> families;
    const auto text = manifest::readFile(file);
    if (!text) return families;
    std::istringstream lines(*text);
    for (std::string line; std::getline(lines, line);) {
        if (line.empty()) continue;
        const Json one = Json::parse(line);
        Count& count = families[one.value("family", "own")];
        const auto found = scheduler::decideCase(one["input"]);
        const auto wrong = found ? scheduler::differences(*found, one["expected"])
                                 : std::vector<std::string>{found.error().message};
        ++(wrong.empty() ? count.agree : count.differ);
        if (!wrong.empty())
            qWarning("%s: %s", one["id"].get<std::string>().c_str(), wrong.front().c_str());
    }
    return families;
}

} // namespace

class VerdictsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyRecordedVerdictAgrees() {
        const auto families = replay(recorded());
        QCOMPARE(families.size(), std::size_t{15});
        int agree = 0;
        for (const auto& [family, count] : families) {
            QVERIFY2(count.differ == 0,
                     (family + ": " + std::to_string(count.differ) + " differ").c_str());
            agree += count.agree;
        }
        QCOMPARE(agree, 672);
    }

    // These have only what the real scheduler logs (real/record_decisions.py).
    void thoseOfALaterVersionAgree() {
        std::istringstream lines(
            *manifest::readFile(recorded().replace_filename("later.jsonl.gz")));
        int cases = 0, agree = 0;
        for (std::string line; std::getline(lines, line); ++cases) {
            const Json one = Json::parse(line);
            const auto found = scheduler::decideCase(
                one["input"], *api::versionIn(one.value("kubernetesVersion", "")));
            QVERIFY2(found.ok(), found.ok() ? "" : found.error().message.c_str());
            const auto logged = one["expected"].begin();
            const auto wrong = scheduler::differences(found->value(logged.key(), Json()), *logged);
            agree += wrong.empty();
            if (!wrong.empty())
                qWarning("%s: %s", one.value("id", "").c_str(), wrong.front().c_str());
        }
        QVERIFY(cases > 100);
        QCOMPARE(agree, cases);
    }
};

MAQUETA_TEST(VerdictsTest)
#include "verdicts_test.moc"
