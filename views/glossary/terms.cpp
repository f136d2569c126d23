#include "views/glossary/terms.h"

#include "base/sentence.h"

namespace maqueta::views {
namespace {

// The formatter would give each sentence a narrow column, and the file twice its length.
// clang-format off
constexpr TermSource termSources[] = {
    {"Affinity", MAQUETA_TEXT("Glossary", "where a pod wants to be"),
     MAQUETA_TEXT("Glossary",
      "Rules that draw a pod to certain nodes, or next to certain pods. Anti-affinity keeps "
      "pods apart. A rule is either required or only preferred.")},
    {"Annotation", MAQUETA_TEXT("Glossary", "a note on an object"),
     MAQUETA_TEXT("Glossary",
      "A key and a value that people or tools write on an object. Unlike a label, it cannot be "
      "selected.")},
    {"BackoffLimitExceeded", MAQUETA_TEXT("Glossary", "a Job has given up"),
     MAQUETA_TEXT("Glossary",
      "The pods of a Job have failed more often than its backoffLimit allows, so it starts no "
      "more of them.")},
    {"Clients", MAQUETA_TEXT("Glossary", "visitors"),
     MAQUETA_TEXT("Glossary",
      "People outside the cluster who send requests to a Service or an Ingress. A visitor who "
      "has no answer after 5 s gives up.")},
    {"Cluster", MAQUETA_TEXT("Glossary", "machines that work as one"),
     MAQUETA_TEXT("Glossary",
      "A group of machines that Kubernetes runs as one. The control plane decides, and the "
      "workers run your pods.")},
    {"Cluster autoscaler", MAQUETA_TEXT("Glossary", "more nodes when needed"),
     MAQUETA_TEXT("Glossary",
      "Adds a worker when pods fit nowhere, and removes one that has not been needed for a "
      "while.")},
    {"Cluster network", MAQUETA_TEXT("Glossary", "virtual network"),
     MAQUETA_TEXT("Glossary",
      "Every message between two machines crosses this network. Machines have addresses of "
      "their own; pods have others, in a network that lies over it.")},
    {"ClusterIP", MAQUETA_TEXT("Glossary", "a Service for inside only"),
     MAQUETA_TEXT("Glossary",
      "The usual type of Service. Its address works only inside the cluster.")},
    {"CNI", MAQUETA_TEXT("Glossary", "the network plugin"),
     MAQUETA_TEXT("Glossary",
      "The plugin that gives each pod an address and joins the pods of all nodes. In this model "
      "it is built in.")},
    {"ConfigMap", MAQUETA_TEXT("Glossary", "settings for pods"),
     MAQUETA_TEXT("Glossary",
      "Settings that are kept outside the image. A pod reads them as environment variables or "
      "as files.")},
    {"Container", MAQUETA_TEXT("Glossary", "one running program"),
     MAQUETA_TEXT("Glossary",
      "A program that runs apart from all others, with the files of its image. This model runs "
      "the commands of well-known images in a small shell of its own, and assumes that others "
      "work. Nothing runs on your computer.")},
    {"Container runtime", MAQUETA_TEXT("Glossary", "starts the containers"),
     MAQUETA_TEXT("Glossary",
      "The program on each node, such as containerd, that starts and stops containers when the "
      "kubelet says so. This model draws it as part of the kubelet.")},
    {"ContainerCreating", MAQUETA_TEXT("Glossary", "being set up"),
     MAQUETA_TEXT("Glossary",
      "The pod has a node. Its kubelet is setting up the network, mounting the volumes or "
      "downloading the image.")},
    {"Control plane", MAQUETA_TEXT("Glossary", "the machines that decide"),
     MAQUETA_TEXT("Glossary",
      "A machine that runs an API server, a Scheduler and a Controller Manager, and usually a "
      "member of etcd. It decides; your pods run on workers.")},
    {"Controller", MAQUETA_TEXT("Glossary", "a loop that fixes differences"),
     MAQUETA_TEXT("Glossary",
      "A loop that watches one kind of object and acts whenever reality differs from the spec. "
      "This is called reconciling.")},
    {"Cordon", MAQUETA_TEXT("Glossary", "close a node to new pods"),
     MAQUETA_TEXT("Glossary",
      "kubectl cordon marks a node so that it gets no new pods. Those on it keep running; "
      "uncordon opens it again.")},
    {"CrashLoopBackOff", MAQUETA_TEXT("Glossary", "keeps crashing"),
     MAQUETA_TEXT("Glossary",
      "A container ends again and again, so the kubelet waits longer before each restart, up to "
      "5 minutes. Its logs usually say why.")},
    {"CreateContainerConfigError", MAQUETA_TEXT("Glossary", "a setting is missing"),
     MAQUETA_TEXT("Glossary",
      "The container cannot start, usually because a ConfigMap, a Secret or one of their keys "
      "does not exist.")},
    {"CronJob", MAQUETA_TEXT("Glossary", "a Job on a timetable"),
     MAQUETA_TEXT("Glossary",
      "Starts a new Job at the times of its schedule.")},
    {"CustomResourceDefinition", MAQUETA_TEXT("Glossary", "a new kind of object (CRD)"),
     MAQUETA_TEXT("Glossary",
      "Teaches the API server a new kind of object. Such objects do nothing until a controller "
      "for them, an operator, runs.")},
    {"DaemonSet", MAQUETA_TEXT("Glossary", "one pod on every node"),
     MAQUETA_TEXT("Glossary",
      "Keeps one pod on every node, such as a collector of logs. A new node gets its pod at "
      "once.")},
    {"Deployment", MAQUETA_TEXT("Glossary", "keeps equal pods running"),
     MAQUETA_TEXT("Glossary",
      "Keeps a number of equal pods running, and replaces them step by step when their template "
      "changes. The Controller Manager does it, through a ReplicaSet.")},
    {"DNS", MAQUETA_TEXT("Glossary", "names to addresses (CoreDNS)"),
     MAQUETA_TEXT("Glossary",
      "Turns the name of a Service, such as db or db.shop.svc.cluster.local, into its address. "
      "It runs in the cluster as the pods of CoreDNS.")},
    {"Drain", MAQUETA_TEXT("Glossary", "empty a node"),
     MAQUETA_TEXT("Glossary",
      "kubectl drain cordons a node and evicts its pods, so that it can be switched off. Their "
      "workloads create new pods elsewhere.")},
    {"Endpoints", MAQUETA_TEXT("Glossary", "the pods behind a Service"),
     MAQUETA_TEXT("Glossary",
      "The addresses of the pods that a Service selects, kept in EndpointSlices. Only those "
      "that are Ready get requests.")},
    {"etcd", MAQUETA_TEXT("Glossary", "the cluster's memory"),
     MAQUETA_TEXT("Glossary",
      "The cluster's memory: each member has a copy of every object, and a write counts once a "
      "majority has it on disk. It talks to the API servers and to its other members.")},
    {"Event", MAQUETA_TEXT("Glossary", "a note of what happened"),
     MAQUETA_TEXT("Glossary",
      "A short record of something that happened to an object, such as a failed download. "
      "kubectl describe lists them, and they are the first place to look for a cause.")},
    {"Eviction", MAQUETA_TEXT("Glossary", "a pod has to leave"),
     MAQUETA_TEXT("Glossary",
      "A pod is ended because its node is drained, is short of memory or has been silent too "
      "long. It does not move: its workload creates another.")},
    {"Exit code", MAQUETA_TEXT("Glossary", "how a program ended"),
     MAQUETA_TEXT("Glossary",
      "A program ends with a number. 0 means success, 127 that a command was not found, and 137 "
      "that it was killed.")},
    {"External etcd", MAQUETA_TEXT("Glossary", "etcd machine"),
     MAQUETA_TEXT("Glossary",
      "A machine that holds a copy of etcd and nothing else. The API servers ask it over the "
      "network.")},
    {"ExternalName", MAQUETA_TEXT("Glossary", "a Service that is only a name"),
     MAQUETA_TEXT("Glossary",
      "A type of Service without pods. DNS answers with another name, usually one outside the "
      "cluster.")},
    {"Failed", MAQUETA_TEXT("Glossary", "finished with an error"),
     MAQUETA_TEXT("Glossary",
      "The pod has ended for good, and at least one container ended with an error or was "
      "killed.")},
    {"FailedCreate", MAQUETA_TEXT("Glossary", "a pod was refused"),
     MAQUETA_TEXT("Glossary",
      "A controller asked for a pod, and the API server refused it, often because of a quota. "
      "The pod does not exist, so look at the events of its owner.")},
    {"Gateway", MAQUETA_TEXT("Glossary", "the newer way in from outside"),
     MAQUETA_TEXT("Glossary",
      "It opens ports for visitors, and leaves the rules to its HTTPRoutes. It belongs to the "
      "Gateway API, which takes the place of Ingress.")},
    {"Headless Service", MAQUETA_TEXT("Glossary", "a Service without an address"),
     MAQUETA_TEXT("Glossary",
      "A Service with clusterIP: None. DNS answers with the addresses of the pods themselves, "
      "which StatefulSets use.")},
    {"Helm", MAQUETA_TEXT("Glossary", "a package manager"),
     MAQUETA_TEXT("Glossary",
      "A tool that fills in a package of manifests, called a chart, with your values and "
      "installs it.")},
    {"HorizontalPodAutoscaler", MAQUETA_TEXT("Glossary", "more pods under load (HPA)"),
     MAQUETA_TEXT("Glossary",
      "Measures what the pods of a workload use, and changes their number to match. A target in "
      "percent needs pods with requests.")},
    {"HTTPRoute", MAQUETA_TEXT("Glossary", "the rules behind a Gateway"),
     MAQUETA_TEXT("Glossary",
      "It says by host, path and header which Services get a request. Weights share the requests "
      "among them, as a canary needs it.")},
    {"Image", MAQUETA_TEXT("Glossary", "a packed program"),
     MAQUETA_TEXT("Glossary",
      "A program packed with all the files that it needs. In web:v2, the part after the colon "
      "is the tag, which names the version.")},
    {"ImagePullBackOff", MAQUETA_TEXT("Glossary", "the image cannot be fetched"),
     MAQUETA_TEXT("Glossary",
      "The download of the image failed (ErrImagePull), and the kubelet waits before it tries "
      "again. Check the image's name and tag.")},
    {"Ingress", MAQUETA_TEXT("Glossary", "the way in from outside"),
     MAQUETA_TEXT("Glossary",
      "The way in for web pages. Its rules say by host and path which Service gets a request.")},
    {"Init container", MAQUETA_TEXT("Glossary", "prepares the pod"),
     MAQUETA_TEXT("Glossary",
      "A container that runs to its end before the pod's main containers start. While it fails, "
      "they do not start.")},
    {"InvalidImageName", MAQUETA_TEXT("Glossary", "a malformed image name"),
     MAQUETA_TEXT("Glossary",
      "The name of the image breaks the rules, for example with a capital letter or a space. "
      "The kubelet does not try to download it.")},
    {"Job", MAQUETA_TEXT("Glossary", "work that ends"),
     MAQUETA_TEXT("Glossary",
      "Runs pods until enough of them have succeeded. A pod that fails is replaced, but not for "
      "ever.")},
    {"kube-apiserver", MAQUETA_TEXT("Glossary", "API server"),
     MAQUETA_TEXT("Glossary",
      "The only door to the cluster: everybody reads and writes through it, and it alone talks "
      "to etcd. kubectl, the kubelets, the Scheduler and the Controller Manager ask it.")},
    {"kube-controller-manager", MAQUETA_TEXT("Glossary", "Controller Manager"),
     MAQUETA_TEXT("Glossary",
      "Compares what is wanted with what is there and makes up the difference: it creates and "
      "deletes pods, and notices silent nodes. It talks to the API server only.")},
    {"kube-proxy", MAQUETA_TEXT("Glossary", "makes Services work"),
     MAQUETA_TEXT("Glossary",
      "Runs on every node and writes the rules that turn a Service's address into the address "
      "of one of its pods.")},
    {"kube-scheduler", MAQUETA_TEXT("Glossary", "Scheduler"),
     MAQUETA_TEXT("Glossary",
      "Chooses a node for each new pod, by what the pod asks for and what is still free. It "
      "reads from the API server and writes its choice there; it never talks to a worker.")},
    {"kubeconfig", MAQUETA_TEXT("Glossary", "how to reach a cluster"),
     MAQUETA_TEXT("Glossary",
      "A file that tells kubectl and other clients where the API server is, and who they are.")},
    {"kubectl", MAQUETA_TEXT("Glossary", "the command line"),
     MAQUETA_TEXT("Glossary",
      "You, at a terminal. What you ask for goes through the load balancer to an API server.")},
    {"kubelet", MAQUETA_TEXT("Glossary", "the agent on each node"),
     MAQUETA_TEXT("Glossary",
      "Runs the pods of its node and reports how they are. It hears from the API server which "
      "pods are for its node, and renews its Lease there every 10 s.")},
    {"Label", MAQUETA_TEXT("Glossary", "a tag on an object"),
     MAQUETA_TEXT("Glossary",
      "A key and a value on an object, such as app=web. Services and Deployments find their "
      "pods by labels, not by names.")},
    {"Leader", MAQUETA_TEXT("Glossary", "the member that leads etcd"),
     MAQUETA_TEXT("Glossary",
      "The member that takes all writes and passes them on to the others. They elect it by a "
      "majority; the crown marks it.")},
    {"Lease", MAQUETA_TEXT("Glossary", "a sign of life, the right to act"),
     MAQUETA_TEXT("Glossary",
      "A small record that its holder renews to show that it still works. Each kubelet has one; "
      "the Scheduler and the Controller Manager use one each to agree who acts. The key marks "
      "who holds it.")},
    {"Limit", MAQUETA_TEXT("Glossary", "the most it may use"),
     MAQUETA_TEXT("Glossary",
      "The most CPU and memory that a container may use. At its CPU limit it is slowed down; "
      "above its memory limit it is killed (OOMKilled).")},
    {"LimitRange", MAQUETA_TEXT("Glossary", "sizes for each container"),
     MAQUETA_TEXT("Glossary",
      "Gives the containers of a namespace default requests and limits, and refuses those that "
      "are too large or too small.")},
    {"Liveness probe", MAQUETA_TEXT("Glossary", "is it still alive?"),
     MAQUETA_TEXT("Glossary",
      "A check that the kubelet repeats. When it fails several times in a row, the kubelet "
      "restarts the container.")},
    {"Load balancer", MAQUETA_TEXT("Glossary", "one address for the API servers"),
     MAQUETA_TEXT("Glossary",
      "Gives the API servers one address and sends each connection to one that is ready. "
      "kubectl and the kubelets of workers go through it.")},
    {"LoadBalancer", MAQUETA_TEXT("Glossary", "a Service with a public address"),
     MAQUETA_TEXT("Glossary",
      "A type of Service that also gets an outside address of its own, usually from a cloud "
      "provider.")},
    {"Logs", MAQUETA_TEXT("Glossary", "what a container prints"),
     MAQUETA_TEXT("Glossary",
      "The lines that a container's program prints. Read them with kubectl logs, or in the Logs "
      "tab of a pod.")},
    {"Manifest", MAQUETA_TEXT("Glossary", "an object written in YAML"),
     MAQUETA_TEXT("Glossary",
      "A text file, usually YAML, that describes the objects you want. kubectl apply sends it "
      "to the API server.")},
    {"Millicore", MAQUETA_TEXT("Glossary", "a thousandth of a CPU (m)"),
     MAQUETA_TEXT("Glossary",
      "CPU is counted in thousandths: 500m is half a CPU. Memory is counted in Mi and Gi, and "
      "1Gi is 1024Mi.")},
    {"Namespace", MAQUETA_TEXT("Glossary", "a folder for objects"),
     MAQUETA_TEXT("Glossary",
      "A named group of objects, often for one team or application. Names must be unique only "
      "inside it. By itself it does not block any traffic.")},
    {"NetworkPolicy", MAQUETA_TEXT("Glossary", "a firewall for pods"),
     MAQUETA_TEXT("Glossary",
      "Says who may talk to the pods that it selects (ingress), or whom they may talk to "
      "(egress). In that direction, whatever no policy allows is blocked.")},
    {"Node", MAQUETA_TEXT("Glossary", "a machine of the cluster"),
     MAQUETA_TEXT("Glossary",
      "What the API knows of a machine: its size, its taints, and whether it is Ready. Its "
      "kubelet keeps it up to date.")},
    {"NodePort", MAQUETA_TEXT("Glossary", "a Service on every node's port"),
     MAQUETA_TEXT("Glossary",
      "A type of Service that also opens one port on every node, so that it can be reached from "
      "outside.")},
    {"nodeSelector", MAQUETA_TEXT("Glossary", "only nodes with this label"),
     MAQUETA_TEXT("Glossary",
      "Labels that a node must have to get the pod. If no node has them, the pod stays Pending.")},
    {"NotReady", MAQUETA_TEXT("Glossary", "a node with a problem"),
     MAQUETA_TEXT("Glossary",
      "The node's kubelet reports a problem, or has been silent for 50 s. Its pods are replaced "
      "300 s later, unless it comes back.")},
    {"OOMKilled", MAQUETA_TEXT("Glossary", "out of memory"),
     MAQUETA_TEXT("Glossary",
      "The container was killed because it used more memory than its limit, or than its node "
      "had left.")},
    {"p99", MAQUETA_TEXT("Glossary", "how long slow answers take"),
     MAQUETA_TEXT("Glossary",
      "Of 100 requests, 99 are answered within this time. It shows the slow answers that an "
      "average hides.")},
    {"Pending", MAQUETA_TEXT("Glossary", "not started yet"),
     MAQUETA_TEXT("Glossary",
      "The pod exists, but its containers have not all started. Usually it waits for a node, "
      "and Why? says what keeps it from each one.")},
    {"PersistentVolume", MAQUETA_TEXT("Glossary", "a disk (PV)"),
     MAQUETA_TEXT("Glossary",
      "A disk that the cluster knows. Its data stays when the pod that used it is gone.")},
    {"PersistentVolumeClaim", MAQUETA_TEXT("Glossary", "a claim for a disk (PVC)"),
     MAQUETA_TEXT("Glossary",
      "A request for a disk of some size. Kubernetes binds it to a PersistentVolume, and pods "
      "mount the claim.")},
    {"Pod", MAQUETA_TEXT("Glossary", "containers that run together"),
     MAQUETA_TEXT("Glossary",
      "One or more containers that share an address and run on one node. It never moves: when "
      "it is lost, only an owner such as a Deployment makes another one.")},
    {"PodDisruptionBudget", MAQUETA_TEXT("Glossary", "how many must stay (PDB)"),
     MAQUETA_TEXT("Glossary",
      "Says how many pods of a workload must stay available during a drain. It cannot protect "
      "them from a failure.")},
    {"Port and targetPort", MAQUETA_TEXT("Glossary", "where requests arrive"),
     MAQUETA_TEXT("Glossary",
      "Callers use the Service's port. The Service passes each request on to the targetPort, "
      "where the container listens.")},
    {"PriorityClass", MAQUETA_TEXT("Glossary", "priority and preemption"),
     MAQUETA_TEXT("Glossary",
      "Gives pods a priority. When an important pod fits nowhere, the Scheduler may remove less "
      "important ones to make room (preemption).")},
    {"ProgressDeadlineExceeded", MAQUETA_TEXT("Glossary", "a rollout is stuck"),
     MAQUETA_TEXT("Glossary",
      "A Deployment has made no progress for progressDeadlineSeconds, which is 600 unless you "
      "set it. Kubernetes reports this and keeps trying, but does not roll back.")},
    {"QoS class", MAQUETA_TEXT("Glossary", "who is evicted first"),
     MAQUETA_TEXT("Glossary",
      "Kubernetes calls a pod Guaranteed, Burstable or BestEffort, by its requests and limits. "
      "When a node runs out of memory, pods that use more than they requested go first.")},
    {"Quorum", MAQUETA_TEXT("Glossary", "majority"),
     MAQUETA_TEXT("Glossary",
      "More than half of the members of etcd. Without it nothing can be changed, because two "
      "halves could decide differently.")},
    {"RBAC", MAQUETA_TEXT("Glossary", "who may do what"),
     MAQUETA_TEXT("Glossary",
      "Role-based access control: the API server allows a request only if a role of the sender "
      "permits it. Try it with kubectl auth can-i.")},
    {"Readiness probe", MAQUETA_TEXT("Glossary", "may it get requests?"),
     MAQUETA_TEXT("Glossary",
      "A check that the kubelet repeats. While it fails, the pod is not Ready and Services send "
      "it nothing; it is not restarted.")},
    {"Ready", MAQUETA_TEXT("Glossary", "able to work"),
     MAQUETA_TEXT("Glossary",
      "A pod is Ready when all its containers run and pass their readiness probes. A node is "
      "Ready while its kubelet reports that all is well.")},
    {"Registry", MAQUETA_TEXT("Glossary", "where images are kept"),
     MAQUETA_TEXT("Glossary",
      "A server that keeps images. A node downloads (pulls) an image from there before it can "
      "start the container.")},
    {"Replica", MAQUETA_TEXT("Glossary", "one of several equal pods"),
     MAQUETA_TEXT("Glossary",
      "One of the equal pods of a workload. To scale a workload is to change its number of "
      "replicas.")},
    {"ReplicaSet", MAQUETA_TEXT("Glossary", "the pods of one version"),
     MAQUETA_TEXT("Glossary",
      "Keeps a number of pods of one version running. A Deployment makes one for each version.")},
    {"Request", MAQUETA_TEXT("Glossary", "reserved CPU and memory"),
     MAQUETA_TEXT("Glossary",
      "CPU and memory that a pod is promised. The Scheduler counts these promises, not what is "
      "used.")},
    {"ResourceQuota", MAQUETA_TEXT("Glossary", "a namespace's allowance"),
     MAQUETA_TEXT("Glossary",
      "Sets how many pods, and how much CPU and memory, a whole namespace may have. The API "
      "server refuses a pod that would exceed it.")},
    {"Revision", MAQUETA_TEXT("Glossary", "a numbered version"),
     MAQUETA_TEXT("Glossary",
      "Each new pod template of a Deployment gets the next number, drawn as v1, v2 and so on. "
      "etcd uses the same word for the number of its latest change.")},
    {"Role", MAQUETA_TEXT("Glossary", "a list of permissions"),
     MAQUETA_TEXT("Glossary",
      "Lists what may be done, such as reading pods, in one namespace. A ClusterRole does the "
      "same for the whole cluster.")},
    {"RoleBinding", MAQUETA_TEXT("Glossary", "gives somebody a role"),
     MAQUETA_TEXT("Glossary",
      "Gives a role to users, groups or ServiceAccounts. Without a binding, a role has no "
      "effect.")},
    {"Rollback", MAQUETA_TEXT("Glossary", "going back a version"),
     MAQUETA_TEXT("Glossary",
      "kubectl rollout undo brings back the pods of an earlier revision. Kubernetes never does "
      "this by itself.")},
    {"Rolling update", MAQUETA_TEXT("Glossary", "rollout, pod by pod"),
     MAQUETA_TEXT("Glossary",
      "A Deployment replaces its pods a few at a time, so that some always answer. maxSurge "
      "says how many may be extra, and maxUnavailable how many may be missing.")},
    {"Running", MAQUETA_TEXT("Glossary", "started"),
     MAQUETA_TEXT("Glossary",
      "The pod has a node and at least one container has started. That does not mean that it is "
      "Ready.")},
    {"Scheduling queue", MAQUETA_TEXT("Glossary", "waiting for a node"),
     MAQUETA_TEXT("Glossary",
      "Pods wait here until the Scheduler has chosen a node for them and its kubelet has heard "
      "of it.")},
    {"Secret", MAQUETA_TEXT("Glossary", "passwords and keys"),
     MAQUETA_TEXT("Glossary",
      "Like a ConfigMap, but for passwords and keys. Its values are only encoded (base64), not "
      "encrypted, so limit who may read it.")},
    {"Selector", MAQUETA_TEXT("Glossary", "picks objects by label"),
     MAQUETA_TEXT("Glossary",
      "A list of labels that an object must have to be picked. A Service whose selector matches "
      "no pod has nowhere to send requests.")},
    {"Service", MAQUETA_TEXT("Glossary", "one address for many pods"),
     MAQUETA_TEXT("Glossary",
      "One address for several pods. Each node sends what is meant for it to one of the pods "
      "that are ready.")},
    {"ServiceAccount", MAQUETA_TEXT("Glossary", "a pod's identity"),
     MAQUETA_TEXT("Glossary",
      "The name under which a pod talks to the API server. Every namespace has one that is "
      "called default.")},
    {"Shell", MAQUETA_TEXT("Glossary", "a command line in a container"),
     MAQUETA_TEXT("Glossary",
      "A program that runs the commands that you type, such as sh or bash. Open one from a pod's "
      "menu, or with kubectl exec -it.")},
    {"Sidecar", MAQUETA_TEXT("Glossary", "a helper container"),
     MAQUETA_TEXT("Glossary",
      "A container that runs beside the main one for the pod's whole life, for example to pass "
      "on its logs. It is written as an init container with restartPolicy: Always.")},
    {"Snapshot", MAQUETA_TEXT("Glossary", "a backup of etcd"),
     MAQUETA_TEXT("Glossary",
      "A copy of etcd's store: every object of the cluster at one moment. “Take a snapshot” "
      "makes one, and “Restore…” brings the cluster back to it.")},
    {"Spec and status", MAQUETA_TEXT("Glossary", "what is wanted, and what is"),
     MAQUETA_TEXT("Glossary",
      "You write what you want into an object's spec. Kubernetes writes what is really there "
      "into its status, and works to make the two match.")},
    {"StartError", MAQUETA_TEXT("Glossary", "the command cannot be started"),
     MAQUETA_TEXT("Glossary",
      "The container's command could not even begin, usually because its image has no such "
      "program. The kubelet calls this RunContainerError.")},
    {"Startup probe", MAQUETA_TEXT("Glossary", "has it started yet?"),
     MAQUETA_TEXT("Glossary",
      "A check for programs that start slowly. The other two probes wait until it has passed.")},
    {"StatefulSet", MAQUETA_TEXT("Glossary", "pods with a name and a disk"),
     MAQUETA_TEXT("Glossary",
      "Keeps pods that are not equal, such as those of a database: each has a number, and keeps "
      "its name and its disk when it is replaced. They start one after the other.")},
    {"StorageClass", MAQUETA_TEXT("Glossary", "a kind of disk"),
     MAQUETA_TEXT("Glossary",
      "Says what kind of disk is created when a claim asks for one, so that nobody has to make "
      "it by hand.")},
    {"Succeeded", MAQUETA_TEXT("Glossary", "finished well (Completed)"),
     MAQUETA_TEXT("Glossary",
      "All containers of the pod have ended without an error, and will not start again. The "
      "pods of a Job end this way.")},
    {"Taint", MAQUETA_TEXT("Glossary", "a mark that keeps pods away"),
     MAQUETA_TEXT("Glossary",
      "A mark on a node that keeps pods away unless they tolerate it. The Controller Manager "
      "sets one on a node that is silent.")},
    {"Terminating", MAQUETA_TEXT("Glossary", "being deleted"),
     MAQUETA_TEXT("Glossary",
      "The pod has been told to stop (SIGTERM). After its grace period, usually 30 s, it is "
      "killed.")},
    {"Toleration", MAQUETA_TEXT("Glossary", "lets a pod ignore a taint"),
     MAQUETA_TEXT("Glossary",
      "Allows a pod onto nodes with a certain taint. It does not draw the pod to these nodes.")},
    {"Topology spread", MAQUETA_TEXT("Glossary", "pods spread evenly"),
     MAQUETA_TEXT("Glossary",
      "A rule that spreads the pods of a workload evenly over nodes or zones, so that one "
      "failure cannot hit them all.")},
    {"Volume", MAQUETA_TEXT("Glossary", "files that a pod mounts"),
     MAQUETA_TEXT("Glossary",
      "A folder that a pod's containers can mount. It may be empty scratch space (emptyDir), a "
      "ConfigMap, a Secret or a disk that outlives the pod.")},
    {"Watch", MAQUETA_TEXT("Glossary", "being told of changes"),
     MAQUETA_TEXT("Glossary",
      "A request that stays open, so that the API server can report each change at once. The "
      "kubelets, the Scheduler and the controllers all learn of their work this way.")},
    {"Worker", MAQUETA_TEXT("Glossary", "a machine for your pods"),
     MAQUETA_TEXT("Glossary",
      "A machine that runs your pods. Its kubelet hears from the API server what to run.")},
    {"Workload", MAQUETA_TEXT("Glossary", "whatever runs pods"),
     MAQUETA_TEXT("Glossary",
      "An object that creates pods and looks after them: a Deployment, StatefulSet, DaemonSet, "
      "Job or CronJob.")},
    {"Zone", MAQUETA_TEXT("Glossary", "machines that fail together"),
     MAQUETA_TEXT("Glossary",
      "A group of machines that share power and network, such as one data centre. A label on "
      "each node names its zone.")},
};
// clang-format on

} // namespace

std::span<const TermSource> allTerms() {
    return termSources;
}

} // namespace maqueta::views
