// An export of a view holds what the canvas shows, on every page, and cuts or covers nothing.
// MAQUETA_PICTURES names a folder for the pictures that have a flaw.
#include "app/window/dialogs/export_dialog.h"
#include "test_program.h"
#include "views/export/sheets.h"
#include "views/style/colours.h"
#include "window/shape/painting_judge.h"
#include "window/window_stage.h"

using namespace maqueta;

class ExportedViewsTest : public QObject {
    Q_OBJECT

    struct Export {
        tests::Painting painting;
        QList<tests::DrawnObject> objects;
        QStringList texts;
        QImage image;
        int buttons = 0;
    };

    tests::WindowStage stage_;
    QStringList flaws_;
    int exports_ = 0;

    app::ExportDialog* dialog() const { return stage_.window().findChild<app::ExportDialog*>(); }

    QList<QComboBox*> fields() const {
        return dialog()->findChild<app::ExportFields*>()->findChildren<QComboBox*>(
            Qt::FindDirectChildrenOnly);
    }
    void choose(int row, int index) const { fields().at(row)->setCurrentIndex(index); }

    void actAndWait(const cluster::Intervention& what, sim::Duration length) {
        stage_.session().act(what);
        stage_.session().pause();
        stage_.settle();
        stage_.goTo(stage_.picture().now + length);
    }

    // What the dialog asks for: the print layout on each page, the whole diagram, and the view.
    QList<views::PictureOptions> choicesOfDialog() {
        constexpr int whatRow = 2, pageRow = 3;
        stage_.key(Qt::Key_E, Qt::ControlModifier);
        [&] { QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->isVisible(), tests::waitMs); }();

        QList<views::PictureOptions> all;
        const int forms = fields()[whatRow]->count();
        for (int form = 0; form < forms; ++form)
            for (int page = 0; page < std::ssize(views::figurePageTable); ++page) {
                choose(whatRow, form);
                choose(pageRow, page);
                const views::PictureOptions options = dialog()->options();
                const bool hasPages = options.figure || options.presented;
                if (!options.isOwnFigure() && options.only.isEmpty() && (hasPages || page == 0))
                    all << options;
            }

        dialog()->reject();
        [&] { QTRY_VERIFY_WITH_TIMEOUT(!dialog(), tests::waitMs); }();
        return all;
    }

    Export exportOf(views::PictureOptions options) const {
        Export made;
        options.words = &made.painting.texts;
        options.shapes = &made.painting.shapes;
        views::Sheets sheets(stage_.now().frame, options);
        const QSizeF size = sheets.first().size();
        made.image = sheets.image(size.width() / sheets.pixels(1).width());

        const auto [scene, toSheet] = sheets.first().placedScene();
        made.painting.area = QRectF({}, size).adjusted(-2, -2, 2, 2);
        made.painting.smallest = options.presented ? 18 : options.figure ? 13 : 12;
        made.painting.names = tests::paintingOf(*stage_.canvas()).names;
        made.objects = tests::RequiredFacts(*scene, toSheet, made.painting.area).objects();

        for (const views::Written& text : made.painting.texts) made.texts << text.shown;
        for (const diagram::DrawnShape& shape : scene->layout().shapes.shapes)
            made.buttons += shape.form >= diagram::DrawnShape::Form::Minus;
        return made;
    }

    // A slide has larger text than the window, so it may fold what is healthy. Presenting does so.
    QStringList lackingIn(const Export& made, const views::PictureOptions& options) const {
        QStringList lacking;
        for (const tests::DrawnObject& object : tests::drawnObjectsOf(*stage_.canvas())) {
            const auto isSame = [&](const tests::DrawnObject& other) {
                return other.kind == object.kind && other.name == object.name;
            };
            const bool mayFold = options.presented && !object.hasRing;
            if (!mayFold && std::ranges::none_of(made.objects, isSame))
                lacking << object.kind + ' ' + object.name + " is missing";
        }
        return lacking;
    }

    void lookAtExports(const QString& moment) {
        for (const Qt::Key view : {Qt::Key_1, Qt::Key_2, Qt::Key_3, Qt::Key_5}) {
            stage_.key(view);
            stage_.settle();
            const QList<views::PictureOptions> choices = choicesOfDialog();
            QCOMPARE(choices.size(), 5);

            for (qsizetype i = 0; i < choices.size(); ++i) {
                const Export made = exportOf(choices[i]);
                ++exports_;
                const QStringList found =
                    tests::PaintingJudge(made.painting, made.objects).flaws() +
                    lackingIn(made, choices[i]) + QStringList(made.buttons > 0, "it has a button");
                if (found.isEmpty()) continue;

                const QString which = QString("%1, %2, view %3, choice %4")
                                          .arg(QTest::currentDataTag(), moment, QChar(int(view)))
                                          .arg(i);
                qWarning("%s: %s", qPrintable(which), qPrintable(found.join("; ")));
                flaws_ += found;
                if (const QString folder = qEnvironmentVariable("MAQUETA_PICTURES");
                    !folder.isEmpty())
                    made.image.save(folder + '/' + which + ".png");
            }
        }
    }

    void goToStep(std::size_t number) {
        const auto story = stage_.now().story;
        QVERIFY(story && story->steps.size() >= number);
        stage_.goTo(story->steps[number - 1]->beat->at);
    }

    static int redPixelsIn(const QImage& image) {
        const QRgb red = views::colour(views::Tone::Failed, views::Theme::Light).rgb();
        int count = 0;
        for (int y = 0; y < image.height(); ++y)
            for (int x = 0; x < image.width(); ++x) count += image.pixel(x, y) == red;
        return count;
    }

