// Only official images and those of opened manifests exist, and an assumed one can be made to fail.
#include "cluster/defaults.h"
#include "picture/picture.h"
#include "stories/story.h"
#include "test_program.h"

using namespace maqueta;

class OwnImagesStory : public QObject {
    Q_OBJECT

    class NewCluster : public tests::Story {
    public:
        explicit NewCluster(const base::Json& container)
            : Story(cluster::makeTopology(1, 1), 1,
                    *cluster::configured({{cluster::officialNamesSetting, 1}})) {
            boot();
            base::Json web = deployment("web", 1, "10m", "16Mi");
            web["spec"]["template"]["spec"]["containers"][0].update(container);
            actAndRun(cluster::ApplyObjects{.objects = {web}, .title = "web"});
        }

        void actAndRun(const cluster::Intervention& what) {
            act(what);
            run(sim::seconds(70));
        }
        void setImage(const std::string& image) {
            actAndRun(cluster::SetImage{.name = "web", .container = {}, .image = image});
        }
        cluster::PodPicture newest() const {
            const cluster::Picture now = cluster::pictureOf(world());
            return *std::ranges::max_element(now.pods, {}, &cluster::PodPicture::created);
        }
        bool cannotPull() const {
            return base::isListed(newest().reason, "ErrImagePull ImagePullBackOff");
        }
    };

private Q_SLOTS:
    void aNameWithoutASlashIsOfficialOrOfAManifest() {
        NewCluster story(base::Json{{"image", "kiln:1.0"}});
        for (const char* image : {"kiln:2.0", "tomcat:10", "potters/wheel", "example.org/glaze"}) {
            story.setImage(image);
            QVERIFY2(story.newest().isFine(), image);
        }
        for (const char* image : {"ngnix", "kiln:missing", "docker.io/library/glaze", "glaze:1"}) {
            story.setImage(image);
            QVERIFY2(story.cannotPull(), image);
        }

        QVERIFY(base::contains(story.newest().message, "pull access denied"));
        story.actAndRun(*cluster::pictureOf(story.world()).diagnoses.at(0).action);
        QVERIFY(story.newest().isFine());
    }

    void aLoadedImageCuresNeverButNotAlways() {
        NewCluster never(base::Json{{"image", "kiln:1.0"}, {"imagePullPolicy", "Never"}});
        QCOMPARE(never.newest().reason, "ErrImageNeverPull");
        never.actAndRun(cluster::PublishImage{.image = "kiln:1.0", .onlyOnNodes = true});
        QVERIFY(never.newest().isFine());

        NewCluster always(base::Json{{"imagePullPolicy", "Always"}});
        always.actAndRun(cluster::PublishImage{.image = "kiln", .onlyOnNodes = true});
        always.setImage("kiln");
        QVERIFY(always.cannotPull());
    }

    void aFlawHoldsForTheImageUntilItIsTakenBack() {
        using How = cluster::Misbehave::How;
        const base::Json probe{{"httpGet", {{"port", 9999}}}, {"periodSeconds", 2}};
        for (const How how : {How::NoImage, How::FailsProbes, How::KeepsCrashing}) {
            NewCluster story(base::Json{{"image", "kiln:1.0"}, {"livenessProbe", probe}});
            QCOMPARE(story.newest().assumption->undeclaredPort, 9999);

            cluster::Misbehave flaw{
                .ns = "default", .pod = {}, .workload = "web", .container = {}, .how = how};
            story.actAndRun(flaw);
            QVERIFY(how == How::NoImage ? story.cannotPull() : story.newest().restarts > 1);

            flaw.how = How::Well;
            story.act(flaw);
            story.run(sim::minutes(3));
            QVERIFY(story.newest().isFine());
        }
    }
};

MAQUETA_TEST(OwnImagesStory)
#include "own_images_test.moc"
