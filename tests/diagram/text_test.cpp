// Text is measured with one table, and a name that is shortened still differs from the others.
#include "diagram/text/picture_names.h"
#include "diagram/text/short_names.h"
#include "diagram/text/wrap.h"
#include "test_program.h"

#include <set>

using namespace maqueta;

class DiagramTextTest : public QObject {
    Q_OBJECT

    static auto within(double width) {
        return [width](const std::string& text) { return diagram::labelWidth(text, 1) <= width; };
    }

private Q_SLOTS:
    void aSpanishLetterIsAsWideAsItsPlainOne() {
        QCOMPARE(diagram::labelWidth("réplica añadida aquí", 15),
                 diagram::labelWidth("replica anadida aqui", 15));
    }

    void aWordIsSplitOnlyOnRequest() {
        using Lines = std::vector<std::string>;
        QVERIFY(diagram::wrapText("a requested b", {.width = 2, .px = 1}) ==
                Lines({"a", "requested", "b"}));
        QVERIFY(diagram::wrapText("a b c", {.width = 0.7, .px = 1, .mostLines = 2}) ==
                Lines({"a", "b c"}));
    }

    void aGroupSaysZoneOnce() {
        QCOMPARE(diagram::titleOfGroup({}, "a", {}), "zone a");
        QCOMPARE(diagram::titleOfGroup({}, "zone-a", {}), "zone-a");
        QCOMPARE(diagram::titleOfGroup("example.org/pool", "gpu", {}), "pool: gpu");
    }

    void aSharedPrefixGoesFirst() {
        const std::vector<std::string> all{"bookstore-staging-orders", "bookstore-staging-search",
                                           "bookstore-staging-db"};
        QCOMPARE(diagram::distinctPartOf(all[0], all, within(20)), all[0]);
        QCOMPARE(diagram::distinctPartOf(all[0], all, within(8)), "…orders");
        QCOMPARE(diagram::withShorterName(all[1] + " ×12", all[1], all, within(8)), "…search ×12");
    }

    void onlyTheNamesInATextGiveWay() {
        const std::vector<std::string> all{"gke-prod-pool-x7k1", "gke-prod-pool-x7k2",
                                           "gke-prod-pool-x7k3", "postgresql"};
        const std::string text = "gke-prod-pool-x7k2: NotReady";
        QCOMPARE(diagram::withShorterNames(text, all, within(30)), text);
        QCOMPARE(diagram::withShorterNames(text, all, within(10)), "…x7k2: NotReady");
        QCOMPARE(diagram::withShorterNames(text, all, within(4)), "");
        QCOMPARE(diagram::withShorterNames("it runs without a record", all, within(8)), "");
    }

    void shortenedNamesDifferAtEveryWidth_data() {
        QTest::addColumn<QStringList>("names");
        QTest::newRow("in the middle") << QStringList{"company-platform-order-service-backend",
                                                      "company-platform-offer-service-backend"};
        QTest::newRow("at the end")
            << QStringList{"gke-prod-pool-1-9f3b2c4d-x7k1", "gke-prod-pool-1-9f3b2c4d-x7k2"};
        QTest::newRow("one begins another")
            << QStringList{"recommendation-service", "recommendation-service-cache"};
    }
    void shortenedNamesDifferAtEveryWidth() {
        QFETCH(QStringList, names);
        std::vector<std::string> all;
        for (const QString& name : names) all.push_back(name.toStdString());

        for (int width = 5; width < 22; ++width) {
            std::set<std::string> shown;
            for (const std::string& name : all)
                shown.insert(diagram::distinctPartOf(name, all, within(width)));
            QCOMPARE(shown.size(), all.size());
            QVERIFY(std::ranges::all_of(shown, within(width)));
        }
    }
};

MAQUETA_TEST(DiagramTextTest)
#include "text_test.moc"
