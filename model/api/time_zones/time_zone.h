// The time zones that a CronJob may name. They come from zones.txt, which is compiled into the
// program, so a run is the same on every computer. The table begins with the year 2000: an earlier
// moment gets the offset that the zone had then. packaging/time_zones.py renews the table.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::api {

class TimeZone {
public:
    // Returns nullptr for an unknown name; "" is UTC. A zone lives as long as the program.
    static const TimeZone* named(std::string_view name);

    struct Period {
        std::int64_t offset = 0;      // seconds east of UTC
        std::int64_t end = INT64_MAX; // Unix time of the next change of offset
    };
    Period periodAt(std::int64_t unixTime) const;

private:
    struct Change {
        std::int64_t at = 0;
        std::int64_t offset = 0;
    };
    // A yearly change of the clock. The head of zones.txt explains the numbers.
    struct Switch {
        unsigned month = 0, week = 0, weekday = 0;
        std::int64_t time = 0, offset = 0;

        Change in(int year, std::int64_t offsetBefore) const;
    };
    static std::map<std::string, TimeZone, std::less<>> readTable();

    std::vector<Change> changes_{{INT64_MIN, 0}};
    std::vector<Switch> switches_; // two or none; they apply after the last change
};

} // namespace maqueta::api
