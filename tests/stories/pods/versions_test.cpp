// What differs from one version of Kubernetes to the next, as a person meets it.
#include "api/admission/pod_security_checks.h"
#include "api/codec/codec.h"
#include "api/http/access.h"
#include "api/http/discovery_pages.h"
#include "api/later_remarks.h"
#include "api/registry/registry.h"
#include "api/validation/bad_value.h"
#include "api/view/cluster_view.h"
#include "manifest/review.h"
#include "node/static_pods.h"
#include "stories/pods/street.h"
#include "test_program.h"

#include <QTest>

#include <fstream>
#include <set>

using namespace maqueta;

class VersionsTest : public QObject {
    Q_OBJECT

    static std::string pod(const std::string& ofPod, const std::string& ofContainer = "",
                           const std::string& name = "one") {
        return "{apiVersion: v1, kind: Pod, metadata: {name: " + name +
               ", labels: {app: one}}, spec: {containers: [{name: c, image: nginx, " + ofContainer +
               "}], " + ofPod + "}}\n---\n";
    }
    static std::string service(const std::string& spec, const std::string& name = "one") {
        return "{apiVersion: v1, kind: Service, metadata: {name: " + name +
               "}, spec: {ports: [{port: 80}], selector: {app: one}, " + spec + "}}\n---\n";
    }
    static std::string scaler(const std::string& target, const std::string& more = "") {
        return "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: one}, "
               "spec: {maxReplicas: 2, scaleTargetRef: {kind: Deployment, name: one, " +
               target + "}, " + more + "}}";
    }
    static std::string statefulSet(const std::string& container, const std::string& more) {
        return "{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: one}, spec: {selector: "
               "{matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: "
               "[{image: db, " +
               container + "}]}}, " + more + "}}";
    }
    static manifest::Review reviewOf(const std::string& yaml, int minor) {
        return manifest::review(*manifest::readManifestText(yaml, "one.yaml"), nullptr,
                                manifest::Definitions::AllKnown, {minor});
    }
    static base::Json jsonOf(const std::string& yaml) {
        return manifest::readManifestText(yaml, "one.yaml")->front().json;
    }
    static base::Json stored(const tests::Street& story, const char* name = "one") {
        return api::encode(
            *api::ClusterView(story.world().storeRoot()).get(api::Kind::Pod, "default", name), 0);
    }
    static std::string violationsOf(const std::string& yaml, api::admission::LevelVersion standard,
                                    int minor) {
        return base::joined(evaluatePod(standard, jsonOf(yaml), {minor}), ", ",
                            &api::admission::Violation::reason);
    }

private Q_SLOTS:
    void podSecurityHasTheChecksOfTheClustersVersion() {
        using enum api::admission::SecurityLevel;
        const std::string probing = pod("", "readinessProbe: {tcpSocket: {host: db, port: 80}}");
        QCOMPARE(violationsOf(probing, {Baseline}, 33), "");
        QCOMPARE(violationsOf(probing, {Baseline}, 34), "probe or lifecycle host");
        QCOMPARE(violationsOf(probing, {Baseline, 33}, 36), "");
        const std::string root =
            pod("hostUsers: false, volumes: [{name: v, image: {reference: d}}]",
                "securityContext: {runAsUser: 0, procMount: Unmasked, capabilities: {drop: [ALL]}, "
                "allowPrivilegeEscalation: false, seccompProfile: {type: RuntimeDefault}}");
        QCOMPARE(violationsOf(root, {Restricted}, 34),
                 "procMount, runAsNonRoot != true, runAsUser=0");
        QCOMPARE(violationsOf(root, {Restricted}, 35), "procMount");
        QCOMPARE(violationsOf(root, {Baseline}, 35), "");
    }

