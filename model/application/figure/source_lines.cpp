#include "application/figure/source_lines.h"

#include "application/finding/addresses.h"
#include "base/strings.h"

#include <algorithm>
#include <array>

namespace maqueta::application {

bool listsLibraries(std::string_view path) {
    return path.ends_with(".csproj") ||
           base::isListed(path.substr(path.rfind('/') + 1),
                          "build.gradle build.gradle.kts Cargo.toml composer.json Gemfile go.mod "
                          "package.json Pipfile pom.xml pyproject.toml requirements.txt");
}

bool isProgramCode(std::string_view path) {
    const bool hasEnding = base::isListed(path.substr(path.rfind('.') + 1),
                                          "cs ex exs go java js kt php prisma py rb rs scala ts");
    return (hasEnding || path.contains("/main/resources/") || path.contains("/appsettings.")) &&
           !path.contains("/scripts/") && !path.contains("/tools/");
}

bool isOfLibrary(std::string_view path) {
    const std::string folders = base::lowerCase(base::cut(path, '/').second);
    return std::ranges::any_of(base::wordsOf(folders, "/.-_"), [](std::string_view word) {
        return base::isListed(word,
                              "common commons core infrastructure lib libs packages pkg shared");
    });
}

bool isServedToBrowsers(std::string_view path) {
    return path.contains("/public/") || path.contains("/static/") || path.contains("/wwwroot/");
}

// Such a proxy runs in the pod. That of a build tool runs only on a developer's computer.
bool configuresProxy(std::string_view file) {
    return file.ends_with(".conf") ||
           std::ranges::any_of(base::wordsOf(".conf. Caddyfile Dockerfile nginx"),
                               [&](std::string_view word) { return file.contains(word); });
}

bool isShellScript(std::string_view path) {
    return path.ends_with(".sh");
}

bool isExampleOfVariables(std::string_view path) {
    return path.contains("/.env") || path.ends_with(".env") ||
           (path.contains("compose") && path.ends_with("ml"));
}

bool isHostLetter(char c) {
    return base::isLetter(c) || base::isDigit(c) || c == '-' || c == '.' || c == '_';
}

bool isWrittenAsAddress(std::string_view before, std::string_view after) {
    const bool hasScheme =
        before.ends_with("://") || (before.ends_with('@') && base::contains(before, "://"));
    const bool hasPort =
        after.size() > 2 && after[0] == ':' && base::isDigit(after[1]) && base::isDigit(after[2]);
    const bool isImage =
        before.ends_with('/') || base::contains(before, "image") || before.starts_with("from ");
    return hasScheme ? !base::contains(after.substr(0, after.find_first_of("/ \"")), '@')
                     : hasPort && !isImage;
}

bool isGivenAsHost(std::string_view before, std::string_view after) {
    constexpr std::string_view quotes = "\"'`";
    const bool isQuoted = !before.empty() && base::contains(quotes, before.back()) &&
                          after.starts_with(before.back());
    const std::string_view next = base::trimmed(after, "\"'`, ");
    const std::size_t digits = std::min(next.find_first_not_of("0123456789"), next.size());
    const bool hasPortNext = digits > 1 && (digits == next.size() || !base::isLetter(next[digits]));
    if (isQuoted && hasPortNext) return true;

    const std::string_view key = base::trimmed(before, " \t-");
    const bool endsSetting =
        (key.ends_with(':') || key.ends_with('=')) &&
        (after.empty() || after.starts_with('}') || (after.starts_with(';') && after.size() > 1));
    const auto isNear = [&](std::string_view word) { return base::contains(before, word); };
    return (isQuoted || endsSetting) &&
           std::ranges::any_of(base::wordsOf("addr broker client( connect dial endpoint host "
                                             "server datasource upstream uri url"),
                               isNear);
}

bool hasWord(std::string_view line, std::string_view word) {
    const auto isInName = [&](std::size_t at) {
        return at < line.size() && isHostLetter(line[at]) && line[at] != '.';
    };
    for (std::size_t at = line.find(word); at != line.npos; at = line.find(word, at + 1))
        if (!isInName(at - 1) && !isInName(at + word.size())) return true;
    return false;
}

std::vector<std::string_view> variablesIn(std::string_view line) {
    constexpr std::string_view letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789";
    std::vector<std::string_view> names;
    if (!line.contains('_')) return names;

    for (std::size_t at = line.find_first_of(letters); at != line.npos;) {
        const std::size_t end = line.find_first_not_of(letters, at);
        if (const std::string_view word = line.substr(at, end - at); word.contains('_'))
            names.push_back(word);
        at = line.find_first_of(letters, end);
    }
    return names;
}

std::int32_t portAtStartOf(std::string_view text) {
    if (!text.starts_with(':')) return 0;
    return finding::portNumberOf(text.substr(1, text.find_first_not_of("0123456789", 1) - 1));
}

bool isCommentLine(std::string_view line) {
    return std::ranges::any_of(std::array{"#", "//", "* ", "/*", "<!--"},
                               [&](const char* sign) { return line.starts_with(sign); });
}

std::string_view valueAfter(std::string_view text, std::string_view key) {
    const std::size_t at = text.find(key);
    if (at == std::string_view::npos) return {};

    const std::string_view rest = text.substr(at + key.size());
    return base::trimmed(rest.substr(0, rest.find_first_of(",}\n")), " \t\r\"'");
}

std::string keyOfLine(std::string_view line) {
    constexpr std::size_t longestKey = 60;
    const std::size_t sign = line.find_first_of("=:");
    if (sign == std::string_view::npos || line.substr(sign).starts_with("://")) return {};

    std::string_view before = base::trimmed(line.substr(0, sign), " \t\"'");
    if (before.size() > 3 && before.ends_with(']') && base::isDigit(before[before.size() - 2]))
        before = before.substr(0, before.rfind('[')); // An item of a list, as in "include[1]".

    const auto first = std::find_if_not(before.rbegin(), before.rend(), isHostLetter).base();
    std::string key(first, before.end());
    return key.size() <= longestKey ? key : std::string();
}

bool isPlaceholderHost(std::string_view host) {
    return !base::contains(host, '.') || base::contains(host, ".svc") || host.starts_with("your") ||
           host.starts_with("localhost") || host.ends_with(".local") ||
           host.ends_with("docker.internal");
}

// A program probes itself, and lists the pages that may call it.
bool isOfProbeOrCors(std::string_view line) {
    return line.starts_with("test:") || line.starts_with("HEALTHCHECK") ||
           line.contains("Origins(") || line.contains("CrossOrigin");
}

// Such a list may have an address on each of its lines.
bool isInListOfOrigins(std::string_view line, bool hasBegun) {
    if (hasBegun) return line.find_first_of("])") == line.npos;
    return (line.ends_with('[') || line.ends_with('(')) && base::lowerCase(line).contains("origin");
}

// Spring asks a registry for the address of such a name.
bool namesFeignClient(std::string_view before) {
    return before.starts_with("@feignclient(") && before.ends_with('"') &&
           std::ranges::count(before, '"') == 1 && !before.contains("contextid");
}

// It starts other programs too, in whichever folder it lies.
bool isComposeFile(std::string_view text) {
    const bool isOfSeveral = text.starts_with("services:") || text.contains("\nservices:");
    return isOfSeveral && (text.contains(" image:") || text.contains(" build:"));
}

// A configuration server hands out every such file but its own.
bool mayBeServed(std::string_view path) {
    const std::string_view name = path.substr(path.rfind('/') + 1);
    return base::isListed(name.substr(name.rfind('.') + 1), "properties yaml yml") &&
           !name.starts_with("application") && !name.starts_with("bootstrap");
}

// They have the servers of other environments. What the chart does with its own is known.
bool holdsChartValues(std::string_view path) {
    return path.substr(path.rfind('/') + 1).starts_with("values") && path.ends_with("ml");
}

} // namespace maqueta::application
