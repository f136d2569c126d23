// What the manifests give each workload, and what they keep from a reader. A search believes a file
// only where the manifests are silent.
#pragma once

#include "application/graph.h"

namespace maqueta::application {

class GivenSettings {
public:
    // The graph must outlive this.
    explicit GivenSettings(const Graph& graph);

    // Returns it in lower case, or null. A value with a blank to fill in is none.
    const std::string* valueOf(const ObjectId& workload, const std::string& key) const;
    const Labels& valuesOf(const ObjectId& workload) const;
    bool isLeftBlank(const ObjectId& workload, const std::string& key) const;
    bool hasFile(const ObjectId& workload, const std::string& name) const;
    // It takes all of a ConfigMap or a Secret that is not there.
    bool lacksSettings(const ObjectId& workload) const;
    // Whether it takes all of a Secret that has this key, or that is not there.
    bool mayGetFromSecret(const ObjectId& workload, const std::string& key) const;
    bool takesWholeSecret(const ObjectId& workload) const;
    // Workloads by the keys that they take from a ConfigMap or a Secret that is not there.
    const std::multimap<std::string, ObjectId>& missingKeys() const { return missingKeys_; }

private:
    void noteMissingKeys(const Node& workload, const Graph& graph);
    void noteValues(const Node& workload, const Graph& graph);

    std::map<ObjectId, Labels> values_;
    std::set<std::pair<ObjectId, std::string>> files_, blanks_;
    std::map<ObjectId, std::vector<const Data*>> wholeSecrets_; // A missing one is null.
    std::set<ObjectId> lackSettings_;
    std::multimap<std::string, ObjectId> missingKeys_;
};

} // namespace maqueta::application
