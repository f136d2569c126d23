// A pod asks the API as its account, roles say what it may do, and Pod Security what it may be.
#include "api/authentication/namespace_objects.h"
#include "api/codec/codec.h"
#include "api/walk.h"
#include "base/bytes/base64.h"
#include "cluster/world.h"
#include "machines/containers/sessions.h"
#include "manifest/cluster_objects.h"
#include "picture/words/workload_trouble.h"
#include "stories/story.h"
#include "test_program.h"
#include "yaml/yaml.h"

#include <set>

using namespace maqueta;

class AccountsTest : public QObject {
    Q_OBJECT

    using Kind = api::Kind;

    static void apply(tests::Story& story, const char* yaml) {
        cluster::ApplyObjects act{.objects = {}, .title = "accounts"};
        const auto documents = manifest::parseYaml(yaml, "accounts.yaml");
        for (const auto& one : *documents) act.objects.push_back(one.json);
        story.act(std::move(act));
        story.run(sim::seconds(10));
    }
    // Returns null when there is none.
    static base::Json stored(const tests::Story& story, Kind kind, const char* ns,
                             const char* name) {
        const store::Root root = story.world().storeRoot();
        const store::KeyValue* found = root.table.find(api::keyOf(kind, ns, name));
        return found ? api::encode(static_cast<const api::Object&>(*found->value), 0)
                     : base::Json();
    }
    // Runs curl in the pod `desk`. $API is the API's address, and $AS the header with its token.
    static std::string curl(tests::Story& story, const std::string& words) {
        const std::string session = std::to_string(story.history().journal().nextNumber());
        const std::string script =
            "cd /var/run/secrets/kubernetes.io/serviceaccount; API=https://kubernetes.default.svc; "
            "AS=\"Authorization: Bearer $(cat token)\"; curl -sS -m 5 --cacert ca.crt " +
            words;
        story.act(cluster::ExecInContainer{
            .pod = "desk", .command = {"sh", "-c", script}, .session = session});
        story.run(sim::seconds(7));
        const shell::Sandbox* inside = cluster::findPod(story.world(), "default", "desk").sandbox;
        return inside->session(cluster::sessionIdOf(session))->output.text();
    }

private Q_SLOTS:
    void aNamespaceKeepsItsAccountAndCertificateAndNobodyIsTold() {
        tests::Story story(cluster::makeTopology(1, 1));
        story.boot();
        apply(story, "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");
        for (const auto& [kind, name] : {std::pair{Kind::ServiceAccount, "default"},
                                         std::pair{Kind::ConfigMap, "kube-root-ca.crt"}}) {
            const base::Json first = stored(story, kind, "shop", name);
            QVERIFY(!first.is_null() && !stored(story, kind, "kube-public", name).is_null());
            story.act(cluster::DeleteObject{std::string(api::info(kind).name), "shop", name, {}});
            story.run(sim::seconds(1));
            QVERIFY(stored(story, kind, "shop", name).at("metadata")["uid"] !=
                    first["metadata"]["uid"]);
        }
        apply(story, "{apiVersion: v1, kind: ConfigMap, metadata: {name: kube-root-ca.crt}, data: "
                     "{ca.crt: mine}}");
        QVERIFY(stored(story, Kind::ConfigMap, "default", "kube-root-ca.crt")["data"]["ca.crt"] ==
                api::authentication::rootCertificate());
        QCOMPARE(manifest::objectsToApply(story.world().storeRoot()).size(), 1U);
        QCOMPARE(stored(story, Kind::Endpoints, "default", "kubernetes")["subsets"][0]["addresses"]
                     .size(),
                 1U);

        story.act(cluster::DeleteObject{"Namespace", "", "shop", {}});
        story.run(sim::seconds(20));
        QVERIFY(stored(story, Kind::Namespace, "", "shop").is_null());
        QVERIFY(stored(story, Kind::ServiceAccount, "shop", "default").is_null());
        for (const cluster::Beat& beat : story.beats())
            QVERIFY2(beat.part != "service-account-controller" &&
                         beat.part != "root-ca-cert-publisher",
                     beat.object.c_str());
    }

