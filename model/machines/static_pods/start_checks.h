// Finds what keeps a real program of a machine from starting: a flag that it lacks, a file that it
// cannot read, or configuration that it cannot parse. The lines for the log are those of Kubernetes
// 1.34 and etcd 3.5.
#pragma once

#include "machines/machines.h"

namespace maqueta::cluster {

// The files that a program sees. Returns nothing for a missing one.
using FileReader = std::function<std::optional<std::string>(const std::string& path)>;

// What comes of an attempt to start.
struct StartCheck {
    StartError error = {};
    Ports ports = {};
};

StartCheck checkComponent(const Machines& w, const Manifest& manifest);
// Also finds the port of the server that it names.
StartCheck checkKubeconfig(const Machines& w, const std::string& path, const FileReader& read);

// `doing` opens the line for the log, as in "unable to load client CA file: ".
StartError missingFile(const std::string& doing, const std::string& path);
// Parses a file of configuration, or sets `error`. An empty file gives null.
base::Json parseConfiguration(const std::string& text, const std::string& doing,
                              const std::string& path, StartError& error);

} // namespace maqueta::cluster
