// Tells whose sources a folder holds where its name does not: Compose builds a workload's image
// from it, or the workload's manifest lies in it.
#pragma once

#include "application/figure/workload_names.h"

namespace maqueta::application {

// Each `path` has slashes, and begins with the name of the folder that is searched.
class ProgramFolders {
public:
    // The names must outlive this.
    explicit ProgramFolders(const WorkloadNames& names) : names_(names) {}

    void read(const std::string& path, std::string_view yaml);
    // Returns nothing unless the nearest known folder has one program.
    ObjectId ownerOf(std::string_view path) const;

private:
    void add(const std::string& folder, const ObjectId& workload);

    const WorkloadNames& names_;
    std::map<std::string, std::set<ObjectId>, std::less<>> workloads_; // By folder.
};

} // namespace maqueta::application
