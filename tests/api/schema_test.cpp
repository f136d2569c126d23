// The table of Go's structs (api/schema/types.h): complete, and what strict decoding says by it.
#include "api/schema/schema.h"

#include "api/codec/codec.h"
#include "api/patching/patch.h"
#include "api/schema/tree.h"

#include "test_program.h"

#include <QTest>

using namespace maqueta;
using namespace maqueta::api;
using base::Json;

class SchemaTest : public QObject {
    Q_OBJECT

    static std::string complaint(const char* text) {
        const Json json = Json::parse(text);
        const auto object = decode(json);
        return object ? std::string("accepted") : object.error().message;
    }
    static std::vector<std::string> unknownIn(const char* text) {
        std::vector<std::string> unknown;
        const auto object = decode(Json::parse(text), {.unknownFields = &unknown});
        if (!object) qFatal("%s", object.error().message.c_str());
        return unknown;
    }

private Q_SLOTS:
    void everyBuiltInKindIsThere() {
        for (const KindInfo& k : allKinds()) {
            const schema::Struct* type = schema::structOf(k.kind);
            QVERIFY2(type, std::string(k.name).c_str());
            QCOMPARE(type->name, std::string(k.name));
            for (const char* field : {"apiVersion", "kind", "metadata"}) QVERIFY(type->find(field));
            QCOMPARE(type->find("metadata")->record, &schema::structNamed("ObjectMeta"));
            const bool hasStatus = type->find("status") != nullptr;
            QVERIFY2(!k.has(Trait::Status) || hasStatus, std::string(k.name).c_str());
        }
        QVERIFY(!schema::structOf(Kind::Other));
    }

    void namesakesOfOtherGroupsAreToldApart() {
        const schema::Struct& ofRoles = schema::structNamed("Subject");
        const schema::Struct& ofFlows = schema::structNamed("flowcontrol/Subject");
        QCOMPARE(ofRoles.name, ofFlows.name);
        QVERIFY(ofRoles.find("namespace") && !ofFlows.find("namespace"));
        const schema::Field* metrics =
            schema::structNamed("v2.HorizontalPodAutoscalerSpec").find("metrics");
        QCOMPARE(metrics->goType, "[]v2.MetricSpec");
        QCOMPARE(schema::structNamed("PersistentVolumeSpec").find("nfs")->record,
                 &schema::structNamed("NFSVolumeSource"));
    }

