// A cluster whose stories are looked at in the Workloads view.
#pragma once

#include "tests/views/traffic/request_stage.h"
#include "views/canvas/canvas_scene.h"

namespace maqueta::tests {

class GridStage : public RequestStage {
public:
    using RequestStage::RequestStage;

    static std::string database(const std::string& name, int replicas) {
        return graphs::workload(
            name, "volumeMounts: [{name: data, mountPath: /data}]", {}, "StatefulSet",
            "replicas: " + std::to_string(replicas) +
                ", serviceName: db, volumeClaimTemplates: [{metadata: {name: data}, spec: "
                "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]");
    }

    // With a step, time goes back to it.
    void show(views::CanvasScene& scene, QSizeF room,
              const std::shared_ptr<const story::Step>& step = {}) {
        views::Frame frame;
        frame.story = lastStory();
        if (step) history().seek(step->beat->at);

        auto options = std::make_shared<diagram::LayoutOptions>();
        options->subject = cluster::Subject::Workloads;
        frame.picture = std::make_shared<const cluster::Picture>(picture());
        frame.beats = std::make_shared<const std::vector<cluster::Beat>>(beats());
        frame.layout = options;
        frame.step = step;
        frame.settled = true;

        scene.leaveRoomForButtons();
        scene.setFrame(frame);
        scene.fitInto(room, 2);
    }

    static QString textOf(const diagram::DrawnShape& shape) {
        QStringList texts;
        for (const diagram::DrawnText& text : shape.texts) texts << text.text.c_str();
        return texts.join(' ');
    }
};

} // namespace maqueta::tests