    void aRefusalNamesTheVersionThatAcceptsIt() {
        for (const auto& [yaml, first] : std::vector<std::pair<std::string, int>>{
                 {pod("", "lifecycle: {preStop: {sleep: {seconds: 0}}}"), 33},
                 {pod("dnsConfig: {searches: [_sip.example.org, .]}"), 33},
                 {"{apiVersion: networking.k8s.io/v1, kind: ServiceCIDR, metadata: {name: more}, "
                  "spec: {cidrs: [10.200.0.0/24]}}",
                  33},
                 {service("trafficDistribution: PreferSameZone"), 34},
                 {"{apiVersion: resource.k8s.io/v1, kind: DeviceClass, metadata: {name: gpu}}", 34},
                 {service("", "2048-game"), 36}}) {
            const manifest::Review before = reviewOf(yaml, first - 1);
            QVERIFY2(before.refused.size() == 1, yaml.c_str());
            QVERIFY2(base::contains(before.refused[0].message,
                                    "--kubernetes-version 1." + std::to_string(first)),
                     before.refused[0].message.c_str());
            QVERIFY2(reviewOf(yaml, first).refused.empty(), yaml.c_str());
        }
        QVERIFY(!base::contains(reviewOf(pod("colour: red"), 32).refused.at(0).message,
                                "--kubernetes-version"));
    }

    // Some versions accept these fields and drop them.
    void theAdviceNamesAVersionThatKeepsTheField() {
        for (const std::string& yaml :
             {scaler("apiVersion: apps/v1", "behavior: {scaleUp: {tolerance: 0.02}}"),
              pod("", "restartPolicy: Never")}) {
            QVERIFY(base::contains(reviewOf(yaml, 32).refused.at(0).message, "-version 1.35"));
            const manifest::Review dropped = reviewOf(yaml, 34);
            QVERIFY(dropped.refused.empty());
        }
        QVERIFY(!base::contains(reviewOf(pod("", "restartPolicy: Maybe"), 32).refused.at(0).message,
                                "--kubernetes-version"));
    }

    void laterVersionsRefuseMore() {
        for (const auto& [yaml, first] : std::vector<std::pair<std::string, int>>{
                 {statefulSet("name: db", "serviceName: Not_A_Label"), 33},
                 {pod("hostUsers: false, hostNetwork: true"), 33},
                 {statefulSet("name: Main_Db", ""), 34},
                 {statefulSet("name: db", "volumeClaimTemplates: [{metadata: {name: data}}]"), 34},
                 {scaler(""), 34},
                 {pod("resources: {requests: {cpu: 100m}}", "resources: {requests: {cpu: 1}}"), 34},
                 {service("externalIPs: [010.1.1.1]"), 36}}) {
            QVERIFY2(reviewOf(yaml, first - 1).refused.empty(), yaml.c_str());
            QVERIFY2(reviewOf(yaml, first).refused.size() == 1, yaml.c_str());
        }
    }

    void noLaterFieldIsIgnoredInSilence() {
        for (const auto& [yaml, first] : std::vector<std::pair<std::string, int>>{
                 {pod("hostUsers: false"), 33},
                 {pod("resourceClaims: [{name: gpu, resourceClaimName: gpu}]"), 34},
                 {pod("volumes: [{name: v, image: {reference: 'data:1'}}]"), 35}}) {
            const auto dropped = reviewOf(yaml, first - 1).remarks(),
                       kept = reviewOf(yaml, first).remarks();
            QVERIFY(dropped.size() == 1 && kept.size() == 1);
            QVERIFY(base::contains(dropped[0].text(),
                                   "--kubernetes-version 1." + std::to_string(first)));
            QVERIFY(!base::contains(kept[0].text(), "drops"));
        }
        QVERIFY(reviewOf(pod("resources: {requests: {cpu: 1}}"), 34).remarks().empty());
        QCOMPARE(reviewOf(pod("resources: {limits: {cpu: 1}}"), 34).remarks().size(), 1U);
    }

