// A card has little room for a taint or a trouble. These stories say which words give way first.
#include "test_program.h"
#include "views/canvas/machine/taint_signs.h"
#include "views/canvas/machine/why_words.h"

#include <QTest>

using namespace maqueta;

class CardSignsTest : public QObject {
    Q_OBJECT

    struct Painted {
        QString text;
        QImage image;
    };
    static Painted painted(const std::function<void(views::Drawing&)>& paint) {
        Painted out{{}, QImage(500, 60, QImage::Format_RGB32)};
        out.image.fill(Qt::white);
        std::vector<views::Written> words;
        views::Look look;
        look.words = &words;
        QPainter painter(&out.image);
        views::Drawing d(painter, look);
        paint(d);
        painter.end();
        for (const views::Written& word : words) out.text += word.shown + ' ';
        out.text.chop(1);
        return out;
    }
    static Painted taintIn(double width, const cluster::PodPicture* pod = nullptr) {
        const std::string taints[] = {"example.com/gpu=nvidia:NoSchedule"};
        return painted([&](auto& d) { views::drawTaints(d, {0, 0, width, 20}, taints, pod); });
    }

private Q_SLOTS:
    void aTaintLosesItsDomainFirstAndKeepsItsKey() {
        QCOMPARE(taintIn(400).text, "example.com/gpu=nvidia:NoSchedule");
        QCOMPARE(taintIn(200).text, "gpu=nvidia:NoSchedule");
        QCOMPARE(taintIn(140).text, "gpu:NoSchedule");
        QCOMPARE(taintIn(70).text, "gpu");
    }

    void aTaintLooksOtherwiseToAPodThatToleratesIt() {
        cluster::PodPicture plain, tolerant;
        tolerant.tolerations = std::make_shared<std::vector<cluster::TolerationPicture>>(1);
        QVERIFY(taintIn(400, &plain).image != taintIn(400).image);
        QVERIFY(taintIn(400, &tolerant).image != taintIn(400).image);
        QVERIFY(taintIn(400, &tolerant).image != taintIn(400, &plain).image);
    }

    void aLongNameGivesWayToTheReason() {
        const auto said = [](const QString& who, QRectF box) {
            const cluster::Trouble trouble{"Pending", {"no node has 8 CPUs free"}};
            return painted([&](auto& d) { views::drawWhy(d, box, who, trouble); })
                .text.simplified();
        };
        QCOMPARE(said("report", {0, 0, 400, 14}), "report · Pending: no node has 8 CPUs free");
        QCOMPARE(said("report", {0, 0, 110, 42}), "report · Pending: no node has 8 CPUs free");
        const QString cut = said(QString(63, 'x'), {0, 0, 350, 14});
        QVERIFY2(cut.contains("x…x") && cut.endsWith("Pending: no node has 8 CPUs free"),
                 qPrintable(cut));
    }
};

MAQUETA_TEST(CardSignsTest)
#include "card_signs_test.moc"
