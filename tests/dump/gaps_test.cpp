// A dump that is not whole says so, and a whole one does not.
#include "api/codec/typed.h"
#include "app/bench/made_cluster.h"
#include "document/origin.h"
#include "document/shown.h"
#include "dump/import.h"
#include "dump/read/dump_reader.h"
#include "seeded.h"
#include "test_program.h"
#include "whatif/run.h"
#include "yaml/write_yaml.h"

using namespace maqueta;

class GapsTest : public QObject {
    Q_OBJECT
    using Json = base::Json;
    using Files = std::map<std::string, std::string>;

    static dump::Dump read(const Files& files) {
        dump::DumpReader reader;
        for (const auto& [name, text] : files)
            if (!reader.add(name, text)) qFatal("%s is refused", name.c_str());
        return std::move(reader).finish().dump;
    }
    static document::Document saved(dump::Dump dump) {
        const auto made = dump::importDump(std::move(dump), {"dump", "2026-01-01"});
        if (!made) qFatal("%s", made.error().text().c_str());
        const auto again = document::fromText(document::fileText(*made), "saved");
        if (!again) qFatal("%s", again.error().text().c_str());
        return *again;
    }
    static std::string object(const char* kind, const std::string& metadata,
                              const std::string& rest = "") {
        return "---\napiVersion: " + api::info(kind).apiVersion() + "\nkind: " + kind +
               "\nmetadata: {name: " + metadata + "}\n" + rest + "\n";
    }
    static std::string list(const std::string& kind, const std::string& rest = "items: []") {
        return "---\napiVersion: v1\nkind: " + kind + "List\n" + rest + "\n";
    }
    static std::string clusterInfo(int namespaces) {
        std::string all = list("Node");
        while (namespaces-- > 0) all += list("Event") + list("ReplicationController") + list("Pod");
        return all;
    }
    static std::string text(const Json& object, const char* path) {
        const Json& value = api::codec::follow(object, path);
        return value.is_string() ? value.get<std::string>() : "";
    }

    // Without times and the names of new pods, which depend on chance.
    static std::string answers(const document::Document& document) {
        const history::History run = tests::opened(document);
        const auto workloads = whatif::choicesIn(run.world()).workloads;
        if (workloads.empty()) return "no workload";

        std::string all;
        for (const whatif::Question& question :
             {whatif::Question{{whatif::Lose{{"zone", "b"}}}},
              whatif::Question{{whatif::Drain{{"node", "general-a-1"}}}},
              whatif::Question{{}, workloads.front().workload}}) {
            const auto answer = whatif::ask(run.world(), question);
            if (!answer) return answer.error().text();
            all += Json{answer->down.size(), answer->lostPods, answer->unplaced.size(),
                        answer->blocked.size(), answer->fit ? answer->fit->today.fits : 0}
                       .dump();
        }
        return all;
    }

    // Each namespace has its own names, such as the ServiceAccount "default".
    static std::string textAround(const std::vector<Json>& objects, const std::string& ns) {
        std::string all;
        for (const Json& each : objects) {
            const std::string own = text(each, "metadata.namespace");
            if (ns.empty() || own.empty() || own == ns) all += each.dump();
        }
        return all;
    }

    // Knows none of the reader's rules: the rest shows a gap if it has a lost object's uid or name.
    static bool shows(const std::vector<Json>& rest, const std::vector<Json>& lost) {
        const std::map<std::string, const char*> fields = {{"Node", "nodeName"},
                                                           {"PersistentVolume", "volumeName"},
                                                           {"PersistentVolumeClaim", "claimName"},
                                                           {"StorageClass", "storageClassName"},
                                                           {"ServiceAccount", "serviceAccountName"},
                                                           {"Service", "serviceName"},
                                                           {"Namespace", "namespace"}};
        return std::ranges::any_of(lost, [&](const Json& each) {
            const std::string all = textAround(rest, text(each, "metadata.namespace"));
            const Json& owners = api::codec::follow(each, "metadata.ownerReferences");
            const auto has = [&](const char* key, const std::string& value) {
                return all.find(key + ("\":" + Json(value).dump())) != all.npos;
            };
            const auto field = fields.find(text(each, "kind"));
            return has("uid", text(each, "metadata.uid")) ||
                   (field != fields.end() && has(field->second, text(each, "metadata.name"))) ||
                   (!owners.empty() && has("uid", text(owners[0], "uid")));
        });
    }

