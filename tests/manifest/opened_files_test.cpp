// What is offered for writing into the opened files, what starts ticked, and what is then written.
#include "application/editing/rename.h"
#include "base/strings.h"
#include "manifest/folder_story.h"
#include "test_program.h"
#include "yaml/yaml.h"

using namespace maqueta;
using base::Json;

class OpenedFilesTest : public QObject {
    Q_OBJECT

    using Ticks = tests::FolderStory::Ticks;

    const std::string web_ = R"(# The front.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2 # agreed
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      hostUsers: false
      containers:
        - name: c
          image: web:1
          resources: {requests: {cpu: 0.1}}
          volumeMounts:
            - {name: tools, mountPath: /tools}
      volumes:
        - name: tools
          image: {reference: "tools:1"}
)";
    const std::string settings_ =
        "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web-settings\ndata:\n  mode: live\n";
    const std::string maps_ = "/api/v1/namespaces/default/configmaps";
    const std::string deployments_ = "/apis/apps/v1/namespaces/default/deployments";
    std::optional<tests::FolderStory> story_;

    static Json parsed(const std::string& text) {
        return manifest::parseYaml(text, {})->at(0).json;
    }
    void drop(const std::string& yaml) { QCOMPARE(story_->edit({{{.after = parsed(yaml)}}}), ""); }
    void setMode(const std::string& mode) {
        const std::string patch = Json{{"data", {{"mode", mode}}}}.dump();
        QCOMPARE(story_->change("ConfigMap", "web-settings", patch.c_str()), "");
    }

