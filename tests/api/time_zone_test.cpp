// Schedules in time zones, which come from the program's own table and not from the computer.
#include "api/schedule.h"
#include "api/time_zones/time_zone.h"
#include "test_program.h"

#include <QFile>
#include <QTest>

class TimeZoneTest : public QObject {
    Q_OBJECT
    using Time = maqueta::sim::Time;

    static Time moment(const QString& text) {
        Time time;
        [&] { QVERIFY(maqueta::sim::parseRfc3339(text.toStdString(), time)); }();
        return time;
    }

private Q_SLOTS:
    // The computer's settings must not matter, so they are wrong for all of these tests.
    void initTestCase() {
        qputenv("TZ", "Asia/Tokyo");
        qputenv("TZDIR", "/nowhere");
    }

    void aScheduleFollowsTheClockOfItsZone_data() {
        QTest::addColumn<QString>("schedule");
        QTest::addColumn<QString>("zone");
        QTest::addColumn<QString>("after");
        QTest::addColumn<QString>("due");
        const auto row = [](const char* name, const char* schedule, const char* zone,
                            const char* after, const char* due) {
            QTest::newRow(name) << schedule << zone << after << due;
        };
        row("no zone", "0 9 * * *", "", "2026-07-01T00:00:00Z", "2026-07-01T09:00:00Z");
        row("old name", "0 9 * * *", "Europe/Kiev", "2026-07-01T00:00:00Z",
            "2026-07-01T09:00:00+03:00");
        row("old country name", "0 9 * * *", "US/Eastern", "2026-01-10T00:00:00Z",
            "2026-01-10T09:00:00-05:00");
        row("quarter hours", "0 9 * * *", "Asia/Katmandu", "2026-01-10T00:00:00Z",
            "2026-01-10T09:00:00+05:45");
        row("a skipped time is left out", "30 2 * * *", "Europe/Madrid", "2026-03-28T12:00:00Z",
            "2026-03-30T02:30:00+02:00");
        row("a repeated time comes again", "30 2 * * *", "Europe/Madrid", "2026-10-25T00:30:00Z",
            "2026-10-25T02:30:00+01:00");
        row("summer after 2038", "0 9 1 7 *", "CET", "2090-01-01T00:00:00Z",
            "2090-07-01T09:00:00+02:00");
        row("southern summer", "0 0 1 1 *", "Australia/Lord_Howe", "2140-06-01T00:00:00Z",
            "2141-01-01T00:00:00+11:00");
        row("southern winter", "0 0 1 7 *", "Australia/Lord_Howe", "2140-06-01T00:00:00Z",
            "2140-07-01T00:00:00+10:30");
        row("a switch on the evening before", "0 * * * *", "America/Nuuk", "2040-03-25T00:30:00Z",
            "2040-03-25T00:00:00-01:00");
        row("a rule of the past", "0 9 * * *", "America/Mexico_City", "2021-07-01T00:00:00Z",
            "2021-07-01T09:00:00-05:00");
        row("a rule that has ended", "0 9 * * *", "America/Mexico_City", "2026-07-01T00:00:00Z",
            "2026-07-01T09:00:00-06:00");
    }
    void aScheduleFollowsTheClockOfItsZone() {
        QFETCH(QString, schedule);
        QFETCH(QString, zone);
        QFETCH(QString, after);
        QFETCH(QString, due);
        const auto parsed = maqueta::api::Schedule::parse(schedule.toStdString());
        QVERIFY(parsed.ok());
        const Time next = parsed->next(moment(after), zone.toStdString());
        QCOMPARE(QString::fromStdString(maqueta::api::textInZone(next, zone.toStdString())), due);
    }

    void filesOfTheComputerAreNoZones() {
        for (const char* name : {"localtime", "posixrules", "right/UTC", "tzdata.zi", "Europe",
                                 "../zoneinfo/UTC", "europe/madrid", "#"})
            QVERIFY2(!maqueta::api::isTimeZone(name), name);
    }

    void nothingIsDueAfterTheEndOfTime() {
        for (const char* text : {"0 0 1 1 *", "@every 1h"})
            QVERIFY(maqueta::api::Schedule::parse(text)->next(
                        Time::never() - maqueta::sim::minutes(1), "Asia/Tokyo") == Time::never());
    }

    void everyZoneOfTheTableHasPeriodsThatFollowEachOther() {
        QFile table(maqueta::tests::sourcePath("model/api/time_zones/zones.txt"));
        QVERIFY(table.open(QIODevice::ReadOnly));
        constexpr std::int64_t year2100 = 4'102'444'800;
        int zones = 0;
        for (const QByteArray& line : table.readAll().split('\n')) {
            if (line.isEmpty() || line.startsWith('#')) continue;
            const QByteArray name = line.left(line.indexOf(' '));
            const auto* zone = maqueta::api::TimeZone::named(name.constData());
            QVERIFY2(zone, name.constData());
            for (auto period = zone->periodAt(0); period.end < year2100;) {
                const auto next = zone->periodAt(period.end);
                QVERIFY2(zone->periodAt(period.end - 1).offset == period.offset &&
                             next.offset != period.offset && next.end > period.end &&
                             std::abs(next.offset) <= 14 * 3600,
                         name.constData());
                period = next;
            }
            ++zones;
        }
        QVERIFY(zones > 590);
    }
};

MAQUETA_TEST(TimeZoneTest)
#include "time_zone_test.moc"