    void aManifestMayBringItsOwnDefaultAccount() {
        tests::Story story(cluster::makeTopology(1, 1));
        story.boot();
        apply(story, R"(
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: shop}
imagePullSecrets: [{name: registry}]
)");
        const std::vector<base::Json> exported =
            manifest::objectsToApply(story.world().storeRoot());
        QCOMPARE(exported.size(), 2U);
        QVERIFY(exported[1].contains("imagePullSecrets"));
        apply(story, "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: shop}, spec: "
                     "{containers: [{name: a, image: a}]}}");
        QVERIFY(stored(story, Kind::Pod, "shop", "a")["spec"]["imagePullSecrets"] ==
                exported[1]["imagePullSecrets"]);
    }

    void theUsualRolesAggregateAndComeBackWithTheServer() {
        tests::Story story(cluster::makeTopology(1, 1));
        story.boot();
        std::set<std::int64_t> revisions;
        int roles = 0;
        api::forEach(story.world().storeRoot().table, Kind::ClusterRole, {}, [&](const auto& role) {
            ++roles;
            revisions.insert(role.resourceVersion);
        });
        QCOMPARE(roles, 64 + 2);        // kubeadm adds two.
        QCOMPARE(revisions.size(), 1U); // The aggregation controller had nothing to add.
        for (const cluster::Beat& beat : story.beats())
            QVERIFY2(beat.object.find("Role") == std::string::npos, beat.object.c_str());

        apply(story, R"(
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: cakes, labels: {rbac.authorization.k8s.io/aggregate-to-view: "true"}}
rules: [{apiGroups: [shop.test], resources: [cakes], verbs: [get]}]
)");
        const auto has = [&](const char* role, const char* word) {
            return stored(story, Kind::ClusterRole, "", role).dump().find(word) !=
                   std::string::npos;
        };
        QVERIFY(has("view", "cakes") && has("admin", "cakes"));
        QCOMPARE(manifest::objectsToApply(story.world().storeRoot()).size(), 1U);

        story.act(cluster::DeleteObject{"ClusterRole", "", "cakes", {}});
        story.act(cluster::DeleteObject{"ClusterRole", "", "system:basic-user", {}});
        apply(story, R"(
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: "system:discovery"}
rules: [{nonResourceURLs: [/mine], verbs: [get]}]
)");
        QVERIFY(!has("admin", "cakes") && !has("system:basic-user", "rules"));
        QVERIFY(!has("system:discovery", "/openapi"));
        story.act(cluster::CrashProcess{.machine = "control-plane-1",
                                        .process = cluster::ProcessKind::ApiServer});
        story.run(sim::seconds(40));
        QVERIFY(has("system:basic-user", "selfsubjectreviews"));
        QVERIFY(has("system:discovery", "/openapi") && has("system:discovery", "/mine"));
    }

    void nobodyGrantsMoreThanTheyHold() {
        tests::Story story(cluster::makeTopology(1, 1));
        story.boot();
        apply(story, R"(
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: ann}
subjects: [{kind: User, name: ann}]
roleRef: {kind: ClusterRole, name: admin}
)");
        // It returns the refusal, or nothing.
        const auto bind = [&](const char* role) {
            const std::uint64_t number = story.history().journal().nextNumber();
            cluster::ClientRequest act;
            act.method = "POST";
            act.path = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings";
            act.user = "ann";
            act.groups = {"system:authenticated"};
            act.body = std::make_shared<const base::Json>(
                base::Json{{"metadata", {{"name", role}}},
                           {"roleRef", {{"kind", "ClusterRole"}, {"name", role}}}});
            story.act(act);
            story.run(sim::seconds(1));
            const api::Response* answer = story.history().answerTo(number);
            return answer ? answer->failure.message.str() : "no answer came";
        };
        QCOMPARE(bind("edit"), "");
        QVERIFY(bind("cluster-admin")
                    .ends_with("not currently held:\n"
                               R"({APIGroups:["*"], Resources:["*"], Verbs:["*"]})"
                               "\n"
                               R"({NonResourceURLs:["*"], Verbs:["*"]})"));
        apply(story, R"(
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: binder}
rules:
- {apiGroups: ["*"], resources: [clusterroles], resourceNames: [cluster-admin], verbs: [bind]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: binder}
subjects: [{kind: User, name: ann}]
roleRef: {kind: Role, name: binder}
)");
        QCOMPARE(bind("cluster-admin"), "");
    }

    void podSecurityWarnsOfATemplateAndRefusesItsPods() {
        tests::Story story(cluster::makeTopology(1, 1));
        story.boot();
        const auto lastWarnings = [&] {
            std::string last;
            for (const cluster::Beat& beat : story.beats())
                if (beat.kind == cluster::BeatKind::RequestAnswered)
                    last = beat.get(cluster::field::warnings);
            return last;
        };
        story.deploy("old", 2);
        QVERIFY(story.runUntilAvailable("old", 2));
        apply(story, R"(
apiVersion: v1
kind: Namespace
metadata:
  name: default
  labels:
    pod-security.kubernetes.io/enforce: restricted
    pod-security.kubernetes.io/enforce-version: v1.7
)");
        QVERIFY(lastWarnings().starts_with("existing pods in namespace \"default\" violate"));
        QVERIFY(lastWarnings().ends_with(" (and 1 other pod): runAsNonRoot != true"));
        story.deploy("web", 1);
        story.run(sim::seconds(10));
        QCOMPARE(lastWarnings(),
                 R"(would violate PodSecurity "restricted:v1.7": runAsNonRoot != true (pod or )"
                 R"(container "c" must set securityContext.runAsNonRoot=true))");
        const cluster::Trouble trouble =
            cluster::troubleOfWorkload(story.picture(), "Deployment", "default", "web");
        QCOMPARE(trouble.word, "FailedCreate");
        QCOMPARE(trouble.plain.text(),
                 "its namespace allows only restricted pods (Pod Security): runAsNonRoot != true");
        QCOMPARE(story.available("old"), 2);
    }

    void aPodAsksTheApiAsItsAccount() {
        tests::Story story(cluster::makeTopology(3, 1));
        story.boot();
        apply(story, R"(
{apiVersion: v1, kind: ServiceAccount, metadata: {name: clerk}}
---
apiVersion: v1
kind: Secret
metadata: {name: lasting, annotations: {kubernetes.io/service-account.name: clerk}}
type: kubernetes.io/service-account-token
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: clerk}
subjects: [{kind: ServiceAccount, name: clerk}]
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
---
apiVersion: v1
kind: Pod
metadata: {name: desk}
spec: {serviceAccountName: clerk, containers: [{name: main, image: "desk:1"}]}
)");
        story.run(sim::seconds(20));
        const base::Json secret = stored(story, Kind::Secret, "default", "lasting");
        const std::string lasting = *base::decodeBase64(secret["data"]["token"].get<std::string>());
        const std::string maps = " $API/api/v1/namespaces/default/configmaps";
        const std::string own = R"(-H "$AS")";
        const std::string json = R"( -H "Content-Type: application/json")";
        const std::pair<std::string, std::string> rows[] = {
            {"$API/healthz", "ok"},
            {"https://$KUBERNETES_SERVICE_HOST:443/version", R"("minor": "36")"},
            {"$API/api", R"(forbidden: User \"system:anonymous\" cannot get path \"/api\")"},
            {"-H 'Authorization: Bearer eyJ.a.b' $API/version", R"("code": 401)"},
            {own + " $API/api", R"("kind": "APIVersions")"},
            {own + " $API/api/v1/nodes",
             R"(User \"system:serviceaccount:default:clerk\" cannot list resource \"nodes\")"},
            {own + " -H 'Impersonate-User: boss' $API/api", "cannot impersonate"},
            {own + " $API/api/v1/namespaces/default/pods", "{\n  \"kind\": \"PodList\","},
            {own + json + R"( -d '{"metadata":{"name":"note"}}')" + maps, R"("name": "note")"},
            {own +
                 R"( -X PATCH -H "Content-Type: application/merge-patch+json")"
                 R"( -d '{"data":{"a":"b"}}')" +
                 maps + "/note",
             R"("a": "b")"},
            {"-H 'Authorization: Bearer " + lasting + "'" + maps + "/note", R"("a": "b")"},
            {own + maps + "?watch=true", R"({"type":"ADDED")"},
            {own + " -X DELETE" + maps + "/note", R"("status": "Success")"},
            {own + maps + "/note", R"(configmaps \"note\" not found)"}};
        for (const auto& [words, expected] : rows) {
            const std::string said = curl(story, words);
            QVERIFY2(said.find(expected) != std::string::npos, (words + ": ").append(said).c_str());
        }

        story.act(cluster::DeleteObject{"ServiceAccount", "default", "clerk", {}});
        story.run(sim::seconds(1));
        QVERIFY(curl(story, own + maps).find(R"("code": 401)") != std::string::npos);
        QVERIFY(stored(story, Kind::Secret, "default", "lasting").is_null());

        const auto stop = [&](const char* machine) {
            story.act(cluster::CrashProcess{
                .machine = machine, .process = cluster::ProcessKind::ApiServer, .staysDown = true});
            story.run(sim::seconds(25)); // Until then it is still an endpoint.
            return curl(story, "$API/healthz");
        };
        QCOMPARE(stop("control-plane-1"), "ok");
        QCOMPARE(stop("control-plane-2"), "ok");
        QVERIFY(stop("control-plane-3").starts_with("curl: ("));
    }
};

MAQUETA_TEST(AccountsTest)
#include "accounts_test.moc"
