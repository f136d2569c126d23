// The map against std::map, through thousands of random changes, with copies held in between.
#include "base/text.h"
#include "sim/persistent_map.h"
#include "sim/rng.h"
#include "test_program.h"

#include <QTest>

#include <map>
#include <set>

using maqueta::base::Ref;
using maqueta::base::Text;
using maqueta::sim::PersistentMap;
using maqueta::sim::Rng;

class PersistentMapTest : public QObject {
    Q_OBJECT
    using Map = PersistentMap<std::uint64_t, std::uint64_t>;
    using Plain = std::map<std::uint64_t, std::uint64_t>;

    static bool equal(const Map& map, const Plain& plain) {
        if (map.size() != plain.size()) return false;
        auto it = map.begin();
        std::size_t index = 0;
        for (const auto& [key, value] : plain) {
            if (it.atEnd() || it.key() != key || it.value() != value || map.rank(key) != index++)
                return false;
            const auto* found = map.find(key);
            if (!found || *found != value) return false;
            ++it;
        }
        return it.atEnd();
    }

    struct Counted : maqueta::base::RefCounted {
        explicit Counted(int n) : number(n) { ++alive; }
        ~Counted() { --alive; }
        const int number;
        static inline std::size_t alive = 0;
    };
    struct Version {
        PersistentMap<Text, Ref<Counted>> map;
        std::map<std::string, int> plain;
    };

private Q_SLOTS:
    void staysEqualToAPlainMap_data() {
        QTest::addColumn<quint64>("seed");
        QTest::addColumn<quint64>("keys");
        for (quint64 seed = 1; seed <= maqueta::tests::quickOrLong(4U, 20U); ++seed)
            QTest::addRow("seed %llu", static_cast<unsigned long long>(seed))
                << seed << (seed % 4 == 0 ? 40ULL : 3000ULL);
    }
    void staysEqualToAPlainMap() {
        QFETCH(quint64, seed);
        QFETCH(quint64, keys);
        Rng rng(seed);
        Map map;
        Plain plain;
        std::vector<std::pair<Map, Plain>> kept;
        for (int step = 0; step < 6000; ++step) {
            const auto key = rng.below(keys);
            const bool shrink = (step / 1500) % 2 == 1;
            if (rng.below(10) < (shrink ? 8U : 3U)) {
                QCOMPARE(map.erase(key), plain.erase(key) == 1);
            } else {
                const auto value = rng.next();
                map.set(key, value);
                plain[key] = value;
            }
            if (step % 500 == 0) kept.emplace_back(map, plain);
            if (step % 97 == 0) {
                const auto probe = rng.below(keys);
                const auto a = map.lowerBound(probe);
                const auto b = plain.lower_bound(probe);
                QCOMPARE(a.atEnd(), b == plain.end());
                if (!a.atEnd()) QCOMPARE(a.key(), b->first);
            }
        }
        QVERIFY(equal(map, plain));
        for (const auto& [copy, expected] : kept) QVERIFY(equal(copy, expected));
    }
    // Versions of a node hold their common entries with one count. A count too few shows as a wrong
    // value, and one too many as a value that outlives every map that had it.
    void versionsKeepJustTheirOwnValuesAlive_data() { staysEqualToAPlainMap_data(); }
    void versionsKeepJustTheirOwnValuesAlive() {
        QFETCH(quint64, seed);
        QFETCH(quint64, keys);
        Rng rng(seed);
        std::vector<Version> versions(1);
        for (int step = 0; step < 6000; ++step) {
            // Mostly the newest version is changed, and now and then an old one.
            const auto some = static_cast<std::ptrdiff_t>(rng.below(versions.size()));
            Version& version = rng.below(10) == 0 ? *(versions.begin() + some) : versions.back();
            const std::string key = std::to_string(rng.below(keys / 4));
            if (rng.below(10) < ((step / 1500) % 2 == 1 ? 8U : 2U)) {
                QCOMPARE(version.map.erase(Text(key)), version.plain.erase(key) == 1);
            } else {
                version.map.set(key, Ref<Counted>(new Counted(step)));
                version.plain[key] = step;
            }
            if (rng.below(3) == 0) versions.push_back(Version(version));
            if (versions.size() > 8) versions.erase(versions.begin() + some);
            if (step % 50 != 0) continue;
            std::set<int> held;
            for (const Version& each : versions) {
                std::map<std::string, int> found;
                for (const auto& [name, value] : each.map) found[name.str()] = value->number;
                QVERIFY(found == each.plain && each.map.size() == found.size());
                for (const auto& entry : found) held.insert(entry.second);
            }
            QCOMPARE(Counted::alive, held.size());
        }
        versions.clear();
        QCOMPARE(Counted::alive, 0U);
    }
    void keysInOrderFillTheTree() {
        Map map;
        Plain plain;
        for (std::uint64_t i = 0; i < 20000; ++i) {
            map.set(i, i * 3);
            plain[i] = i * 3;
        }
        QVERIFY(equal(map, plain));
        for (std::uint64_t i = 20000; i-- > 0;) {
            QVERIFY(map.erase(i));
            plain.erase(i);
            if (i % 4001 == 0) QVERIFY(equal(map, plain));
        }
        QVERIFY(map.empty());
        QVERIFY(map.begin() == map.end());
    }
};

MAQUETA_TEST(PersistentMapTest)
#include "persistent_map_test.moc"
