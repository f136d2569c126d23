// A random cluster has names as odd as people choose them, and some workloads that go wrong.
#pragma once

#include "acts/intervention.h"
#include "acts/topology.h"

#include <QRandomGenerator>

#include <set>

namespace maqueta::tests {

class RandomCluster {
public:
    RandomCluster(QRandomGenerator& chance, int workers, int workloads)
        : topology(cluster::makeTopology(chance.bounded(4) == 0 ? 1 : 3, workers))
        , chance_(chance) {
        const std::string pool = chance.bounded(2) == 0 ? "worker" : name(57);
        const int zones = chance.bounded(1, 4);
        int number = 0;
        for (cluster::MachineSpec& machine : topology.machines) {
            if (machine.role != cluster::Role::Worker) continue;
            machine.zone = std::string(1, char('a' + number % zones));
            machine.name = pool + "-" + std::to_string(++number);
        }
        std::vector<std::string> namespaces{"default"};
        for (int more = chance.bounded(-2, 3); more > 0; --more) {
            namespaces.push_back(name(63));
            objects.push_back(object("v1", "Namespace", "", namespaces.back()));
        }
        for (int i = 0; i < workloads; ++i)
            addWorkload(namespaces[std::size_t(chance.bounded(int(namespaces.size())))]);
    }

    cluster::Topology topology;
    std::vector<base::Json> objects;

private:
    using Json = base::Json;

    // Half of them are as short as a word, and the others have up to `most` letters.
    std::string name(int most) {
        std::string made;
        do {
            const int length = chance_.bounded(2, (chance_.bounded(2) == 0 ? 10 : most) + 1);
            made.clear();
            for (int i = 0; i < length; ++i) {
                const bool hyphen = i > 1 && i + 1 < length && made.back() != '-';
                made += hyphen && chance_.bounded(8) == 0 ? '-' : char('a' + chance_.bounded(26));
            }
        } while (!names_.insert(made).second);
        return made;
    }
    static Json object(const char* version, const char* kind, const std::string& ns,
                       const std::string& name) {
        Json made{{"apiVersion", version}, {"kind", kind}, {"metadata", {{"name", name}}}};
        if (!ns.empty()) made["metadata"]["namespace"] = ns;
        return made;
    }
    void addWorkload(const std::string& ns) {
        const int form = chance_.bounded(12);
        const char* kind = form == 0 ? "StatefulSet" : form == 1 ? "DaemonSet" : "Deployment";
        // The pods of a StatefulSet carry its name and a hash in a label of 63 letters at most.
        const std::string called = name(form == 0 ? 52 : 63);
        const Json labels{{"app", called}};
        Json container{{"name", "main"}, {"image", "nginx:1.27"}};
        container["resources"]["requests"]["cpu"] = form == 2 ? "64" : "20m";
        if (form == 3) container["envFrom"][0]["secretRef"]["name"] = "password";
        Json workload = object("apps/v1", kind, ns, called);
        workload["spec"]["selector"]["matchLabels"] = labels;
        workload["spec"]["template"]["metadata"]["labels"] = labels;
        workload["spec"]["template"]["spec"]["containers"][0] = container;
        if (form != 1) workload["spec"]["replicas"] = chance_.bounded(1, 5);
        objects.push_back(workload);
        if (chance_.bounded(4) == 0) return;
        Json service = object("v1", "Service", ns, called);
        service["spec"]["selector"] = labels;
        service["spec"]["ports"][0]["port"] = chance_.bounded(2) == 0 ? 80 : 50051;
        if (chance_.bounded(6) == 0) service["spec"]["type"] = "NodePort";
        objects.push_back(service);
    }

    QRandomGenerator& chance_;
    std::set<std::string> names_{"default", "kubernetes", "worker"};
};

} // namespace maqueta::tests
