// The picture, a what-if and an expectation agree on whose each pod is, also after adoptions.
#include "expectations/expectation.h"
#include "picture/picture_maker.h"
#include "seeded.h"
#include "stories/story.h"
#include "test_program.h"
#include "whatif/tracker.h"

using namespace maqueta;

class OwnersTest : public QObject {
    Q_OBJECT

    // Its pods have the label app=APP, by which the test knows their true workload.
    static base::Json manifestOf(api::Kind kind, const std::string& name, const std::string& app) {
        const api::KindInfo& row = api::info(kind);
        const bool ends = row.workload.pods == api::Pods::ToCompletion;
        base::Json json{{"apiVersion", row.apiVersion()}, {"kind", row.name}};
        json["metadata"] = {{"name", name}, {"labels", {{"app", app}}}};
        base::Json& pod = json[base::Json::json_pointer(row.templatePointer())];
        pod["metadata"]["labels"]["app"] = app;
        pod["spec"]["containers"][0] = {{"name", "c"}, {"image", "nginx:1.27"}};
        if (ends) pod["spec"]["restartPolicy"] = "Never";
        if (kind == api::Kind::CronJob) json["spec"]["schedule"] = "* * * * *";
        if (row.workload.scales()) json["spec"]["replicas"] = 2;
        if (row.workload && !ends && kind != api::Kind::ReplicationController)
            json["spec"]["selector"]["matchLabels"]["app"] = app;
        return json;
    }

private Q_SLOTS:
    void allPartsNameTheSameWorkload_data() { tests::addSeeds(4); }
    void allPartsNameTheSameWorkload() {
        sim::Rng rng = tests::rngOfRow();
        std::set<std::string> taken;
        // Names begin with one another, so that none tells an owner.
        const auto anyName = [&] {
            std::string name = rng.below(2) == 0 ? "web" : "db";
            while (!taken.insert(name).second) name += rng.below(2) == 0 ? "-b" : "-7d4f9";
            return name;
        };
        std::vector<api::Kind> kinds = api::workloadKinds();
        kinds.insert(kinds.end(), {api::Kind::Pod, api::Kind::Deployment, api::Kind::Deployment});
        std::map<std::string, api::ObjectId> truth;
        std::vector<base::Json> orphans, workloads;
        for (const api::Kind kind : kinds) {
            const api::KindInfo& row = api::info(kind);
            const std::string name = anyName();
            truth[name] = {std::string(row.name), "default", name};
            workloads.push_back(manifestOf(kind, name, name));
            if (row.workload.pods == api::Pods::Replicas &&
                (workloads.size() == kinds.size() || rng.below(2) == 0))
                orphans.push_back(manifestOf(row.workload.makes, anyName(), name));
        }
        tests::Story story;
        story.boot();
        cluster::PictureMaker pictures;
        for (const auto& objects : {orphans, workloads}) {
            pictures.make(story.world());
            story.act(cluster::ApplyObjects{.objects = objects, .title = {}});
            story.run(sim::seconds(70));
        }

        const cluster::Picture picture = pictures.make(story.world());
        const api::ClusterView view = story.world().storeRoot();
        std::map<api::ObjectId, std::size_t> ready;
        for (const api::Pod* pod : view.all<api::Pod>("default")) {
            const api::ObjectId& owner = truth.at(pod->meta.labels.find("app")->str());
            const cluster::PodPicture* shown = picture.pod("default", pod->meta.name.str());
            QCOMPARE((shown->workloadKind + "/default/" + shown->workload).c_str(),
                     owner.text().c_str());
            if (pod->ready()) ++ready[owner];
        }
        QCOMPARE(ready.size(), truth.size());
        const whatif::Tracker tracker(story.world());
        for (const auto& [owner, count] : ready) {
            QCOMPARE(tracker.tracks().at(owner).serving, count);
            const base::Json json{
                {"expect", "pods"}, {"workload", owner.text()}, {"ready", true}, {"count", count}};
            base::Fields fields(json, {});
            QVERIFY2(expectations::readExpectation(fields).what->holds({&story.world()}),
                     json.dump().c_str());
        }
    }
};

MAQUETA_TEST(OwnersTest)
#include "owners_test.moc"
