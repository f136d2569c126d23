#include "app/console/arguments.h"

#include "app/console/output.h"
#include "app/console/own_inputs.h"
#include "base/strings.h"

#include <QCommandLineParser>

#include <algorithm>
#include <cerrno>
#include <charconv>
#include <cstdio>
#include <cstring>

namespace maqueta::app {
namespace {

QString nameWithoutDashes(const Option& option) {
    return QString::fromLatin1(option.name.substr(option.name.find_first_not_of('-')));
}

base::Error errorOf(const QCommandLineParser& parser, const QStringList& line,
                    const std::vector<Option>& options) {
    if (parser.unknownOptionNames().isEmpty())
        return {.message = parser.errorText().toLatin1().toStdString()};

    const QString word = parser.unknownOptionNames().first();
    const bool hasTwoDashes = std::ranges::any_of(
        line, [&](const QString& typed) { return typed.section('=', 0, 0) == "--" + word; });
    const std::string name = (hasTwoDashes ? "--" : "-") + word.toLatin1().toStdString();
    std::vector<std::string_view> known{"--help"};
    for (const Option& option : options) known.push_back(option.name);
    const std::string meant = nearestName(name, known);
    return {.message =
                "unknown option " + name + (meant.empty() ? "" : ": did you mean " + meant + "?")};
}

} // namespace

base::Result<Arguments> Arguments::parse(const std::vector<std::string>& words,
                                         std::initializer_list<Option> own,
                                         std::span<const Option> shared) {
    std::vector<Option> options(own);
    for (const Option& option : shared) options.push_back(option);

    QCommandLineParser parser;
    parser.setSingleDashWordOptionMode(QCommandLineParser::ParseAsLongOptions);
    for (const Option& option : options)
        parser.addOption({nameWithoutDashes(option), {}, option.takesValue ? "VALUE" : ""});
    // Latin-1 keeps every byte, also of a path that is not UTF-8.
    QStringList line{"maqueta"};
    for (const std::string& word : words) line << QString::fromLatin1(word);
    if (!parser.parse(line)) return errorOf(parser, line, options);

    Arguments out;
    for (const QString& word : parser.positionalArguments())
        out.positional_.push_back(word.toLatin1().toStdString());
    for (const Option& option : options) {
        const QString name = nameWithoutDashes(option);
        if (!option.takesValue && parser.isSet(name)) out.given_.emplace_back(option.name, "");
        if (!option.takesValue) continue;
        for (const QString& value : parser.values(name))
            out.given_.emplace_back(option.name, value.toLatin1().toStdString());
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
    const bool wasLost = std::ferror(stdout) != 0;
    // The reason went with an earlier failure, and one more byte brings it back.
    if (wasLost) std::fputc('\n', stdout);
    const bool fails = std::fflush(stdout) != 0;
    if (!fails && !wasLost) return status;

    const std::string why = fails ? std::strerror(errno) : "not all of it was written";
    complain({.message = "standard output: " + why}, workFailed);
    return status == success ? workFailed : status;
}

} // namespace maqueta::app
