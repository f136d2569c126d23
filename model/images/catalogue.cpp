#include "images/catalogue.h"

#include "base/sentence.h"
#include "base/strings.h"
#include "base/terminal/shell_words.h"
#include "images/reference.h"
#include "images/roots.h"
#include "images/tags.h"
#include "images/words.h"

#include <algorithm>
#include <array>

namespace maqueta::images {
namespace {

constexpr std::size_t variantCount = 3;

void addMachineImageFiles(shell::ImageFiles& files) {
    addFile(files, "/var/lib/apt/lists/packages", {});
    // `ls` shows the name.
    for (const std::string folder : {"/var/log/pods", "/var/log/containers"})
        addFile(files, folder + "/[model] Use crictl logs",
                base::remark(MAQUETA_TEXT(
                    "Remarks", "Logs are no files here. Use crictl logs or kubectl logs.")));
}

// Each root is a static of its own, so that only those are built that a pod uses.
template <std::size_t Number>
const shell::RootImage& rootNumbered() {
    // Some numbers are spare. Nobody asks for them, but they are compiled too.
    const std::size_t row = std::min(Number / variantCount, repositories().size() - 1);
    static const shell::RootImage root =
        buildRoot(repositories()[row], static_cast<Variant>(Number % variantCount));
    return root;
}

template <std::size_t... Numbers>
const shell::RootImage& rootAmong(std::size_t number, std::index_sequence<Numbers...> /*all*/) {
    static constexpr std::array roots{&rootNumbered<Numbers>...};
    return roots[number]();
}

const shell::RootImage& rootOf(const Repository& repository, Variant variant) {
    const auto row = static_cast<std::size_t>(&repository - repositories().data());
    return rootAmong(row * variantCount + static_cast<std::size_t>(variant),
                     std::make_index_sequence<mostRepositories * variantCount>());
}

const Repository* rowNamed(std::string_view name) {
    static const auto byName = [] {
        std::map<std::string_view, const Repository*> rows;
        for (const Repository& row : repositories())
            for (const std::string_view one : wordsOf(row.names)) rows[one] = &row;
        return rows;
    }();
    const auto found = byName.find(name);
    return found == byName.end() ? nullptr : found->second;
}

Variant variantOf(const Repository& repository, std::string_view tag) {
    if (repository.slimSince.empty()) return variantIn(tag);

    const auto numbersOf = [](std::string_view version) {
        std::vector<std::int64_t> numbers;
        for (const std::string_view word : wordsOf(version, "v.-"))
            numbers.push_back(numberIn(word).value_or(0));
        return numbers;
    };
    return numbersOf(tag) < numbersOf(repository.slimSince) ? Variant::Full : Variant::Slim;
}

ImageConfig configWith(const shell::RootImage& root) {
    ImageConfig config{.root = &root};
    config.environment.set("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    return config;
}

} // namespace

const Repository* repositoryOf(std::string_view reference) {
    const Reference parts = splitReference(reference);
    const Repository* row = rowNamed(repositoryName(parts));
    return row && !isOtherProduct(parts.tag) ? row : nullptr;
}

std::string versionOf(std::string_view reference) {
    const Repository* row = repositoryOf(reference);
    if (!row) return {};
    // If the catalogue has no range of versions, the tag is not the program's version.
    return versionIn(row->versions.lastMajor > 0 ? splitReference(reference).tag : "",
                     row->versions);
}

bool staysUp(std::string_view reference, const shell::Words& args) {
    const Repository* row = repositoryOf(reference);
    if (row ? row->port == 0 : !isListed(repositoryName(splitReference(reference)), otherServers()))
        return false;
    // Options go to the server. Another first word is a command, unless it is that of Istio's
    // proxy.
    return (args.empty() || args[0].starts_with('-') || args[0] == "proxy") &&
           std::ranges::none_of(args, [](const std::string& word) {
               return isListed(word, "--version -version -v --help -h validate --dry-run");
           });
}

std::vector<std::string_view> passwordsOf(std::string_view reference) {
    const Repository* row = repositoryOf(reference);
    if (!row) return {};
    // PostgreSQL's image has asked for one since 2020, so a tag that was fixed before may not.
    if (row->names == "postgres") {
        const std::string_view tag = splitReference(reference).tag;
        const std::vector<std::string_view> numbers = wordsOf(tag.substr(0, tag.find('-')), ".");
        const std::int64_t major =
            numbers.empty() ? INT32_MAX : numberIn(numbers[0]).value_or(INT32_MAX);
        if (major < 13 && std::ssize(numbers) > (major < 10 ? 2 : 1)) return {};
    }
    return wordsOf(row->passwords);
}

ImageConfig machineImage() {
    static const shell::RootImage root = buildRoot(
        {.names = {},
         .base = Base::Ubuntu,
         .unlisted = Unlisted::Possible,
         .programs = "curl wget ping ip hexdump less sudo=machine-sudo systemctl "
                     "service ps=machine-ps su=machine-su ssh vi vim=vi nano=vi kubectl k=kubectl "
                     "kubelet containerd helm "
                     "minikube crictl journalctl /usr/local/bin/ etcdctl etcdutl",
         .addFiles = addMachineImageFiles},
        Variant::Slim);
    ImageConfig config = configWith(root);
    config.environment.set("HOME", config.workingDir = "/root");
    return config;
}

ImageConfig unknownImage() {
    static const shell::RootImage root = buildUnknownRoot();
    return configWith(root);
}

ImageConfig configOf(std::string_view reference) {
    const Repository* row = repositoryOf(reference);
    if (!row) return unknownImage();
    ImageConfig config = configWith(rootOf(*row, variantOf(*row, splitReference(reference).tag)));
    config.known = true;
    config.entrypoint = base::splitShellLine(row->entrypoint).words;
    config.cmd = base::splitShellLine(row->cmd).words;
    for (const std::string_view variable : wordsOf(row->variables)) {
        const auto [name, value] = base::cut(variable, '=');
        config.environment.set(name, value == "%v" ? versionOf(reference) : std::string(value));
    }
    config.workingDir = row->workingDir;
    config.user = row->user;
    config.stopSignal = row->stopSignal;
    config.port = row->port;
    return config;
}

bool isKnown(std::string_view reference) {
    return repositoryOf(reference) != nullptr;
}

std::string whyNotPublished(std::string_view reference) {
    const Reference parts = splitReference(reference);
    if (isInMirror(parts)) return {};
    const std::string name = repositoryName(parts);

    if (const Repository* row = rowNamed(name)) {
        // A registry looks at the digest alone.
        if (!parts.digest.empty() || mayExist(parts.tag, row->versions)) return {};
        return base::fill(
            MAQUETA_TEXT("Remarks",
                         "The model's catalogue of images knows no tag \"{tag}\" of {name}."),
            {{"tag", std::string(parts.tag)}, {"name", name}});
    }
    const std::string_view meant = officialNameMeantBy(name);
    if (meant.empty()) return {};
    return base::fill(MAQUETA_TEXT("Remarks", "The model's catalogue of images knows no repository "
                                              "\"{name}\", but it knows \"{meant}\"."),
                      {{"name", name}, {"meant", std::string(meant)}});
}

std::string unofficialNameIn(std::string_view reference) {
    const Reference parts = splitReference(reference);
    std::string name = repositoryName(parts);
    return isInMirror(parts) || base::contains(name, '/') || isOfficial(name) ? "" : name;
}

std::string referenceMeantBy(std::string_view reference) {
    const std::string lower = base::lowerCase(reference);
    const Reference parts = splitReference(lower);
    const std::string_view typo = officialNameMeantBy(repositoryName(parts));
    const Repository* row = rowNamed(typo.empty() ? repositoryName(parts) : std::string(typo));
    if (!row) return {};

    std::string meant = parts.host.empty() ? "" : std::string(parts.host) + '/';
    meant += typo.empty() ? parts.path : typo;
    if (!mayExist(parts.tag, row->versions))
        meant.append(":").append(row->versions.prefix).append(row->versions.latest);
    else if (!parts.tag.empty())
        meant.append(":").append(parts.tag);
    return meant == reference ? "" : meant;
}

shell::http::Response standInPage(std::string_view pod, std::string_view image) {
    const std::string name = shell::http::escapeHtml(pod);
    return {.headers = {{"Content-Type", "text/html; charset=utf-8"}},
            .body = "<!DOCTYPE html>\n<title>" + name + "</title>\n<h1>" + name +
                    "</h1>\n<p>This pod runs " + shell::http::escapeHtml(image) +
                    ". The model does not know its pages, and shows this one instead.</p>\n"};
}

} // namespace maqueta::images
