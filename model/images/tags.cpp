#include "images/tags.h"

#include "images/words.h"

#include <algorithm>

namespace maqueta::images {
namespace {

constexpr std::string_view otherProducts = "fpm cli windowsservercore nanoserver";
constexpr std::string_view usualTagWords =
    "latest stable alpine slim rc alpha beta m edge debian ubuntu "
    "wheezy jessie stretch buster bullseye bookworm trixie forky duke "
    "trusty xenial bionic focal jammy noble resolute";
constexpr std::string_view digitsAndDots = "0123456789.";
// A number from here on is a date, as in "bookworm-20250101".
constexpr std::int64_t firstDate = 201001;

// Returns "1.27" for "1.27-alpine" and "18" for "18beta1".
std::string_view numbersOf(std::string_view tag, const Versions& versions) {
    if (!tag.starts_with(versions.prefix)) return {};
    tag.remove_prefix(versions.prefix.size());
    return tag.substr(0, tag.find_first_not_of(digitsAndDots));
}

bool isInRange(std::string_view numbers, const Versions& versions) {
    const std::vector<std::string_view> parts = wordsOf(numbers, ".");
    const int highest[] = {versions.lastMajor, versions.lastMinor, versions.lastPatch};
    if (parts.size() > std::size(highest) ||
        std::ranges::count(numbers, '.') != std::ssize(parts) - 1)
        return false;
    const std::int64_t major = numberIn(parts.front()).value_or(-1);
    if (major >= firstDate) return true;
    for (std::size_t i = 0; i < parts.size(); ++i)
        if (numberIn(parts[i]).value_or(INT32_MAX) > highest[i]) return false;
    return major >= versions.firstMajor;
}

// Returns "alpine" and "slim" for "1.27-alpine3.20-slim".
std::vector<std::string_view> tagWords(std::string_view tag) {
    return wordsOf(tag, "0123456789.-_");
}

} // namespace

bool mayExist(std::string_view tag, const Versions& versions) {
    if (versions.lastMajor == 0 || tag.empty()) return true;
    if (const std::string_view numbers = numbersOf(tag, versions); !numbers.empty()) {
        if (!isInRange(numbers, versions)) return false;
        tag.remove_prefix(versions.prefix.size());
    } else if (tagWords(tag).empty()) {
        return false;
    }
    return std::ranges::all_of(tagWords(tag), [&](std::string_view word) {
        if (isListed(word, usualTagWords) || isListed(word, versions.words) ||
            isListed(word, otherProducts))
            return true;
        constexpr std::size_t shortestCodeName = 3;
        return versions.anyWord && word.size() >= shortestCodeName &&
               mistypedFrom(word, usualTagWords).empty();
    });
}

std::string versionIn(std::string_view tag, const Versions& versions) {
    std::string version(numbersOf(tag, versions));
    if (version.empty() || versions.latest.starts_with(version + '.'))
        return std::string(versions.latest);
    while (std::ranges::count(version, '.') < std::ranges::count(versions.latest, '.'))
        version += ".0";
    return version;
}

Variant variantIn(std::string_view tag) {
    if (base::contains(tag, "alpine")) return Variant::Alpine;
    return base::contains(tag, "slim") ? Variant::Slim : Variant::Full;
}

bool isOtherProduct(std::string_view tag) {
    return std::ranges::any_of(tagWords(tag),
                               [](std::string_view word) { return isListed(word, otherProducts); });
}

std::string_view officialNameMeantBy(std::string_view name) {
    // People number their own images, and these words are names in their own right.
    if (name.find_first_not_of("abcdefghijklmnopqrstuvwxyz") != name.npos ||
        isListed(name, "http https mssql mono mango bongo congo mondo jython cython ipython"))
        return {};
    return mistypedFrom(name, "nginx busybox alpine ubuntu debian httpd redis postgres mysql "
                              "mariadb mongo memcached wordpress mediawiki python");
}

} // namespace maqueta::images
