// A cluster in which requests are sent, with the story and the frames of each.
#pragma once

#include "application/graph_maker.h"
#include "story/conclusion.h"
#include "story/teller.h"
#include "tests/application/graph_stories.h"
#include "tests/stories/story.h"
#include "views/canvas/frame.h"

namespace maqueta::tests {

class RequestStage : public Story {
public:
    explicit RequestStage(int workers, std::uint64_t seed = 1)
        : Story(cluster::makeTopology(3, workers), seed) {
        boot();
    }

    // A Deployment that listens on port 80.
    static std::string pods(const std::string& name, int replicas, const std::string& pod = {}) {
        return graphs::workload(name, "ports: [{containerPort: 80}]", pod, "Deployment",
                                "replicas: " + std::to_string(replicas));
    }

    void apply(const std::string& yaml) {
        actAndWait(cluster::ApplyObjects{graphs::parsed(yaml), "objects"}, 25);
    }

    void actAndWait(cluster::Intervention what, int seconds) {
        act(std::move(what));
        run(sim::seconds(seconds));
    }

    std::shared_ptr<const story::Story> lastStory() const {
        story::Teller teller;
        for (const cluster::Beat& beat : beats()) teller.see(beat);
        return teller.stories().back();
    }

    std::shared_ptr<const story::Story> send(const std::string& workload, const std::string& to) {
        actAndWait(cluster::SendRequest{.pod = {}, .workload = workload, .to = to}, 6);
        return lastStory();
    }

    QString conclusion() const {
        const auto told = lastStory();
        const story::Conclusion end = story::conclusionOf(*told, picture());
        return QString::fromStdString(end.says.text() + ' ' + end.why.text());
    }

    // Time goes back to the step.
    views::Frame frameOf(const std::shared_ptr<const story::Step>& step) {
        history().seek(step->beat->at);
        auto options = std::make_shared<diagram::LayoutOptions>();
        options->subject = cluster::Subject::Traffic;
        options->legend = false;

        views::Frame frame;
        frame.picture = std::make_shared<const cluster::Picture>(picture());
        frame.application = graphs_.make(world().storeRoot(), {});
        frame.layout = options;
        frame.step = step;
        frame.settled = true;
        return frame;
    }

private:
    application::GraphMaker graphs_;
};

} // namespace maqueta::tests