    void aPodAsksAtItsOwnLevel() {
        const std::string pods = pod("resources: {requests: {cpu: 300}}") +
                                 pod("resources: {limits: {cpu: 1, memory: 1Gi}}", "", "two");
        QCOMPARE(stored(tests::Street(pods, {33}))["status"]["phase"], "Running");
        const tests::Street story(pods, {34});
        QCOMPARE(stored(story)["status"]["conditions"][0].value("message", ""),
                 "0/7 nodes are available: 3 node(s) had untolerated taint(s), 4 Insufficient cpu. "
                 "no new claims to deallocate, preemption: 0/7 nodes are available: 7 Preemption "
                 "is not helpful for scheduling.");
        const cluster::Picture picture = story.picture();
        QCOMPARE(picture.troubleOf(*picture.pod("default", "one")).plain.text(),
                 "no worker has 300 CPUs free");
        QCOMPARE(stored(story, "two")["spec"]["resources"]["requests"]["memory"], "1Gi");
        QCOMPARE(stored(story, "two")["status"]["qosClass"], "Guaranteed");
    }

    void aRuleRestartsAContainerForItsExitCodeOnly() {
        const auto exiting = [](const char* name, const std::string& code) {
            return pod("restartPolicy: Never",
                       "command: [sh, -c, 'exit " + code +
                           "'], restartPolicy: Never, restartPolicyRules: [{action: Restart, "
                           "exitCodes: {operator: In, values: [7]}}]",
                       name);
        };
        const tests::Street story(exiting("one", "7") + exiting("two", "8"), {35});
        QCOMPARE(stored(story)["status"]["phase"], "Running");
        QVERIFY(stored(story)["status"]["containerStatuses"][0]["restartCount"] > 1);
        QCOMPARE(stored(story, "two")["status"]["phase"], "Failed");
        QCOMPARE(stored(tests::Street(exiting("one", "7"), {34}))["status"]["phase"], "Failed");
    }

    void restartingAllContainersComesLater() {
        const std::string yaml =
            pod("", "restartPolicy: Never, restartPolicyRules: [{action: "
                    "RestartAllContainers, exitCodes: {operator: In, values: [1]}}]");
        QCOMPARE(reviewOf(yaml, 35).refused.size(), 1U);
        QVERIFY(reviewOf(yaml, 36).refused.empty());
    }

    void aServicePrefersTheClientsNode() {
        std::string objects = service("trafficDistribution: PreferSameNode");
        for (const std::string node : {"worker-1", "worker-2", "worker-3"})
            objects += pod("nodeName: " + node,
                           "command: [sh, -c, 'hostname > /usr/share/nginx/html/index.html; nginx "
                           "-g \"daemon off;\"']",
                           "on-" + node);
        for (const std::string node : {"worker-1", "worker-4"})
            objects.append("{apiVersion: v1, kind: Pod, metadata: {name: from-")
                .append(node)
                .append("}, spec: {nodeName: ")
                .append(node)
                .append(", containers: [{name: c, image: busybox, command: [sleep, 1h]}]}}\n---\n");
        tests::Street story(objects, {34});
        const char* ask = "for i in $(seq 20); do wget -qO- one; done | sort -u";
        story.expect(ask, "^on-worker-1\n0", "from-worker-1");
        // Without a pod on its node, a client stays in its zone.
        story.expect(ask, "^on-worker-2\n0", "from-worker-4");
    }

    void endpointsAreDeprecated() {
        for (const int minor : {32, 33}) {
            const tests::Street story("{apiVersion: v1, kind: Endpoints, metadata: {name: far}}",
                                      {minor});
            QCOMPARE(std::ranges::any_of(story.beats(),
                                         [](const cluster::Beat& beat) {
                                             return base::contains(
                                                 beat.get(cluster::field::warnings),
                                                 "Endpoints is deprecated");
                                         }),
                     minor == 33);
        }
    }

    void endpointsNameTheirController() {
        for (const int minor : {32, 33}) {
            const tests::Street story(pod("") + service(""), {minor});
            const api::ClusterView view = story.world().storeRoot();
            QCOMPARE(view.get(api::Kind::Endpoints, "default", "one")
                         ->meta.labels.contains("endpoints.kubernetes.io/managed-by"),
                     minor == 33);
        }
    }

