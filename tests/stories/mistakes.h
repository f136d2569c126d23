// Mistakes that beginners often ask about. In a manifest, @ stands for the name of the objects.
#pragma once

#include "tests/application/graph_stories.h"

namespace maqueta::tests::mistakes {

struct Mistake {
    const char* what;
    std::string manifests;
    const char* field;        // The end of its path.
    std::string byHand = {};  // What a person applies after the advice. Empty if a button does it.
    bool standsAlone = false; // It takes something away from every other workload.
};

using graphs::object;

inline std::string app(const std::string& container, const std::string& pod = {}, int replicas = 1,
                       const std::string& kind = "Deployment") {
    return object(
        "apps/v1", kind, "@",
        "spec: {replicas: " + std::to_string(replicas) +
            ", selector: {matchLabels: {app: @}}, template: {metadata: {labels: {app: @}}, "
            "spec: {containers: [{name: main, " +
            container + "}], " + pod + "}}}");
}

inline std::string web(const std::string& container = {}, const std::string& pod = {},
                       int replicas = 1) {
    return app("image: 'nginx:1.27', " + container, pod, replicas);
}

inline std::string service(const std::string& spec) {
    return object("v1", "Service", "@", "spec: {" + spec + "}");
}

inline std::string claim(const std::string& spec = {}) {
    return object("v1", "PersistentVolumeClaim", "@",
                  "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, " +
                      spec + "}");
}

inline std::string site(const std::string& configuration) {
    return object("v1", "ConfigMap", "@", "data: {default.conf: '" + configuration + "'}");
}

inline std::vector<Mistake> ofImagesAndCommands() {
    const std::string alpine = "image: 'alpine:3.20', ";
    return {
        {"a misspelt image", app("image: 'ngnix:1.27'"), "containers[0].image"},
        {"a tag that does not exist", app("image: 'nginx:1.999'"), "containers[0].image"},
        {"a misspelt tag", app("image: 'redis:lastest'"), "containers[0].image"},
        {"capitals in an image", app("image: 'Nginx:1.27'"), "containers[0].image"},
        {"a misspelt image of an init container",
         web({}, "initContainers: [{name: first, image: 'busybx:1.36', command: ['true']}]"),
         "initContainers[0].image"},
        {"an image that may not be pulled", app("image: 'httpd:2.4', imagePullPolicy: Never"),
         "imagePullPolicy"},
        {"a base image without a command", app(alpine), "containers[0].command"},
        {"a script that ends", app(alpine + "command: [sh, -c, 'echo hello']"), "command"},
        {"a whole line as one word", app(alpine + "command: ['sleep 3600']"), "command"},
        {"bash in an image that has none", app(alpine + "command: [/bin/bash, -c, 'sleep 3600']"),
         "command"},
        {"a misspelt program", app(alpine + "command: [slep, '3600']"), "command",
         app(alpine + "command: [sleep, '3600']")},
        {"a script that fails", app(alpine + "command: [sh, -c, 'cat /none && sleep 3600']"),
         "command", app(alpine + "command: [sh, -c, 'sleep 3600']")},
        {"postgres without a password", app("image: 'postgres:16'"), "env"},
        {"mysql without a password", app("image: 'mysql:8.4'"), "env"},
        {"a root image that must not be root", web("securityContext: {runAsNonRoot: true}"),
         "containers[0].securityContext.runAsNonRoot"},
        {"a pod that must not be root", web({}, "securityContext: {runAsNonRoot: true}"),
         "template.spec.securityContext.runAsNonRoot"},
        {"a server that may not write", web("securityContext: {readOnlyRootFilesystem: true}"),
         "readOnlyRootFilesystem"},
        {"a server under another user", web("securityContext: {runAsUser: 1000}"), "runAsUser",
         web()},
        {"too little memory",
         app("image: polinux/stress, resources: {limits: {memory: 100Mi}}, command: [stress, --vm, "
             "'1', --vm-bytes, 150M, --vm-hang, '1']"),
         "limits.memory"},
    };
}

inline std::vector<Mistake> ofProbesAndData() {
    const std::string mounted = "volumeMounts: [{name: v, mountPath: /etc/nginx/conf.d}]";
    const std::string stored = "volumeMounts: [{name: v, mountPath: /data}]";
    const std::string ofClaim = "volumes: [{name: v, persistentVolumeClaim: {claimName: @}}]";
    const std::string keyed =
        "env: [{name: A, valueFrom: {configMapKeyRef: {name: @, key: colour}}}]";
    return {
        {"a readiness probe on another port",
         web("readinessProbe: {httpGet: {path: /, port: 8080}}"), "readinessProbe.httpGet.port"},
        {"a readiness probe without its page",
         web("readinessProbe: {httpGet: {path: /healthz, port: 80}}"),
         "readinessProbe.httpGet.path"},
        {"a liveness probe on another port", web("livenessProbe: {tcpSocket: {port: 81}}"),
         "livenessProbe.tcpSocket.port"},
        {"a liveness probe without its page",
         web("livenessProbe: {httpGet: {path: /live, port: 80}}"), "livenessProbe.httpGet.path"},
        {"a startup probe on another port", web("startupProbe: {httpGet: {path: /, port: 3000}}"),
         "startupProbe.httpGet.port"},
        {"a probe that reads a missing file",
         web("readinessProbe: {exec: {command: [cat, /tmp/ready]}}"), "readinessProbe",
         web("readinessProbe: {exec: {command: [cat, /etc/hostname]}}")},
        {"variables of a missing ConfigMap", web("envFrom: [{configMapRef: {name: @}}]"),
         "configMapRef.name"},
        {"a variable of a missing Secret",
         web("env: [{name: A, valueFrom: {secretKeyRef: {name: @, key: word}}}]"),
         "secretKeyRef.name"},
        {"a misspelt key", object("v1", "ConfigMap", "@", "data: {color: red}") + web(keyed),
         "configMapKeyRef.key"},
        {"a volume of a missing Secret",
         web(stored, "volumes: [{name: v, secret: {secretName: @}}]"), "secret.secretName"},
        {"a lost semicolon",
         site("server { listen 80 }") + web(mounted, "volumes: [{name: v, configMap: {name: @}}]"),
         "data", site("server { listen 80; }")},
        {"a missing claim", web(stored, ofClaim), "claimName"},
        {"a class of another cloud", claim("storageClassName: @") + web(stored, ofClaim),
         "storageClassName"},
    };
}

inline std::vector<Mistake> ofPlaces() {
    const auto needs = [](const std::string& rule, const std::string& term) {
        return "affinity: {" + rule + ": {requiredDuringSchedulingIgnoredDuringExecution: " + term +
               "}}";
    };
    const auto near = [](const std::string& app) {
        return "[{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: " + app +
               "}}}]";
    };
    return {
        {"CPUs meant as thousandths", web("resources: {requests: {cpu: 500}}"), "requests.cpu"},
        {"Gi meant as Mi", web("resources: {requests: {memory: 512Gi}}"), "requests.memory"},
        {"a large limit without a request", web("resources: {limits: {cpu: 64}}"), "limits.cpu"},
        {"a GPU that no node has", web("resources: {limits: {nvidia.com/gpu: 1}}"),
         "limits.nvidia.com/gpu"},
        {"a label that was never set", web({}, "nodeSelector: {disk-of-@: ssd}"), "nodeSelector"},
        {"another system", web({}, "nodeSelector: {kubernetes.io/os: Linux}"), "nodeSelector"},
        {"an affinity to a missing label",
         web({}, needs("nodeAffinity", "{nodeSelectorTerms: [{matchExpressions: [{key: pool-of-@, "
                                       "operator: In, values: [fast]}]}]}")),
         "requiredDuringSchedulingIgnoredDuringExecution"},
        {"an affinity to a missing pod", web({}, needs("podAffinity", near("nobody"))),
         "podAffinity"},
        {"more lone pods than workers", web({}, needs("podAntiAffinity", near("@")), 4),
         "spec.replicas"},
        {"a spread by a missing label",
         web({}, "topologySpreadConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: "
                 "DoNotSchedule, labelSelector: {matchLabels: {app: @}}}]"),
         "topologySpreadConstraints"},
        {"more host ports than workers", web("ports: [{containerPort: 80, hostPort: 8080}]", {}, 4),
         "hostPort"},
        {"a control plane without its toleration",
         web({}, "nodeSelector: {kubernetes.io/hostname: control-plane-1}"), "tolerations"},
        {"an init container that waits for ever",
         web({},
             "initContainers: [{name: first, image: 'busybox:1.36', command: [sleep, '99999']}]"),
         "initContainers[0].command", web()},
        {"a scheduler that is not there", web({}, "schedulerName: my-scheduler"), "schedulerName"},
        {"a gate that nobody opens", web({}, "schedulingGates: [{name: example.com/wait}]"),
         "schedulingGates"},
    };
}

inline std::vector<Mistake> ofAccountsAndServices() {
    const std::string scaler =
        object("autoscaling/v1", "HorizontalPodAutoscaler", "@",
               "spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: @}, "
               "maxReplicas: 3, targetCPUUtilizationPercentage: 50}");
    const std::string cache = object("v1", "Pod", "@-cache, labels: {app: @}",
                                     "spec: {containers: [{name: main, image: 'redis:7'}]}");
    const auto quota = [](const std::string& hard) {
        return object("v1", "ResourceQuota", "@", "spec: {hard: {" + hard + "}}");
    };
    return {
        {"a missing account", web({}, "serviceAccountName: @"), "serviceAccountName"},
        {"a missing priority", web({}, "priorityClassName: @"), "priorityClassName"},
        {"a missing runtime", web({}, "runtimeClassName: gvisor"), "runtimeClassName"},
        {"an autoscaler without requests", web() + scaler, "resources"},
        {"a quota that wants requests", quota("requests.cpu: 2") + web(), "resources", {}, true},
        {"a quota that is used up", quota("pods: 1") + web({}, {}, 2), "spec.hard", {}, true},
        {"a selector with a typo", web() + service("selector: {app: @s}, ports: [{port: 80}]"),
         "spec.selector"},
        {"a wrong targetPort",
         web() + service("selector: {app: @}, ports: [{port: 80, targetPort: 8080}]"),
         "targetPort"},
        {"a forgotten targetPort", web() + service("selector: {app: @}, ports: [{port: 8080}]"),
         "targetPort"},
        {"a targetPort with an unknown name",
         web("ports: [{name: web, containerPort: 80}]") +
             service("selector: {app: @}, ports: [{port: 80, targetPort: http}]"),
         "targetPort"},
        {"UDP for a web server",
         web() + service("selector: {app: @}, ports: [{port: 80, protocol: UDP}]"), "protocol"},
        {"a port that an argument has moved",
         app("image: 'redis:7', args: [--port, '6380']") +
             service("selector: {app: @}, ports: [{port: 6379}]"),
         "targetPort"},
        {"one label for two programs",
         web() + cache + service("selector: {app: @}, ports: [{port: 80}]"), "spec.selector"},
        {"a server on the loopback address",
         app("image: 'python:3.12', command: [python, -m, http.server, '8000', --bind, "
             "127.0.0.1]") +
             service("selector: {app: @}, ports: [{port: 80, targetPort: 8000}]"),
         "command[5]"},
    };
}

inline std::vector<Mistake> all() {
    std::vector<Mistake> out;
    for (const auto& part :
         {ofImagesAndCommands(), ofProbesAndData(), ofPlaces(), ofAccountsAndServices()})
        out.insert(out.end(), part.begin(), part.end());
    return out;
}

} // namespace maqueta::tests::mistakes
