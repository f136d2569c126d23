#include "diagram/workloads/schedule_words.h"

#include "base/strings.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

std::string withTwoDigits(std::int64_t number) {
    return (number < 10 ? "0" : "") + std::to_string(number);
}

} // namespace

std::string countdownText(sim::Duration left) {
    const std::int64_t seconds = std::max<std::int64_t>(0, left.wholeSeconds());
    const std::int64_t minutes = seconds / 60, hours = minutes / 60, days = hours / 24;
    if (hours == 0) return std::to_string(minutes) + ':' + withTwoDigits(seconds % 60);
    if (days == 0) return std::to_string(hours) + " h " + withTwoDigits(minutes % 60) + " min";
    return std::to_string(days) + " d " + std::to_string(hours % 24) + " h";
}

base::Sentence scheduleInWords(const std::string& schedule) {
    std::string_view fields = schedule;
    if (schedule == "@hourly") fields = "0 * * * *";
    if (schedule == "@daily") fields = "0 0 * * *";

    const auto [minutes, rest] = base::cut(fields, ' ');
    const auto [hours, days] = base::cut(rest, ' ');
    const auto minute = base::wholeNumber<int>(minutes), hour = base::wholeNumber<int>(hours);
    if (minute && hour && days == "* * *")
        return {MAQUETA_TEXT("Grid", "every day at {time}"),
                {{"time", std::to_string(*hour) + ':' + withTwoDigits(*minute)}}};
    if (rest != "* * * *") return base::verbatim(schedule);

    if (minute) return {MAQUETA_TEXT("Grid", "every hour")};
    if (minutes == "*") return {MAQUETA_TEXT("Grid", "every minute")};
    const int step =
        minutes.starts_with("*/") ? base::wholeNumber<int>(minutes.substr(2)).value_or(0) : 0;
    if (step <= 0 || 60 % step != 0) return base::verbatim(schedule);
    return {MAQUETA_TEXT("Grid", "every {n} min"), {{"n", std::to_string(step)}}};
}

} // namespace maqueta::diagram
