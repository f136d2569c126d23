// A reference names an image: "registry.example:5000/team/web:v1@sha256:...".
#pragma once

#include <string>
#include <string_view>

namespace maqueta::images {

struct Reference {
    std::string_view host; // empty without a registry
    std::string_view path;
    std::string_view tag;
    std::string_view digest;
    bool tagged = false;
};

// The parts need not be well formed.
Reference splitReference(std::string_view text);

// One repository has many spellings. This returns the one that the catalogue uses: "nginx" for
// "docker.io/library/nginx", and "registry.k8s.io/pause" for "k8s.gcr.io/pause".
std::string repositoryName(const Reference& reference);

// Whether it names a mirror of Docker Hub's official images, which may have tags of its own.
bool isInMirror(const Reference& reference);

} // namespace maqueta::images
