// An operator's client defines a kind and works with its objects, and a student asks what the
// fields mean.
#include "api/descriptions/descriptions.h"
#include "api/schema/schema.h"
#include "api/treatment.h"
#include "api/validation/name_rules.h"
#include "server/handler_stage.h"
#include "test_program.h"

#include <QTest>

#include <algorithm>
#include <array>
#include <set>

using namespace maqueta;
using base::Json;

class CustomResourcesTest : public QObject {
    Q_OBJECT

    static constexpr const char* definitions =
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    // Single quotes stand for double ones.
    static Json jsonFrom(std::string text) {
        std::replace(text.begin(), text.end(), '\'', '"');
        return Json::parse(text);
    }
    static Json boatDefinition() {
        Json definition = jsonFrom(R"({'apiVersion': 'apiextensions.k8s.io/v1',
            'kind': 'CustomResourceDefinition', 'metadata': {'name': 'boats.sea.example'},
            'spec': {'group': 'sea.example', 'scope': 'Cluster',
              'names': {'plural': 'boats', 'kind': 'Boat', 'shortNames': ['bt']},
              'versions': [{'name': 'v1', 'served': true, 'storage': true,
                'selectableFields': [{'jsonPath': '.spec.flag'}],
                'subresources': {'status': {}, 'scale': {'specReplicasPath': '.spec.oars',
                                                         'statusReplicasPath': '.status.oars'}},
                'schema': {'openAPIV3Schema': {'type': 'object', 'properties': {
                  'status': {'type': 'object', 'properties': {'oars': {'type': 'integer'}}},
                  'spec': {'type': 'object', 'not': {'required': ['flag', 'built']}, 'properties': {
                    'oars': {'type': 'integer', 'default': 2, 'description': 'It rows with these.'},
                    'flag': {'type': 'string'}, 'built': {'type': 'string', 'format': 'date'},
                    'crew': {'type': 'array', 'x-kubernetes-list-type': 'map',
                      'x-kubernetes-list-map-keys': ['name'], 'items': {'type': 'object',
                        'required': ['name'], 'properties': {'name': {'type': 'string'}}}}
                  }}}}}}]}})");
        Json older = definition["spec"]["versions"][0];
        older.update({{"name", "v1beta1"}, {"storage", false}, {"deprecated", true}});
        older.erase("selectableFields");
        older["schema"]["openAPIV3Schema"]["description"] = "This is the older version.";
        definition["spec"]["versions"].push_back(older);
        return definition;
    }
    static Json boat(const std::string& spec, const std::string& version = "v1") {
        return {{"apiVersion", "sea.example/" + version},
                {"kind", "Boat"},
                {"metadata", {{"name", "ark"}}},
                {"spec", jsonFrom(spec)}};
    }

    struct Step {
        std::string method, target;
        Json body;
        int status = 200;
        std::string says = {}; // This stands in the answer or in one of its headers.
    };
    static void play(tests::HandlerStage& stage, const std::vector<Step>& steps) {
        for (const Step& step : steps) {
            app::Headers headers;
            if (step.method == "PATCH")
                headers.emplace_back("Content-Type", step.body.is_array()
                                                         ? "application/json-patch+json"
                                                         : "application/merge-patch+json");
            const app::HttpResponse got = stage.ask(step.method, step.target, step.body, headers);
            std::string all = got.body;
            for (const auto& header : got.headers) all += header.second;
            QVERIFY2(
                got.status == step.status && all.find(step.says) != std::string::npos,
                (step.method + " " + step.target + " wants " + step.says + ": " + all).c_str());
            stage.run(sim::milliseconds(200));
        }
    }

