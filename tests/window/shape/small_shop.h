// A window with a cluster other than the built-in shop, and short ways to act on it.
#pragma once

#include "stories/story.h"
#include "views/canvas/canvas_scene.h"
#include "window/window_stage.h"

namespace maqueta::tests {

class SmallShop : public WindowStage {
public:
    // The last workload is a StatefulSet. Each has a Service that maps port 80 to 8080.
    static std::vector<base::Json> objectsOf(const std::vector<std::string>& names, int replicas) {
        std::vector<base::Json> objects;
        for (const std::string& name : names) {
            base::Json workload = Story::deployment(name, replicas, "50m", "64Mi");
            base::Json& container = workload["spec"]["template"]["spec"]["containers"][0];
            container["image"] = "bookstore/" + name + ":1.0";
            container["ports"] = base::Json::array({{{"containerPort", 8080}}});
            if (name == names.back()) workload["kind"] = "StatefulSet";
            objects.push_back(workload);

            const auto ports = base::Json::array({{{"port", 80}, {"targetPort", 8080}}});
            objects.push_back({{"apiVersion", "v1"},
                               {"kind", "Service"},
                               {"metadata", {{"name", name}}},
                               {"spec", {{"selector", {{"app", name}}}, {"ports", ports}}}});
        }
        return objects;
    }

    void openWith(const std::vector<base::Json>& objects, int workers, const Options& options) {
        open(options);
        session().openMachines(cluster::makeTopology(3, workers));
        QTRY_VERIFY_WITH_TIMEOUT(picture().workloads.empty(), waitMs);
        act(cluster::ApplyObjects{objects, "application"});
        wait(60);
    }
    void openWith(const std::vector<base::Json>& objects, int workers) {
        openWith(objects, workers, Options());
    }

    void act(const cluster::Intervention& what) {
        session().act(what);
        session().pause();
        settle();
    }
    void wait(int seconds) { goTo(picture().now + sim::seconds(seconds)); }
    void show(Qt::Key view) {
        key(view);
        settle();
    }
    const views::CanvasScene& scene() const {
        return *static_cast<const views::CanvasScene*>(canvas()->scene());
    }
    QPoint pixelOf(const diagram::Box& box) const {
        return canvas()->mapFromScene(views::toQt(box).center());
    }
};

} // namespace maqueta::tests
