#include "images/reference.h"

#include "images/words.h"

#include <algorithm>

namespace maqueta::images {
namespace {

constexpr std::string_view officialFolder = "library/";

bool isDockerHub(std::string_view host) {
    return host.empty() ||
           isListed(host, "docker.io index.docker.io registry-1.docker.io registry.hub.docker.com");
}

// Returns "nginx" for "library/nginx" and "docker/library/nginx", and nothing for other paths.
std::string_view officialName(std::string_view path) {
    const std::size_t name = path.rfind('/') + 1;
    const std::string_view folder = path.substr(0, name);
    return folder == officialFolder || folder.ends_with("/library/") ? path.substr(name)
                                                                     : std::string_view();
}

} // namespace

Reference splitReference(std::string_view text) {
    Reference out;
    std::tie(text, out.digest) = base::cut(text, '@');
    if (const std::size_t colon = text.rfind(':');
        colon != text.npos && text.find('/', colon) == text.npos) {
        out.tagged = true;
        out.tag = text.substr(colon + 1);
        text = text.substr(0, colon);
    }
    const std::size_t slash = text.find('/');
    const std::string_view first = text.substr(0, slash);
    if (slash != text.npos && (first.find_first_of(".:") != first.npos || first == "localhost")) {
        out.host = first;
        text.remove_prefix(slash + 1);
    }
    out.path = text;
    return out;
}

bool isInMirror(const Reference& reference) {
    return !isDockerHub(reference.host) && !officialName(reference.path).empty();
}

std::string repositoryName(const Reference& reference) {
    const std::string_view host = reference.host;
    std::string path(reference.path);
    if (isDockerHub(host))
        return path.starts_with(officialFolder) ? path.substr(officialFolder.size()) : path;
    if (isInMirror(reference)) return std::string(officialName(reference.path));
    if (host == "k8s.gcr.io") return "registry.k8s.io/" + path;
    if (!isListed(host, "gcr.io us-docker.pkg.dev") || !base::contains(path, '/'))
        return std::string(host) + '/' + path;
    // Google's projects are spelled with a hyphen or an underscore, and have moved twice.
    const std::size_t slash = path.find('/');
    const std::string project = base::replaced(path.substr(0, slash), "_", "-");
    if (project == "google-containers") return "registry.k8s.io" + path.substr(slash);
    if (project == "google-samples") return "gcr.io/google-samples" + path.substr(path.rfind('/'));
    return std::string(host) + '/' + path;
}

} // namespace maqueta::images
