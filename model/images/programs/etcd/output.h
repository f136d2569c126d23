// The output formats of etcd and its tools.
#pragma once

#include "base/json.h"
#include "shell/process/program.h"

namespace maqueta::images::etcd {

// 3.6 has left the commands on snapshot files to etcdutl, and prints more columns.
inline bool isBefore36(std::string_view version) {
    return version.starts_with("3.5.");
}

// Below a data folder. The log's file describes the data in JSON; see machines/etcd/data_folders.h.
inline constexpr const char* databaseFile = "/member/snap/db";
inline constexpr const char* logFile = "/member/wal/0000000000000000-0000000000000000.wal";

using LogFields = std::vector<std::pair<const char*, base::Json>>;
std::string logLine(sim::Time at, std::string_view level, std::string_view message,
                    const LogFields& fields = {});
// "2026-01-01T00:00:52.000000Z"
std::string logTime(sim::Time at);
std::string idText(std::uint64_t id);
std::string sizeText(std::int64_t bytes);
// The first row is the heading.
std::string tableOf(const std::vector<shell::Words>& rows);
// In etcd's order of fields, and without empty ones.
std::string jsonOf(const base::Json& answer);

} // namespace maqueta::images::etcd