private Q_SLOTS:
    void initTestCase() {
        QApplication::setStyle("Fusion");
        QApplication::setFont(views::textFont(13));
    }
    void cleanup() {
        stage_.preferences().settings().clear();
        stage_.close();
    }

    void everyPageHoldsTheFactsOfTheCanvas_data() {
        QTest::addColumn<QString>("language");
        for (const char* language : {"en", "es"}) QTest::newRow(language) << language;
    }
    void everyPageHoldsTheFactsOfTheCanvas() {
        QFETCH(QString, language);
        flaws_.clear();
        exports_ = 0;
        stage_.open({.language = language});

        const auto tell = [&](const char* name, const cluster::Intervention& what, int seconds) {
            actAndWait(what, sim::seconds(seconds));
            const sim::Time end = stage_.picture().now;
            goToStep(3);
            lookAtExports(name);
            stage_.goTo(end);
        };
        actAndWait(cluster::SaveSnapshot{}, sim::seconds(5));
        tell("update", cluster::SetImage{.name = "web", .container = {}, .image = "nginx:1.28"},
             60);
        tell("request", cluster::SendRequest{.pod = {}, .workload = "web", .to = "http://api:8080"},
             10);
        tell("restore", cluster::RestoreSnapshot{1}, 120);
        tell("power cut", cluster::PowerOff{"worker-2"}, 420);

        QCOMPARE(exports_, 80);
        QCOMPARE(flaws_.size(), 0);
    }

    void anOpenedRecordStaysOpen() {
        stage_.open();
        stage_.key(Qt::Key_2);
        stage_.settle();
        const auto setsIn = [&](const views::PictureOptions& options) {
            return exportOf(options).texts.filter("rev 1").size();
        };
        QCOMPARE(setsIn(choicesOfDialog().first()), 0);

        QTest::mouseClick(stage_.canvas()->viewport(), Qt::LeftButton, {},
                          stage_.centreOf(views::objectPart("Deployment", "default", "db")));
        stage_.key(Qt::Key_O);
        for (const views::PictureOptions& options : choicesOfDialog()) QVERIFY(setsIn(options) > 0);
    }

    void onlyTheTrafficViewHasTheServices() {
        stage_.open();
        for (const Qt::Key view : {Qt::Key_1, Qt::Key_2, Qt::Key_3}) {
            stage_.key(view);
            stage_.settle();
            for (const views::PictureOptions& options : choicesOfDialog())
                QCOMPARE(!exportOf(options).texts.filter("selects").isEmpty(), view == Qt::Key_3);
        }
    }

    void theSlideSaysWhatPresentingSays() {
        stage_.open({.size = {1280, 720}});
        actAndWait(cluster::PowerOff{"worker-2"}, sim::seconds(90));
        stage_.key(Qt::Key_F11);
        stage_.window().showNormal();
        stage_.window().resize(1280, 720);

        for (const Qt::Key view : {Qt::Key_1, Qt::Key_2, Qt::Key_3, Qt::Key_5}) {
            stage_.key(view);
            stage_.settle();
            const Export slide =
                exportOf({.subject = stage_.canvas()->subject(), .presented = true});
            const QList<tests::DrawnObject> shown = tests::drawnObjectsOf(*stage_.canvas());

            QVERIFY(!shown.isEmpty());
            QCOMPARE(slide.objects.size(), shown.size());
            for (qsizetype i = 0; i < shown.size(); ++i) {
                QCOMPARE(slide.objects[i].name, shown[i].name);
                QVERIFY(QLineF(slide.objects[i].box.center(), shown[i].box.center()).length() < 3);
            }
        }
    }

    void aHealthyUpdateHasNoRed() {
        stage_.open();
        const auto redIn = [&](cluster::Subject subject, views::Page page) {
            return redPixelsIn(views::renderImage(stage_.now().frame,
                                                  {.pixelRatio = 0.5,
                                                   .subject = subject,
                                                   .figure = views::FigureOptions{.page = page}}));
        };
        actAndWait(cluster::SetImage{.name = "web", .container = {}, .image = "nginx:1.28"}, {});

        using enum cluster::Subject;
        for (int step = 0; step < 3; ++step) {
            stage_.goTo(stage_.picture().now + sim::milliseconds(2500));
            for (const cluster::Subject subject : {ControlPlane, Workloads, Traffic, Application})
                for (const views::PageInfo& page : views::figurePageTable)
                    QVERIFY2(redIn(subject, page.page) == 0, page.name);
        }

        actAndWait(cluster::SetImage{.name = "web", .container = {}, .image = "nginx:missing"},
                   sim::seconds(60));
        for (const views::PageInfo& page : views::figurePageTable)
            QVERIFY2(redIn(Workloads, page.page) > 0, page.name);
    }
};

MAQUETA_TEST(ExportedViewsTest)
#include "exported_views_test.moc"
