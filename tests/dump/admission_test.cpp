// What admission did in the real cluster goes on in the imported one.
#include "api/admission/injection.h"
#include "api/admission/quota_evaluator.h"
#include "api/admission/webhooks.h"
#include "api/codec/typed.h"
#include "api/kinds/pod_resize.h"
#include "api/view/not_modelled.h"
#include "app/storage/document_file.h"
#include "document/origin.h"
#include "document/shown.h"
#include "dump/import.h"
#include "manifest/manifest.h"
#include "stories/story.h"

using namespace maqueta;
using api::Kind;
using base::Json;

class ImportedAdmissionTest : public QObject {
    Q_OBJECT

    using Objects = std::vector<Json>;
    using Doubt = api::NotModelled::Kind;
    using Truth = api::admission::Truth;

    static Json yaml(const std::string& text) {
        return manifest::readManifestText(
                   "{apiVersion: v1, kind: A, metadata: {name: a}, it: " + text + "}", "test")
            ->front()
            .json["it"];
    }
    static Json workload(Kind kind, const std::string& name = "web") {
        const api::KindInfo& row = api::info(kind);
        Json json{
            {"apiVersion", row.apiVersion()}, {"kind", row.name}, {"metadata", {{"name", name}}}};
        Json& pod = json[Json::json_pointer(row.templatePointer())];
        pod["metadata"]["labels"]["app"] = name;
        pod["spec"] =
            yaml("{containers: [{name: c, image: nginx, resources: {requests: {cpu: 10m}}}]}");
        if (row.workload.pods == api::Pods::ToCompletion)
            pod["spec"]["restartPolicy"] = "Never";
        else if (kind != Kind::ReplicationController)
            json["spec"]["selector"]["matchLabels"]["app"] = name;
        if (kind == Kind::CronJob) json["spec"]["schedule"] = "* * * * *";
        if (row.workload.scales()) json["spec"]["replicas"] = 2;
        return json;
    }
    static Json service() {
        return yaml("{apiVersion: v1, kind: Service, metadata: {name: gate}, spec: {selector: "
                    "{app: gate}, ports: [{port: 443}]}}");
    }
    static Json webhook(const std::string& more = "{}") {
        Json made = yaml(
            "{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, "
            "metadata: {name: gate}, webhooks: [{name: gate.example.com, sideEffects: None, "
            "admissionReviewVersions: [v1], clientConfig: {service: {namespace: default, name: "
            "gate}}, rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: "
            "[pods, configmaps]}]}]}");
        made["webhooks"][0].update(yaml(more));
        return made;
    }
    static Json outsideWebhook() { return webhook("{clientConfig: {url: 'https://example.com'}}"); }
    static void apply(history::History& run, Objects objects) {
        QVERIFY(run.act(cluster::ApplyObjects{.objects = std::move(objects), .title = {}}).ok());
        run.advance(run.now() + sim::seconds(70));
    }
    // Applies each step, and lets `edit` change the spec of each pod of web.
    static Objects dumpAfter(const std::vector<Objects>& steps,
                             const std::function<void(Json&)>& edit = {}) {
        tests::Story story;
        story.boot();
        for (const Objects& step : steps) apply(story.history(), step);
        Objects all;
        for (const api::Object* each : api::ClusterView(story.world().storeRoot()).everything()) {
            if (each->meta.name.empty() || each->kind == Kind::Event) continue;
            all.push_back(api::encode(*each, 0));
            if (edit && each->kind == Kind::Pod && each->meta.labels.value("app") == "web")
                edit(all.back()["spec"]);
        }
        return all;
    }
    static history::History reopened(Objects objects, const char* version = "") {
        const auto made = dump::importDump({std::move(objects), version}, {"test", "2026-12-27"});
        history::History run =
            tests::opened(*document::fromText(document::fileText(*made), "test"));
        run.advance(run.now() + sim::seconds(20));
        return run;
    }
    static api::ClusterView viewOf(const history::History& run) { return run.world().storeRoot(); }
    static std::vector<const api::Pod*> replacePods(history::History& run,
                                                    const char* name = "web") {
        const api::ClusterView before = viewOf(run);
        for (const api::Pod* pod : before.all<api::Pod>("default", name))
            (void)run.act(cluster::DeleteObject{
                .kind = "Pod", .ns = "default", .name = pod->meta.name.str(), .graceSeconds = {}});
        run.advance(run.now() + sim::seconds(70));
        return viewOf(run).all<api::Pod>("default", name);
    }
    static std::vector<Doubt> doubts(const history::History& run, const char* kind = "Deployment") {
        std::vector<Doubt> all;
        for (const auto& each : api::notModelledFor(viewOf(run), {{kind, "default", "web"}}))
            all.push_back(each.kind);
        return all;
    }
    static void addProxy(Json& spec) {
        spec["containers"].push_back(
            yaml("{name: proxy, image: proxy, resources: {requests: {cpu: 100m}}}"));
    }
    static std::int64_t cpuOf(const api::Pod* pod) {
        return api::podRequests(*pod->spec).milliCpu();
    }
    static void addKinds() {
        QTest::addColumn<Kind>("kind");
        for (const Kind kind : api::workloadKinds())
            QTest::newRow(std::string(api::info(kind).name).c_str()) << kind;
    }

private Q_SLOTS:
    void newPodsGetTheSame_data() { addKinds(); }
    void newPodsGetTheSame() {
        QFETCH(Kind, kind);
        history::History run = reopened(dumpAfter({{workload(kind)}}, [](Json& spec) {
            addProxy(spec);
            spec["containers"][0]["resources"]["requests"]["cpu"] = "20m";
            spec["tolerations"].push_back(yaml("{key: spot, operator: Exists}"));
            spec["volumes"].push_back(yaml("{name: logs, emptyDir: {}}"));
            spec.merge_patch(
                yaml("{overhead: {cpu: 1m}, nodeSelector: {kubernetes.io/os: linux}, affinity: "
                     "{podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: "
                     "[{topologyKey: rack}]}}, initContainers: [{name: log, image: log, "
                     "restartPolicy: Always, volumeMounts: [{name: logs, mountPath: /l}], "
                     "resources: {requests: {cpu: 4m}}}]}"));
        }));
        const auto pods = replacePods(run);
        QVERIFY(!pods.empty() && doubts(run, QTest::currentDataTag()).empty());
        for (const api::Pod* pod : pods) {
            QVERIFY(pod->meta.creationTime > sim::Time() &&
                    pod->status.phase != api::PodPhase::Pending);
            QCOMPARE(cpuOf(pod), 125);
            QVERIFY(pod->spec->tolerations[0].key == "spot" && !pod->spec->nodeSelector.empty());
            QCOMPARE(api::readRest(*pod->spec).podAntiAffinity.required.size(), 1U);
        }
    }

