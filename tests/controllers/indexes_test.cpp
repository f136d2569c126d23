// The indexes of a Job stay ranges, and say the same as a plain set of numbers would.
#include "controllers/batch/indexes.h"
#include "sim/rng.h"
#include "test_program.h"

#include <QTest>

#include <algorithm>
#include <set>

using namespace maqueta;
using controllers::Indexes;

class IndexesTest : public QObject {
    Q_OBJECT
    using Numbers = std::vector<std::int32_t>;

private Q_SLOTS:
    void twoBillionIndexesAreOneRange() {
        Indexes indexes("5,7-2147483647", INT32_MAX);
        QCOMPARE(indexes.text(), std::string("5,7-2147483646"));
        QCOMPARE(indexes.size(), std::int64_t{2'147'483'641});
        indexes.insert(6);
        QCOMPARE(indexes.text(), std::string("5-2147483646"));
        QCOMPARE(indexes.firstMissing(500, INT32_MAX), (Numbers{0, 1, 2, 3, 4}));
        QCOMPARE(indexes.countShared(Indexes("0-9", 20)), std::int64_t{5});
    }

    void whatCannotBeReadIsLeftOut() {
        QCOMPARE(Indexes("x,9-3,,1-,-2,4,0-1,12,99999999999", 10).text(), std::string("0,1,4"));
    }

    void rangesInAnyOrderAreTheSetOfTheirNumbers() {
        constexpr std::uint64_t seed = 3;
        constexpr std::int32_t completions = 40;
        qInfo("seed %llu", static_cast<unsigned long long>(seed));
        sim::Rng rng(seed);
        const auto draw = [&](std::set<std::int64_t>& plain) {
            std::string text;
            for (std::uint64_t parts = rng.below(8); parts > 0; --parts) {
                const std::int64_t first = rng.between(0, 45), last = first + rng.between(0, 6);
                text.append(std::to_string(first)).append("-").append(std::to_string(last)) += ',';
                for (std::int64_t i = first; i <= last && i < completions; ++i) plain.insert(i);
            }
            return Indexes(text, completions);
        };
        for (int round = 0; round < 500; ++round) {
            std::set<std::int64_t> one, other;
            const Indexes first = draw(one), second = draw(other);
            QCOMPARE(first.size(), std::ssize(one));
            QCOMPARE(first.countShared(second),
                     std::ranges::count_if(one, [&](auto i) { return other.contains(i); }));
            Numbers missing;
            for (std::int32_t i = 0; i < completions && missing.size() < 30; ++i)
                if (!one.contains(i)) missing.push_back(i);
            QCOMPARE(Indexes(first.text(), completions).firstMissing(30, completions), missing);
        }
    }
};

MAQUETA_TEST(IndexesTest)
#include "indexes_test.moc"
