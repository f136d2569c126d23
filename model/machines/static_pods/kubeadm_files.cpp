#include "machines/static_pods/kubeadm_files.h"

#include "base/strings.h"
#include "images/programs/etcd/output.h"

namespace maqueta::cluster {
namespace {

struct KubeadmComponent {
    ProcessKind kind;
    const char* cpu;
    int healthPort;
    std::string_view probes;  // "name=path"
    std::string_view volumes; // "name=path"
    std::string_view flags;   // Words in capitals are filled in.
};

constexpr KubeadmComponent kubeadmComponents[] = {
    {ProcessKind::Etcd, "100m", 2381, "liveness=/livez readiness=/readyz startup=/readyz",
     "etcd-data=/var/lib/etcd etcd-certs=PKI/etcd",
     "advertise-client-urls=https://HOST:2379 cert-file=PKI/etcd/server.crt client-cert-auth=true "
     "data-dir=/var/lib/etcd CHECKS initial-advertise-peer-urls=https://HOST:2380 "
     "initial-cluster=PEERS key-file=PKI/etcd/server.key "
     "listen-client-urls=https://127.0.0.1:2379,https://HOST:2379 "
     "listen-metrics-urls=http://127.0.0.1:2381 listen-peer-urls=https://HOST:2380 name=NAME "
     "peer-cert-file=PKI/etcd/peer.crt peer-client-cert-auth=true peer-key-file=PKI/etcd/peer.key "
     "peer-trusted-ca-file=PKI/etcd/ca.crt snapshot-count=10000 trusted-ca-file=PKI/etcd/ca.crt"},
    {ProcessKind::ApiServer, "250m", 6443, "liveness=/livez readiness=/readyz startup=/livez",
     "ca-certs=/etc/ssl/certs k8s-certs=PKI",
     "advertise-address=HOST allow-privileged=true authorization-mode=Node,RBAC "
     "client-ca-file=PKI/ca.crt enable-admission-plugins=NodeRestriction "
     "enable-bootstrap-token-auth=true etcd-cafile=PKI/etcd/ca.crt "
     "etcd-certfile=PKI/apiserver-etcd-client.crt etcd-keyfile=PKI/apiserver-etcd-client.key "
     "etcd-servers=ETCD kubelet-client-certificate=PKI/apiserver-kubelet-client.crt "
     "kubelet-client-key=PKI/apiserver-kubelet-client.key "
     "kubelet-preferred-address-types=InternalIP,ExternalIP,Hostname "
     "proxy-client-cert-file=PKI/front-proxy-client.crt "
     "proxy-client-key-file=PKI/front-proxy-client.key "
     "requestheader-allowed-names=front-proxy-client "
     "requestheader-client-ca-file=PKI/front-proxy-ca.crt "
     "requestheader-extra-headers-prefix=X-Remote-Extra- "
     "requestheader-group-headers=X-Remote-Group requestheader-username-headers=X-Remote-User "
     "secure-port=6443 service-account-issuer=https://kubernetes.default.svc.cluster.local "
     "service-account-key-file=PKI/sa.pub service-account-signing-key-file=PKI/sa.key "
     "service-cluster-ip-range=SERVICES tls-cert-file=PKI/apiserver.crt "
     "tls-private-key-file=PKI/apiserver.key"},
    {ProcessKind::ControllerManager, "200m", 10257, "liveness=/healthz startup=/healthz",
     "ca-certs=/etc/ssl/certs k8s-certs=PKI kubeconfig=CONFIG",
     "allocate-node-cidrs=true authentication-kubeconfig=CONFIG authorization-kubeconfig=CONFIG "
     "bind-address=127.0.0.1 client-ca-file=PKI/ca.crt cluster-cidr=PODS cluster-name=kubernetes "
     "cluster-signing-cert-file=PKI/ca.crt cluster-signing-key-file=PKI/ca.key "
     "controllers=*,bootstrapsigner,tokencleaner kubeconfig=CONFIG leader-elect=true "
     "requestheader-client-ca-file=PKI/front-proxy-ca.crt root-ca-file=PKI/ca.crt "
     "service-account-private-key-file=PKI/sa.key service-cluster-ip-range=SERVICES "
     "use-service-account-credentials=true"},
    {ProcessKind::Scheduler, "100m", 10259, "liveness=/livez readiness=/readyz startup=/livez",
     "kubeconfig=CONFIG",
     "authentication-kubeconfig=CONFIG authorization-kubeconfig=CONFIG bind-address=127.0.0.1 "
     "kubeconfig=CONFIG leader-elect=true"}};

std::string filledIn(std::string_view pattern, const Machines& w, network::ProcessId id) {
    // A machine that joins lists the members before it, and itself.
    std::vector<std::string> peers, servers;
    for (const network::ProcessId member : w.processesOf(ProcessKind::Etcd)) {
        const Machine& host = w.hostOf(member);
        if (host.exists) servers.push_back(clientUrlOf(host));
        if (host.exists && member.value <= id.value)
            peers.push_back(host.spec.name + '=' + peerUrlOf(host));
    }
    const network::IpRange services = w.configuration().apiServer.serviceRange;
    const std::pair<const char*, std::string> values[] = {
        {"PKI", "/etc/kubernetes/pki"},
        {"HOST", w.hostOf(id).ip.text()},
        {"NAME", w.hostOf(id).spec.name},
        {"CONFIG", kubeconfigOf(w.process(id).kind)},
        {"PEERS",
         base::joined(peers, ",") + (peers.size() > 1 ? " initial-cluster-state=existing" : "")},
        {"ETCD",
         w.etcdRole() == Role::Etcd ? base::joined(servers, ",") : "https://127.0.0.1:2379"},
        {"CHECKS",
         images::etcd::isBefore36(w.configuration().version().release().etcd)
             ? "experimental-initial-corrupt-check=true "
               "experimental-watch-progress-notify-interval=5s"
             : "feature-gates=InitialCorruptCheck=true watch-progress-notify-interval=5s"},
        {"PODS", std::string(w.configuration().controllers.clusterCidr)},
        {"SERVICES", services.first.text() + '/' + std::to_string(services.bits)}};
    std::string filled(pattern);
    for (const auto& [word, value] : values) filled = base::replaced(filled, word, value);
    return filled;
}

void addKubeadmProbes(base::Json& container, const KubeadmComponent& row, const Machine& host) {
    for (const std::string_view each : base::wordsOf(row.probes)) {
        const auto [name, path] = base::cut(each, '=');
        base::Json& probe = container[std::string(name) + "Probe"];
        probe = {{"failureThreshold", 3}, {"periodSeconds", 1}, {"timeoutSeconds", 15}};
        if (name != "readiness")
            probe.update({{"failureThreshold", name == "startup" ? 24 : 8},
                          {"periodSeconds", 10},
                          {"initialDelaySeconds", 10}});
        probe["httpGet"] = {
            {"host", row.kind == ProcessKind::ApiServer ? host.ip.text() : "127.0.0.1"},
            {"path", path},
            {"port", row.healthPort},
            {"scheme", row.kind == ProcessKind::Etcd ? "HTTP" : "HTTPS"}};
    }
}

} // namespace

bool isStaticPod(const Machines& w, network::ProcessId id) {
    const MachineSpec& spec = w.hostOf(id).spec;
    return w.process(id).kind != ProcessKind::Kubelet && spec.role == Role::ControlPlane &&
           spec.isNode() && spec.like.empty() && w.configuration().apiServer.addOns;
}

node::MachineFacts factsOfMachine(const Machines& w, network::MachineId machine) {
    const MachineSpec& spec = w.machine(machine).spec;
    const network::ProcessId server = w.apiEndpointOf(machine);
    return {spec.name, server.valid() ? w.hostOf(server).ip.text() : "", spec.diskBytes};
}

std::string kubeconfigOf(ProcessKind kind) {
    return kind == ProcessKind::Scheduler           ? "/etc/kubernetes/scheduler.conf"
           : kind == ProcessKind::ControllerManager ? "/etc/kubernetes/controller-manager.conf"
                                                    : "";
}

base::Json kubeadmManifest(const Machines& w, network::ProcessId id) {
    const KubeadmComponent& row =
        *base::findBy(kubeadmComponents, &KubeadmComponent::kind, w.process(id).kind);
    const bool etcd = row.kind == ProcessKind::Etcd;
    const std::string name(text(row.kind));
    base::Json pod{{"apiVersion", "v1"}, {"kind", "Pod"}};
    pod["metadata"] = {{"name", name},
                       {"namespace", "kube-system"},
                       {"labels", {{"component", name}, {"tier", "control-plane"}}}};
    if (etcd)
        pod["metadata"]["annotations"]["kubeadm.kubernetes.io/etcd.advertise-client-urls"] =
            clientUrlOf(w.hostOf(id));
    base::Json& spec = pod["spec"];
    spec = {{"hostNetwork", true},
            {"priority", 2'000'001'000},
            {"priorityClassName", "system-node-critical"}};
    spec["securityContext"]["seccompProfile"]["type"] = "RuntimeDefault";

    const api::Release& release = w.configuration().version().release();
    base::Json& container = spec["containers"][0];
    container = {
        {"name", name},
        {"image", "registry.k8s.io/" + name + ':' +
                      (etcd ? std::string(release.etcd) + "-0" : std::string(release.kubernetes))},
        {"imagePullPolicy", "IfNotPresent"}};
    container["resources"]["requests"]["cpu"] = row.cpu;
    if (etcd) container["resources"]["requests"]["memory"] = "100Mi";
    container["command"].push_back(name);
    const std::string flags = filledIn(row.flags, w, id), volumes = filledIn(row.volumes, w, id);
    for (const std::string_view flag : base::wordsOf(flags))
        container["command"].push_back("--" + std::string(flag));
    addKubeadmProbes(container, row, w.hostOf(id));
    for (const std::string_view each : base::wordsOf(volumes)) {
        const auto [volume, path] = base::cut(each, '=');
        container["volumeMounts"].push_back({{"name", volume}, {"mountPath", path}});
        if (!etcd) container["volumeMounts"].back()["readOnly"] = true;
        spec["volumes"].push_back(
            {{"name", volume},
             {"hostPath",
              {{"path", path},
               {"type", volume == "kubeconfig" ? "FileOrCreate" : "DirectoryOrCreate"}}}});
    }
    if (etcd) spec["volumes"][0].swap(spec["volumes"][1]); // kubeadm sorts them by name.
    return pod;
}

} // namespace maqueta::cluster