    void requestsOfTheWholePodCount_data() { addKinds(); }
    void requestsOfTheWholePodCount() {
        QFETCH(Kind, kind);
        Objects all = dumpAfter({{workload(kind)}});
        for (Json& each : all)
            if (const api::KindInfo& row = api::info(each["kind"].get<std::string>());
                (row.workload || row.kind == Kind::Pod) &&
                each["metadata"]["namespace"] == "default")
                api::codec::make(each, row.podPath("spec"))["resources"] =
                    yaml("{requests: {cpu: 300m}, limits: {cpu: 400m}}");
        history::History run = reopened(all);
        const auto pods = replacePods(run);
        QVERIFY(!pods.empty());
        for (const api::Pod* pod : pods) {
            QCOMPARE(cpuOf(pod), 300);
            QCOMPARE(api::admission::usageOf(*pod).find("limits.cpu")->milliValue(), 400);
        }
    }

    void aRolloutIsNoInjection() {
        for (const Kind kind :
             {Kind::StatefulSet, Kind::DaemonSet, Kind::Deployment, Kind::ReplicaSet}) {
            Json next = workload(kind);
            if (kind == Kind::StatefulSet || kind == Kind::DaemonSet)
                next["spec"]["updateStrategy"]["type"] = "OnDelete";
            Json old = next;
            addProxy(old["spec"]["template"]["spec"]);
            next["spec"]["template"]["spec"]["nodeSelector"]["kubernetes.io/os"] =
                kind == Kind::Deployment ? "none" : "linux";
            history::History run = reopened(dumpAfter({{old}, {next}}));
            const auto pods = replacePods(run);
            QVERIFY(!pods.empty());
            for (const api::Pod* pod : pods)
                QCOMPARE(cpuOf(pod), pod->spec->nodeSelector.empty() ? 110 : 10);
        }
    }

    void aLaterRolloutKeepsTheSidecar() {
        Json web = workload(Kind::Deployment);
        history::History run = reopened(dumpAfter({{web, outsideWebhook()}}, addProxy));
        web["spec"]["template"]["spec"]["containers"][0]["resources"]["requests"]["cpu"] = "50m";
        apply(run, {web});
        QCOMPARE(cpuOf(replacePods(run).at(0)), 150);
        QVERIFY(doubts(run).empty());
    }

