// What a picture of a cluster answers by itself.
#include "api/selectors/node_place.h"
#include "picture/pod_table.h"
#include "picture/search.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;
using cluster::Picture;
using cluster::Role;

class PictureTest : public QObject {
    Q_OBJECT

    static Picture of(std::initializer_list<std::pair<Role, const char*>> machines) {
        Picture picture;
        for (const auto& [role, zone] : machines) {
            cluster::MachinePicture machine;
            machine.spec.role = role;
            machine.spec.zone = zone;
            picture.machines.push_back(machine);
        }
        return picture;
    }

    static Picture shop() {
        Picture picture = of({{Role::Worker, "a"}, {Role::Worker, "b"}});
        for (cluster::MachinePicture& node : picture.machines) {
            node.spec.name = "web-node-" + node.spec.zone;
            node.registered = true;
            node.labels = {{"example.com/zone", node.spec.zone}};
        }
        for (const char* name : {"my-web", "web"}) {
            picture.workloads.push_back({.ns = "shop", .name = name, .image = {}});
            for (const std::int32_t machine : {0, 1}) {
                cluster::PodPicture pod;
                pod.ns = "shop";
                pod.workload = name;
                pod.workloadKind = "Deployment";
                pod.name = pod.workload + "-" + std::to_string(machine);
                pod.machine = machine;
                pod.labels = {{"app", name}};
                picture.pods.push_back(pod);
            }
        }
        return picture;
    }

private Q_SLOTS:
    void theLabelsOfANodeNameItsZoneAndItsPool() {
        const std::string type = "node.kubernetes.io/instance-type",
                          role = "node-role.kubernetes.io/";
        const std::pair<cluster::LabelsPicture, std::string_view> rows[] = {
            {{{type, "m5"}, {"karpenter.sh/nodepool", "spot"}}, "/spot"},
            {{{"agentpool", "old"}, {"kubernetes.azure.com/agentpool", "user"}}, "/user"},
            {{{role + "infra", ""}, {role + "worker", ""}, {type, "m5"}}, "/infra"},
            {{{role + "node", ""}, {role + "gpu", ""}, {"kops.k8s.io/instancegroup", "a"}}, "/a"},
            {{{role + "worker", ""}, {type, "m5"}}, "/m5"},
            {{{type, "k3s"}, {"failure-domain.beta.kubernetes.io/zone", "old"}}, "old/"},
            {{{"failure-domain.beta.kubernetes.io/zone", "old"},
              {"topology.kubernetes.io/zone", "b"}},
             "b/"}};
        for (const auto& [labels, wanted] : rows) {
            api::NodePlace place;
            for (const auto& [key, value] : labels) place.read(key, value);
            QCOMPARE(std::string(place.zone.name) + "/" + std::string(place.poolOrType().name),
                     wanted);
        }
    }

    void theSearchFindsByNameAndByLabel() {
        const std::pair<std::string_view, std::string_view> rows[] = {
            {"Web", "web-node-a web-node-b web my-web web-0 web-1 "},
            {"deployment shop/web", "web my-web "},
            {"my 1", "my-web-1 "},
            {"app=web", "web web-0 web-1 "},
            {"app,app notin (web)", "my-web my-web-0 my-web-1 "},
            {"example.com/zone=b", "web-node-b "},
            {"example.com/zone", "web-node-a web-node-b "},
            {"app in (", ""},
            {" ", ""}};
        for (const auto& [text, wanted] : rows) {
            std::string names;
            for (const cluster::SearchHit& hit : searchPicture(shop(), text, 2).hits)
                names += hit.name + " ";
            QCOMPARE(QString::fromStdString(names), QString::fromStdString(std::string(wanted)));
        }
        QCOMPARE(searchPicture(shop(), "web", 1).pods, 4U);
    }

    void theTableOfPodsNeverOutlivesThePodsThatItDescribes() {
        Picture picture = shop();
        picture.podTable = podTableOf(picture);
        QCOMPARE(podTableOf(picture), picture.podTable);
        QCOMPARE(picture.podTable->runs().size(), 2U);
        picture.pods.edit(0).machine = 1;
        QCOMPARE(podTableOf(picture)->on(1).size(), 3U);
        QCOMPARE(podsOfWorkload(picture, "Deployment", "shop", "web"),
                 (std::vector<std::uint32_t>{2, 3}));
    }

    void aNewWorkerGoesWhereFewestAre() {
        const auto zone = [](const Picture& picture) { return picture.another(Role::Worker).zone; };
        QCOMPARE(zone(of({{Role::Worker, "a"}, {Role::Worker, "b"}, {Role::Worker, "a"}})),
                 std::string("b"));
        // Of as many the first; names are the cluster's own.
        QCOMPARE(zone(of({{Role::Worker, "eu-2"}, {Role::Worker, "eu-1"}})), std::string("eu-2"));
        // Zones of others do not count, nor do workers without one.
        QCOMPARE(zone(of({{Role::ControlPlane, "c"},
                          {Role::Worker, ""},
                          {Role::Worker, "a"},
                          {Role::Worker, "a"}})),
                 std::string("a"));
        QCOMPARE(zone(of({{Role::Worker, ""}})), std::string());
        QCOMPARE(zone(of({})), std::string());
    }

    void othersHaveNoZone() {
        const Picture picture = of({{Role::ControlPlane, "a"}, {Role::Worker, "a"}});
        for (const Role role : {Role::ControlPlane, Role::Etcd}) {
            QCOMPARE(picture.another(role).role, role);
            QVERIFY(picture.another(role).zone.empty());
            QVERIFY(picture.another(role).name.empty()); // the world's to give
        }
    }
};

MAQUETA_TEST(PictureTest)
#include "picture_test.moc"
