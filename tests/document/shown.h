// What a document shows one second after its own moment, as tests/data/documents/*.expected.json
// has it.
#pragma once

#include "document/replay.h"
#include "machines/options.h"
#include "manifest/cluster_objects.h"
#include "picture/picture.h"
#include "test_program.h"

#include <QFile>

#include <set>

namespace maqueta::tests {

inline std::string documentPath(const std::string& name) {
    return sourceDir() + "/tests/data/documents/" + name;
}

inline base::Json expectedOf(const std::string& name) {
    QFile file(QString::fromStdString(documentPath(name + ".expected.json")));
    if (!file.open(QIODevice::ReadOnly)) qFatal("%s cannot be read", name.c_str());
    return base::Json::parse(file.readAll().toStdString());
}

inline cluster::Configuration configurationOf(const document::Document& document) {
    return *document.settings.configuration();
}

inline history::History opened(document::Document document,
                               const cluster::Configuration& configuration) {
    return document::replay(document, configuration)->history;
}
inline history::History opened(const document::Document& document) {
    return opened(document, configurationOf(document));
}

inline base::Json shown(const history::History& history) {
    base::Json out = {{"deployments", base::Json::object()},
                      {"nodes", base::Json::object()},
                      {"members", 0},
                      {"branches", base::Json::array()}};
    const cluster::Picture picture = cluster::pictureOf(history.world());
    for (const auto& d : picture.workloads)
        if (d.isDeployment()) out["deployments"][d.ns + "/" + d.name] = {d.wanted, d.available};
    for (const auto& m : picture.machines)
        if (m.exists &&
            (m.spec.role == cluster::Role::ControlPlane || m.spec.role == cluster::Role::Worker))
            out["nodes"][m.spec.name] = m.ready;
    int members = 0;
    for (const auto& p : picture.processes)
        members += p.kind == cluster::ProcessKind::Etcd && picture.machines[p.machine].exists;
    out["members"] = members;
    for (const history::Branch& branch : history.journal().branches())
        out["branches"].push_back({branch.name, branch.acts.size() - branch.undone});
    return out;
}

// The same with workloads, visitors and objects, as far as `expected` has them.
inline base::Json shownLike(const base::Json& expected, const history::History& history) {
    base::Json all = shown(history);
    all["visitors"] = base::Json::array();
    const cluster::Picture picture = cluster::pictureOf(history.world());
    for (const auto& w : picture.workloads) {
        const std::string name = w.kindName() + "/" + w.ns + "/" + w.name;
        if (!expected["workloads"].contains(name)) continue;
        all["workloads"][name] = w.kind == api::Kind::CronJob ? base::Json(w.schedule)
                                                              : base::Json{w.wanted, w.achieved()};
    }
    for (const auto& visitors : picture.visitors) all["visitors"].push_back(visitors.name);
    std::set<std::string> objects;
    for (const base::Json& object : manifest::objectsToApply(history.world().storeRoot()))
        objects.insert(object["kind"].get<std::string>() + "/" +
                       object["metadata"].value("namespace", "") + "/" +
                       object["metadata"].value("name", ""));
    all["objects"] = objects;
    base::Json out;
    for (const auto& [name, value] : expected.items()) out[name] = all[name];
    return out;
}

// The same document as a program of another model finds it.
inline base::Result<document::Document> fromOtherModel(const document::Document& document) {
    base::Json json = document::toJson(document);
    json["model"] = json["model"].get<int>() + 1000;
    return document::fromJson(json, "saved elsewhere");
}

} // namespace maqueta::tests
