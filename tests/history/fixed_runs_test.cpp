// These runs do not change: see fixed_runs.h.
#include "document/document.h"
#include "history/fixed_runs.h"
#include "history/history.h"
#include "manifest/manifest.h"
#include "picture/picture.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;
using base::Json;

class FixedRunsTest : public QObject, tests::FixedRuns {
    Q_OBJECT

    // An apply may name a file of tests/data/fixed_runs in the place of its objects.
    static base::Result<cluster::Intervention> actOf(Json act) {
        act.erase("at");
        if (act.contains("manifest")) {
            const auto objects = manifest::readManifests(
                std::filesystem::path(tests::sourceDir() + "/tests/data/fixed_runs/" +
                                      act["manifest"].get<std::string>()));
            if (!objects) return objects.error();
            for (const auto& object : *objects) act["objects"].push_back(object.json);
            act.erase("manifest");
        }
        return document::interventionFromJson(act);
    }

    // The fingerprint, or what went wrong.
    static std::string fingerprintOf(const Json& run) {
        history::History history(
            cluster::makeTopology(run["controlPlanes"], run["workers"], run.value("etcd", 0)), {},
            run["seed"].get<std::uint64_t>());
        const auto at = [](const Json& seconds) {
            return sim::Time{} + sim::seconds(seconds.get<std::int64_t>());
        };
        for (const Json& act : run["acts"]) {
            history.advance(at(act["at"]));
            const auto what = actOf(act);
            if (!what) return what.error().text();
            if (const base::Status status = history.act(*what); !status)
                return status.error().text();
        }
        history.advance(at(run["seconds"]));
        // A run whose objects are refused would guard nothing.
        for (const cluster::Beat& beat : history.beats())
            if (beat.kind == cluster::BeatKind::RequestAnswered &&
                beat.get(cluster::field::code).value_or(0) / 100 == 4)
                return beat.object + " is " + beat.text;
        // What visitors meet is counted beside the trace.
        sim::Fingerprint fingerprint = history.world().fingerprint();
        for (const cluster::VisitorsPicture& visitors :
             cluster::pictureOf(history.world()).visitors) {
            if (visitors.answered == 0) return "nobody answers the visitors " + visitors.name;
            for (const auto count :
                 {visitors.sent, visitors.answered, visitors.timedOut, visitors.refused})
                fingerprint.add(static_cast<std::uint64_t>(count));
        }
        return fingerprint.text();
    }

private Q_SLOTS:
    void eachEndsAsItAlwaysDid_data() {
        QTest::addColumn<int>("index");
        int index = 0;
        const Json runs = all()["runs"];
        for (const Json& run : runs)
            QTest::newRow(run["what"].get<std::string>().c_str()) << index++;
        QVERIFY(index >= 12);
    }
    void eachEndsAsItAlwaysDid() {
        QFETCH(int, index);
        Json known = all();
        Json& run = known["runs"][static_cast<std::size_t>(index)];
        compare(known, run, fingerprintOf(run), run.value("fingerprint", "").empty());
    }
};

MAQUETA_TEST(FixedRunsTest)
#include "fixed_runs_test.moc"
