// A file that is dropped on the window: a clean one is applied at once, any other is reviewed
// first, and a dump takes the place of the cluster.
#include "app/bench/made_cluster.h"
#include "app/window/course/browser/path_sorter.h"
#include "app/window/dialogs/import_review.h"
#include "test_program.h"
#include "window/window_stage.h"

#include <QFile>
#include <QMessageBox>
#include <QUrl>

using namespace maqueta;
using app::ImportReview;
using tests::waitMs;

namespace {

constexpr const char* clean = "apiVersion: v1\nkind: Pod\nmetadata: {name: plain}\n"
                              "spec: {containers: [{name: c, image: \"plain:1\"}]}\n";
constexpr const char* stored = "apiVersion: admissionregistration.k8s.io/v1\n"
                               "kind: ValidatingAdmissionPolicyBinding\nmetadata: {name: "
                               "reader}\nspec: {policyName: reader, validationActions: [Deny]}\n";
constexpr const char* wrong = "apiVersion: v1\nkind: Pod\nmetadata: {name: wrong}\n"
                              "spec:\n  containers: []\n";

} // namespace

class ImportReviewTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    QString write(const char* name, const QByteArray& text) const {
        const QString path = stage_.folder() + QLatin1Char('/') + QLatin1String(name);
        QFile file(path);
        if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size())
            qFatal("cannot write %s", name);
        return path;
    }
    void dropFile(const QString& path) {
        QMimeData mime;
        mime.setUrls({QUrl::fromLocalFile(path)});
        QVERIFY(stage_.drop(mime, stage_.canvas()->rect().center()));
    }
    ImportReview* box() const { return stage_.window().findChild<ImportReview*>(); }
    bool isOpen() const { return box() && box()->isVisible(); }
    QString text() const { return box()->findChild<QTextBrowser*>()->toPlainText(); }
    QPushButton* button(const QString& word) const {
        for (auto* b : box()->findChildren<QPushButton*>())
            if (b->text().startsWith(word)) return b;
        return nullptr;
    }
    // The window asks before it leaves a cluster that earlier files have changed.
    std::unique_ptr<QTimer> discardChangesWhenAsked() {
        auto look = std::make_unique<QTimer>();
        connect(look.get(), &QTimer::timeout, this, [] {
            if (auto* question = qobject_cast<QMessageBox*>(QApplication::activeModalWidget()))
                question->button(QMessageBox::Discard)->click();
        });
        look->start(20);
        return look;
    }
    // Titles of what was applied so far, the newest last.
    QStringList applied() const {
        QStringList out;
        for (const auto& beat : *stage_.now().beats)
            if (beat.kind == cluster::BeatKind::Acted) out << QString::fromStdString(beat.text);
        return out;
    }

