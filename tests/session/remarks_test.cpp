// Whoever applies something that the model only keeps is told so: at the prompt, in events and
// captions, by describe and by the inspector.
#include "app/session/inspection.h"
#include "session/prompt_stage.h"
#include "story/conclusion.h"
#include "story/teller.h"
#include "test_program.h"

#include <QTemporaryDir>

using namespace maqueta;
using tests::Story;

class RemarksTest : public QObject {
    Q_OBJECT

    Story story_;
    QTemporaryDir folder_;

    QString said(const QString& line) { return tests::PromptStage(story_).type(line); }
    // What the prompt says when the API has answered, object by object.
    QStringList apply(const QByteArray& text) {
        QFile file(folder_.filePath("a.yaml"));
        if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size()) qFatal("no file");
        file.close();
        QStringList lines = said("apply -f " + file.fileName()).split('\n');
        story_.run(sim::seconds(3));
        return lines;
    }
    QString concluded() {
        story_.run(sim::seconds(10));
        story::Teller teller;
        for (const cluster::Beat& beat : story_.beats()) teller.see(beat);
        return story::conclusionOf(*teller.story(), story_.picture()).why.text().c_str();
    }

private Q_SLOTS:
    void initTestCase() { story_.boot(); }

    void theAnswerSaysThatNothingWillCome() {
        QCOMPARE(apply("apiVersion: admissionregistration.k8s.io/v1\n"
                       "kind: ValidatingAdmissionPolicyBinding\nmetadata: {name: safe}\nspec: "
                       "{policyName: safe, validationActions: [Deny]}"),
                 QStringList({"validatingadmissionpolicybinding.admissionregistration.k8s.io/safe "
                              "created; stored, nothing acts on it in this model"}));
        QCOMPARE(concluded(), "A limit of this model: no request is judged by it.");
        QVERIFY(said("describe validatingadmissionpolicybinding safe").contains("no request"));
        QVERIFY(!story_.picture().keptKinds.empty());
    }

    void aRoleSaysWhomItJudges() {
        QCOMPARE(apply("apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\n"
                       "metadata: {name: reader}"),
                 QStringList({"Warning: role.rbac.authorization.k8s.io/reader: roles judge only "
                              "pods, tokens of accounts and kubectl --as",
                              "role.rbac.authorization.k8s.io/reader created"}));
        const QString described = said("describe role reader");
        QVERIFY(described.contains("--as") && !described.contains("nothing acts on it"));
    }

    void aDeploymentIsAcceptedAsBefore() {
        QCOMPARE(
            apply("apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: till}\n"
                  "spec: {selector: {matchLabels: {a: b}}, template:"
                  " {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}}"),
            QStringList({"deployment.apps/till created"}));
        QVERIFY(!concluded().contains("limit"));
        QVERIFY(!said("describe deploy till").contains("Not simulated"));
    }

    void whatIsMissingIsAWarning() {
        const QStringList lines =
            apply("apiVersion: v1\nkind: Pod\nmetadata: {name: one}\nspec: {containers: [{name: c,"
                  " image: nginx, envFrom: [{secretRef: {name: nowhere}}]}]}");
        QCOMPARE(lines.size(), 2);
        QVERIFY2(lines[0].startsWith("Warning: spec.containers[0].envFrom[0].secretRef.name: there "
                                     "is no Secret \"nowhere\""),
                 qPrintable(lines[0]));
        QCOMPARE(lines[1], QString("pod/one created"));
        app::ReasonsDesk desk;
        const views::Part pod = views::objectPart("Pod", "default", "one");
        const auto facts = app::inspect(story_.history(), desk, pod);
        QCOMPARE(facts.missing.size(), std::size_t{1});
        QCOMPARE(facts.missing[0].field, QString("spec.containers[0].envFrom[0].secretRef.name"));
        QVERIFY(facts.lacks.empty());
        QVERIFY(said("describe pod one").contains("Missing:"));
        QVERIFY(!said("describe pod one").contains("Not simulated"));
        // The Secret comes, and the mark goes.
        apply("apiVersion: v1\nkind: Secret\nmetadata: {name: nowhere}");
        QVERIFY(app::inspect(story_.history(), desk, pod).missing.empty());
    }
};

MAQUETA_TEST(RemarksTest)
#include "remarks_test.moc"
