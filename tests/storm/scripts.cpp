#include "storm/scripts.h"

#include <array>

namespace storm {
namespace {

constexpr std::array endingScripts{
    "for n in $(seq 5); do echo $RANDOM $n >> /data/numbers; sleep 1; done; sort -n /data/numbers",
    "wget -T 2 -qO- app-1 | wc -c; nslookup app-2 > /data/names; true",
    "count() { [ $1 = 0 ] || count $(($1 - 1)); }; count 20 & sleep 3; wait",
    "mkdir -p /data/a/b && date > /data/a/b/c && tar cf - -C /data a | tar tf -"};
constexpr std::array lastingScripts{
    "trap 'exit 0' TERM; while true; do date | tee /data/index.html; sleep 7 & wait; done",
    "trap 'exit 0' TERM; httpd -p 80 -h /data; while :; do wget -T 3 -qO- app-1; sleep 9; done",
    "trap 'exit 0' TERM; tail -F /data/log & while sleep 5; do echo $$ >> /data/log; done"};
constexpr std::array typedScripts{"ls -l / | head -n 3; env | wc -l", "wget -T 4 -qO- app-3",
                                  "yes | head -c 100000 > /tmp/big; sleep 20; rm /tmp/big",
                                  "timeout 3 sh -c 'while :; do :; done'", "kill 1"};
// They run in the folder of the manifests.
constexpr std::array tameCommands{
    "mv kube-scheduler.yaml /tmp; sleep 25; mv /tmp/kube-scheduler.yaml .",
    "mv kube-controller-manager.yaml /tmp",
    "sed -i 's,- kube-apiserver$,- kube-apiserve,' kube-apiserver.yaml",
    "sed -i 's,--kubeconfig=.*,--kubeconfig=/none,' kube-scheduler.yaml",
    "echo '# edited' >> etcd.yaml; echo '}{' >> kube-scheduler.yaml",
    "etcdctl endpoint status --cluster; etcdctl member list; etcdctl alarm list",
    "etcdctl snapshot save /tmp/storm.db; etcdctl defrag",
    "etcdctl compaction 1; etcdctl get /registry/pods --prefix --keys-only"};
constexpr std::array wildCommands{
    "sed -i 's,data-dir=.*,data-dir=/var/lib/restored,' etcd.yaml",
    "etcdctl snapshot save /tmp/s.db; etcdutl snapshot restore /tmp/s.db --data-dir /var/lib/new; "
    "sed -i 's,path: /var/lib/etcd,path: /var/lib/new,' etcd.yaml",
    "sed -i 's,path: /var/lib/etcd,path: /var/lib/empty,' etcd.yaml",
    "etcdctl member remove $(etcdctl member list | head -n 1 | cut -d, -f1)",
    "etcdctl member add nobody --peer-urls=https://10.9.9.9:2380",
    "rm -rf /var/lib/etcd",
    "mv etcd.yaml /tmp",
    "sed -i 's,--etcd-servers=.*,--etcd-servers=https://127.0.0.1:1,' kube-apiserver.yaml"};

} // namespace

cluster::ExecInContainer machineCommand(const std::string& machine, bool wild, sim::Rng& rng) {
    const std::string command = wild ? wildCommands.at(rng.below(wildCommands.size()))
                                     : tameCommands.at(rng.below(tameCommands.size()));
    return {.pod = std::string(cluster::machinePrefix) + machine,
            .command = {"sh", "-c", "cd /etc/kubernetes/manifests; " + command}};
}

void giveScript(base::Json& podSpec, bool ends, sim::Rng& rng) {
    const char* script = ends ? endingScripts.at(rng.below(endingScripts.size()))
                              : lastingScripts.at(rng.below(lastingScripts.size()));
    base::Json& container = podSpec["containers"][0];
    container["image"] = "busybox:1.36";
    container["command"] = {"sh", "-c", script};
    container["volumeMounts"] = base::Json::array({{{"name", "data"}, {"mountPath", "/data"}}});
    podSpec["volumes"] =
        base::Json::array({{{"name", "data"}, {"emptyDir", base::Json::object()}}});
}

std::optional<cluster::ExecInContainer> drawCommand(const cluster::World& world, sim::Rng& rng) {
    std::vector<const maqueta::node::PodRecord*> running;
    for (std::uint32_t i = 0; i < world.machineCount(); ++i)
        for (const auto& pod : world.runtime({i}).pods())
            if (pod->ns == "default" && pod->anyRunning(world.localTime({i})))
                running.push_back(&*pod);
    if (running.empty()) return std::nullopt;
    const auto& pod = *running[rng.below(running.size())];
    return cluster::ExecInContainer{
        .pod = pod.name.str(),
        .command = {"sh", "-c", typedScripts.at(rng.below(typedScripts.size()))}};
}

} // namespace storm