    const std::vector<Json> whole_ = app::madeCluster(6, 40);
    std::string wholeAnswers_;

private Q_SLOTS:
    void eachSignOfAGapIsTold() {
        const std::string node = object("Node", "a", "status: {capacity: {cpu: 1}}");
        const std::string pod = object("Pod", "p", "spec: {nodeName: a}\nstatus: {phase: Running}");
        const std::string both = node + pod;
        const std::string owner =
            "q, uid: u, ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: db}]";
        const std::string bound = "\nstatus: {phase: Bound}";
        const std::string page =
            list("Pod", "metadata: {continue: x, resourceVersion: '7'}\nitems: []");
        const std::string shop = object("Namespace", "shop");
        const auto with = [&](const std::string& more, const char* name = "more") {
            return Files{{"all", both}, {name, more}};
        };
        const std::pair<Files, const char*> rows[] = {
            {with(""), ""},
            {{{"all", both.substr(0, both.size() - 1)}}, ""},
            {{{"all", node}}, "has no pods"},
            {{{"all", pod}}, "Node a (Pod default/p)"},
            {with(clusterInfo(2)), "only 2 namespaces: make it again with --all-namespaces"},
            {with(clusterInfo(5)), ""},
            {with(clusterInfo(5) + list("Event")), "breaks off"},
            {with(object("Node", "b", "status: {images: [{sizeBytes: 1}]}")), "only 1 namespace"},
            {{{"cluster-scoped-resources/all.yaml", both}}, "must-gather"},
            {with(shop), ""},
            {with(shop + object("ServiceAccount", "default")), "missing from the dump: shop"},
            {with(object("Namespace", "kube-system") + object("ServiceAccount", "default")),
             "missing from the dump: kube-system"},
            {with(object("Namespace", "kube-public") + object("ServiceAccount", "default")), ""},
            {with(shop, "cluster-resources/pods/default.json"), "missing from the dump: shop"},
            {with("{\"shop\": \"forbidden\"}", "pods-errors.json"), "not be read: pods (shop)"},
            {with("[\"forbidden\"]", "pvs-errors.json"), "not be read: pvs"},
            {with("null", "pods-errors.json"), ""},
            {with("[\"forbidden\"]", "events-errors.json"), ""},
            {with("", "deployments.json"), "deployments.json"},
            {with(shop +
                  "Error from server (Forbidden): User \"ana\" cannot list resource \"jobs\"\n"),
             "not be read: jobs."},
            {with("kind: Status\nstatus: Failure\n"), "not be read: more"},
            {with(page), "continue token"},
            {with(page +
                  list("Pod", "metadata: {resourceVersion: '7'}\nitems: [{metadata: {name: r}}]")),
             ""},
            {with(object("Pod", owner)), "StatefulSet default/db"},
            {with(object("Pod", owner) + list("", "items: []\nmetadata: {}")), ""},
            {with(object("Pod", owner, "status: {phase: Failed}")), ""},
            {with(object("StatefulSet", "db", "status: {replicas: 2}") + object("Pod", owner) +
                  shop),
             "counts: StatefulSet default/db"},
            {with(object("StatefulSet", "db", "spec: {replicas: 2}")), ""},
            {with(object("EndpointSlice", "s", "endpoints: [{targetRef: {kind: Pod, name: q}}]")),
             "Pod default/q"},
            {with(object("PersistentVolume", "v",
                         "spec: {claimRef: {namespace: shop, name: c}}" + bound)),
             "missing from the dump: shop"},
            {with(object("PersistentVolumeClaim", "c", "spec: {volumeName: v}" + bound)),
             "PersistentVolume v"},
            {with(object("Node", "x, uid: '1'") + object("Node", "x, uid: '2'")), "share"}};
        for (const auto& [files, told] : rows) {
            const QString gap = read(files).gap.text().c_str();
            QVERIFY2(*told ? gap.contains(told) : gap.isEmpty(),
                     qPrintable(gap + Json(files).dump().c_str()));
        }
    }

