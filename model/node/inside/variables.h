// A container's environment variables (pkg/kubelet/kubelet_pods.go, makeEnvironmentVariables;
// pkg/kubelet/envvars).
#pragma once

#include "node/inside/sources.h"
#include "shell/process/environment.h"

namespace maqueta::node {

class Variables {
public:
    // Only the Services that were there at `startedAt` give variables, and only the first 100 of
    // the namespace.
    Variables(const Sources& sources, const api::Container& container, Sources::Age age,
              sim::Time startedAt);
    Variables(const Variables&) = delete;

    // Replaces each $(NAME) that has a value. "$$" stands for one dollar sign.
    std::string expand(std::string_view text);
    void addTo(shell::Environment& environment) const;
    std::vector<Text> secretNames() const; // variables whose values come from a Secret

private:
    struct Value {
        std::string text;
        bool secret = false;
    };
    Value expanded(std::string_view text);
    void set(std::string name, Value value);
    void addService(const api::Object& service);
    void addServices(const Sources& sources, sim::Time startedAt);
    void addOwn(const Sources& sources, const api::Container& container, Sources::Age age);

    std::map<std::string, Value, std::less<>> values_;
    std::vector<const decltype(values_)::value_type*> order_;
    std::size_t expandedBytes_ = 0;
};

} // namespace maqueta::node