    void execNeedsCreate() {
        const std::string head =
            "---\n{apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: r}, ";
        const tests::Street story(
            head +
            "kind: Role, rules: [{apiGroups: [''], resources: [pods/exec], verbs: [get]}]}\n" +
            head +
            "kind: RoleBinding, roleRef: {kind: Role, name: r}, subjects: [{kind: User, name: "
            "ana}]}");

        for (const int minor : {34, 35}) {
            const auto user =
                api::http::permittedUser(api::authorization::UserInfo::named("ana", {}), "GET",
                                         "/api/v1/namespaces/default/pods/one/exec", {},
                                         story.world().storeRoot().table, {minor});
            QCOMPARE(std::holds_alternative<api::Failure>(user), minor == 35);
        }
    }

    void aSuspendedJobGetsOtherResources() {
        const auto job = [](const std::string& suspend, const std::string& cpu) {
            return "{apiVersion: batch/v1, kind: Job, metadata: {name: one}, spec: {suspend: " +
                   suspend +
                   ", template: {spec: {restartPolicy: Never, containers: [{name: c, image: nginx, "
                   "resources: {requests: {cpu: " +
                   cpu + "}}}]}}}}";
        };

        for (const int minor : {35, 36}) {
            tests::Street story(job("false", "100m"), {minor});
            story.apply(job("true", "100m"));
            story.run(sim::seconds(40));
            story.apply(job("true", "300m"));

            const api::ClusterView view = story.world().storeRoot();
            const base::Json now = api::encode(*view.get(api::Kind::Job, "default", "one"), 0);
            QCOMPARE(base::contains(now["spec"].dump(), "300m"), minor == 36);
        }
    }

    void aStaticPodMayNotReadTheApi() {
        const auto runs = [](const std::string& yaml, int minor) {
            return node::staticPodOf(jsonOf(yaml), "worker-1", {minor}).ok();
        };

        QVERIFY(runs(pod("volumes: [{name: v, hostPath: {path: /tmp}}]"), 34));
        for (const std::string& yaml :
             {pod("", "envFrom: [{configMapRef: {name: a}}]"), pod("serviceAccountName: a"),
              pod("volumes: [{name: v, persistentVolumeClaim: {claimName: a}}]")})
            QVERIFY2(runs(yaml, 33) && !runs(yaml, 34), yaml.c_str());
    }

    void theServerHasPagesAboutItself() {
        for (const char* path : {"/statusz", "/flagz"}) {
            QVERIFY(!api::http::discoveryPage(api::http::parseUrl(path), {}, {}, {35}));
            QVERIFY(api::http::discoveryPage(api::http::parseUrl(path), {}, {}, {36}));
        }
    }

    // Earlier patches of 1.35 kept the field.
    void aStatefulSetLosesMaxUnavailable() {
        const std::string yaml =
            statefulSet("name: db", "updateStrategy: {rollingUpdate: {maxUnavailable: 2}}");
        QCOMPARE(api::remarksOnLaterFields(jsonOf(yaml), api::Version{35}).at(0).says.text(),
                 "Kubernetes 1.35 drops maxUnavailable by default");
        QVERIFY(api::Version{35}.release().kubernetes == "v1.35.4");
    }

    // kubectl gets these remarks as warnings.
    void whatIsSimulatedInPartHasARemark() {
        const base::Json json = jsonOf(
            pod("resources: {limits: {memory: 200Mi}}",
                "restartPolicyRules: [{action: RestartAllContainers}], env: [{name: Z, valueFrom: "
                "{fieldRef: {fieldPath: \"metadata.labels['topology.kubernetes.io/zone']\"}}}]"));
        QCOMPARE(base::joined(api::remarksOnLaterFields(json, api::Version{36}), " ",
                              &api::Remark::field),
                 "spec.resources spec.containers[0].restartPolicyRules[0].action "
                 "spec.containers[0].env[0].valueFrom.fieldRef");
    }

