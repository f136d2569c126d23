// The pictures of the README, and of the page about the window.
#include "window/pictures/manual_pictures.h"

#include <QComboBox>
#include <QLayout>
#include <QSpinBox>

using namespace maqueta;
using tests::waitMs;

class WindowPicturesTest : public tests::ManualPictures {
    Q_OBJECT

    // The numbers that window.md explains.
    static void number(QImage& window) {
        QPainter painter(&window);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setFont(views::textFont(20, views::semiBold));
        painter.setBrush(QColor(0x7a, 0x1f, 0xa2));
        painter.setPen(QPen(Qt::white, 2));
        int count = 0;
        for (const QPoint centre : {QPoint(490, 23), QPoint(165, 72), QPoint(1010, 305),
                                    QPoint(165, 535), QPoint(1150, 690), QPoint(1052, 738)}) {
            const QRect box(centre - QPoint(17, 17), QSize(34, 34));
            painter.drawEllipse(box);
            painter.drawText(box, Qt::AlignCenter, QString::number(++count));
        }
    }

private Q_SLOTS:
    void initTestCase() { prepareAll(); }
    void cleanup() { finishOne(); }

    void theWindow_data() { addLanguages(); }
    void theWindow() {
        QFETCH(QString, language);
        QFETCH(QString, ending);
        openShop({.language = language, .isLive = true});
        compare("window" + ending, [&] {
            QImage seen = windowImage();
            number(seen);
            return seen;
        });
    }

    void aStoryInTheViews() {
        openShop();
        stage_.act(cluster::ScaleObject{.name = "api", .replicas = 5});
        stage_.wait(30);
        goToStep(story::Milestone::Started);
        shoot("story");

        goToStep(story::Milestone::Scheduled);
        stage_.show(Qt::Key_5);
        shoot("store");

        stage_.wait(30);
        stage_.show(Qt::Key_2);
        stage_.act(cluster::SetImage{.name = "web", .container = {}, .image = "nginx:1.28"});
        stage_.wait(7);
        shoot("workloads");

        stage_.wait(40);
        showPage(Page::Charts);
        shoot("charts");
    }

    void theLegendAndTheTimeline() {
        openShop();
        stage_.act(cluster::PowerOff{"worker-2"});
        stage_.wait(70);
        stage_.trigger("legend");
        shoot("legend");

        stage_.trigger("legend");
        stage_.trigger("fiveLanes");
        stage_.wait(330);
        shoot("timeline");
    }

    void whyAPodIsOnItsNode() {
        openShop();
        stage_.canvas()->select({podOf("api-")});
        auto* inspector = stage_.window().findChild<views::Inspector*>();
        inspector->show();
        stage_.settle();

        auto* tabs = inspector->findChild<QTabWidget*>();
        tabs->setCurrentIndex(1);
        QCOMPARE(tabs->tabText(1), QStringLiteral("Why?"));
        shoot("why");
    }

    void thePreferences() {
        openShop();
        stage_.trigger("preferences");
        QDialog* dialog = shownDialog();
        QVERIFY(dialog);

        // Later versions of Qt draw a spin box higher, which would move the rows below it.
        const int usual = dialog->findChild<QComboBox*>()->height();
        for (QSpinBox* field : dialog->findChildren<QSpinBox*>()) field->setFixedHeight(usual);
        dialog->layout()->activate();
        dialog->resize(dialog->width(), dialog->sizeHint().height());

        // The rest has the memory in use and a temporary folder.
        const int height = dialog->findChildren<QComboBox*>().last()->geometry().bottom() + 6;
        compare("preferences", [&] {
            return dialog->grab({0, 0, dialog->width(), height}).toImage();
        });
    }

    void anotherPictureIsNoticed() {
        using namespace tests::pictures;
        stage_.open();
        const auto read = [](const char* name) {
            return reduced(QImage(tests::sourcePath("resources/manual/pictures/%1.png").arg(name)));
        };
        QCOMPARE(apart(read("window"), read("window")).whole, 0.0);
        QVERIFY(apart(read("window"), read("window-es")).whole > mayDiffer);
    }
};

MAQUETA_PICTURES_TEST(WindowPicturesTest)
#include "window_pictures_test.moc"
