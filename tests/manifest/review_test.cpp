// What a file would bring, told before anything is applied.
#include "manifest/review.h"

#include "api/registry/registry.h"
#include "cluster/world.h"
#include "manifest/image_remarks.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;
using manifest::Review;

namespace {

constexpr const char* mixed = R"(apiVersion: apps/v1
kind: Deployment
metadata: {name: till}
spec:
  selector: {matchLabels: {app: till}}
  template:
    metadata: {labels: {app: till}}
    spec:
      containers:
      - name: c
        image: till:1
        resources: {limits: {ephemeral-storage: 1Gi}}
        envFrom: [{secretRef: {name: till-key}}]
---
apiVersion: v1
kind: Secret
metadata: {name: till-key}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: safe}
spec: {policyName: safe, validationActions: [Deny]}
)";

std::vector<manifest::ManifestObject> read(const char* text) {
    auto objects = manifest::readManifestText(text, "shop.yaml");
    if (!objects) qFatal("%s", objects.error().text().c_str());
    return *std::move(objects);
}

store::Root clusterWith(const char* text) {
    store::Root root;
    sim::Rng rng(1);
    for (const auto& object : read(text)) {
        api::RequestContext context;
        context.rng = &rng;
        context.ns = "default";
        const auto made =
            api::prepareCreate(context,
                               api::findKind(object.json["apiVersion"].get<std::string>(),
                                             object.json["kind"].get<std::string>()),
                               object.json);
        if (!made) qFatal("%s", made.failure().message.str().c_str());
        store::KeyValue entry;
        entry.value = made.object();
        entry.modRevision = ++root.revision;
        root.table.set(made.object()->key(), std::move(entry));
    }
    return root;
}

constexpr const char* till = R"(apiVersion: apps/v1
kind: Deployment
metadata: {name: till}
spec:
  selector: {matchLabels: {app: till}}
  template:
    metadata: {labels: {app: till}}
    spec: {containers: [{name: c, image: "till:1"}]}
)";

} // namespace

class ReviewTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void tellsWhatRunsAndWhatIsOnlyKept() {
        const Review review = manifest::review(read(mixed), nullptr);
        QVERIFY(review.refused.empty() && !review.isPlain());
        QCOMPARE(review.accepted.size(), std::size_t{3});
        QCOMPARE(review.accepted[0].title, std::string("deployment.apps/till"));
        QVERIFY(!review.accepted[0].isStored() && !review.accepted[1].isStored());
        QVERIFY(review.accepted[2].isStored());
        QStringList lines;
        for (const auto& remark : review.remarks()) lines << QString::fromStdString(remark.text());
        QCOMPARE(lines.size(), 2); // the Secret comes with the file: it is not missed
        QVERIFY2(lines[0].startsWith("shop.yaml:12: deployment.apps/till: "
                                     "spec.template.spec.containers[0].resources.limits: "),
                 qPrintable(lines[0]));
        QVERIFY2(lines[1].startsWith(
                     "shop.yaml:19: "
                     "validatingadmissionpolicybinding.admissionregistration.k8s.io/safe: "
                     "stored; "),
                 qPrintable(lines[1]));
    }

    void theSameRemarkIsToldOnce() {
        const Review review =
            manifest::review(read("{apiVersion: rbac.authorization.k8s.io/v1, kind: Role,"
                                  " metadata: {name: a}}\n---\n"
                                  "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role,"
                                  " metadata: {name: b}}\n---\n"
                                  "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole,"
                                  " metadata: {name: c}}\n"),
                             nullptr);
        QCOMPARE(review.remarks().size(), std::size_t{1});
        QVERIFY(review.remarks()[0].text().starts_with(
            "shop.yaml:1: role.rbac.authorization.k8s.io/a and 2 more: "));
    }

    void aCleanFileIsPlain() {
        const Review review = manifest::review(read(till), nullptr);
        QVERIFY(review.isPlain());
        QCOMPARE(review.objects().size(), std::size_t{1});
    }

    void whatIsRefusedHasItsPlaceAndTheOthersStay() {
        const Review review = manifest::review(
            read("apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers: []\n---\n"
                 "{apiVersion: v1, kind: Pod, metadata: {name: b},"
                 " spec: {containers: [{name: c, image: \"c:1\"}]}}\n"),
            nullptr);
        QCOMPARE(review.refused.size(), std::size_t{1});
        QCOMPARE(review.refused[0].line, 5);
        QCOMPARE(review.accepted.size(), std::size_t{1});
        QCOMPARE(review.accepted[0].title, std::string("pod/b"));
    }

    void whatStandsInTheClusterIsChanged() {
        const store::Root cluster = clusterWith(till);
        QVERIFY(manifest::review(read(till), &cluster).isPlain());
        std::string other = till;
        for (std::size_t at = 0; (at = other.find("app: till", at)) != other.npos; at += 5)
            other.replace(at, 9, "app: desk");
        const Review review = manifest::review(read(other.c_str()), &cluster);
        QCOMPARE(review.refused.size(), std::size_t{1});
        QVERIFY2(review.refused[0].message.find("field is immutable") != std::string::npos,
                 review.refused[0].message.c_str());
        // The same in an empty cluster is a new Deployment.
        QVERIFY(manifest::review(read(other.c_str()), nullptr).refused.empty());
    }

    void aNamespaceMustBeThereBeforeWhatIsInIt() {
        const store::Root empty;
        const std::string space = "{apiVersion: v1, kind: Namespace, metadata: {name: lab}}\n";
        const std::string pod = "{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: lab},"
                                " spec: {containers: [{name: c, image: \"c:1\"}]}}\n";
        QVERIFY(manifest::review(read((space + "---\n" + pod).c_str()), &empty).isPlain());
        // In the same input it comes first, wherever it stands.
        const Review late = manifest::review(read((pod + "---\n" + space).c_str()), &empty);
        QVERIFY(late.isPlain());
        QCOMPARE(late.accepted[0].title, std::string("namespace/lab"));
        const Review alone = manifest::review(read(pod.c_str()), &empty);
        QCOMPARE(alone.refused.size(), std::size_t{1});
        QCOMPARE(alone.refused[0].message, std::string("namespaces \"lab\" not found"));
    }

    void theCatalogueOfImagesForeseesMistakes() {
        const cluster::World world(cluster::defaultTopology(), {}, 1);
        const std::pair<std::string, std::string> rows[] = {
            {"image: nginx, ports: [{containerPort: 443}, {containerPort: 80}]", ""},
            {"image: nginx, ports: [{containerPort: 8080}]",
             "containerPort: nothing listens on port 8080: nginx listens on 80"},
            {"image: nginx, livenessProbe: {tcpSocket: {port: 81}}",
             "tcpSocket.port: nothing listens on port 81"},
            {"image: redis", "service/a: spec.ports[0].targetPort: nothing listens on port 80"},
            {"image: redis, args: [--port, '80']", ""},
            {"image: 'nginx:1.91'", "nginx:1.91 cannot be pulled"},
            {"image: mysql, args: [--port=80]", "without MYSQL_ROOT_PASSWORD"},
            {"image: mysql, envFrom: [{secretRef: {name: s, optional: true}}]", ""},
            {"image: shop}, {name: d, image: till", "pod/a and 1 more: the model does not run"}};
        for (const auto& [container, expected] : rows) {
            const std::string text =
                "{apiVersion: v1, kind: Pod, metadata: {name: a, labels: {app: a}}, spec: "
                "{containers: [{name: c, " +
                container +
                "}]}}\n---\n{apiVersion: v1, kind: Service, metadata: {name: a}, spec: {selector: "
                "{app: a}, ports: [{port: 1, targetPort: 80}]}}\n";
            Review review = manifest::review(read(text.c_str()), nullptr);
            QVERIFY2(review.accepted.size() == 2 && review.remarks().empty(), container.c_str());
            manifest::addImageRemarks(review, world);
            QCOMPARE(review.remarks().size(), std::size_t{expected.empty() ? 0U : 1U});
            QCOMPARE(review.isPlain(), expected.empty() || expected.ends_with("does not run"));
            for (const manifest::ToldRemark& remark : review.remarks())
                QVERIFY2(remark.text().find(expected) != std::string::npos, remark.text().c_str());
        }
    }

    void aSecretThatAJobWillWriteIsNotMissed() {
        for (const std::string name : {"tls", "other"}) {
            const std::string text =
                "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, "
                "image: nginx}], volumes: [{name: v, secret: {secretName: tls}}]}}\n---\n"
                "{apiVersion: batch/v1, kind: Job, metadata: {name: b}, spec: {template: {spec: "
                "{restartPolicy: Never, containers: [{name: c, image: "
                "jettech/kube-webhook-certgen, args: [create, --secret-name=" +
                name + "]}]}}}}\n";
            const Review review = manifest::review(read(text.c_str()), nullptr);
            QCOMPARE(review.accepted.size(), std::size_t{2});
            QCOMPARE(review.remarks().empty(), name == "tls");
        }
    }

    void whatTheClusterHasIsNotMissed() {
        Review review = manifest::review(
            read("{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c,"
                 " image: \"c:1\", envFrom: [{configMapRef: {name: colours}}]}]}}\n"),
            nullptr);
        QCOMPARE(review.remarks().size(), std::size_t{1});
        review.remarkFor(
            clusterWith("{apiVersion: v1, kind: ConfigMap, metadata: {name: colours}}"));
        QVERIFY(review.isPlain());
    }
};

MAQUETA_TEST(ReviewTest)
#include "review_test.moc"
