// These stories send pods through the admission chain, where plugins meet validation and each
// other.
#include "api/codec/codec.h"
#include "api/registry/registry.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;
using namespace maqueta::api;
using base::Json;

namespace {

// This cluster has one namespace, and keeps what its registry accepts.
class AdmittingCluster final : public ObjectSource {
public:
    AdmittingCluster() {
        context.rng = &rng_;
        context.source = this;
        context.ns = "default";
    }
    Outcome create(Kind kind, const char* body) {
        Outcome made = prepareCreate(context, kind, Json::parse(body));
        if (made) objects_.push_back(made.object());
        return made;
    }
    Versioned find(Kind kind, std::string_view, std::string_view name) const override {
        for (const ObjectRef& each : objects_)
            if (each->kind == kind && each->meta.name == name) return {each, 1};
        return {};
    }
    void forEach(Kind kind, std::string_view,
                 const std::function<void(const Versioned&)>& f) const override {
        for (const ObjectRef& each : objects_)
            if (each->kind == kind) f({each, 1});
    }

    RequestContext context;

private:
    sim::Rng rng_{1};
    std::vector<ObjectRef> objects_;
};

} // namespace

class AdmissionTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void validationSeesWhatAPluginAddedAndSpeaksBeforeThePlugin() {
        AdmittingCluster cluster;
        QVERIFY(cluster
                    .create(Kind::LimitRange, R"({"metadata": {"name": "small"}, "spec":
            {"limits": [{"type": "Container", "max": {"cpu": "1"}}]}})")
                    .ok());
        // The default limit is 1, which lies below this request.
        const Outcome invalid = cluster.create(Kind::Pod, R"({"metadata": {"name": "a"}, "spec":
            {"containers": [{"name": "c", "image": "i",
            "resources": {"requests": {"cpu": "2"}}}]}})");
        QCOMPARE(invalid.failure().code, 422);
        const Outcome forbidden = cluster.create(Kind::Pod, R"({"metadata": {"name": "b"}, "spec":
            {"containers": [{"name": "c", "image": "i",
            "resources": {"limits": {"cpu": "2"}}}]}})");
        QCOMPARE(forbidden.failure().message.str(),
                 "pods \"b\" is forbidden: maximum cpu usage per Container is 1, but limit is 2");
    }
    void aPodGetsTheOneDefaultPriorityAndKeepsItThroughAnUpdate() {
        AdmittingCluster cluster;
        QVERIFY(cluster
                    .create(Kind::PriorityClass, R"({"metadata": {"name": "low"}, "value": 3,
            "globalDefault": true, "preemptionPolicy": "Never"})")
                    .ok());
        QVERIFY(!cluster
                     .create(Kind::PriorityClass, R"({"metadata": {"name": "high"}, "value": 9,
            "globalDefault": true})")
                     .ok());
        const Outcome pod = cluster.create(Kind::Pod, R"({"metadata": {"name": "a"}, "spec":
            {"containers": [{"name": "c", "image": "i"}]}})");
        QVERIFY(pod.ok());
        Json body = encode(*pod.object(), 1);
        QVERIFY(body["spec"]["priorityClassName"] == "low");
        QVERIFY(body["spec"]["priority"] == 3);
        QVERIFY(body["spec"]["preemptionPolicy"] == "Never");

        body["spec"].erase("priority");
        body["spec"].erase("preemptionPolicy");
        const Outcome updated =
            prepareUpdate(cluster.context, {pod.object(), 1}, body, Subresource::None);
        QVERIFY(updated.object() == pod.object());
    }
};

MAQUETA_TEST(AdmissionTest)
#include "admission_test.moc"
