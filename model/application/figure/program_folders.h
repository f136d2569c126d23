// Tells whose sources a folder holds where its name does not: Compose builds a workload's image
// from it, or the workload's manifest lies in it. It also keeps Compose's own names for stores.
#pragma once

#include "application/figure/workload_names.h"

namespace maqueta::application {

// Each `path` has slashes, and begins with the name of the folder that is searched.
class ProgramFolders {
public:
    // The names must outlive this.
    explicit ProgramFolders(const WorkloadNames& names) : names_(names) {}

    void read(const std::string& path, std::string_view yaml);
    // Returns the one program of the nearest known folder, unless a name below that folder tells of
    // another. Otherwise it goes by the names in the path.
    ObjectId ownerOf(std::string_view path) const;
    // Returns that of a store or a queue that Compose runs under this name, or nothing.
    std::string_view productOfService(std::string_view name) const;

private:
    void add(const std::string& folder, const ObjectId& workload);

    const WorkloadNames& names_;
    std::map<std::string, std::set<ObjectId>, std::less<>> workloads_; // By folder.
    std::map<std::string, std::string_view, std::less<>> products_;    // By service.
};

} // namespace maqueta::application
