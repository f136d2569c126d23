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
    static QString taintIn(double width) {
        cluster::MachinePicture machine;
        machine.on = true;
        machine.taints = {"example.com/gpu=nvidia:NoSchedule"};
        const diagram::MachineFacts facts = diagram::factsOf(machine, {cluster::Picture()});
        const std::vector<diagram::FactLine> lines{
            {diagram::FactLine::Kind::Name, {0, 0, 100, 20}},
            {diagram::FactLine::Kind::Taints, {0, 20, width, 20}}};
        return QString::fromStdString(diagram::placeFacts(facts, lines, {}).back().text);
    }
    static QImage taintFor(std::optional<bool> tolerated) {
        return painted([&](auto& d) {
                   views::drawTaint(d, {0, 0, 400, 20}, "gpu", tolerated, false);
               })
            .image;
    }

private Q_SLOTS:
    void aTaintLosesItsDomainFirstAndKeepsItsKey() {
        QCOMPARE(taintIn(400), "example.com/gpu=nvidia:NoSchedule");
        QCOMPARE(taintIn(200), "gpu=nvidia:NoSchedule");
        QCOMPARE(taintIn(140), "gpu:NoSchedule");
        QCOMPARE(taintIn(70), "gpu");
    }

    void aTaintLooksOtherwiseToAPodThatToleratesIt() {
        QVERIFY(taintFor(false) != taintFor({}));
        QVERIFY(taintFor(true) != taintFor({}));
        QVERIFY(taintFor(true) != taintFor(false));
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
#include "diagram/machine/fact_lines.h"
