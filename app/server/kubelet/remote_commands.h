// RemoteCommands answers `exec` and `attach`, and so `kubectl cp`, `run -it` and `debug`.
#pragma once

#include "app/server/kubelet/remote_command.h"

#include <map>

namespace maqueta::app {

class RemoteCommands final : public Streams {
public:
    using Streams::Streams;

    void begin(RequestNumber number, const HttpRequest& http, const RequestInfo& asked,
               const ShownMoment& shown) override;
    void hear(RequestNumber number, std::string_view message) override;
    void forget(RequestNumber number) override;
    void tell(const ShownMoment& shown) override;
    void endAll(const std::string& why) override;
    std::size_t waiting() const override;

private:
    std::string sessionFor(const HttpRequest& http) const;
    void dropEnded();

    std::map<RequestNumber, RemoteCommand> open_;
};

} // namespace maqueta::app
