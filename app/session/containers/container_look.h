// A look into one container at the shown moment. It works on copies, so it is no act and changes
// nothing. It lives for one question, on the session's thread. Secrets' files and the token leave
// this thread only when the user asks for them.
#pragma once

#include "api/kinds/pod.h"
#include "cluster/world.h"
#include "views/canvas/object_reference.h"

#include <QCoreApplication>

namespace maqueta::app {

class ContainerLook {
    Q_DECLARE_TR_FUNCTIONS(ContainerLook)

public:
    // Without a name it looks into the container that kubectl would take.
    ContainerLook(const cluster::World& world, const views::ObjectReference& pod,
                  const QString& container);
    ContainerLook(const ContainerLook&) = delete;
    ContainerLook& operator=(const ContainerLook&) = delete;

    const api::Pod* pod() const { return pod_; } // Null when the API has none.
    const api::Container* spec() const { return spec_; }
    const std::string& name() const { return name_; }
    const node::Run& run() const { return run_; }
    network::MachineId machine() const { return machine_; } // Valid for a look at a machine itself.
    bool runs() const { return runs_; }
    // A container that has ended keeps its files until it starts again. Both are null without any.
    const shell::FileSystem* files() const { return files_ ? &*files_ : nullptr; }
    const shell::ContainerState* state() const { return sandbox_.container(name_); }
    // Returns a sentence that says why it does not run.
    QString whyNotRunning() const;

private:
    void openOnCopy(const cluster::World& world, const std::string& ns);
    void copyInside(const cluster::World& world, const std::string& ns);

    store::Root root_;
    QString podName_;
    const api::Pod* pod_ = nullptr;
    const api::Container* spec_ = nullptr;
    std::string name_;
    network::MachineId machine_;
    node::Run run_;
    bool runs_ = false;
    bool machineIsOff_ = false;
    QString refusal_;
    shell::Sandbox sandbox_;
    shell::Volumes volumes_;
    std::optional<shell::FileSystem> files_; // Points into the two members above.
};

} // namespace maqueta::app
