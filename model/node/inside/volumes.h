// PodVolumes sets up a pod's volumes, and says how a container mounts them (pkg/volume;
// pkg/kubelet/kubelet_pods.go, makeMounts). It lives for one step.
//
// An emptyDir lasts as long as the pod, and so do nfs, csi and all other sorts that the model
// lacks. A claim's files last as long as its PersistentVolume. A hostPath is a folder of the
// simulated machine, and so is a PersistentVolume whose hostPath or local path the user has named.
// All begin empty, but for the machine's own files (node/machine_files.h).
#pragma once

#include "node/inside/variables.h"
#include "shell/sandbox.h"

namespace maqueta::node {

std::string hostnameOf(const api::Pod& pod);

// A real machine has files there that the model's lacks.
bool holdsSystemFiles(std::string_view path);

// The kubelet evicts a pod whose emptyDir outgrows its limit. One in memory is full instead.
bool isMeasured(const api::Volume& volume);

class PodVolumes {
public:
    PodVolumes(const Sources& sources, shell::Sandbox& sandbox, const shell::Host& host)
        : sources_(sources), sandbox_(sandbox), outside_(host.volumes), contents_(host.contents) {}

    // Lets the files that show ConfigMaps, Secrets and the downward API follow them.
    void refresh();
    // Makes what the container mounts where that is missing.
    std::vector<shell::Mount> mountsOf(const api::Container& container, Variables& variables);
    // An assumed container may have written files that others will miss.
    void doubtWhatIsWrittenBy(const api::Container& container);

private:
    void refresh(const api::Volume& volume);
    shell::Mount projected(const api::Volume& volume, const Text& container, std::string subPath);
    shell::Mount writable(const api::Volume& volume);
    shell::Mount claimed(const Text& claim);
    shell::Mount onMachine(const api::HostPath& hostPath);
    shell::Mount scratch(const api::Volume& volume);
    shell::Tree emptyTree() const;
    void make(const shell::Mount& mount, shell::FileType type);
    std::vector<shell::Mount> kubeletMounts(const api::Container& container);

    const Sources& sources_;
    shell::Sandbox& sandbox_;
    shell::Volumes& outside_;
    shell::SharedContents* contents_;
};

} // namespace maqueta::node
