// Searches texts beside the manifests, such as settings and sources, for the names of Services as
// hosts, for stores and queues outside the cluster, and for the client libraries of those inside.
// It parses no language, so what it finds is only a suggestion.
#pragma once

#include "application/figure/found_calls.h"
#include "application/figure/store_guesses.h"
#include "application/figure/workload_names.h"
#include "application/graph.h"

#include <array>

namespace maqueta::application {

class CallSearch {
public:
    static constexpr std::size_t mostFinds = 500;

    // The graph must outlive the search.
    explicit CallSearch(const Graph& graph);

    // `path` has slashes, and begins with the name of the folder that is searched.
    void read(const std::string& path, std::string_view text);
    // Returns each call once, except calls that the graph already has without guessing.
    std::vector<FoundCall> finds() const;

private:
    void noteMissingKeys(const Node& workload);
    void noteGivenKeys(const Node& workload);

    void readText(std::string_view text, FoundCall find);
    void readLibraries(std::string_view text, FoundCall find);
    void readDependency(std::string_view line, const FoundCall& find);
    void readCustomObjects(std::string_view text, FoundCall find);
    void readMissingKeys(std::string_view text, FoundCall find);
    void readVariables(std::string_view line, const FoundCall& find);
    void readSharedKeys(std::string_view line, FoundCall find);
    void readServiceVariable(std::string_view line, FoundCall find);
    void readStoreVariables(std::string_view line, const FoundCall& find);

    ObjectId serviceAt(std::string_view host, const ObjectId& caller) const;
    ObjectId workloadAt(std::string_view host, std::int32_t port, const ObjectId& caller) const;
    void readLine(std::string_view line, FoundCall find);
    void readHost(std::string_view host, std::string_view before, std::string_view after,
                  FoundCall find);
    void readOutside(std::string_view line, FoundCall find);
    bool hasServer(const ObjectId& caller, Outside what) const;
    bool isOverridden(const FoundCall& find, std::string_view host) const;
    std::string sharedKeyOf(const ObjectId& caller, const ObjectId& store);
    void addCallOfStore(FoundCall find, const Node& store);
    void add(FoundCall find);

    const Graph& graph_;
    std::multimap<std::string, ObjectId, std::less<>> services_; // By name.
    std::map<ObjectId, std::set<ObjectId>> behind_;              // The workloads of each Service.
    std::set<std::pair<ObjectId, ObjectId>> certainCalls_;
    // Workloads by the keys that they take from a ConfigMap or a Secret that is not there.
    std::multimap<std::string, ObjectId> missingKeys_;
    // For each workload, the keys of shared settings that it may read, with the Services in them.
    std::map<ObjectId, std::set<std::pair<std::string, ObjectId>>> sharedKeys_;
    std::map<std::pair<ObjectId, std::string>, std::string> givenValues_; // By the manifests.
    std::set<std::pair<ObjectId, std::string>> givenFiles_;
    // The clients of databases that the cluster lacks. They count if nothing tells more.
    std::map<ObjectId, FoundCall> loneClients_;
    OutsideNames outside_;
    WorkloadNames names_;
    StoreGuesser stores_;
    std::set<ObjectId> takeWholeSecrets_; // Their manifests do not name their variables.
    std::map<std::int32_t, std::set<ObjectId>> listeners_;        // By port.
    std::map<std::pair<std::string, ObjectId>, FoundCall> finds_; // By caller or file, and target.
};

} // namespace maqueta::application
