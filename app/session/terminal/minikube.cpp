#include "app/session/terminal/minikube.h"

#include "api/kinds/network/service.h"
#include "api/view/cluster_view.h"
#include "app/playback/player.h"
#include "base/strings.h"
#include "machines/containers/places.h"
#include "node/pod/words.h"
#include "traffic/known.h"
#include "views/style/trace_words.h"
#include "visits/request_facts.h"
#include "yaml/yaml.h"

#include <QCoreApplication>

#include <algorithm>

namespace maqueta::app {
namespace {

// The names are those that courses look for.
constexpr const char* ingressAddOn = R"(
{apiVersion: v1, kind: Namespace, metadata: {name: ingress-nginx}}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: nginx, annotations: {ingressclass.kubernetes.io/is-default-class: "true"}}
spec: {controller: k8s.io/ingress-nginx}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: ingress-nginx-controller, namespace: ingress-nginx}
spec:
  strategy: {type: Recreate}
  selector:
    matchLabels: &labels
      app.kubernetes.io/name: ingress-nginx
      app.kubernetes.io/component: controller
  template:
    metadata: {labels: *labels}
    spec:
      nodeSelector: {kubernetes.io/hostname: "NODE"}
      tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
      containers:
      - name: controller
        image: registry.k8s.io/ingress-nginx/controller:v1.12.2
        args: [/nginx-ingress-controller, --watch-ingress-without-class=true]
        ports: [{containerPort: 80, hostPort: 80}, {containerPort: 443, hostPort: 443}]
---
apiVersion: v1
kind: Service
metadata: {name: ingress-nginx-controller, namespace: ingress-nginx}
spec:
  type: NodePort
  selector: {app.kubernetes.io/name: ingress-nginx, app.kubernetes.io/component: controller}
  ports: [{name: http, port: 80}, {name: https, port: 443}]
)";

constexpr std::string_view builtInAddOns =
    "default-storageclass metrics-server storage-provisioner";

class Minikube {
    Q_DECLARE_TR_FUNCTIONS(Minikube)

public:
    Minikube(Player& player, const std::vector<std::string>& words) : player_(player) {
        constexpr std::string_view takeValues =
            "-n --namespace --node --nodes -p --profile -o --output --driver --cpus --memory "
            "--addons --kubernetes-version -t --tag -f --file";
        for (auto word = words.begin(); word != words.end(); ++word) {
            const auto [flag, value] = base::cut(*word, '=');
            if (!word->starts_with('-'))
                operands_.push_back(*word);
            else
                flags_[std::string(flag)] =
                    base::isListed(*word, takeValues) && word + 1 != words.end() ? *++word : value;
        }
        operands_.resize(std::max<std::size_t>(operands_.size(), 3));
        profile_ = flag("-p --profile").value_or("minikube");
        out_.status = 0;
    }

    cluster::CommandOutput run() {
        const std::map<std::string, void (Minikube::*)()> commands{
            {"start", &Minikube::start},     {"status", &Minikube::status},
            {"version", &Minikube::version}, {"ip", &Minikube::ip},
            {"service", &Minikube::service}, {"tunnel", &Minikube::tunnel},
            {"addons", &Minikube::addons},   {"node", &Minikube::node},
            {"image", &Minikube::image},     {"cache", &Minikube::image}};
        const auto command = commands.find(operands_[0]);
        if (command == commands.end() || flag("-h --help"))
            fail(wayOn());
        else if (!cluster::minikubeNodeOf(world()).valid())
            fail(Minikube::tr("This cluster has no node."));
        else
            (this->*command->second)();

        if (out_.status == 0 && !flags_.empty())
            remark(Minikube::tr("These options have no effect here: %1")
                       .arg(base::joined(flags_, " ", [](const auto& each) {
                                return each.first;
                            }).c_str()));
        return out_;
    }

private:
    const cluster::World& world() const { return player_.history().world(); }
    const cluster::Machine& first() const {
        return world().machine(cluster::minikubeNodeOf(world()));
    }
    void print(const std::string& line) { out_.out += line + '\n'; }
    void remark(const QString& text) { out_.err += "[model] " + text.toStdString() + '\n'; }

    void fail(const QString& why) {
        remark(why);
        out_.status = 1;
    }

    // Takes it out of those that have had no effect.
    std::optional<std::string> flag(std::string_view names) {
        for (const std::string_view name : base::wordsOf(names))
            if (auto given = flags_.extract(std::string(name))) return given.mapped();
        return {};
    }

    bool act(cluster::Intervention what) {
        const base::Status done = player_.actions().actForClient(std::move(what));
        if (done)
            player_.editor().edits().joinToTypedLine(player_.history().journal());
        else
            fail(views::errorText(done.error()));
        return bool(done);
    }

    std::vector<network::MachineId> nodes() const {
        std::vector<network::MachineId> all;
        for (const network::MachineId id : world().existingMachines())
            if (world().machine(id).spec.isNode()) all.push_back(id);
        return all;
    }