    void theManualListsEachGateOnceWithItsRelease() {
        std::ifstream page(tests::sourceDir() + "/resources/manual/reference.md");
        std::set<std::string> gates;
        for (std::string line; std::getline(page, line);) {
            const auto words = base::wordsOf(line, "|, \r");
            if (!line.starts_with("| 1.") ||
                !base::isListed(words.at(1), "simulated remarked irrelevant"))
                continue;

            for (const std::string_view gate : std::span(words).subspan(2)) {
                QVERIFY2(gates.emplace(gate).second, std::string(gate).c_str());
                if (const auto feature = api::featureNamed(gate))
                    QCOMPARE(api::firstWith(*feature).text(), std::string(words[0]));
            }
        }

        QVERIFY(gates.size() >= 100);
    }

    void everyPartHasTheVersion() {
        tests::Street story(pod(""), api::newestVersion);
        const std::string release(api::newestVersion.release().kubernetes);
        const api::ClusterView view = story.world().storeRoot();
        QCOMPARE(api::encode(*view.node("worker-1"), 0)["status"]["nodeInfo"]["kubeletVersion"],
                 release);
        for (const api::Pod* each : view.all<api::Pod>())
            if (each->meta.name.view().starts_with("kube-"))
                QVERIFY(each->spec->containers[0].image.view().ends_with(release) && each->ready());
        QCOMPARE(stored(story)["status"]["observedGeneration"], 1);
    }

    void etcdctlLeavesSnapshotFilesToEtcdutl() {
        const std::string tools =
            "{apiVersion: v1, kind: Pod, metadata: {name: tool}, spec: {containers: [{name: c, "
            "image: 'registry.k8s.io/etcd:3.5.16-0', command: [sleep, 1h]}]}}";
        const char* restore = "etcdctl snapshot restore /none --data-dir /tmp/new";
        tests::Street(tools, {33}).expect(restore, "Deprecated[\\s\\S]*no such file[\\s\\S]*");
        tests::Street(tools, {34})
            .expect(restore, "Error: unknown flag: --data-dir\n.*etcdutl snapshot restore\n1");
    }

    // The JSON forms are those that kube-apiserver 1.34 prints.
    void anErrorShowsItsValueAsJsonFromVersion34() {
        const auto refusal = [](api::Kind kind, const std::string& yaml, int minor) {
            return QString::fromStdString(
                api::readNew(kind, jsonOf(yaml), {minor}).failure().message.str());
        };
        const std::string quota = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: q}, "
                                  "spec: {scopes: [BestEffort, NotBestEffort]}}";
        QVERIFY(refusal(api::Kind::ResourceQuota, quota, 33)
                    .contains("value: []core.ResourceQuotaScope{"));
        QVERIFY(refusal(api::Kind::ResourceQuota, quota, 34)
                    .contains("value: [\"BestEffort\",\"NotBestEffort\"]"));

        const std::string twins = pod("volumes: [{name: 'null'}, {name: 'null'}]");
        QVERIFY(refusal(api::Kind::Pod, twins, 34).contains("Duplicate value: \"null\""));

        const std::string selector = R"({"matchLabels":{"app":"web"},"matchExpressions":[)"
                                     R"({"key":"app","operator":"In","values":["web","b"]},)"
                                     R"({"key":"app","operator":"Exists"}]})";
        QCOMPARE(api::BadValue::ofSelector(base::Json::parse(selector)).printedBy({34}), selector);
    }

    void aRequestOfAScriptIsRefusedInTheWordsOfItsVersion() {
        const auto refusal = [](int minor) {
            cluster::ClientRequest request;
            request.method = "DELETE";
            request.path = "/api/v1/namespaces/default/pods/one?dryRun=Maybe";
            tests::Street story(pod(""), {minor});
            return QString::fromStdString(story.history().act(request).error().text());
        };
        QVERIFY(refusal(33).contains("value: []string{\"Maybe\"}"));
        QVERIFY(refusal(34).contains("value: [\"Maybe\"]"));
    }
};

MAQUETA_TEST(VersionsTest)
#include "versions_test.moc"
