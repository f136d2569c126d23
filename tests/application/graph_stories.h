// The tests of the graph write their applications with these few words, and read a graph as text.
#pragma once

#include "application/graph_maker.h"
#include "manifest/manifest.h"

#include <QStringList>

namespace maqueta::tests::graphs {

using Manifests = std::vector<base::Json>;

inline Manifests parsed(const std::string& yaml) {
    const auto read = manifest::readManifestText(yaml, "test.yaml");
    if (!read) qFatal("%s\n%s", read.error().text().c_str(), yaml.c_str());
    Manifests manifests;
    for (const manifest::ManifestObject& one : *read) manifests.push_back(one.json);
    return manifests;
}

// `name` may be "NAMESPACE/NAME". The other arguments here are members of maps in YAML's flow
// style.
inline std::string object(const std::string& version, const std::string& kind,
                          const std::string& name, const std::string& members = {}) {
    const std::size_t slash = name.find('/');
    const std::string ns =
        slash == std::string::npos ? "" : ", namespace: " + name.substr(0, slash);
    return "---\n{apiVersion: " + version + ", kind: " + kind +
           ", metadata: {name: " + name.substr(slash + 1) + ns + "}, " + members + "}\n";
}

// Its pods have the label app=NAME.
inline std::string workload(const std::string& name, const std::string& container = {},
                            const std::string& pod = {}, const std::string& kind = "Deployment",
                            const std::string& spec = {}) {
    const std::string labels = "{app: " + name.substr(name.find('/') + 1) + "}";
    return object("apps/v1", kind, name,
                  "spec: {selector: {matchLabels: " + labels + "}, template: {metadata: {labels: " +
                      labels + "}, spec: {containers: [{name: main, image: 'web:v1', " + container +
                      "}], " + pod + "}}, " + spec + "}");
}

inline std::string service(const std::string& name, const std::string& ports = "{port: 80}",
                           const std::string& spec = {}) {
    return object("v1", "Service", name,
                  "spec: {selector: {app: " + name.substr(name.find('/') + 1) + "}, ports: [" +
                      ports + "], " + spec + "}");
}

inline std::string policy(const std::string& name, const std::string& app,
                          const std::string& spec) {
    return object("networking.k8s.io/v1", "NetworkPolicy", name,
                  "spec: {podSelector: {matchLabels: {app: " + app + "}}, " + spec + "}");
}

// Returns "web>db:5432, web>cache", in the order of the graph.
inline QString edgesOf(const application::Graph& graph, application::EdgeType type) {
    QStringList texts;
    for (const application::Edge& edge : graph.edges)
        if (edge.type == type)
            texts << QString::fromStdString(edge.from.name + '>' + edge.to.name +
                                            (edge.port ? ':' + std::to_string(edge.port) : ""));
    return texts.join(", ");
}

inline QString messagesOf(const application::Graph& graph) {
    QStringList texts;
    for (const application::Problem& problem : graph.problems)
        texts << QString::fromStdString(problem.message.text());
    return texts.join(' ');
}

} // namespace maqueta::tests::graphs
