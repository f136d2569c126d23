// The difference of two tables passes over what they share, and still misses nothing.
#include "sim/rng.h"
#include "store/difference.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;

class DifferenceTest : public QObject {
    Q_OBJECT
    using Pairs = std::vector<std::pair<const store::Value*, const store::Value*>>;
    static constexpr std::uint64_t keys = 6000;

    struct Content final : store::Value {
        std::uint64_t digest() const override { return 1; }
        std::size_t bytes() const override { return 1; }
    };
    static base::Text keyOf(std::uint64_t number) { return std::to_string(10'000 + number); }
    static const store::Value* valueIn(const store::Table& table, std::uint64_t number) {
        const store::KeyValue* found = table.find(keyOf(number));
        return found ? found->value.get() : nullptr;
    }

private Q_SLOTS:
    void itFindsWhatALookAtEveryKeyFinds_data() {
        QTest::addColumn<quint64>("seed");
        for (int seed = 1; seed <= 4; ++seed) QTest::addRow("seed %d", seed) << quint64(seed);
    }
    void itFindsWhatALookAtEveryKeyFinds() {
        QFETCH(quint64, seed);
        sim::Rng rng(seed);
        std::vector<store::Table> tables(1);
        std::size_t differences = 0;
        for (std::uint64_t round = 0; round < 60; ++round) {
            // The tree grows by levels and shrinks again, so the two differ in depth, too.
            store::Table now = tables.back();
            for (std::uint64_t left = round % 3 == 0 ? 2000 : rng.below(4); left > 0; --left) {
                const base::Text key = keyOf(rng.below(keys));
                if (round >= 20 && rng.below(50) > 0)
                    now.erase(key);
                else
                    now.set(key, {.value = base::makeRef<Content>()});
            }
            const store::Table before = tables[round % 2 ? round : rng.below(tables.size())];
            const std::uint64_t from = rng.below(keys / 2), to = from + rng.below(keys);
            Pairs found, expected;
            store::forEachDifference(before, now, keyOf(from), keyOf(to),
                                     [&](auto* was, auto* is) { found.emplace_back(was, is); });
            for (std::uint64_t key = from; key < to; ++key)
                if (valueIn(before, key) != valueIn(now, key))
                    expected.emplace_back(valueIn(before, key), valueIn(now, key));
            QVERIFY(found == expected);
            differences += found.size();
            tables.push_back(now);
        }
        QVERIFY(differences > 1000);
    }
};

MAQUETA_TEST(DifferenceTest)
#include "difference_test.moc"