    void aCutInsideALineOfYamlShows() {
        const std::string first = object("Node", "a, uid: '1'", "status: {}") + "---\n";
        const std::string last =
            "apiVersion: v1\nkind: Pod\nmetadata:\n  name: p\n  uid: u\nspec:\n"
            "  nodeName: a\nstatus:\n  hostIP: 10.0.0.1\n  phase: Running";
        for (std::size_t size = 1; size <= last.size(); ++size) {
            const std::string cut = last.substr(0, size);
            const QString gap = read({{"all", first + cut}}).gap.text().c_str();
            QVERIFY2(cut.ends_with('\n') || gap.contains("breaks off") == (cut != last),
                     cut.c_str());
        }
    }

    void aNodeWithAnInvalidNameIsRenamed() {
        const document::Document document = saved(read(
            {{"all", object("Node", "Node_1") + object("Node", "node-1") + object("Node", "'***'") +
                         object("Pod", "p",
                                "spec: {nodeName: Node_1, containers: [{name: c, image: i}]}")}}));
        QVERIFY(std::ranges::any_of(document.origin->assumed, [](const base::Sentence& each) {
            return each.text().ends_with("*** → node, Node_1 → node-1-2.");
        }));
        const auto answer =
            whatif::ask(tests::opened(document).world(), {{whatif::Lose{{"node", "node-1-2"}}}});
        QVERIFY(answer.ok() && answer->lostPods == 1);
    }

    void aWholeDumpHasNoGap() { QCOMPARE(read({{"all", Json(whole_).dump()}}).gap.text(), ""); }

    void anAnswerIsTheSameOrUncertain_data() { tests::addSeeds(30); }
    void anAnswerIsTheSameOrUncertain() {
        sim::Rng rng = tests::rngOfRow();
        const char* const by = std::array{"metadata.namespace", "kind", ""}[rng.below(3)];
        std::set<std::string> values;
        for (const Json& each : whole_) values.insert(text(each, by));
        const std::string gone =
            *std::next(values.begin(), static_cast<int>(rng.below(values.size())));
        const std::size_t end = rng.below(whole_.size());
        std::vector<Json> rest, lost;
        for (std::size_t i = 0; i < whole_.size(); ++i)
            ((*by ? text(whole_[i], by) == gone : i >= end) ? lost : rest).push_back(whole_[i]);
        const bool isYaml = rng.below(3) > 0;
        const auto written = [&](const Json& each) {
            return isYaml ? "---\n" + manifest::writeYaml(each) : each.dump() + "\n";
        };
        std::string file;
        for (const Json& each : rest) file += written(each);
        if (!*by) file += written(lost[0]).substr(0, rng.below(written(lost[0]).size()));

        const dump::Dump dump = read({{"all", file}});
        if (std::ranges::none_of(dump.objects,
                                 [](const Json& each) { return each["kind"] == "Node"; })) {
            QVERIFY(!dump::importDump(dump, {"dump", ""}).ok());
            return;
        }
        const document::Document document = saved(dump);
        QCOMPARE(document.origin->gap.text(), dump.gap.text());
        if (!dump.gap.empty() || !shows(rest, lost)) return;
        if (wholeAnswers_.empty()) wholeAnswers_ = answers(saved({whole_}));
        QVERIFY2(wholeAnswers_.starts_with('['), wholeAnswers_.c_str());
        const std::string without =
            "Without " + (*by ? gone : "the objects from " + std::to_string(end)) + ": ";
        QCOMPARE(QString::fromStdString(without + answers(document)),
                 QString::fromStdString(without + wholeAnswers_));
    }
};

MAQUETA_TEST(GapsTest)
#include "gaps_test.moc"