    void withoutEvidenceItIsUncertain() {
        Json web = workload(Kind::Deployment);
        int seen = 0;
        QVERIFY(doubts(reopened(dumpAfter({{web}}, [&](Json& spec) {
                    if (seen++ == 0) addProxy(spec);
                }))) == std::vector{Doubt::PodsDiffer});
        Objects partial = dumpAfter({{web}});
        partial.push_back(webhook());
        history::History run = reopened(partial);
        QCOMPARE(replacePods(run).size(), 2U);
        QVERIFY(doubts(run) == std::vector{Doubt::UnknownWebhook});
        web["spec"]["replicas"] = 0;
        QVERIFY(doubts(reopened(dumpAfter({{web, outsideWebhook()}}))) ==
                std::vector{Doubt::UnknownInjection});
    }

    void aPolicyThatMayChangeNewPodsIsADoubt() {
        Objects all = dumpAfter({{workload(Kind::Deployment)}});
        all.push_back(
            yaml("{apiVersion: admissionregistration.k8s.io/v1, kind: "
                 "MutatingAdmissionPolicy, metadata: {name: proxy}, spec: {matchConstraints: "
                 "{resourceRules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], "
                 "resources: [pods]}]}}}"));
        for (Json& object : all)
            if (object["kind"] == "Node")
                object["status"]["nodeInfo"]["kubeletVersion"] = "v1.36.0";
        QVERIFY(doubts(reopened(all, "v1.36.0")) == std::vector{Doubt::MutatingPolicy});
    }

    void aWebhookWithoutPodsRefusesOrIsSkipped() {
        for (const std::string policy : {"Fail", "Ignore"}) {
            Json gate = workload(Kind::Deployment, "gate");
            const Json map = yaml("{apiVersion: v1, kind: ConfigMap, metadata: {name: with}}");
            history::History run =
                reopened(dumpAfter({{webhook("{failurePolicy: " + policy + "}"), service(), gate,
                                     map, workload(Kind::ReplicaSet)}},
                                   addProxy));
            QVERIFY(viewOf(run).get(Kind::ConfigMap, "default", "with"));
            QCOMPARE(cpuOf(replacePods(run).at(0)), 110);
            gate["spec"]["replicas"] = 0;
            apply(run, {gate});
            const auto pods = replacePods(run);
            if (policy == "Ignore") {
                QCOMPARE(cpuOf(pods.at(0)), 10);
                continue;
            }
            QVERIFY(pods.empty());
            const auto* set = viewOf(run).get<api::ReplicaSet>("default", "web");
            QCOMPARE(set->status.conditions->at(0).message.str(),
                     "Internal error occurred: failed calling webhook \"gate.example.com\": failed "
                     "to call webhook: Post \"https://gate.default.svc:443/?timeout=10s\": no "
                     "endpoints available for service \"gate\"");
        }
    }

    void whichRequestsMatch() {
        api::Pod pod;
        pod.meta.ns = "shop";
        pod.meta.name = "web-0";
        pod.meta.labels = {{"app", "web"}};
        const auto rule = [](const std::string& rest) {
            return "{rules: [{apiGroups: ['*'], apiVersions: ['*'], " + rest + "}]}";
        };
        const auto cel = [](const std::string& code) {
            return "{matchConditions: [{expression: \"" + code + "\"}]}";
        };
        const std::pair<std::string, Truth> cases[] = {
            {rule("operations: ['*'], resources: ['*']"), Truth::Yes},
            {rule("operations: [DELETE], resources: ['*/*']"), Truth::No},
            {rule("operations: ['*'], resources: [pods/eviction]"), Truth::No},
            {rule("operations: ['*'], resources: [pods], scope: Cluster"), Truth::No},
            {"{objectSelector: {matchLabels: {app: db}}}", Truth::No},
            {"{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: a}}}", Truth::No},
            {"{namespaceSelector: {matchLabels: {mesh: a}}}", Truth::Unknown},
            {cel("!(request.namespace in ['a', 'shop'])"), Truth::No},
            {cel("!object.metadata.namespace.startsWith('kube-')"), Truth::Yes},
            {cel("has(object.metadata.labels) && object.metadata.labels['app'] != 'a||b'"),
             Truth::Yes},
            {cel("authorizer.path('/').check('get').allowed() && 'x' in object.metadata.labels"),
             Truth::No},
            {cel("request.name.endsWith('-0') && 'system:nodes' in request.userInfo.groups"),
             Truth::Yes},
            {cel("has(object.metadata.labels.skip)"), Truth::No},
            {cel("object.metadata.labels['skip'] == 'yes'"), Truth::Yes}, // An error.
            {cel("object.spec.containers.exists(c, c.name == 'a')"), Truth::Unknown},
            {cel(std::string(5000, '!') + "('"), Truth::Unknown}};
        for (const auto& [more, wanted] : cases)
            QVERIFY2(api::admission::matchesCriteria(
                         api::ClusterView(), webhook(more)["webhooks"][0],
                         {.object = pod, .groups = {"system:nodes"}}) == wanted,
                     more.c_str());
    }