    QString wayOn() const {
        const std::pair<std::string_view, QString> ways[] = {
            {"stop pause unpause", tr("Use the node's power switch in the diagram.")},
            {"delete profile", tr("For a new cluster, choose File > New.")},
            {"dashboard", tr("The views above show the cluster.")},
            {"docker-env", tr("There is no docker here. Try: %1").arg("minikube image load NAME")},
            {"mount cp", tr("Try: %1").arg("minikube ssh 'cat > FILE' < FILE")},
            {"logs", tr("Try: %1").arg("minikube ssh journalctl -u kubelet")}};

        QString text = tr("This minikube is simulated, and has only: %1.")
                           .arg("start, status, version, ip, ssh, kubectl, service, tunnel, "
                                "addons, image load, image build, image ls, node add, node list");
        for (const auto& [commands, way] : ways)
            if (base::isListed(operands_[0], commands)) text += '\n' + way;
        return text;
    }

    void start() {
        constexpr std::size_t mostNodes = 20;
        const auto wanted = base::wholeNumber<std::size_t>(flag("-n --nodes").value_or("1"));
        if (!wanted || *wanted > mostNodes)
            return fail(tr("--nodes takes a number up to %1.").arg(mostNodes));

        remark(tr("minikube is simulated. It keeps the cluster that is open."));
        if (first().spec.name != "minikube")
            remark(tr("File > New has a cluster with the one node minikube."));
        remark(tr("A LoadBalancer gets its EXTERNAL-IP here without minikube tunnel."));
        if (!first().on) act(cluster::PowerOn{first().spec.name});
        for (std::size_t count = nodes().size(); count < *wanted && out_.status == 0; ++count)
            addNode();

        const std::string addOns = flag("--addons").value_or("");
        for (const std::string_view name : base::wordsOf(addOns, ",")) enable(std::string(name));
        if (out_.status == 0)
            print("Done! kubectl is ready for Kubernetes " +
                  world().configuration().version().text());
    }

    void status() {
        remark(tr("minikube is simulated."));
        for (const network::MachineId id : nodes()) {
            const cluster::Machine& machine = world().machine(id);
            const bool controls = machine.spec.role == cluster::Role::ControlPlane;
            const auto tell = [&](const std::string& part, bool runs) {
                print(part + (runs ? ": Running" : ": Stopped"));
                if (!runs) out_.status = 1;
            };
            const auto runs = [&](cluster::ProcessKind kind) {
                const network::ProcessId process = world().findProcess(id, kind);
                return process.valid() && world().process(process).running;
            };

            print(machine.spec.name + (controls ? "\ntype: Control Plane" : "\ntype: Worker"));
            tell("host", machine.on);
            tell("kubelet", runs(cluster::ProcessKind::Kubelet));
            if (controls) tell("apiserver", runs(cluster::ProcessKind::ApiServer));
            print(controls ? "kubeconfig: Configured\n" : "");
        }
    }

    void version() { print("minikube version: simulated by Maqueta " MAQUETA_VERSION); }

    void ip() {
        const std::string name = flag("-n --node").value_or(first().spec.name);
        const network::MachineId id = world().findMachine(name);
        id.valid() ? print(world().machine(id).ip.text())
                   : fail(tr("There is no node %1.").arg(name.c_str()));
    }

    std::vector<std::string> urlsOf(const api::Object& service) const {
        std::vector<std::string> urls;
        for (const api::ServicePort& port : api::readService(service).ports)
            if (port.nodePort != 0)
                urls.push_back("http://" + first().ip.text() + ':' + std::to_string(port.nodePort));
        return urls;
    }

    // Empty if the Service leads to a pod.
    std::string_view whyWithoutPod(const api::Object& service) const {
        const store::Table objects = world().storeRoot().table;
        const auto known = traffic::known(objects, nullptr);
        const traffic::Service* rule = known->rules.find(service.meta.ns, service.meta.name);
        if (!rule || std::ranges::any_of(rule->endpoints, &traffic::Endpoint::ready)) return {};
        return cluster::causeOfNoEndpoint(*rule, objects);
    }

    void service() {
        const api::ClusterView view = world().storeRoot();
        const std::optional<std::string> ns = flag("-n --namespace");
        const bool onlyUrls = flag("--url").has_value();
        if (operands_[1] == "list" || flag("--all")) {
            for (const api::Object* each : view.all(api::Kind::Service))
                if (!ns || each->meta.ns == *ns)
                    print(each->meta.ns.str() + '/' + each->meta.name.str() + "  " +
                          (urlsOf(*each).empty() ? "No node port"
                                                 : base::joined(urlsOf(*each), " ")));
            return;
        }

        const QString name = QString::fromStdString(operands_[1]);
        const api::Object* found =
            view.get(api::Kind::Service, ns.value_or("default"), operands_[1]);
        if (!found)
            return fail(
                tr("This namespace has no Service “%1”. Try: minikube service list").arg(name));
        if (urlsOf(*found).empty())
            return fail(tr("%1 has no node port. Try: kubectl port-forward service/%1 8080:PORT")
                            .arg(name));

        const std::string_view cause = whyWithoutPod(*found);
        if (cause == "no-pod" || cause == "no-selector")
            return fail("SVC_UNREACHABLE: " +
                        tr("%1 selects no pod. Compare its selector with the labels of the pods.")
                            .arg(name));

        print(base::joined(urlsOf(*found), "\n"));
        if (!cause.empty())
            remark(tr("No pod of %1 is Ready yet, so requests will fail.").arg(name));
        if (!onlyUrls)
            remark(tr("This address is simulated: use curl here. To use your browser, right-click "
                      "the Service."));
    }

