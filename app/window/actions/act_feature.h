// A feature that does things to the cluster. Each ends in one cluster::Intervention that is handed
// to the session; nothing here changes a cluster.
#pragma once

#include "app/window/feature.h"

namespace maqueta::app {

class ActFeature : public Feature {
public:
    using Feature::Feature;

    // Turns the marks of hands() and kubectl() into icons, and disables what an exercise refuses.
    static void sign(QMenu& menu);

protected:
    // The two kinds of action have different icons: hardware actions always work, and API requests
    // can fail. An entry is disabled when an exercise refuses actions `like` its own. An entry
    // without `like` changes nothing.
    using Like = std::optional<cluster::Intervention>;
    QString hands(const QString& text, const Like& like = cluster::InjectFault{}) const;
    QString kubectl(const QString& text, const Like& like = cluster::DeleteObject{}) const;
    Action::Test allowed(const cluster::Intervention& like) const; // for Action::enabled
    static QString withKey(const QString& text, QKeyCombination key);
    static bool hasPods(const Part& part); // True for a pod, or an object that may own pods.

    void act(cluster::Intervention what) const;
    // The entry has the action as its data, so the test of first clicks finds and tries it.
    QAction* addAct(QMenu& menu, const QString& text, const cluster::Intervention& what) const;
    // Returns an intervention that names the part's object, or its pods.
    template <class Act>
    static Act aimedAt(const Part& part) {
        Act what{};
        what.ns = part.object.ns.toStdString();
        if constexpr (requires { what.workload; }) {
            (part.kind == Part::Kind::Object ? what.workload : what.pod) =
                part.object.name.toStdString();
        } else {
            what.kind = part.object.kind.toStdString();
            what.name = part.object.name.toStdString();
        }
        return what;
    }
    std::shared_ptr<const cluster::Picture> picture() const; // Null until a cluster is open.
    Part selected() const;
    QPoint centre() const;

private:
    bool refuses(const Like& like) const;
};

} // namespace maqueta::app
