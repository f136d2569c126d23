#include "shell/applets/options.h"
#include "shell/applets/rare_uses.h"
#include "shell/applets/words.h"

#include <cmath>
#include <tuple>

namespace maqueta::shell {
namespace {

struct KnownOption {
    std::string_view name;
    bool needsValue = false;
    bool allowsValue = false;
};

std::optional<KnownOption> optionCalled(std::string_view name, std::string_view known) {
    while (!known.empty()) {
        std::string_view names;
        std::tie(names, known) = base::cut(known, ' ');
        const bool needs = names.ends_with(':'), allows = needs || names.ends_with('?');
        names.remove_suffix(allows ? 1 : 0);
        for (std::string_view one, rest = names; !rest.empty();) {
            std::tie(one, rest) = base::cut(rest, '|');
            if (one == name) return KnownOption{base::cut(names, '|').first, needs, allows};
        }
    }
    return std::nullopt;
}

} // namespace

Options::Options(System& system, std::string_view known, const Words& args) {
    const bool operandEnds = known.starts_with('+');
    known.remove_prefix(operandEnds ? 1 : 0);
    bool ended = false;
    Words spelled;
    for (std::size_t i = 1; i < args.size(); ++i) {
        const std::string_view word = args[i];
        if (ended || word.size() < 2 || word[0] != '-') {
            operands.emplace_back(word);
            ended = ended || operandEnds;
            continue;
        }
        ended = word == "--";
        const bool isLong = word[1] == '-';
        for (std::string_view rest = word.substr(isLong ? 2 : 1); !rest.empty();) {
            const std::string name(rest.substr(0, isLong ? rest.find('=') : 1));
            rest.remove_prefix(name.size());
            const std::optional<KnownOption> option = optionCalled(name, known);
            if (!option || (isLong && !rest.empty() && !option->allowsValue)) {
                status = system.unknown(std::string(baseName(args[0])) + ' ' +
                                        (isLong ? std::string(word) : '-' + name));
                return;
            }
            std::string_view its;
            if (option->allowsValue && !rest.empty()) {
                its = std::exchange(rest, {}).substr(isLong ? 1 : 0);
            } else if (option->needsValue && ++i < args.size()) {
                its = args[i];
            } else if (option->needsValue) {
                status = system.fail(isLong ? "option '--" + name + "' requires an argument"
                                            : "option requires an argument -- '" + name + "'");
                return;
            }
            given.emplace_back(option->name, its);
            spelled.push_back(('-' + given.back().first + '=').append(its));
            if (isLong) spelled.push_back("--" + name);
        }
    }
    if (isRareUse(system, std::move(spelled), operands))
        status = system.unknown(base::joined(args, " "));
}

bool Options::has(std::string_view name) const {
    return std::ranges::any_of(given, [&](const auto& one) { return one.first == name; });
}

std::string Options::value(std::string_view name, std::string_view otherwise) const {
    for (const auto& [option, its] : given)
        if (option == name) otherwise = its;
    return std::string(otherwise);
}

Words Options::values(std::string_view name) const {
    Words all;
    for (const auto& [option, its] : given)
        if (option == name) all.push_back(its);
    return all;
}

char Options::lastOf(std::string_view letters) const {
    char last = 0;
    for (const auto& [option, its] : given)
        if (option.size() == 1 && base::contains(letters, option)) last = option[0];
    return last;
}

std::optional<std::int64_t> wholeNumber(std::string_view text, int radix) {
    if (text.starts_with('+') && !text.starts_with("+-")) text.remove_prefix(1);
    return base::wholeNumber(text, radix);
}

std::optional<sim::Duration> lengthOfTime(std::string_view text) {
    constexpr double units[] = {1, 60, 3600, 86400};
    std::string_view suffix = text;
    const double count = tools::takeNumber(suffix);
    const std::size_t unit = std::string_view("smhd").find(suffix);
    if (suffix == text || suffix.size() > 1 || unit == text.npos || !(count >= 0))
        return std::nullopt;
    return sim::nanoseconds(std::llround(std::min<double>(count * units[unit], INT32_MAX) * 1e9));
}

} // namespace maqueta::shell
