// The movie clock: beats pace it, routine does not; waits are rings, not jumps; what was shown
// stays as it was.
#include "diagram/motion/film.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;
using diagram::MovieMap;

namespace {

sim::Time atSecond(double seconds) {
    return {static_cast<std::int64_t>(seconds * 1e9)};
}

} // namespace

class FilmTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aLeadInHoldsThePictureFromBeforeTheWriteAndTakesNoMoreTime() {
        const auto at = [](int ms) { return sim::Time{} + sim::milliseconds(ms); };
        const auto filmWith = [&](double leadMs, double* caption) {
            diagram::MovieMap film;
            film.add({.seq = 1, .at = at(100), .captionCharacters = 80});
            film.add({.seq = 2, .at = at(990), .afterReading = true, .brisk = true});
            *caption = film.add({.seq = 3,
                                 .at = at(1000),
                                 .captionCharacters = 80,
                                 .leadMs = leadMs,
                                 .leadsAt = at(950)});
            film.add({.seq = 4, .at = at(1100), .captionCharacters = 80});
            return film;
        };
        double begins = 0, withoutLead = 0;
        const diagram::MovieMap film = filmWith(2000, &begins), plain = filmWith(0, &withoutLead);

        QCOMPARE(film.movieOf(3), std::optional(begins + 2000));
        for (const double ms : {0, 1000, 1999}) {
            QVERIFY(film.simulatedAt(begins + ms) == at(950));
            QCOMPARE(film.beatAt(begins + ms), 1U);
        }
        QCOMPARE(film.movieOf(2), film.movieOf(3));
        QVERIFY(film.simulatedAt(begins + 2000) == at(1000));
        QVERIFY(film.end() <= plain.end() + 1);
    }

    // Every frame looks up hundreds of beats. Each look-up steps over the bends.
    void quietHoursDoNotSlowTheFilmDown() {
        MovieMap film(sim::Time{});
        film.setPacing(diagram::Pacing::Clock, 1, 0);
        film.add({.seq = 1, .at = atSecond(0)}, 0);
        for (int tick = 0; tick < 200'000; ++tick)
            film.quietUntil(atSecond(tick / 60.0 + 60), {}, tick / 0.06);
        QVERIFY(std::abs((film.simulatedAt(1e6) - atSecond(1000)).seconds()) < 1e-4);
        QVERIFY(film.knotCount() < 1000);
    }

    void theFormulaOfTheDesign() {
        QCOMPARE(MovieMap::gapMs(sim::milliseconds(1)), 120.0);
        QCOMPARE(MovieMap::gapMs(sim::milliseconds(100)), 120.0);
        QCOMPARE(MovieMap::gapMs(sim::milliseconds(700)), 360.0); // 120 * log2(8)
        QCOMPARE(MovieMap::gapMs(sim::minutes(10)), 900.0);
        QCOMPARE(MovieMap::readingMs(10), 1800.0);
        QCOMPARE(MovieMap::readingMs(80), 4400.0);
    }

    void theMapIsOneLineInBothDirections() {
        MovieMap film;
        film.add({.seq = 5, .at = atSecond(0.7)});
        film.add({.seq = 9, .at = atSecond(1.4)});
        QCOMPARE(film.end(), 720.0);
        QCOMPARE(film.movieAt(atSecond(0.7)), 360.0);
        QCOMPARE(film.simulatedAt(360), atSecond(0.7));
        QCOMPARE(film.simulatedAt(180), atSecond(0.35));
        QCOMPARE(film.movieAt(atSecond(0.35)), 180.0);
        QCOMPARE(film.simulatedAt(10'000), atSecond(1.4));
        sim::Time before = atSecond(0);
        for (double m = 0; m < 800; m += 7) {
            QVERIFY(film.simulatedAt(m) >= before);
            before = film.simulatedAt(m);
        }
    }

    // Long films share what is old with their copies.
    void aCopyOfALongFilmStaysAsItWas() {
        constexpr int beats = 5000;
        const auto shoot = [](MovieMap& film, int from, int to, double gap) {
            for (int i = from; i < to; ++i)
                film.add({.seq = static_cast<cluster::RecordSeq>(i + 1), .at = atSecond(i * gap)});
        };
        MovieMap film;
        shoot(film, 0, beats, 1);
        const MovieMap copy = film;
        const double end = film.end();
        const double parting = film.movieOf(700).value();
        film.cutAfter(parting);
        QCOMPARE(film.end(), parting);
        QCOMPARE(film.beatAt(parting), cluster::RecordSeq{700});
        QVERIFY(!film.nextBeat(parting));
        shoot(film, 700, beats, 2); // another future, half as dense

        MovieMap afresh;
        shoot(afresh, 0, 700, 1);
        shoot(afresh, 700, beats, 2);
        for (int i = 1; i <= beats; ++i) {
            const auto seq = static_cast<cluster::RecordSeq>(i);
            const auto where = [i] { return qPrintable(QStringLiteral("beat %1").arg(i)); };
            QVERIFY2(film.movieOf(seq) == afresh.movieOf(seq), where());
            QVERIFY2(copy.movieAt(atSecond(i - 1)) == copy.movieOf(seq), where());
            QVERIFY2(copy.simulatedAt(copy.movieOf(seq).value()) == atSecond(i - 1), where());
        }
        QCOMPARE(copy.end(), end);
        QCOMPARE(copy.previousBeat(parting), copy.movieOf(699));
    }

    void beatsAreFoundAndSteppedThrough() {
        MovieMap film;
        for (int i = 1; i <= 20; ++i)
            film.add({.seq = static_cast<cluster::RecordSeq>(i * 10),
                      .at = atSecond(i),
                      .hops = {{atSecond(i - 0.5), atSecond(i - 0.4)}}});
        for (int i = 1; i <= 20; ++i) {
            const auto movie = film.movieOf(static_cast<cluster::RecordSeq>(i) * 10);
            QVERIFY(movie.has_value());
            QCOMPARE(film.simulatedAt(*movie), atSecond(i));
            QCOMPARE(film.beatAt(*movie), static_cast<cluster::RecordSeq>(i * 10));
        }
        QVERIFY(!film.movieOf(15));
        QCOMPARE(film.beatAt(0), 0ULL);
        QCOMPARE(*film.nextBeat(*film.movieOf(50)), *film.movieOf(60));
        QCOMPARE(*film.previousBeat(*film.movieOf(50)), *film.movieOf(40));
        QVERIFY(!film.nextBeat(film.end()));
        QVERIFY(!film.previousBeat(*film.movieOf(10)));
    }

    void simultaneousBeatsHoldThePictureForAWhileOnly() {
        MovieMap film;
        film.add({.seq = 1, .at = atSecond(1)});
        const double first = film.end();
        for (cluster::RecordSeq i = 2; i < 30; ++i) film.add({.seq = i, .at = atSecond(1)});
        QCOMPARE(film.end() - first, MovieMap::longestHoldMs);
        QCOMPARE(film.simulatedAt(first + 300), atSecond(1));
        QCOMPARE(film.movieAt(atSecond(1)), first);
    }

    void aCaptionStaysUntilItIsRead() {
        MovieMap film;
        film.add({.seq = 1, .at = atSecond(1), .captionCharacters = 60});
        const double first = film.end();
        film.add({.seq = 2, .at = atSecond(1.001)}); // not captioned: comes while one reads
        QVERIFY(film.end() - first < 300);
        film.add({.seq = 3, .at = atSecond(1.002), .captionCharacters = 20});
        QCOMPARE(film.end() - first, 3300.0);
    }

    void drawnMessagesAreSeenOneAfterAnother() {
        MovieMap film;
        film.add({.seq = 1, .at = atSecond(1)});
        // Two hops of 0.2 ms around a disk's sync of 5 ms.
        film.add({.seq = 2,
                  .at = atSecond(1.0054),
                  .captionCharacters = 30,
                  .hops = {{atSecond(1), atSecond(1.0002)}, {atSecond(1.0052), atSecond(1.0054)}}});
        const double start = *film.movieOf(1);
        const double first = film.movieAt(atSecond(1.0002));
        const double second = film.movieAt(atSecond(1.0052));
        QVERIFY(first - start >= 200);
        QVERIFY(film.end() - second >= 200);
        QVERIFY(second - first < 100);
        QCOMPARE(film.end() - start, 500.0);
    }

    void aNamedWaitIsARingOfTwoAndAHalfSeconds() {
        MovieMap film;
        film.add({.seq = 1, .at = atSecond(10)});
        const double cut = film.end();
        film.add({.seq = 2, .at = atSecond(60), .wait = sim::seconds(50)});
        QCOMPARE(film.end() - cut, MovieMap::waitMs);
        const auto shortened = film.shortened(sim::seconds(20));
        QCOMPARE(shortened.size(), std::size_t(1));
        QCOMPARE(shortened.front().length.ns, sim::seconds(50).ns);
    }

    // The messages that end a wait come after it, not instead of it.
    void aWaitKeepsItsRingWhenMessagesEndIt() {
        MovieMap film;
        film.add({.seq = 1, .at = atSecond(10), .captionCharacters = 80}); // to be read for 4.4 s
        const double cut = film.end();
        film.add(
            {.seq = 2,
             .at = atSecond(50.006),
             .captionCharacters = 40,
             .wait = sim::seconds(50),
             .hops = {{atSecond(50), atSecond(50.001)}, {atSecond(50.005), atSecond(50.006)}}});
        QCOMPARE(film.movieAt(atSecond(50)) - cut, 40.0 / 50 * MovieMap::waitMs);
        QCOMPARE(film.end() - cut, 4400.0);
        QVERIFY(film.movieAt(atSecond(50.001)) - film.movieAt(atSecond(50)) > MovieMap::hopMs);
        // Nobody reads: the ring, and then the messages as fast as they can be seen.
        MovieMap quick;
        quick.add({.seq = 1, .at = atSecond(10)});
        const double start = quick.end();
        quick.add(
            {.seq = 2,
             .at = atSecond(60.002),
             .captionCharacters = 40,
             .wait = sim::seconds(50),
             .hops = {{atSecond(60), atSecond(60.001)}, {atSecond(60.001), atSecond(60.002)}}});
        QCOMPARE(quick.movieAt(atSecond(60)) - start, MovieMap::waitMs);
        QCOMPARE(quick.end() - start, MovieMap::waitMs + 2 * MovieMap::hopMs);
    }

    void quietTimePassesAsInLifeAndWaitsPassFast() {
        MovieMap film;
        film.add({.seq = 1, .at = atSecond(10)});
        const double start = film.end();
        film.quietUntil(atSecond(20));
        QCOMPARE(film.end() - start, 10'000.0);
        film.quietUntil(atSecond(70), sim::seconds(300), 0);
        QCOMPARE(film.end() - start, 60.0 / 300 * 2500);
    }

    void whatWasShownIsNeverAltered() {
        MovieMap film;
        film.add({.seq = 1, .at = atSecond(10)});
        const double start = film.end();
        film.quietUntil(atSecond(20));
        const double shown = start + 4'000;
        QCOMPARE(film.simulatedAt(shown), atSecond(14));
        film.add({.seq = 2, .at = atSecond(20.3)}, shown);
        QCOMPARE(film.simulatedAt(shown), atSecond(14));
        QCOMPARE(film.simulatedAt(start + 1'000), atSecond(11));
        QCOMPARE(film.end() - shown, MovieMap::gapMs(atSecond(20.3) - atSecond(14)));
    }

    void clockPacingCountsSecondsOnly() {
        MovieMap film;
        film.setPacing(diagram::Pacing::Clock, 10, 0);
        film.add({.seq = 1, .at = atSecond(5), .captionCharacters = 80});
        film.add({.seq = 2, .at = atSecond(5.1), .captionCharacters = 80});
        film.quietUntil(atSecond(105));
        QVERIFY(std::abs(film.end() - 10'500) < 1e-6);
        QVERIFY(std::abs(*film.movieOf(1) - 500) < 1e-6);
    }

    void aBranchBeginsWhereTheMapIsCut() {
        MovieMap film;
        film.add({.seq = 1, .at = atSecond(1)});
        film.add({.seq = 2, .at = atSecond(2)});
        const double middle = (*film.movieOf(1) + *film.movieOf(2)) / 2;
        film.cutAfter(middle);
        QCOMPARE(film.end(), middle);
        QVERIFY(film.movieOf(1).has_value());
        QVERIFY(!film.movieOf(2));
        film.add({.seq = 7, .at = atSecond(1.6)});
        QCOMPARE(film.beatAt(film.end()), 7ULL);
    }
};

MAQUETA_TEST(FilmTest)
#include "film_test.moc"