    void unknownFieldsOfKeptKindsAreFound() {
        using Unknown = std::vector<std::string>;
        QCOMPARE(unknownIn(R"({"apiVersion": "v1", "kind": "Service", "spec": {"port": 80,
                     "ports": [{"port": 80, "target": 8080}]}})"),
                 (Unknown{"spec.port", "spec.ports[0].target"}));
        QCOMPARE(unknownIn(R"({"apiVersion": "networking.k8s.io/v1", "kind": "Ingress",
                     "spec": {"rules": [{"http": {"paths": [{"serviceName": "a"}]}}]}})"),
                 (Unknown{"spec.rules[0].http.paths[0].serviceName"}));
        QCOMPARE(unknownIn(R"({"apiVersion": "batch/v1", "kind": "CronJob", "spec": {"jobTemplate":
                     {"spec": {"template": {"spec": {"restart": "Never"}}}}}})"),
                 (Unknown{"spec.jobTemplate.spec.template.spec.restart"}));
        QCOMPARE(unknownIn(R"({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "RoleBinding",
                     "roleref": {}, "subjects": []})"),
                 (Unknown{"roleref"}));
        // What a schema may hold beyond its own fields is not looked into.
        QCOMPARE(unknownIn(R"({"apiVersion": "apiextensions.k8s.io/v1",
                     "kind": "CustomResourceDefinition", "spec": {"versions": [{"schema":
                     {"openAPIV3Schema": {"properties": {"a": {"default": {"b": 1},
                     "additionalProperties": {"type": "string"}, "kind": "x"}}}}}]}})"),
                 (Unknown{"spec.versions[0].schema.openAPIV3Schema.properties.a.kind"}));
    }

    void wrongTypesOfKeptKindsAreRefused() {
        QCOMPARE(complaint(R"({"apiVersion": "v1", "kind": "ConfigMap", "data": {"port": 80}})"),
                 "ConfigMap in version \"v1\" cannot be handled as a ConfigMap: json: cannot "
                 "unmarshal number into Go struct field ConfigMap.data of type string");
        QCOMPARE(complaint(R"({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget",
                     "spec": {"selector": "app=a"}})"),
                 "PodDisruptionBudget in version \"v1\" cannot be handled as a "
                 "PodDisruptionBudget: json: cannot unmarshal string into Go struct field "
                 "PodDisruptionBudgetSpec.spec.selector of type v1.LabelSelector");
        QCOMPARE(complaint(R"({"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler",
                     "spec": {"metrics": {}}})"),
                 "HorizontalPodAutoscaler in version \"v2\" cannot be handled as a "
                 "HorizontalPodAutoscaler: json: cannot unmarshal object into Go struct field "
                 "HorizontalPodAutoscalerSpec.spec.metrics of type []v2.MetricSpec");
    }

    void secretsAreBase64() {
        const auto secret = [](const std::string& value) {
            return complaint(
                ("{\"apiVersion\": \"v1\", \"kind\": \"Secret\", \"data\": {\"a\": " + value + "}}")
                    .c_str());
        };
        const std::string prefix = "Secret in version \"v1\" cannot be handled as a Secret: ";
        for (const char* good : {"\"\"", "\"aGk=\"", "\"aA==\"", "\"aGku\"", "\"aG\\nku\"", "null"})
            QCOMPARE(secret(good), "accepted");
        QCOMPARE(secret("\"pass word\""), prefix + "illegal base64 data at input byte 4");
        QCOMPARE(secret("\"aGk\""), prefix + "illegal base64 data at input byte 0");
        QCOMPARE(secret("\"aGk=x\""), prefix + "illegal base64 data at input byte 4");
        QCOMPARE(secret("7"), prefix + "json: cannot unmarshal number into Go struct field "
                                       "Secret.data of type []uint8");
    }

    void whatIsKeptLosesItsEmptyValues() {
        const Json service = Json::parse(R"({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "a"}, "spec": {"ports": [], "selector": {}, "clusterIP": "",
            "sessionAffinity": null, "allocateLoadBalancerNodePorts": false}})");
        const auto object = decode(service);
        QVERIFY(object.ok());
        // This one is a pointer in Go, so false is not the same as none.
        QCOMPARE(encode(**object, 0)["spec"].dump(), R"({"allocateLoadBalancerNodePorts":false})");
    }

    void servedVersionsBecomeTheStoredOne() {
        const auto scaler = decode(Json::parse(R"({"apiVersion": "autoscaling/v1",
            "kind": "HorizontalPodAutoscaler", "metadata": {"name": "a"},
            "spec": {"maxReplicas": 5, "targetCPUUtilizationPercentage": 70}})"));
        QVERIFY(scaler.ok());
        const Json json = encode(**scaler, 0);
        QVERIFY(json["apiVersion"] == "autoscaling/v2");
        QVERIFY(json["spec"]["metrics"][0]["resource"]["target"]["averageUtilization"] == 70);
        QVERIFY(!json["spec"].contains("targetCPUUtilizationPercentage"));
        const auto event = decode(Json::parse(R"({"apiVersion": "events.k8s.io/v1",
            "kind": "Event", "metadata": {"name": "e", "namespace": "default"}, "note": "hello",
            "regarding": {"kind": "Pod", "name": "p"}, "type": "Normal"})"));
        QVERIFY(event.ok());
        const Json told = encode(**event, 0);
        QVERIFY(told["apiVersion"] == "v1");
        QVERIFY(told["message"] == "hello");
        QVERIFY(told["involvedObject"]["name"] == "p");
    }

    void patchesMergeListsOfKeptKindsByTheirKeys() {
        const Json service = Json::parse(R"({"spec": {"ports": [{"port": 80, "name": "web"},
            {"port": 443, "name": "tls"}]}})");
        const Json patch =
            Json::parse(R"({"spec": {"ports": [{"port": 443, "nodePort": 30443}]}})");
        const Patched patched = applyStrategicPatch(Kind::Service, service, patch);
        const Json& ports = std::get<Json>(patched)["spec"]["ports"];
        QCOMPARE(ports.size(), 2u);
        const auto tls = std::find_if(ports.begin(), ports.end(),
                                      [](const Json& port) { return port["port"] == 443; });
        QVERIFY((*tls)["name"] == "tls" && (*tls)["nodePort"] == 30443);
        // The selector of a budget is replaced, not merged.
        const Patched budget = applyStrategicPatch(
            Kind::PodDisruptionBudget,
            Json::parse(R"({"spec": {"selector": {"matchLabels": {"a": "1"}}}})"),
            Json::parse(R"({"spec": {"selector": {"matchLabels": {"b": "2"}}}})"));
        QCOMPARE(std::get<Json>(budget)["spec"]["selector"]["matchLabels"].size(), 1u);
    }
};

MAQUETA_TEST(SchemaTest)
#include "schema_test.moc"
