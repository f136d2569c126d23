// The numbers of a cluster that a document may set: each with its name, its unit, and where
// Kubernetes or etcd writes its default. The defaults themselves are the initial values of the
// parts' option structs (options.h); this table reads and changes them.
#pragma once

#include "machines/options.h"

#include <map>
#include <span>
#include <string_view>

namespace maqueta::cluster {

struct Setting {
    std::string_view name;   // "kubelet.leaseRenewPeriod"
    std::string_view unit;   // "s", "ms", "1/s", "%", "bytes", "" for counts and switches
    std::string_view source; // where it is written in Kubernetes 1.32 or etcd 3.5
    double least = 0;
    double most = 0;
    double (*get)(const Configuration&) = nullptr;
    void (*set)(Configuration&, double) = nullptr;
};

inline constexpr const char* dnsOnWorkersSetting = "cluster.dnsOnWorkers";
inline constexpr const char* officialNamesSetting = "registry.checksOfficialNames";
inline constexpr const char* courseSetting = "cluster.asInCourses";

std::span<const Setting> settings();
// The configuration with these values; the reason when one is unknown or out of range.
base::Result<Configuration> configured(const std::map<std::string, double>& values,
                                       api::Version version = {});

} // namespace maqueta::cluster
