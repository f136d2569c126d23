// Which kinds and versions are served: the built-in ones, and those that definitions bring.
#include "api/discovery.h"

#include "api/codec/codec.h"
#include "api/kinds/kept.h"
#include "api/packing/pack.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;
using namespace maqueta::api;
using base::Json;

class DiscoveryTest : public QObject {
    Q_OBJECT

    static Json definition() {
        return Json::parse(R"({"apiVersion": "apiextensions.k8s.io/v1",
            "kind": "CustomResourceDefinition", "metadata": {"name": "sheep.farm.example.com"},
            "spec": {"group": "farm.example.com", "scope": "Cluster",
                     "names": {"kind": "Sheep", "plural": "sheep"},
                     "versions": [{"name": "v1", "served": true, "storage": true},
                                  {"name": "v1alpha1", "served": false, "storage": false}]}})");
    }

private Q_SLOTS:
    void builtInVersions() {
        QCOMPARE(servedKind("apps/v1", "Deployment"), Kind::Deployment);
        QCOMPARE(servedKind("apps/v1beta2", "Deployment"), Kind::Other);
        QCOMPARE(servedKind("v1", "Deployment"), Kind::Other);
        QCOMPARE(servedKind("v1", "pod"), Kind::Other);
        QCOMPARE(servedKind("autoscaling/v1", "HorizontalPodAutoscaler"),
                 Kind::HorizontalPodAutoscaler);
        QCOMPARE(servedKind("autoscaling/v2beta2", "HorizontalPodAutoscaler"), Kind::Other);
        QCOMPARE(servedKind("events.k8s.io/v1", "Event"), Kind::Event);
        QCOMPARE(servedKind("flowcontrol.apiserver.k8s.io/v1", "FlowSchema"), Kind::FlowSchema);
        for (const KindInfo& k : allKinds()) QCOMPARE(servedKind(k.apiVersion(), k.name), k.kind);
        QCOMPARE(unknownKind("authorization.k8s.io/v1", "SubjectAccessReview").code, 405);
        QCOMPARE(unknownKind("v1", "SubjectAccessReview").code, 404);
    }
    void definitionsSayPluralScopeAndVersions() {
        const auto sheep = definedBy(definition());
        QVERIFY(sheep.has_value());
        QCOMPARE(sheep->plural, "sheep");
        QVERIFY(!sheep->namespaced);
        QVERIFY(sheep->serves("farm.example.com/v1", "Sheep"));
        QVERIFY(!sheep->serves("farm.example.com/v1alpha1", "Sheep"));
        QVERIFY(!sheep->serves("farm.example.com/v1", "sheep"));
        QVERIFY(!definedBy(Json::parse(R"({"spec": {"group": "a.b"}})")).has_value());
    }
    void aStoreIsAskedForThem() {
        const auto object = decode(definition());
        QVERIFY(object.ok());
        store::KeyValue kv;
        kv.value = *object;
        store::Table table;
        table.set((*object)->key(), kv);
        QVERIFY(findCustomKind(table, "farm.example.com/v1", "Sheep").has_value());
        QVERIFY(!findCustomKind(table, "farm.example.com/v2", "Sheep").has_value());
        QVERIFY(!findCustomKind(store::Table(), "farm.example.com/v1", "Sheep").has_value());
    }
    void aPluralOfItsOwnIsPacked() {
        Kept sheep;
        sheep.apiVersion = "farm.example.com/v1";
        sheep.kindName = "Sheep";
        sheep.plural = "sheep";
        sheep.meta.name = "dolly";
        QCOMPARE(sheep.key().str(), "/registry/farm.example.com/sheep/dolly");
        Packer out;
        out.put(sheep);
        const std::string bytes = out.take();
        Unpacker in(bytes);
        const ObjectRef again = in.object();
        QVERIFY(again && in.atEnd());
        QCOMPARE(again->key().str(), sheep.key().str());
        QCOMPARE(again->digest(), sheep.digest());
        QCOMPARE(objectCast<Kept>(again)->kindName.str(), "Sheep");
    }
};

MAQUETA_TEST(DiscoveryTest)
#include "discovery_test.moc"