private Q_SLOTS:
    void initTestCase() { stage_.open(); }
    void cleanupTestCase() { stage_.close(); }

    void openOffersANewClusterAndANamespace() {
        stage_.window().findChild<app::PathSorter*>()->open({write("own.yaml", clean)});
        QTRY_VERIFY_WITH_TIMEOUT(isOpen() && button("Apply")->isEnabled(), waitMs);
        QVERIFY(!box()->findChild<QLineEdit*>("values")->isVisible());
        box()->findChild<QComboBox*>()->setCurrentIndex(1);
        QTest::keyClicks(box()->findChild<QLineEdit*>("namespace"), "lab");
        QVERIFY(!button("Apply")->isEnabled());
        QTRY_VERIFY_WITH_TIMEOUT(text().contains("Namespace lab"), waitMs);
        button("Apply")->click();
        QTRY_VERIFY_WITH_TIMEOUT(!box() && applied().join(' ').contains("own.yaml"), waitMs);
        QVERIFY(stage_.now().frame.picture->workloads.empty());
    }

    void aCleanFileIsAppliedAtOnce() {
        dropFile(write("clean.yaml", clean));
        QTRY_VERIFY_WITH_TIMEOUT(applied().join(' ').contains("clean.yaml"), waitMs);
        QVERIFY(!isOpen());
    }

    void whatIsOnlyKeptIsToldFirst() {
        dropFile(write("reader.yaml", stored));
        QTRY_VERIFY_WITH_TIMEOUT(isOpen(), waitMs);
        QVERIFY2(text().contains("ValidatingAdmissionPolicyBinding reader") &&
                     text().contains("no request"),
                 qPrintable(text()));
        QVERIFY(!applied().join(' ').contains("reader.yaml"));
        QTest::keyClick(box(), Qt::Key_Return);
        QTRY_VERIFY_WITH_TIMEOUT(applied().join(' ').contains("reader.yaml"), waitMs);
        QTRY_VERIFY_WITH_TIMEOUT(!isOpen(), waitMs);
    }

    void aMistakeIsMendedWhileTheBoxIsOpen() {
        const QString path = write("late.yaml", wrong);
        dropFile(path);
        QTRY_VERIFY_WITH_TIMEOUT(isOpen(), waitMs);
        QVERIFY2(text().contains("spec.containers") && text().contains("late.yaml:5"),
                 qPrintable(text()));
        QVERIFY(!button("Apply")->isEnabled());
        QTest::keyClick(box(), Qt::Key_Return); // errors do not close it
        QVERIFY(isOpen());
        write("late.yaml", clean);
        stage_.window().activateWindow(); // an editor, and back
        box()->activateWindow();
        box()->read();
        QTRY_VERIFY_WITH_TIMEOUT(button("Apply")->isEnabled(), waitMs);
        QTest::keyClick(box(), Qt::Key_Escape);
        QTRY_VERIFY_WITH_TIMEOUT(!isOpen(), waitMs);
        QVERIFY(!applied().join(' ').contains("late.yaml"));
    }

    void aMissingNamespaceComesWithTheFile() {
        dropFile(write("part.yaml", QByteArray(clean).replace("plain}", "part, namespace: prod}")));
        QTRY_VERIFY_WITH_TIMEOUT(isOpen(), waitMs);
        QVERIFY2(text().contains("Also created") && text().contains("Namespace prod") &&
                     !text().contains("Refused"),
                 qPrintable(text()));
        QTest::mouseClick(button("Apply"), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(applied().join(' ').contains("part.yaml"), waitMs);
        QTRY_VERIFY_WITH_TIMEOUT(!box(), waitMs);
    }

    void whatIsRightOfAFileCanBeAppliedAlone() {
        dropFile(write("both.yaml", QByteArray(wrong) + "---\n" + stored));
        QTRY_VERIFY_WITH_TIMEOUT(isOpen(), waitMs);
        QVERIFY2(text().contains("Pod wrong"), qPrintable(text()));
        QCOMPARE(box()->findChild<QLabel*>("soft")->text(),
                 QString("The cluster refuses one object. The model only keeps one object."));
        QVERIFY(button("Apply the rest"));
        QTest::mouseClick(button("Apply the rest"), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(applied().join(' ').contains("both.yaml"), waitMs);
    }

    void aRepositoryRunsWithoutItsSecretAndItsRegistry() {
        QVERIFY(QDir(stage_.folder()).mkdir("bakery"));
        write("bakery/oven.yaml",
              QByteArray(clean).replace(
                  "name: c,",
                  "name: c, imagePullPolicy: Never, envFrom: [{secretRef: {name: recipe}}],"));
        const auto discarding = discardChangesWhenAsked();

        stage_.window().findChild<app::PathSorter*>()->open({stage_.folder() + "/bakery"});
        QTRY_VERIFY_WITH_TIMEOUT(isOpen(), waitMs);
        box()->findChild<QComboBox*>()->setCurrentIndex(1);
        QTRY_VERIFY_WITH_TIMEOUT(
            text().contains("Secret recipe") && text().contains("Image plain:1"), waitMs);
        button("Apply")->click();
        QTRY_VERIFY_WITH_TIMEOUT(!box() && applied().join(' ').contains("bakery"), waitMs);

        stage_.settle();
        stage_.session().pause();
        stage_.settle();
        stage_.goTo(stage_.picture().now + sim::minutes(1));
        QCOMPARE(stage_.picture().pods.size(), 1);
        QCOMPARE(stage_.picture().pods.front().look, cluster::PodLook::Ready);
    }

    void aDumpOpensAsACopyWithoutAFile() {
        const std::string dump = base::Json(app::madeCluster(3, 20)).dump();
        const QString path = write("live.json", QByteArray::fromStdString(dump));
        stage_.settle();
        const auto discarding = discardChangesWhenAsked();
        dropFile(path);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.window().findChild<QDialog*>("origin"), waitMs);
        auto* found = stage_.window().findChild<QDialog*>("origin");
        QVERIFY(found->findChild<QTextBrowser*>()->toPlainText().contains("is a guess"));
        found->accept();
        const auto* sign = stage_.window().findChild<QLabel*>("copy");
        QVERIFY(sign->isVisible());
        QVERIFY2(sign->toolTip().contains("live.json · 3 nodes · 20 pods · ") &&
                     sign->toolTip().contains("A copy: nothing here reaches your cluster"),
                 qPrintable(sign->toolTip()));
        // So Save asks for a name, and cannot replace the dump.
        QVERIFY(stage_.window().findChild<app::DocumentFiles*>()->path().isEmpty());
    }
};

MAQUETA_TEST(ImportReviewTest)
#include "import_review_test.moc"
