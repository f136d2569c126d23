// What the model says of itself: the table names everything there is and nothing else, and objects
// get the remarks that fit them.
#include "api/treatment.h"
#include "test_program.h"

#include <QTest>

#include <set>

using namespace maqueta;
using namespace maqueta::api;
using base::Json;

namespace {

class Others final : public OtherObjects {
public:
    explicit Others(std::set<std::string> keys) : keys_(std::move(keys)) {}
    bool has(Kind kind, std::string_view ns, std::string_view name) const override {
        return keys_.contains(keyOf(kind, ns, name).str());
    }

private:
    std::set<std::string> keys_;
};

Json podWith(Json spec) {
    return {{"apiVersion", "v1"},
            {"kind", "Pod"},
            {"metadata", {{"name", "one"}, {"namespace", "shop"}}},
            {"spec", std::move(spec)}};
}

Json oneContainer(Json more) {
    more["name"] = "c";
    more["image"] = "c:1";
    return Json::array({std::move(more)});
}

QStringList fieldsOf(const std::vector<Remark>& remarks) {
    QStringList fields;
    for (const Remark& remark : remarks) fields << QString::fromStdString(remark.field);
    return fields;
}

} // namespace

class TreatmentTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyKindHasOneEntry() {
        std::multiset<Kind> entries;
        for (const Kind kind : workloadKinds())
            entries.insert(kind); // Their rows say that they run.
        for (const KindTreatment& entry : kindTreatments()) entries.insert(entry.kind);
        for (const KindInfo& kind : allKinds())
            QVERIFY2(entries.count(kind.kind) == 1,
                     (std::string(kind.name) + " has " + std::to_string(entries.count(kind.kind)) +
                      " entries in api/treatment.cpp")
                         .c_str());
        QCOMPARE(entries.size(), allKinds().size() + 1); // and custom resources
    }

    void whatIsOnlyStoredSaysWhy() {
        for (const KindTreatment& entry : kindTreatments())
            if (entry.treatment == Treatment::Stored) QVERIFY(entry.lacks && *entry.lacks);
    }

    void aJobSaysThatItsManagerDoesNotRun() {
        Json job = {
            {"apiVersion", "batch/v1"},
            {"kind", "Job"},
            {"metadata", {{"name", "render"}}},
            {"spec", {{"manualSelector", false}, {"managedBy", "kubernetes.io/job-controller"}}}};
        QVERIFY(remarksOn(job).empty());
        job["spec"]["backoffLimitPerIndex"] = 0;
        job["spec"]["managedBy"] = "example.org/queue";
        QCOMPARE(fieldsOf(remarksOn(job)), QStringList({"spec.managedBy"}));
    }

    void aRoleSaysWhomItJudges() {
        const auto remarks = remarksOn({{"apiVersion", "rbac.authorization.k8s.io/v1"},
                                        {"kind", "Role"},
                                        {"metadata", {{"name", "reader"}}}});
        QCOMPARE(remarks.size(), std::size_t{1});
        QVERIFY(remarks[0].field.empty());
        QCOMPARE(remarks[0].says.text(),
                 std::string("roles judge only pods, tokens of accounts and kubectl --as"));
    }

    void whatIsSimulatedWholeHasNoRemark() {
        const Json pod =
            podWith({{"containers", oneContainer({{"resources", {{"limits", {{"cpu", 1}}}}}})}});
        QVERIFY(remarksOn(pod).empty());
        for (const Kind kind : {Kind::Deployment, Kind::StatefulSet, Kind::DaemonSet, Kind::Job,
                                Kind::CronJob, Kind::HorizontalPodAutoscaler, Kind::ResourceQuota})
            QVERIFY(remarkOnKind(kind).empty());
    }

    void fieldsAreFoundWhereverTheyStand() {
        const Json limits = {{"limits", {{"ephemeral-storage", "1Gi"}}}};
        const Json spec = {{"initContainers", oneContainer({{"resources", limits}})},
                           {"containers", oneContainer({{"resources", limits}})}};
        QCOMPARE(fieldsOf(remarksOn(podWith(spec))),
                 QStringList({"spec.containers[0].resources.limits",
                              "spec.initContainers[0].resources.limits"}));
        const Json deployment = {{"apiVersion", "apps/v1"},
                                 {"kind", "Deployment"},
                                 {"metadata", {{"name", "web"}}},
                                 {"spec", {{"template", {{"spec", spec}}}}}};
        QCOMPARE(fieldsOf(remarksOn(deployment)).constFirst(),
                 QString("spec.template.spec.containers[0].resources.limits"));
    }

    void onlyWhatIsMissingIsMissed() {
        const Json spec = {
            {"containers",
             oneContainer(
                 {{"envFrom",
                   Json::array({{{"configMapRef", {{"name", "settings"}}}},
                                {{"configMapRef", {{"name", "extra"}, {"optional", true}}}}})}})},
            {"volumes",
             Json::array({{{"name", "a"}, {"secret", {{"secretName", "key"}}}},
                          {{"name", "b"}, {"configMap", {{"name", "kube-root-ca.crt"}}}}})}};
        const Others none({});
        QCOMPARE(fieldsOf(remarksOn(podWith(spec), &none)),
                 QStringList({"spec.containers[0].envFrom[0].configMapRef.name",
                              "spec.volumes[0].secret.secretName"}));
        const Others elsewhere(
            {"/registry/secrets/default/key", "/registry/configmaps/shop/settings"});
        const auto remarks = remarksOn(podWith(spec), &elsewhere);
        QCOMPARE(fieldsOf(remarks), QStringList({"spec.volumes[0].secret.secretName"}));
        QVERIFY(remarks[0].says.text().starts_with("there is no Secret \"key\""));
        QVERIFY(remarksOn(podWith(spec)).empty()); // nobody knows what there is
    }

    void onlyClassesThatNeedAProvisionerSaySo() {
        Json storage = {{"apiVersion", "storage.k8s.io/v1"},
                        {"kind", "StorageClass"},
                        {"metadata", {{"name", "fast"}}},
                        {"provisioner", "disks.example.org"}};
        const Others none({}), driver({"/registry/csidrivers/disks.example.org"});
        QCOMPARE(fieldsOf(remarksOn(storage, &none)), QStringList({"provisioner"}));
        QVERIFY(remarksOn(storage, &driver).empty());
        for (const char* known : {"kubernetes.io/no-provisioner", "rancher.io/local-path",
                                  "k8s.io/minikube-hostpath", "kubernetes.io/aws-ebs"}) {
            storage["provisioner"] = known;
            QVERIFY(remarksOn(storage, &none).empty());
        }
    }

    void whatIsNoObjectHasNoRemark() {
        QVERIFY(remarksOn(Json()).empty());
        QVERIFY(remarksOn(podWith("text")).empty());
        QVERIFY(remarksOn(podWith({{"containers", {{"c", 1}}}})).empty());
    }
};

MAQUETA_TEST(TreatmentTest)
#include "treatment_test.moc"
