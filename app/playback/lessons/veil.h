// A veil takes out of frames what would solve an exercise for its student: always the remedies, and
// without the tool "diagnoses" also the causes of troubles. What Kubernetes itself says stays.
#pragma once

#include "lessons/lesson.h"
#include "views/canvas/frame.h"

namespace maqueta::app {

// Leaves each trouble its word of Kubernetes and its symptom.
void keepSymptoms(cluster::Picture& picture);

class Veil {
public:
    explicit Veil(const lessons::Tools& tools) : tools_(tools) {}

    bool hidesCauses() const { return !tools_.diagnoses; }
    void drawOver(views::Frame& frame);

private:
    lessons::Tools tools_;
    // A frame's graph must stay the same pointer while nothing in it changes.
    std::shared_ptr<const application::Graph> given_, veiled_;
};

} // namespace maqueta::app
