// What a kubelet can do to the world in one step.
#pragma once

#include "api/client/client.h"
#include "node/note.h"
#include "shell/sandbox.h"

namespace maqueta::node {

class Outbox : public api::Outbox {
public:
    virtual void record(Note note) = 0;
    // A sandbox of this machine has this around it now.
    virtual shell::Host host() = 0;
    // The kubelet reads what containers see of the API from here, instead of keeping watches.
    virtual store::Table objects() = 0;
    // The sandbox of this Inside has something to do. It runs after this step.
    virtual void wakeSandbox(std::int32_t inside) = 0;
};

} // namespace maqueta::node