private Q_SLOTS:
    void aFaultyDefinitionIsRefusedAtThePlaceOfItsFault() {
        const std::string spec = "/spec/versions/0/schema/openAPIV3Schema/properties/spec";
        const std::array<std::string, 3> faults[] = {
            {"/metadata/name", "'boats'", "must be spec.names.plural"},
            {"/spec/scope", "'Global'", "spec.scope: Unsupported value"},
            {"/spec/versions/1/storage", "true", "exactly one version marked as storage"},
            {"/spec/versions/0/selectableFields/0/jsonPath", "'.spec.crew'", "must point to a"},
            {"/spec/conversion", "{'strategy': 'Webhook'}", "webhookClientConfig: Required"},
            {spec + "/type", "''", "must not be empty for specified object fields"},
            {spec + "/not/type", "'object'", "must be empty to be structural"},
            {spec + "/properties/oars/default", "'two'", "must be of type integer"},
            {spec + "/properties/flag/pattern", "'('", "missing closing )"},
            {spec + "/properties/crew/items/required", "[]", "must have a default or be a"}};
        tests::HandlerStage stage;
        for (const auto& [place, value, says] : faults) {
            Json definition = boatDefinition();
            definition[Json::json_pointer(place)] = jsonFrom(value);
            play(stage, {{"POST", definitions, definition, 422, says}});
        }
    }

    void aClientIsWarnedThatRulesInCelAreNotChecked() {
        Json definition = boatDefinition();
        definition[Json::json_pointer("/spec/versions/0/schema/openAPIV3Schema/properties/spec/"
                                      "x-kubernetes-validations")] =
            jsonFrom("[{'rule': 'self.oars < 5'}]");
        const std::string boats = "/apis/sea.example/v1/boats", warning = "are not checked in this";
        tests::HandlerStage stage;
        play(stage, {{"POST", definitions, definition, 201, warning},
                     {"POST", boats, boat("{'oars': 6}"), 201, warning},
                     {"PATCH", boats + "/ark", jsonFrom("{'spec': {'oars': 7}}"), 200, warning}});
    }

    void anObjectFollowsItsDefinitionInEveryVersion() {
        const std::string boats = "/apis/sea.example/v1/boats", ark = boats + "/ark";
        const std::string older = "/apis/sea.example/v1beta1/boats";
        const std::string own = std::string(definitions) + "/boats.sea.example";
        const Json stricter = jsonFrom("[{'op': 'add', 'value': 1, 'path': "
                                       "'/spec/versions/0/schema/openAPIV3Schema/properties/spec/"
                                       "properties/flag/maxLength'}]");
        tests::HandlerStage stage;
        play(stage,
             {{"POST", definitions, boatDefinition(), 201, R"("listKind":"BoatList")"},
              {"POST", boats, boat("{'built': '2021-02-29'}"), 422, "must be of type date"},
              {"POST", boats, boat("{'built': '2020-02-29', 'flag': 'es'}"), 422, "(not)"},
              {"POST", boats, boat("{'crew': [{'name': 'a'}, {'name': 'a'}]}"), 422, "Duplicate"},
              {"POST", older, boat("{'flag': 'es', 'sail': 1}", "v1beta1"), 201, "is deprecated"},
              {"GET", ark, {}, 200, R"("spec":{"flag":"es","oars":2})"},
              {"GET", older + "/ark", {}, 200, R"({"apiVersion":"sea.example/v1beta1","kind")"},
              {"GET", boats + "?fieldSelector=spec.flag%3Dpt", {}, 200, R"("items":[])"},
              {"GET", boats + "?fieldSelector=spec.oars%3D2", {}, 400, "not supported"},
              {"PATCH", ark + "/scale", jsonFrom("{'spec': {'replicas': -1}}"), 422, "negative"},
              {"PATCH", ark + "/status", jsonFrom("{'status': {'oars': 1}}"), 200},
              {"GET", ark + "/scale", {}, 200, R"("status":{"replicas":1})"},
              // The flag is too long from here on, and may stay so while nobody changes it.
              {"PATCH", own, stricter, 200},
              {"PATCH", ark + "/scale", jsonFrom("{'spec': {'replicas': 4}}"), 200},
              {"GET", ark, {}, 200, R"("oars":4)"},
              {"PATCH", ark, jsonFrom("{'spec': {'flag': 'pt'}}"), 422, "Too long"},
              {"PATCH", own, jsonFrom("{'spec': {'scope': 'Namespaced'}}"), 422, "immutable"},
              {"GET", "/openapi/v3/apis/sea.example/v1", {}, 200, "It rows with these."}});
    }

    void aDefinitionWaitsForANameThatAnotherHas() {
        Json rival = boatDefinition();
        rival["metadata"]["name"] = "rafts.sea.example";
        rival["spec"]["names"].update({{"plural", "rafts"}, {"kind", "Raft"}});
        const std::string all = definitions, rafts = "/apis/sea.example/v1/rafts";
        tests::HandlerStage stage;
        play(stage, {{"POST", all, boatDefinition(), 201},
                     {"POST", all, rival, 201},
                     {"GET", all + "/rafts.sea.example", {}, 200, "ShortNamesConflict"},
                     {"GET", rafts, {}, 404},
                     {"DELETE", all + "/boats.sea.example", {}, 200}});
        stage.run(sim::seconds(10));
        play(stage, {{"GET", rafts, {}, 200, "RaftList"}});
    }

    void onlyRulesInCelAndWebhooksGetARemark() {
        struct Defined final : api::OtherObjects {
            Json definition = boatDefinition();
            bool has(api::Kind, std::string_view, std::string_view) const override { return true; }
            const Json* customSpec(std::string_view, std::string_view) const override {
                return &definition["spec"];
            }
        } others;
        Json& definition = others.definition;
        QVERIFY(api::remarksOn(definition).empty());
        definition["/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/flag"
                   "/x-kubernetes-validations"_json_pointer] = jsonFrom("[{'rule': 'true'}]");
        QCOMPARE(api::remarksOn(definition).size(), std::size_t(1));
        QCOMPARE(api::remarksOn(boat("{'flag': 'es'}"), &others).size(),
                 api::remarksOn(boat("{'oars': 1}"), &others).size() + 1);
        definition["spec"]["conversion"]["strategy"] = "Webhook";
        QCOMPARE(api::remarksOn(definition).size(), std::size_t(2));
    }

    void eachKindHasASentenceAndEachSentenceItsField() {
        std::set<std::string> known{"ComponentStatus", "NodeMetrics", "PodMetrics"};
        std::vector<const api::schema::Struct*> open{&api::schema::structNamed("Pod")};
        for (const api::KindInfo& kind : api::allKinds())
            if (const auto* type = api::schema::structOf(kind.kind)) {
                QVERIFY2(api::descriptionOf(kind.name), type->name.c_str());
                open.push_back(type);
            }
        for (std::size_t i = 0; i < open.size(); ++i)
            for (const api::schema::Field& field : open[i]->fields) {
                if (i == 0) known.insert("Object." + field.name);
                if (known.insert(open[i]->name + "." + field.name).second && field.record)
                    open.push_back(field.record);
            }
        for (const auto table : {api::kindSentences(), api::podSentences(),
                                 api::workloadSentences(), api::objectSentences()})
            for (const api::Description& one : table)
                for (const std::string_view subject : base::split(one.subjects, ' '))
                    QVERIFY2(known.contains(std::string(subject)) ||
                                 api::schema::findStruct(subject),
                             std::string(subject).c_str());
        tests::HandlerStage stage;
        play(stage, {{"GET",
                      "/openapi/v3/apis/apps/v1",
                      {},
                      200,
                      api::descriptionOf("DeploymentSpec.replicas")}});
    }
};

MAQUETA_TEST(CustomResourcesTest)
#include "custom_resources_test.moc"
