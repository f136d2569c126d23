#include "app/console/arguments.h"

#include "app/console/output.h"
#include "app/console/own_inputs.h"
#include "base/strings.h"

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstdio>
#include <cstring>

namespace maqueta::app {

base::Result<Arguments> Arguments::parse(const std::vector<std::string>& words,
                                         std::initializer_list<Option> own,
                                         std::span<const Option> shared) {
    std::vector<Option> options(own);
    for (const Option& option : shared) options.push_back(option);
    Arguments out;
    bool onlyNames = false;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const std::string& word = words[i];
        if (onlyNames || word.empty() || word[0] != '-' || word == "-") {
            out.positional_.push_back(word);
            continue;
        }
        if (word == "--") {
            onlyNames = true;
            continue;
        }
        const std::size_t equals = word.find('=');
        const std::string name = word.substr(0, equals);
        const Option* option = base::findBy(options, &Option::name, name);
        if (!option) {
            std::vector<std::string_view> known{"--help"};
            for (const Option& o : options) known.push_back(o.name);
            const std::string meant = nearestName(name, known);
            return base::Error{.message = "unknown option " + name +
                                          (meant.empty() ? "" : ": did you mean " + meant + "?")};
        }
        if (!option->takesValue) {
            if (equals != std::string::npos)
                return base::Error{.message = name + " takes no value"};
            out.given_.emplace_back(name, "");
        } else if (equals != std::string::npos) {
            out.given_.emplace_back(name, word.substr(equals + 1));
        } else if (i + 1 < words.size()) {
            out.given_.emplace_back(name, words[++i]);
        } else {
            return base::Error{.message = name + " needs a value"};
        }
    }
    if (const base::Status kept = out.checkPaths(options); !kept) return kept.error();
    return out;
}

base::Status Arguments::checkPaths(const std::vector<Option>& options) {
    std::vector<std::string> inputs = positional_;
    for (const Option& option : options) {
        const std::vector<std::string> paths = values(option.name);
        if (option.path == Option::Path::Read)
            inputs.insert(inputs.end(), paths.begin(), paths.end());
    }

    for (const Option& option : options) {
        const auto output = value(option.name);
        const bool savesAgain = option.path == Option::Path::SavedAgain;
        if (!output || (!savesAgain && option.path != Option::Path::Written)) continue;

        outputs_.push_back(*output);
        const std::size_t spared = savesAgain && !positional_.empty() ? 1 : 0;
        if (base::Status kept = checkInputsStay({*output}, std::span(inputs).subspan(spared));
            !kept)
            return kept;
    }
    return {};
}

bool Arguments::has(std::string_view option) const {
    return std::any_of(given_.begin(), given_.end(),
                       [&](const auto& g) { return g.first == option; });
}

std::optional<std::string> Arguments::value(std::string_view option) const {
    std::optional<std::string> out;
    for (const auto& [name, value] : given_)
        if (name == option) out = value;
    return out;
}

std::vector<std::string> Arguments::values(std::string_view option) const {
    std::vector<std::string> out;
    for (const auto& [name, value] : given_)
        if (name == option) out.push_back(value);
    return out;
}

std::string nearestName(std::string_view word, const std::vector<std::string_view>& names) {

    constexpr std::size_t longest = 40; // no name is, and a long word costs time
    if (word.size() > longest) return {};
    std::string_view best;
    std::size_t least = std::max<std::size_t>(1, word.size() / 3) + 1;
    for (const std::string_view name : names)
        if (const std::size_t n = base::editDistance(word, name); n < least) least = n, best = name;
    return std::string(best);
}

base::Result<std::uint64_t> parseCount(std::string_view text) {
    std::uint64_t number = 0;
    const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), number);
    if (text.empty() || fault != std::errc() || end != text.data() + text.size())
        return base::Error{.message = "\"" + std::string(text) + "\" is not a whole number from 0"};
    return number;
}

int complain(const base::Error& error, ExitStatus status) {
    print(stderr, "maqueta: %s\n", error.text().c_str());
    return status;
}

int complainUsage(std::string_view command, std::string_view message) {
    const std::string call = command.empty() ? "maqueta" : "maqueta " + std::string(command);
    print(stderr, "maqueta: %.*s\nTry: %s --help\n", static_cast<int>(message.size()),
          message.data(), call.c_str());
    return wrongUsage;
}

int finishOutput(int status) {
    errno = 0;
    const bool lost = std::ferror(stdout) != 0;
    const bool written = std::fflush(stdout) == 0;
    if (written && !lost) return status;
    if (written) { // the reason went with an earlier failure: one more byte brings it back
        std::fputc('\n', stdout);
        std::fflush(stdout);
    }
    const std::string why = errno != 0 ? std::strerror(errno) : "not all of it was written";
    complain({.message = "standard output: " + why}, workFailed);
    return status == success ? workFailed : status;
}

} // namespace maqueta::app
