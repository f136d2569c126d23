#include "api/time_zones/time_zone.h"

#include <algorithm>
#include <chrono>
#include <locale>
#include <sstream>

namespace maqueta::api {

// The build defines this function: see maqueta_embed() in CMakeLists.txt.
const std::map<std::string_view, std::string_view>& timeZoneFiles();

std::map<std::string, TimeZone, std::less<>> TimeZone::readTable() {
    std::map<std::string, TimeZone, std::less<>> zones;
    std::istringstream table{std::string(timeZoneFiles().at("zones.txt"))};
    std::istringstream words;
    words.imbue(std::locale::classic());
    for (std::string line; std::getline(table, line);) {
        if (line.starts_with('#')) continue;
        const std::size_t space = line.find(' ');
        TimeZone& zone = zones[line.substr(0, space)];
        if (line[space + 1] == '=') {
            zone = zones.at(line.substr(space + 3));
            continue;
        }
        words.clear();
        words.str(line.substr(space));
        words >> zone.changes_.front().offset;
        for (Change change; words >> change.at >> change.offset;) zone.changes_.push_back(change);
        words.clear();
        words.ignore(); // the semicolon
        for (Switch s; words >> s.month >> s.week >> s.weekday >> s.time >> s.offset;)
            zone.switches_.push_back(s);
    }
    return zones;
}

const TimeZone* TimeZone::named(std::string_view name) {
    static const TimeZone utc;
    if (name.empty() || name == "UTC") return &utc;
    static const auto zones = readTable();
    const auto found = zones.find(name);
    return found == zones.end() ? nullptr : &found->second;
}

TimeZone::Change TimeZone::Switch::in(int year, std::int64_t offsetBefore) const {
    const auto inMonth = std::chrono::year(year) / std::chrono::month(month);
    const std::chrono::weekday day(weekday);
    const std::chrono::sys_seconds midnight =
        week == 5 ? std::chrono::sys_days(inMonth / day[std::chrono::last])
                  : std::chrono::sys_days(inMonth / day[week]);
    return {midnight.time_since_epoch().count() + time - offsetBefore, offset};
}

TimeZone::Period TimeZone::periodAt(std::int64_t unixTime) const {
    const auto next = std::ranges::upper_bound(changes_, unixTime, {}, &Change::at);
    Change last = *std::prev(next);
    if (next != changes_.end()) return {last.offset, next->at};
    if (switches_.empty()) return {last.offset};

    const std::chrono::year_month_day today(std::chrono::floor<std::chrono::days>(
        std::chrono::sys_seconds(std::chrono::seconds(unixTime))));
    const int thisYear = static_cast<int>(today.year());
    std::int64_t end = INT64_MAX;
    for (int year = thisYear - 1; year <= thisYear + 1; ++year) {
        for (const Change change : {switches_[0].in(year, switches_[1].offset),
                                    switches_[1].in(year, switches_[0].offset)}) {
            if (change.at > unixTime)
                end = std::min(end, change.at);
            else if (change.at > last.at)
                last = change;
        }
    }
    return {last.offset, end};
}

} // namespace maqueta::api
