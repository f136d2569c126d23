#include "app/session/ready_made_clusters.h"

#include "app/input/built_in_files.h"
#include "app/session/terminal/minikube.h"
#include "machines/options.h"
#include "manifest/manifest.h"

#include <QCoreApplication>

namespace maqueta::app {
namespace {

struct ReadyMade {
    Q_DECLARE_TR_FUNCTIONS(ReadyMade)

public:
    static std::vector<ReadyMadeCluster> rows();
};

std::vector<base::Json> objectsOfExample(const std::string& file) {
    auto objects = manifest::readManifestText(exampleFiles().at(file), file);
    std::vector<base::Json> out;
    if (objects)
        for (manifest::ManifestObject& object : *objects) out.push_back(std::move(object.json));
    return out;
}

std::vector<ReadyMadeCluster> ReadyMade::rows() {
    using cluster::makeTopology;
    const cluster::Topology usual = cluster::defaultTopology();
    const std::vector<base::Json> shop = objectsOfExample("shop.yaml");
    const QString shopTitle = tr("Online shop");
    const auto fromPowerOn = [](const char* id, const QString& text, cluster::Topology topology) {
        return ReadyMadeCluster{
            .id = id, .text = text, .topology = std::move(topology), .fromPowerOn = true};
    };

    return {
        {.id = "newShop",
         .text = tr("Running cluster with a shop"),
         .objects = shop,
         .title = shopTitle,
         .visitors = {{.name = "web", .to = "service/default/web", .perSecond = 10}}},
        {"newBlog", tr("Running cluster with a blog"), usual, objectsOfExample("blog.yaml"),
         tr("Blog")},
        {"newEmpty", tr("Empty cluster"), usual},
        {.id = "newCourse",
         .text = tr("Course cluster"),
         .topology = cluster::courseTopology(),
         .opensTerminal = true},
        {.id = "newMinikube",
         .text = tr("One node: minikube"),
         .topology = cluster::minikubeTopology(),
         .objects = std::vector(1, storageClassOfMinikube()),
         .title = QStringLiteral("minikube"),
         .opensTerminal = true},

        {"newTwoStacked", tr("Two control planes, stacked etcd"), makeTopology(2, 4), shop,
         shopTitle},
        {"newTwoExternal", tr("Two control planes, external etcd"), makeTopology(2, 4, 3), shop,
         shopTitle},
        {"newNoWorkers", tr("One control plane, no workers"), makeTopology(1, 0)},

        fromPowerOn("newUsual", tr("3 control planes, 4 workers"), usual),
        fromPowerOn("newSmall", tr("1 control plane, 2 workers"), makeTopology(1, 2)),
        fromPowerOn("newLarge", tr("5 control planes, 10 workers"), makeTopology(5, 10)),
        fromPowerOn("newWide", tr("3 control planes, 30 workers"), makeTopology(3, 30)),
        fromPowerOn("newExternalEtcd", tr("etcd on its own machines"), makeTopology(3, 4, 3)),
    };
}

} // namespace

std::vector<ReadyMadeCluster> readyMadeClusters() {
    return ReadyMade::rows();
}

std::unique_ptr<Player> playerOf(const ReadyMadeCluster& made, api::Version version,
                                 bool withVisitors) {
    document::Document document = document::newCluster(made.topology);
    document.settings.version = version;

    if (made.fromPowerOn)
        return std::make_unique<Player>(document, *document.settings.configuration());
    return std::make_unique<Player>(document, made.objects, made.title.toStdString(),
                                    story::firstShownMoment,
                                    withVisitors ? made.visitors : std::nullopt);
}

} // namespace maqueta::app
