#include "sim/time.h"

#include <algorithm>
#include <chrono>
#include <cstdio>

namespace maqueta::sim {
namespace {

// 2026-01-01T00:00:00Z in seconds since 1970: the date that a cluster's power-on shows.
constexpr std::int64_t powerOnUnix = 1'767'225'600;

// Days since 1970-01-01. A day beyond the end of its month counts into the next one.
constexpr std::int64_t daysFromCivil(int year, int month, int day) {
    return std::chrono::sys_days(std::chrono::year(year) / month / day).time_since_epoch().count();
}

} // namespace

std::string clockText(Time t, int decimals) {
    std::int64_t unit = 1'000'000'000;
    for (int i = 0; i < decimals; ++i) unit /= 10;
    const std::int64_t ticks = t.ns / unit;
    const std::int64_t perSecond = 1'000'000'000 / unit;
    const std::int64_t total = ticks / perSecond;
    char buffer[64];
    if (total >= 3600)
        std::snprintf(buffer, sizeof buffer, "%lld:%02lld:%02lld",
                      static_cast<long long>(total / 3600), static_cast<long long>(total / 60 % 60),
                      static_cast<long long>(total % 60));
    else
        std::snprintf(buffer, sizeof buffer, "%02lld:%02lld", static_cast<long long>(total / 60),
                      static_cast<long long>(total % 60));
    std::string out = buffer;
    if (decimals > 0) {
        const std::string digits = std::to_string(ticks % perSecond);
        out += '.' + std::string(static_cast<std::size_t>(decimals) - digits.size(), '0') + digits;
    }
    return out;
}

std::int64_t unixSeconds(Time t) {
    constexpr std::int64_t second = 1'000'000'000;
    const std::int64_t down = t.ns % second < 0 ? 1 : 0;
    return powerOnUnix + t.ns / second - down;
}

Time fromUnixSeconds(std::int64_t seconds) {
    constexpr std::int64_t first = daysFromCivil(1900, 1, 1) * 86400;
    constexpr std::int64_t last = daysFromCivil(2150, 12, 31) * 86400;
    return {(std::clamp(seconds, first, last) - powerOnUnix) * 1'000'000'000};
}

std::string rfc3339(Time t) {
    std::int64_t s = unixSeconds(t);
    const std::int64_t days = s / 86400 - (s % 86400 < 0 ? 1 : 0);
    s -= days * 86400;
    const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(days))};
    // A Time spans less than 600 years, so its year has four digits.
    std::string text = "0000-00-00T00:00:00Z";
    const auto put = [&text](std::size_t last, std::int64_t number) {
        for (; number > 0; number /= 10) text[last--] = static_cast<char>('0' + number % 10);
    };
    put(3, int{date.year()});
    put(6, unsigned{date.month()});
    put(9, unsigned{date.day()});
    put(12, s / 3600);
    put(15, s / 60 % 60);
    put(18, s % 60);
    return text;
}

bool parseRfc3339(const std::string& text, Time& out) {
    int year = 0, month = 0, day = 0, hour = 0, minute = 0, second = 0, used = 0;
    const auto take = [&](int& number, int digits, char behind) {
        for (number = 0; digits > 0; --digits) {
            const char c = text[static_cast<std::size_t>(used++)];
            if (c < '0' || c > '9') return false;
            number = number * 10 + (c - '0');
        }
        return behind == '\0' || text[static_cast<std::size_t>(used++)] == behind;
    };
    // A dump has many times, and sscanf is slow. It reads those that lack a digit.
    const bool isRegular = take(year, 4, '-') && take(month, 2, '-') && take(day, 2, 'T') &&
                           take(hour, 2, ':') && take(minute, 2, ':') && take(second, 2, '\0');
    if (!isRegular && std::sscanf(text.c_str(), "%4d-%2d-%2dT%2d:%2d:%2d%n", &year, &month, &day,
                                  &hour, &minute, &second, &used) != 6)
        return false;
    if (month < 1 || month > 12 || day < 1 || day > 31 || hour > 23 || minute > 59 || second > 60)
        return false;
    std::size_t at = static_cast<std::size_t>(used);
    std::int64_t fraction = 0;
    if (at < text.size() && text[at] == '.') {
        std::int64_t unit = 100'000'000;
        for (++at; at < text.size() && text[at] >= '0' && text[at] <= '9'; ++at, unit /= 10)
            fraction += (text[at] - '0') * unit;
    }
    std::int64_t offset = 0;
    if (at < text.size() && (text[at] == '+' || text[at] == '-')) {
        int oh = 0, om = 0;
        if (std::sscanf(text.c_str() + at + 1, "%2d:%2d", &oh, &om) != 2) return false;
        offset = (oh * 3600 + om * 60) * (text[at] == '-' ? -1 : 1);
    } else if (at + 1 != text.size() || text[at] != 'Z') {
        return false;
    }
    const std::int64_t unix =
        daysFromCivil(year, month, day) * 86400 + hour * 3600 + minute * 60 + second - offset;
    out = fromUnixSeconds(unix) + nanoseconds(fraction);
    return true;
}

} // namespace maqueta::sim
