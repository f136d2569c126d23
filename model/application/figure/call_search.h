// Searches texts beside the manifests, such as settings and sources, for the names of Services as
// hosts, for stores and queues outside the cluster, and for the client libraries of those inside.
// It parses no language, so what it finds is only a suggestion.
#pragma once

#include "application/figure/found_calls.h"
#include "application/figure/given_settings.h"
#include "application/figure/program_folders.h"
#include "application/figure/shared_keys.h"
#include "application/figure/store_guesses.h"
#include "application/figure/unread_variables.h"
#include "application/figure/workload_names.h"
#include "application/finding/addresses.h"
#include "application/graph.h"

namespace maqueta::application {

class CallSearch {
public:
    static constexpr std::size_t mostFinds = 500;

    // The graph must outlive the search.
    explicit CallSearch(const Graph& graph);

    // `path` has slashes, and begins with the name of the folder that is searched.
    void read(const std::string& path, std::string_view text);
    // Pass every YAML file here before the first call of read(). They tell who owns a folder.
    void readFirst(const std::string& path, std::string_view yaml) { folders_.read(path, yaml); }
    // Returns each call once, except calls that the graph already has without guessing.
    std::vector<FoundCall> finds();
    // Returns what speaks against calls of the graph: see SharedKeys and UnreadVariables. It comes
    // after finds().
    std::vector<FoundCall> denials() const;

private:
    void noteSelected(const Edge& edge);
    ObjectId ownerOf(const std::string& path, std::string_view text) const;
    void readManifest(std::string_view text, const FoundCall& find);
    void readSource(std::string_view text, const FoundCall& find);
    void readText(std::string_view text, FoundCall find);
    void readLibraries(std::string_view text, FoundCall find);
    void readSharedLibraries();
    void readAddressesForBrowsers();
    void readClient(std::string_view product, bool hasOwnDatabase, FoundCall find);
    void addLoneClients(std::vector<FoundCall>& calls) const;
    void readDependency(std::string_view line, const FoundCall& find);
    void readCustomObjects(std::string_view text, FoundCall find);
    void readMissingKeys(std::string_view text, FoundCall find);
    void readVariables(std::string_view line, const FoundCall& find);
    void readStoreVariable(const FoundCall& find);
    ObjectId targetOfVariable(const FoundCall& find) const;

    std::string withoutRelease(std::string name) const;
    ObjectId serviceAt(std::string_view host, const ObjectId& caller) const;
    ObjectId workloadAt(std::string_view host, std::int32_t port, const ObjectId& caller);
    ObjectId listenerAt(std::int32_t port, bool isLocal, const ObjectId& caller);
    void readOwnLine(std::string_view line, std::string_view before, const FoundCall& find);
    void readLine(std::string_view line, FoundCall find);
    void readHost(std::string_view host, std::string_view before, std::string_view after,
                  FoundCall find);
    void readUnknownHost(std::string_view host, bool isAddress, std::int32_t port, FoundCall find);
    void readOutside(std::string_view line, FoundCall find);
    void readStoreWithoutManifests(const finding::Address& address, FoundCall find);
    bool callsAny(const ObjectId& caller) const; // For certain.
    bool mayHaveAddressOf(const Node& store, const ObjectId& caller) const;
    bool callsOutside(const ObjectId& caller, Outside what) const;
    bool hasServer(const ObjectId& caller, Outside what) const;
    bool hasOtherServer(const ObjectId& caller, const Node& store);
    bool lacksClient(const FoundCall& find) const;
    bool isUnreadExample(const FoundCall& find) const;
    bool isUnusedDefault(std::string_view line, std::string_view before,
                         const ObjectId& caller) const;
    bool isOverridden(const FoundCall& find, std::string_view host) const;
    void addCallOfStore(FoundCall find, const Node& store);
    void add(FoundCall find);
    bool isImplausible(const FoundCall& find) const;
    void keepBetter(FoundCall find);

    using Finds = std::map<std::pair<std::string, ObjectId>, FoundCall>; // By caller, and target.
    void addCallsOfTwins(Finds& finds) const;
    void addCallsOfCommonCode(Finds& finds) const;

    const Graph& graph_;
    std::multimap<std::string, ObjectId, std::less<>> services_; // By name.
    std::map<ObjectId, std::set<ObjectId>> behind_;              // The workloads of each Service.
    std::set<std::pair<ObjectId, ObjectId>> certainCalls_;
    GivenSettings given_;
    UnreadVariables unread_{graph_, given_};
    // The clients of servers that the cluster lacks, by caller and by sort of server. They count if
    // nothing tells more.
    std::map<std::pair<ObjectId, std::string_view>, FoundCall> loneClients_;
    std::vector<std::pair<FoundCall, std::string>> ownLists_;     // Of libraries, with their texts.
    std::vector<std::pair<FoundCall, std::string_view>> clients_; // In any list, with products.
    OutsideNames outside_;
    WorkloadNames names_;
    ProgramFolders folders_{names_};
    SharedKeys shared_;
    StoreGuesser stores_;
    std::map<std::int32_t, std::set<ObjectId>> listeners_; // By port.
    std::map<std::int32_t, ObjectId> nodePorts_;           // The workload behind each.
    std::set<ObjectId> haveOwnCode_;
    std::map<ObjectId, std::set<std::string>> keysInCode_; // Those that name a server.
    Finds finds_; // A file stands for a caller that is not known.
};

} // namespace maqueta::application
