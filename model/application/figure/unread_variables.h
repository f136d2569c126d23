// People copy one list of addresses into each manifest. Where the sources of some programs name
// such a variable, a program whose sources have no trace of it or of its target makes no such call.
#pragma once

#include "application/figure/given_settings.h"
#include "application/figure/workload_names.h"

namespace maqueta::application {

class UnreadVariables {
public:
    // The settings must outlive this.
    UnreadVariables(const Graph& graph, const GivenSettings& given);

    // `owner` is empty for a file that any program may use.
    void readSource(const ObjectId& owner, std::string_view text);
    void noteClient(const ObjectId& owner, std::string_view product);
    // A command or a mounted file may have the variable's value put in.
    void readManifest(std::string_view text);

    // Returns the known calls that these workloads do not make.
    std::vector<FoundCall> callsOf(const std::set<ObjectId>& haveOwnCode,
                                   const WorkloadNames& names) const;

private:
    // A variable that several workloads get.
    struct Shared {
        std::string_view product; // Of its queue or cache. Whoever names that reads the variable.
        std::set<std::string> traces; // The telling words of its name and of its targets'.
        std::set<ObjectId> takers, readers;
        std::set<ObjectId> haveTraces; // A framework may read the variable for them.
    };

    void noteCall(FoundCall call, std::string_view product);
    bool isUnread(const std::string& variable, const ObjectId& caller,
                  const WorkloadNames& names) const;

    const GivenSettings& given_;
    std::vector<std::pair<FoundCall, std::vector<std::string>>> calls_; // With their variables.
    std::map<std::string, Shared> shared_;                              // By name.
};

} // namespace maqueta::application
