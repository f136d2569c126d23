// Several workloads often take one ConfigMap or Secret whole, and each reads only a part of it. The
// graph guesses a call for each address in it. The sources tell which of those guesses hold.
#pragma once

#include "application/figure/workload_names.h"

namespace maqueta::application {

// A target is a Service's workload if it has only one, and else the Service, as in FoundCall.
class SharedKeys {
public:
    // The graph must outlive this.
    explicit SharedKeys(const Graph& graph);

    // Returns the key of the guess that the caller calls the target, or nothing.
    std::string keyOf(const ObjectId& caller, const ObjectId& target) const;
    // Whether the caller gets this key with the address of something else.
    bool leadsElsewhere(const FoundCall& find) const;

    // Returns a call for each target whose key a file of `file.from` names.
    std::vector<FoundCall> callsIn(std::string_view text, const FoundCall& file);
    // Takes note of code that several programs may use.
    void readCommonCode(std::string_view text, const FoundCall& file);
    void noteCommonClient(std::string_view product) { commonClients_.insert(product); }
    void noteLibraryList(const ObjectId& workload) { haveLists_.insert(workload); }
    void noteInCompose(const ObjectId& workload) { areInCompose_.insert(workload); }
    // Some program is known to use the target, so a file would tell of each other one that does.
    void noteUsed(const ObjectId& target) { used_.insert(target); }

    // Whether a find in a list of libraries is likely of one that the program does not use.
    bool isCopiedLibrary(const FoundCall& find) const;
    // Returns the calls to stores that the common code names, and that no own file speaks against.
    std::vector<FoundCall> callsOfCommonCode(const WorkloadNames& names) const;
    // Returns a call without a caller for each key whose guesses need a find to stay.
    std::vector<FoundCall> decidedKeys() const;

private:
    struct Guess {
        std::string key;                 // As Edge::sharedKey.
        std::set<std::string> spellings; // All keys of its source that have this target.
        ObjectId source;
        bool isOfStore = false;
    };

    bool isDecided(const ObjectId& target, const Guess& guess) const;

    const Graph& graph_;
    std::map<ObjectId, std::map<ObjectId, Guess>> guesses_; // By caller and target.
    std::map<ObjectId, std::set<std::string>> spellings_;   // By target.
    std::map<ObjectId, FoundCall> inCommonCode_;            // By target.
    std::set<std::string_view> commonClients_;              // Their products.
    std::set<ObjectId> haveLists_, areInCompose_;           // Workloads.
    std::set<ObjectId> used_, namedInJavaScript_;           // Targets.
    std::set<ObjectId> readSources_;                        // Some code names one of their keys.
};

} // namespace maqueta::application
