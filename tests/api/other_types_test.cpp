// Whatever somebody brings, an object is never read as a type that it is not.
#include "api/codec/codec.h"
#include "api/discovery.h"
#include "api/kinds/deployment.h"
#include "api/kinds/kept.h"
#include "api/kinds/node.h"
#include "api/registry/registry.h"

#include "test_program.h"

#include <QTest>

using namespace maqueta;
using namespace maqueta::api;
using base::Json;

class OtherTypesTest : public QObject {
    Q_OBJECT

    sim::Rng rng_{3};

    RequestContext context() {
        RequestContext context;
        context.rng = &rng_;
        context.ns = "default";
        return context;
    }
    static Json custom(const char* apiVersion, const char* kind) {
        return {{"apiVersion", apiVersion}, {"kind", kind}, {"metadata", {{"name", "a"}}}};
    }

private Q_SLOTS:
    void anotherTypeReadsAsNothing() {
        const base::Ref<Kept> kept(new Kept(Kind::ConfigMap));
        kept->meta.name = "settings";
        const Versioned stored{kept, 7};
        QVERIFY(stored.as<Pod>().meta.name.empty());
        QVERIFY(stored.as<Pod>().spec->containers.empty());
        QCOMPARE(stored.as<Deployment>().status.replicas, 0);
        QCOMPARE(stored.as<Kept>().meta.name.str(), "settings");
        QVERIFY(Versioned().as<Node>().meta.name.empty());
        QVERIFY(!objectCast<Pod>(stored.object));
    }
    void aKeptObjectIsNeverOfATypedKind() {
        QCOMPARE(Kept(Kind::Pod).kind, Kind::Other);
        QCOMPARE(Kept(Kind::Secret).kind, Kind::Secret);
    }
    void aKeyBelongsToOneKind() {
        for (const KindInfo& k : allKinds())
            QCOMPARE(kindOfKey(keyOf(k.kind, "default", "a")), k.kind);
        QCOMPARE(kindOfKey("/registry/example.com/pods/default/a"), Kind::Other);
        QCOMPARE(kindOfKey("compact_rev_key"), Kind::Other);
    }
    void noCustomResourceHasTheKeysOfABuiltInKind() {
        for (const auto& [apiVersion, kind] :
             {std::pair("v1", "pod"), {"v1", "Deployment"}, {"pods/v1", "Thing"}}) {
            QVERIFY(!mayBeCustom(apiVersion, kind));
            const Outcome made = prepareCreate(context(), Kind::Other, custom(apiVersion, kind));
            QVERIFY(!made.ok());
            QCOMPARE(made.failure().code, 404);
        }
        QVERIFY(mayBeCustom("example.com/v1", "Pod"));
    }
    void aBodyOfAnotherKindIsRefused() {
        const Outcome made =
            prepareCreate(context(), Kind::Other, custom("example.com/v1", "Widget"));
        QVERIFY(made.ok());
        const Versioned stored{made.object(), 5};
        RequestContext change = context();
        change.name = "a";
        const Json pod = {{"apiVersion", "v1"}, {"kind", "Pod"}};
        QVERIFY(!preparePatch(change, stored, PatchType::Merge, pod, Subresource::None).ok());
        const Json other = {{"kind", "Gadget"}};
        QVERIFY(!preparePatch(change, stored, PatchType::Merge, other, Subresource::None).ok());
        const base::Ref<Pod> typed(new Pod);
        typed->meta.name = "a";
        QVERIFY(!prepareUpdate(change, stored, ObjectRef(typed), Subresource::None).ok());
    }
    void itSaysWhatToWriteInstead() {
        QCOMPARE(noMatches("v1", "pod"),
                 "no matches for kind \"pod\" in version \"v1\"; ensure CRDs are installed first "
                 "(there is kind \"Pod\" in version \"v1\")");
        QVERIFY(noMatches("v1", "DaemonSet").find("in version \"apps/v1\"") != std::string::npos);
        QVERIFY(noMatches("extensions/v1beta1", "Ingress").find("use networking.k8s.io/v1") !=
                std::string::npos);
        QVERIFY(noMatches("batch/v1beta1", "CronJob").find("use batch/v1") != std::string::npos);
        QVERIFY(noMatches("example.com/v1", "Widget").ends_with("installed first"));
    }
};

MAQUETA_TEST(OtherTypesTest)
#include "other_types_test.moc"