    void image() {
        const std::string& verb = operands_[1];
        if (base::isListed(verb, "ls list")) {
            std::set<std::string> names;
            for (const base::Text& name : world().kubeletOptions().images.onNodes())
                names.insert(name.str());
            for (const auto& stored : world().runtime(cluster::minikubeNodeOf(world())).images())
                names.insert(maqueta::node::fullImageName(stored.name));
            for (const std::string& name : names) print(name);
            return;
        }

        const std::string name = verb == "build" ? flag("-t --tag").value_or("") : operands_[2];
        if (!base::isListed(verb, "load add pull build") || name.empty()) return fail(wayOn());
        if (!act(cluster::PublishImage{.image = name, .onlyOnNodes = true})) return;

        remark(tr("The nodes have %1 now. Nothing is built or copied: the model assumes that "
                  "it works.")
                   .arg(name.c_str()));
        if (maqueta::node::fullImageName(name).ends_with(":latest"))
            remark(tr("A pod pulls the tag latest anyway, unless its imagePullPolicy is "
                      "IfNotPresent or Never."));
    }

    void tunnel() {
        remark(tr("The tunnel is simulated. A LoadBalancer has its EXTERNAL-IP even without it, "
                  "and an Ingress answers at minikube ip. Ctrl+C ends it."));
        out_.status.reset();
    }

    bool hasIngress() const {
        return api::ClusterView(world().storeRoot())
                   .get(api::Kind::Deployment, "ingress-nginx", "ingress-nginx-controller") !=
               nullptr;
    }

    void enable(const std::string& name) {
        if (name == "ingress") {
            cluster::ApplyObjects addOn{{}, "ingress-nginx"};
            const auto documents =
                manifest::parseYaml(base::replaced(ingressAddOn, "NODE", first().spec.name), {});
            for (const auto& document : documents.value()) addOn.objects.push_back(document.json);
            if (!act(std::move(addOn))) return;
            remark(
                tr("An Ingress answers at minikube ip, though its ADDRESS is another one here."));
        } else if (base::isListed(name, builtInAddOns)) {
            remark(tr("This add-on is part of the model: it is always on, and has no pod."));
        } else {
            return fail(tr("This add-on is not simulated. Try: minikube addons list"));
        }
        print("The '" + name + "' addon is enabled (simulated)");
    }

    void addons() {
        const std::string &verb = operands_[1], &name = operands_[2];
        if (verb == "enable") return enable(name);
        if (verb == "disable" && name == "ingress") {
            out_.run = {"kubectl", "delete", "--ignore-not-found", "namespace/ingress-nginx",
                        "ingressclass/nginx"};
            return;
        }

        remark(tr("Only these add-ons are simulated, and only ingress can be disabled."));
        for (const std::string_view each : base::wordsOf(builtInAddOns))
            print(std::string(each) + ": enabled");
        print(hasIngress() ? "ingress: enabled" : "ingress: disabled");
    }

    void addNode() {
        cluster::MachineSpec spec;
        for (int number = 2; spec.name.empty() || world().findMachine(spec.name).valid(); ++number)
            spec.name =
                base::lowerCase(profile_) + (number < 10 ? "-m0" : "-m") + std::to_string(number);
        if (!act(cluster::AddMachine{spec})) return;

        // The next line of a course labels or taints the node, so it must have registered.
        print("Adding the simulated worker " + spec.name);
        if (out_.run.empty())
            out_.run = {"sh", "-c",
                        "for i in $(seq 15); do sleep 2; kubectl get node \"$@\" >/dev/null 2>&1 "
                        "&& break; done",
                        "minikube"};
        out_.run.push_back(spec.name);
    }

    void node() {
        if (operands_[1] == "add") return addNode();
        if (operands_[1] != "list")
            return fail(tr("To stop or remove a node, right-click it in the diagram."));
        for (const network::MachineId id : nodes())
            print(world().machine(id).spec.name + '\t' + world().machine(id).ip.text());
    }

    Player& player_;
    std::string profile_;               // It only names new nodes.
    std::vector<std::string> operands_; // At least three, which may be empty.
    std::map<std::string, std::string> flags_;
    cluster::CommandOutput out_;
};

} // namespace

cluster::CommandOutput answerOfMinikube(Player& player, const std::vector<std::string>& words) {
    return Minikube(player, words).run();
}

base::Json storageClassOfMinikube() {
    return {{"apiVersion", "storage.k8s.io/v1"},
            {"kind", "StorageClass"},
            {"metadata", {{"name", "standard"}}},
            {"provisioner", "k8s.io/minikube-hostpath"},
            {"volumeBindingMode", "Immediate"}};
}

} // namespace maqueta::app