private Q_SLOTS:
    void init() {
        story_.emplace(api::oldestVersion); // It drops image volumes.
        story_->openFiles({{"settings.yaml", settings_}, {"web.yaml", web_}});
    }

    void nothingIsOfferedWhileNobodyChangesAnything() {
        story_->act(cluster::PowerOff{"worker-1"});
        story_->whatIf(cluster::ScaleObject{.name = "web", .replicas = 40});
        QCOMPARE(story_->offered(), "");
    }

    void anEditStartsTickedAndShowsItsLines() {
        setMode("test");
        QCOMPARE(story_->offered(), "[x] edit ConfigMap web-settings in settings.yaml");
        std::string lines;
        for (const auto all = story_->proposal(); const auto& line : all.changes.at(0).diff)
            lines += std::to_string(line.number) + char(line.type) + line.text + '\n';
        QCOMPARE(lines, "4   name: web-settings\n5 data:\n6-  mode: live\n0+  mode: test\n");
        story_->write();
        QCOMPARE(story_->disk["settings.yaml"], base::replaced(settings_, "live", "test"));
        QCOMPARE(story_->offered(), "");
        setMode("live");
        story_->write();
        QCOMPARE(story_->disk["settings.yaml"], settings_);
    }

    void fieldsThatTheServerDropsStayBesideAnEdit() {
        Json after = story_->written("Deployment", "web");
        after["spec"]["template"]["spec"]["volumes"] =
            parsed("v: [{name: tmp, emptyDir: {}}]")["v"];
        QCOMPARE(story_->edit({{{story_->written("Deployment", "web"), after}}}), "");
        story_->write();
        const std::string wanted = web_ + "        - name: tmp\n          emptyDir: {}\n";
        QCOMPARE(story_->disk["web.yaml"], wanted);
        QVERIFY(base::contains(story_->saved(), wanted));
    }

    void goingBackDoesNotTakeAWrittenEditBackByItself() {
        const sim::Time before = story_->world().now();
        story_->run(sim::seconds(1));
        setMode("test");
        story_->write();
        story_->history().seek(before);
        QCOMPARE(story_->offered(), "[ ] other ConfigMap web-settings in settings.yaml");
        story_->write(Ticks::All);
        QCOMPARE(story_->disk["settings.yaml"], settings_);
    }

    void anEditIsToldApartFromACommandOnTheSameObject() {
        QCOMPARE(
            story_->request("PATCH", deployments_ + "/web/scale", parsed("spec: {replicas: 7}")),
            200);
        story_->act(cluster::SetImage{.name = "web", .container = {}, .image = "web:2"});
        story_->run(sim::seconds(1));
        QCOMPARE(story_->offered(),
                 "[x] edit Deployment web in web.yaml; [ ] other Deployment web in web.yaml");
        const std::string edited = base::replaced(web_, "web:1", "web:2");
        story_->write();
        QCOMPARE(story_->disk["web.yaml"], edited);
        story_->write(Ticks::All);
        QCOMPARE(story_->disk["web.yaml"], base::replaced(edited, "2 # agreed", "7 # agreed"));
    }

    void anEditThatARestoreTookBackIsNotOffered() {
        story_->act(cluster::SaveSnapshot{});
        story_->run(sim::seconds(5));
        setMode("test");
        story_->act(cluster::RestoreSnapshot{.snapshot = 1});
        story_->run(sim::minutes(1));
        QCOMPARE(story_->offered(), "");
    }

    void theCountOfAnAutoscalerIsNeverWritten() {
        drop("{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: h}, "
             "spec: "
             "{minReplicas: 5, maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: "
             "Deployment, name: web}}}");
        QVERIFY(story_->runUntilAvailable("web", 5));
        QCOMPARE(story_->offered(), "[x] addition HorizontalPodAutoscaler h in web.yaml");
        story_->act(cluster::DeleteObject{"HorizontalPodAutoscaler", "default", "h", {}});
        QCOMPARE(
            story_->request("PATCH", deployments_ + "/web", parsed("metadata: {labels: {a: b}}")),
            200);
        story_->write(Ticks::All);
        QVERIFY(base::contains(story_->disk["web.yaml"], "a: b"));
        QVERIFY(base::contains(story_->disk["web.yaml"], "replicas: 2 # agreed"));
        QVERIFY(base::contains(story_->saved(), "replicas: 2 # agreed"));
    }

    void deletionsSecretsPodsAndCommandsStartUntickedAndHelmIsAbsent() {
        story_->act(cluster::DeleteObject{"ConfigMap", "default", "web-settings", {}});
        drop("{apiVersion: v1, kind: Secret, metadata: {name: web-key}}");
        drop("{apiVersion: v1, kind: Pod, metadata: {name: webp}, spec: {containers: [{name: c, "
             "image: a}]}}");
        const auto map = [](const std::string& name) {
            return parsed("{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}}");
        };
        QCOMPARE(story_->request("POST", maps_, map("web-typed")), 201);
        QCOMPARE(story_->request("POST", maps_, map("web-chart"), "Helm/3.17.0"), 201);
        QCOMPARE(story_->offered(), "[ ] deletion ConfigMap web-settings in settings.yaml; "
                                    "[ ] addition Pod webp in web.yaml; "
                                    "[ ] addition ConfigMap web-typed in web.yaml; "
                                    "[ ] addition Secret web-key in web.yaml");
    }

    void aSecretThatAJobMakesIsNeitherOfferedNorExported() {
        story_->openFiles({{"job.yaml", R"(apiVersion: v1
kind: ServiceAccount
metadata: {name: hook}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: hook}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: hook, namespace: default}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: certificates}
spec:
  template:
    spec:
      serviceAccountName: hook
      restartPolicy: OnFailure
      containers:
        - name: c
          image: registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.5.1
          args: [create, --host=hook, --namespace=default, --secret-name=hook]
)"}});
        QVERIFY(
            story_->runUntil([&] { return story_->stored("Secret", "hook"); }, sim::minutes(1)));
        QCOMPARE(story_->offered(), "");
        QVERIFY(!base::contains(story_->saved(), "kind: Secret"));
    }

    void aNewObjectJoinsTheWorkloadThatUsesIt() {
        drop("{apiVersion: v1, kind: ConfigMap, metadata: {name: web-settings-2}}");
        QCOMPARE(story_->offered(), "[x] addition ConfigMap web-settings-2 in settings.yaml");
        Json after = story_->written("Deployment", "web");
        after["spec"]["template"]["spec"]["containers"][0].update(
            parsed("envFrom: [{configMapRef: {name: web-settings-2}}]"));
        QCOMPARE(story_->edit({{{story_->written("Deployment", "web"), after}}}), "");
        QCOMPARE(story_->offered(), "[x] edit Deployment web in web.yaml; "
                                    "[x] addition ConfigMap web-settings-2 in web.yaml");
        story_->write();
        QCOMPARE(story_->change("ConfigMap", "web-settings-2", R"({"data": {"a": "b"}})"), "");
        QCOMPARE(story_->offered(), "[x] edit ConfigMap web-settings-2 in web.yaml");
    }

    void anObjectThatWasWrittenAndUndoneCanBeTakenOut() {
        const sim::Time before = story_->world().now();
        story_->run(sim::seconds(1));
        drop("{apiVersion: v1, kind: ConfigMap, metadata: {name: web-settings-2}}");
        story_->write();
        story_->history().seek(before);
        QCOMPARE(story_->offered(), "[ ] deletion ConfigMap web-settings-2 in settings.yaml");
        story_->write(Ticks::All);
        QCOMPARE(story_->disk["settings.yaml"], settings_);
        QCOMPARE(story_->offered(), "");
    }

    void theItemsOfAListAreExportedWithTheirCommentsAndLineBreaks() {
        story_.emplace();
        story_->openFiles(
            {{"list.yaml", "apiVersion: v1\r\nkind: List\r\nitems:\r\n"
                           "  - apiVersion: v1\r\n    kind: ConfigMap\r\n"
                           "    metadata: {name: a} # first\r\n"
                           "    data:\r\n      text: |\r\n        - x\r\n\r\n        # y\r\n"
                           "  # second\r\n"
                           "  - {apiVersion: v1, kind: ConfigMap, metadata: {name: b}}"}});
        QCOMPARE(story_->saved(),
                 "apiVersion: v1\r\nkind: ConfigMap\r\nmetadata: {name: a} # first\r\n"
                 "data:\r\n  text: |\r\n    - x\r\n\r\n    # y\r\n---\r\n"
                 "# second\r\n{apiVersion: v1, kind: ConfigMap, metadata: {name: b}}\r\n");
    }

    void aRenamedObjectStaysInItsPlace() {
        for (const auto& [from, to] : {std::pair("web-settings", "a"), {"a", "b"}}) {
            const auto act =
                application::rename(story_->graph(), {"ConfigMap", "default", from}, to);
            QCOMPARE(story_->edit(*act), "");
            story_->write();
            QCOMPARE(story_->disk["settings.yaml"], base::replaced(settings_, "web-settings", to));
            QCOMPARE(story_->offered(), "");
        }
    }

    void whatOthersWroteMeanwhileStaysAndAMissingFileIsNotMadeAgain() {
        setMode("test");
        story_->disk["settings.yaml"] = "# theirs\n" + settings_ + "  other: x\n";
        story_->write();
        QCOMPARE(story_->disk["settings.yaml"],
                 "# theirs\n" + base::replaced(settings_, "live", "test") + "  other: x\n");
        setMode("again");
        story_->disk.erase("settings.yaml");
        QCOMPARE(story_->offered(), "");
        QCOMPARE(story_->proposal().unwritten.size(), 1U);
    }

    void anEditIsMergedWithOthersUnlessItReplacesTheirValue() {
        const std::string theirs = base::replaced(
            web_, "      containers:\n", "      containers:\n        - {name: theirs, image: a}\n");
        story_->disk["web.yaml"] = theirs;
        story_->act(cluster::SetImage{.name = "web", .container = {}, .image = "web:2"});
        story_->run(sim::seconds(1));
        story_->write();
        QCOMPARE(story_->disk["web.yaml"], base::replaced(theirs, "web:1", "web:2"));
        story_->disk["settings.yaml"] = base::replaced(settings_, "live", "theirs");
        setMode("mine");
        QCOMPARE(story_->offered(), "[ ] edit ConfigMap web-settings in settings.yaml");
        QVERIFY(story_->proposal().changes.at(0).overwrites);
    }

    void aTickedChangeTellsOfTheSecretThatItNeeds() {
        drop("{apiVersion: v1, kind: Secret, metadata: {name: key}}");
        Json after = story_->written("Deployment", "web");
        after["spec"]["template"]["spec"]["containers"][0].update(
            parsed("envFrom: [{secretRef: {name: key}}]"));
        QCOMPARE(story_->edit({{{story_->written("Deployment", "web"), after}}}), "");
        QCOMPARE(untickedNeeds(story_->proposal().changes).at(0).name, "key");
    }

    void aLastBlockOfTextKeepsItsValueWhenAnObjectFollows() {
        story_->openFiles({{"settings.yaml", settings_ + "  last: |\n    no line break"}});
        drop("{apiVersion: v1, kind: ConfigMap, metadata: {name: web-settings-2}}");
        story_->write();
        const auto read = manifest::parseYaml(story_->disk["settings.yaml"], {});
        QCOMPARE(read->size(), 2U);
        QCOMPARE(read->at(0).json["data"]["last"].get<std::string>(), "no line break");
    }

    void aJsonFileStaysJson() {
        const std::string list = R"({"kind": "SecretList", "apiVersion": "v1", "items": [
                      {"metadata": {"name": "key"}, "stringData": {"k": "old"}}]})";
        story_->open("{apiVersion: v1, kind: Namespace, metadata: {name: given}}");
        story_->openFiles(
            {{"list.json", list},
             {"one.json",
              R"({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "one"}})"}},
            "given");
        QCOMPARE(story_->change("Secret", "key", R"({"data": {"k": "bmV3"}})"), "");
        story_->act(cluster::DeleteObject{"ConfigMap", "given", "one", {}});
        drop("{apiVersion: v1, kind: ConfigMap, metadata: {name: keys, namespace: given}}");
        story_->write(Ticks::All);
        QCOMPARE(story_->disk["list.json"], base::replaced(list, "old", "new"));
        QCOMPARE(Json::parse(story_->disk["one.json"])["items"].dump(), "[]");
        QCOMPARE(story_->disk["list.json.added.yaml"],
                 "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: keys\n");
    }
};

MAQUETA_TEST(OpenedFilesTest)
#include "opened_files_test.moc"
