// Parses the part of nginx's configuration that the model supports.
#pragma once

#include "images/programs/server.h"

#include <functional>

namespace maqueta::images {

struct Directive {
    std::string name;
    Words args = {};
    std::vector<Directive> block = {};

    // Returns the first of that name in the block, or nullptr.
    const Directive* find(std::string_view wanted) const;
    std::vector<const Directive*> all(std::string_view wanted) const;
};

struct NginxConfig {
    Directive main; // A location always has two arguments: "=" or "", and its path.
    // At most one of these is set: nginx's error message, or what the model lacks.
    std::string error = {};
    std::string unknown = {};
};

// `more` holds the directives of the option -g.
NginxConfig readNginxConfig(System& system, const std::string& path, std::string_view more);

// Replaces $name and ${name}. Those for which `valueOf` returns nothing stay as they are.
std::string
withVariables(std::string_view text,
              const std::function<std::optional<std::string>(std::string_view)>& valueOf);

struct Address {
    std::string host;
    std::uint16_t port = 0;
    std::optional<std::string> path = {};
};
// Parses "80", "127.0.0.1:80", "web" and "web:8080/api/". The default port is 80.
std::optional<Address> addressIn(std::string_view text);

} // namespace maqueta::images
