#include "shell/applets/conversion.h"

#include "shell/sh/bounds.h"

#include <algorithm>
#include <cmath>

namespace maqueta::shell::tools {
namespace {

std::string signOf(const Conversion& how, bool negative) {
    if (negative) return "-";
    return how.has('+') ? "+" : how.has(' ') ? " " : "";
}

} // namespace

Conversion Conversion::read(std::string_view format, std::size_t& at,
                            const std::function<std::int64_t()>& star) {
    const auto take = [&](std::string_view these) {
        const std::string_view run = format.substr(at, format.find_first_not_of(these, at) - at);
        at += run.size();
        return run;
    };
    const auto count = [&] {
        constexpr std::int64_t most = sh::bounds::wordBytes;
        return std::clamp(star && take("*") == "*" ? star()
                                                   : wholeNumber(take("0123456789")).value_or(0),
                          -most, most);
    };
    Conversion made;
    made.flags = take("-+ #0'");
    const std::int64_t signedWidth = count();
    if (signedWidth < 0) made.flags += '-';
    made.width = static_cast<std::size_t>(std::abs(signedWidth));
    if (const std::int64_t places = take(".") == "." ? count() : -1; places >= 0)
        made.precision = static_cast<std::size_t>(places);
    if (star) take("hlLz"); // For stat these are letters.
    if (at < format.size()) made.letter = format[at++];
    return made;
}

std::string Conversion::ofText(std::string_view text) const {
    return padded({}, text.substr(0, letter == 'c' ? 1 : precision.value_or(nowhere)), false);
}

std::string Conversion::ofInteger(std::int64_t value) const {
    const bool hasSign = isAmong(letter, "di"), hex = isAmong(letter, "xX");
    const auto bits = static_cast<std::uint64_t>(value);
    const int radix = letter == 'o' ? 8 : 10;
    std::string digits =
        inRadix(hasSign && value < 0 ? 0 - bits : bits, hex ? 16 : radix, precision.value_or(0));
    if (precision == 0U && value == 0) digits.clear();
    if (has('#') && letter == 'o' && !digits.starts_with('0')) digits.insert(0, "0");
    std::string prefix = hasSign ? signOf(*this, value < 0) : "";
    if (has('#') && hex && value != 0) prefix = {'0', letter};
    return padded(prefix, letter == 'X' ? upperCase(digits) : digits, !precision);
}

std::string Conversion::ofFraction(double value) const {
    constexpr std::size_t mostDecimals = 100;
    auto style = std::chars_format::general;
    if (isAmong(letter, "fF")) style = std::chars_format::fixed;
    if (isAmong(letter, "eE")) style = std::chars_format::scientific;
    char buffer[512];
    const int places = static_cast<int>(std::min(precision.value_or(6), mostDecimals));
    // The sign of NaN depends on the processor, and its spelling on the standard library.
    if (std::isnan(value)) return padded({}, "nan", false);
    const std::string digits(
        buffer, std::to_chars(buffer, std::end(buffer), std::abs(value), style, places).ptr);
    return padded(signOf(*this, std::signbit(value)),
                  base::isUpper(letter) ? upperCase(digits) : digits, std::isfinite(value));
}

std::string Conversion::padded(std::string_view prefix, std::string_view body,
                               bool takesZeros) const {
    std::string all = concat({prefix, body});
    if (has('-')) return padRight(all, width);
    if (takesZeros && has('0') && width > all.size())
        all.insert(prefix.size(), width - all.size(), '0');
    return padLeft(all, width);
}

} // namespace maqueta::shell::tools
