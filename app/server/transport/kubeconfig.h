// The kubeconfig that leads kubectl and other clients to a server. It holds the server's token, so
// only its owner may read it, and it goes when the server closes.
#pragma once

#include "app/server/transport/credentials.h"
#include "base/result.h"

#include <cstdint>
#include <string>

namespace maqueta::app {

// Returns a path in the person's runtime folder for the server of that name ("6443").
base::Result<std::string> ownKubeconfigPath(const std::string& name);
// Nothing of somebody else's is replaced: an error when there is a file that is neither empty nor
// one of these.
base::Status mayReplaceKubeconfig(const std::string& path);

class Kubeconfig {
public:
    // Writes it whole, with mode 0600.
    static base::Result<Kubeconfig> write(const std::string& path, std::uint16_t port,
                                          const Credentials& credentials);
    // Removes it, unless it has become somebody else's.
    ~Kubeconfig();
    Kubeconfig(Kubeconfig&& other) noexcept;
    Kubeconfig& operator=(Kubeconfig&&) = delete;

    const std::string& path() const { return path_; }

private:
    Kubeconfig(std::string path, std::string token);

    std::string path_; // absolute; empty = it was moved away
    std::string token_;
};

} // namespace maqueta::app
