#include "node/images.h"

#include "api/codec/parts.h"
#include "api/kinds/pod.h"
#include "base/sentence.h"
#include "base/strings.h"
#include "images/catalogue.h"
#include "images/reference.h"
#include "node/pod/words.h"

#include <algorithm>
#include <array>
#include <string>

namespace maqueta::node {
namespace {

bool isLower(char c) {
    return (c >= 'a' && c <= 'z') || base::isDigit(c);
}
bool isWordCharacter(char c) {
    return isLower(c) || (c >= 'A' && c <= 'Z') || c == '_';
}

// Lower-case letters and digits, with single separators between them ('.', '_', "__", hyphens).
bool isComponent(std::string_view text) {
    if (text.empty() || !isLower(text.front()) || !isLower(text.back())) return false;
    for (std::size_t i = 0; i < text.size();) {
        if (isLower(text[i])) {
            ++i;
            continue;
        }
        const char separator = text[i];
        std::size_t length = 0;
        for (; i < text.size() && text[i] == separator; ++i) ++length;
        const std::size_t most = separator == '.' ? 1 : separator == '_' ? 2 : text.size();
        const bool known = separator == '.' || separator == '_' || separator == '-';
        if (!known || length > most || !isLower(text[i])) return false;
    }
    return true;
}

bool isPath(std::string_view path) {
    return std::ranges::all_of(base::split(path, '/'), isComponent);
}

bool isTag(std::string_view tag) {
    constexpr std::size_t longest = 128;
    return !tag.empty() && tag.size() <= longest && isWordCharacter(tag.front()) &&
           std::all_of(tag.begin(), tag.end(),
                       [](char c) { return isWordCharacter(c) || c == '.' || c == '-'; });
}

constexpr std::array<std::string_view, 5> wordsForMissing{"missing", "nonexistent", "not-found",
                                                          "no-such", "does-not-exist"};

bool standsAlone(std::string_view text, std::string_view word) {
    for (std::size_t at = text.find(word); at != text.npos; at = text.find(word, at + 1)) {
        const std::size_t end = at + word.size();
        const bool begins = at == 0 || !isLower(text[at - 1]);
        if (begins && (end == text.size() || !isLower(text[end]))) return true;
    }
    return false;
}

} // namespace

std::string_view referenceError(std::string_view name) {
    constexpr std::string_view malformed = "invalid reference format";
    const images::Reference reference = images::splitReference(name);
    if (reference.tagged && !isTag(reference.tag)) return malformed;
    if (base::contains(name, '@') && !base::contains(reference.digest, ':')) return malformed;
    if (isPath(reference.path)) return {};
    return isPath(base::lowerCase(reference.path))
               ? "invalid reference format: repository name must be lowercase"
               : malformed;
}

bool saysItIsMissing(std::string_view name) {
    const images::Reference reference = images::splitReference(name);
    const std::string_view repository = reference.path.substr(reference.path.rfind('/') + 1);
    return std::any_of(wordsForMissing.begin(), wordsForMissing.end(), [&](std::string_view word) {
        return repository == word || standsAlone(reference.tag, word);
    });
}

std::int32_t exposedPort(std::string_view name) {
    static constexpr std::pair<std::string_view, std::int32_t> ports[] = {
        {"nginx", 80},     {"httpd", 80},    {"caddy", 80},       {"wordpress", 80},
        {"tomcat", 8080},  {"redis", 6379},  {"postgres", 5432},  {"mysql", 3306},
        {"mariadb", 3306}, {"mongo", 27017}, {"memcached", 11211}};
    const std::string_view path = images::splitReference(name).path;
    for (const auto& [repository, port] : ports)
        if (repository == path.substr(path.rfind('/') + 1)) return port;
    return 0;
}

bool ImageTable::exists(std::string_view name) const {
    if (isPublished(name)) return true;
    const Image& image = find(name);
    if (!image.exists || image.flaw == Flaw::Missing) return false;
    return &image != &*other_ || !saysItIsMissing(name);
}

std::string ImageTable::doubtOf(std::string_view name) const {
    if (isPublished(name) || &find(name) != &*other_) return {};
    if (std::string why = images::whyNotPublished(name); !why.empty()) return why;

    const std::string unofficial = checksOfficialNames ? images::unofficialNameIn(name) : "";
    if (unofficial.empty() || ownRepositories_->contains(unofficial)) return {};
    return base::fill(
        MAQUETA_TEXT("Remarks", "Docker's official library has no repository \"{name}\"."),
        {{"name", unofficial}});
}

bool ImageTable::isPublished(std::string_view name) const {
    return !published_->empty() && std::ranges::count(*published_, Text(fullImageName(name))) > 0;
}

void ImageTable::publish(std::string_view name) {
    if (find(name).flaw == Flaw::Missing) setFlaw(name, Flaw::None);
    if (!isPublished(name)) published_.write().emplace_back(fullImageName(name));
    putOnNodes(name);
}

void ImageTable::putOnNodes(std::string_view name) {
    if (!isOnNodes(name)) onNodes_.write().emplace_back(fullImageName(name));
}

bool ImageTable::isOnNodes(std::string_view name) const {
    return !onNodes_->empty() && base::isAmong(Text(fullImageName(name)), *onNodes_);
}

void ImageTable::setFlaw(const Text& name, Flaw flaw) {
    Image image = find(name);
    image.name = name;
    image.flaw = flaw;
    set(std::move(image));

    if (flaw != Flaw::Missing) return;
    std::erase(published_.write(), Text(fullImageName(name)));
    std::erase(onNodes_.write(), Text(fullImageName(name)));
}

void ImageTable::addRepositoryOf(std::string_view name) {
    const std::string repository = images::unofficialNameIn(name);
    if (!repository.empty() && !ownRepositories_->contains(repository))
        ownRepositories_.write().insert(repository);
}

void ImageTable::addRepositoriesOf(const base::Json& manifest) {
    if (!checksOfficialNames || !manifest.is_structured()) return;

    addRepositoryOf(api::codec::textAt(manifest, "image"));
    for (const base::Json& part : manifest) addRepositoriesOf(part);
}

void ImageTable::set(Image image) {
    auto& images = images_.write();
    const auto at =
        std::lower_bound(images.begin(), images.end(), image.name,
                         [](const Image& a, const Text& name) { return a.name < name; });
    if (at != images.end() && at->name == image.name)
        *at = std::move(image);
    else
        images.insert(at, std::move(image));
}

void ImageTable::assume(const Text& name) {
    Image image = other();
    image.name = name;
    image.imported = true;
    image.startUp = {}; // No probe may give up a program that nobody has timed.
    set(std::move(image));
}

bool ImageTable::assumesAnyOf(const api::PodSpec& pod) const {
    return std::ranges::any_of(pod.containers,
                               [&](const api::Container& c) { return find(c.image).imported; });
}

const Image& ImageTable::find(std::string_view name) const {
    const auto at = std::lower_bound(images_->begin(), images_->end(), name,
                                     [](const Image& a, std::string_view n) { return a.name < n; });
    return at != images_->end() && at->name == name ? *at : *other_;
}

} // namespace maqueta::node