    void aRuleHoldsForTheServedVersionsOrForTheOneAskedFor() {
        const api::Kept scaler(Kind::HorizontalPodAutoscaler);
        const auto matches = [&](const std::string& policy, const std::string& version) {
            const Json hook = yaml("{matchPolicy: " + policy +
                                   ", rules: [{apiGroups: [autoscaling], "
                                   "operations: ['*'], resources: ['*'], apiVersions: [" +
                                   version + "]}]}");
            return api::admission::matchesCriteria(
                       api::ClusterView(), hook,
                       {.object = scaler, .apiVersion = "autoscaling/v1"}) == Truth::Yes;
        };
        QVERIFY(matches("Equivalent", "v2") && !matches("Equivalent", "v2beta2"));
        QVERIFY(matches("Exact", "v1") && !matches("Exact", "v2"));
    }

    void theSuccessorOfAResizedPodHasTheTemplatesSize() {
        Objects objects = dumpAfter({{workload(Kind::Deployment)}}, [](Json& spec) {
            spec["containers"][0]["resources"]["requests"]["cpu"] = "1500m";
        });
        for (Json& object : objects)
            if (object["kind"] == "Pod") object["metadata"]["generation"] = 2;
        history::History run = reopened(std::move(objects), "v1.34.3");
        QCOMPARE(cpuOf(viewOf(run).all<api::Pod>("default", "web").at(0)), 1500);
        QCOMPARE(cpuOf(replacePods(run).at(0)), 10);
    }

    void aPodFromBeforeAnUpgradeCanBeResized() {
        history::History run = reopened(dumpAfter({{workload(Kind::Deployment)}}), "v1.34.3");
        const auto pod = [&] { return viewOf(run).all<api::Pod>("default", "web").at(0); };
        QVERIFY(run.act(cluster::ResizePod{
                            .name = pod()->meta.name.str(), .container = {}, .cpu = "300"})
                    .ok());
        run.advance(run.now() + sim::seconds(10));
        QVERIFY(api::isResizePending(*pod()));
        QCOMPARE(api::podRequests(*pod()).milliCpu(), 10);
    }

    void aResizeAtThePodsLevelIsNoInjection() {
        Objects objects = dumpAfter({{workload(Kind::Deployment)}}, [](Json& spec) {
            spec["resources"]["requests"]["cpu"] = "1500m";
        });
        for (Json& object : objects)
            if (object["kind"] == "Pod") object["metadata"]["generation"] = 2;
        history::History run = reopened(std::move(objects), "v1.36.0");
        QCOMPARE(cpuOf(viewOf(run).all<api::Pod>("default", "web").at(0)), 1500);
        QCOMPARE(cpuOf(replacePods(run).at(0)), 10);
    }

    void anImportHasTheDumpsVersionOrSaysWhichItHas() {
        const Objects objects = dumpAfter({});
        const auto imported = [&](const char* version) {
            const auto made = dump::importDump({objects, version}, {"test", "2026-12-27"});
            const bool says = std::ranges::any_of(made->origin->assumed, [](const auto& line) {
                return line.text().find("the nearest") != std::string::npos;
            });
            return made->settings.version.text() + (says ? ", the nearest" : "");
        };
        QCOMPARE(imported("v1.34.1-eks-1"), "1.34");
        QCOMPARE(imported("v1.29.2+k3s1"), "1.32, the nearest");
        QCOMPARE(imported("v1.80.0"), api::newestVersion.text() + ", the nearest");
        QCOMPARE(imported(""), api::newestVersion.text());
        const auto chosen = dump::importDump({objects, "v1.33.0"}, {.version = api::Version{35}});
        QCOMPARE(chosen->settings.version.text(), "1.35");
    }

    void aDamagedAnnotationDoesNoHarm() {
        for (const char* change :
             {"7", "{path: [containers, x, y], to: 1}", "{path: [containers], index: -5, to: 1}",
              "{path: [tolerations], index: 99}"}) {
            api::Pod pod;
            pod.meta.annotations.set(api::admission::injectedMark,
                                     Json{{"changes", Json::array({yaml(change)})}}.dump());
            api::admission::inject(pod, api::ClusterView());
            QVERIFY(pod.spec->containers.empty() && pod.meta.annotations.empty());
        }
    }
};

MAQUETA_TEST(ImportedAdmissionTest)
#include "admission_test.moc"
