// Answers a question by applying it to a copy of a world. It works in steps, so the caller can show
// progress, and cancel by destroying it. It must stay on that world's thread.
//
// A wait for the cluster to settle is given up after 6 h, and tolerations more than 2 h away are
// not awaited. Answer::settled is false in both cases.
#pragma once

#include "base/result.h"
#include "manifest/manifest.h"
#include "whatif/answer.h"

#include <memory>

namespace maqueta::cluster {
class World;
}

namespace maqueta::whatif {

class Run {
public:
    // Fails if the question names something that the cluster lacks, and suggests the nearest name.
    // `gap` is what the dump of an imported cluster lacks.
    static base::Result<Run> start(const cluster::World& world, Question question,
                                   base::Sentence gap = {});
    Run(Run&&) noexcept;
    Run& operator=(Run&&) noexcept;
    ~Run();

    // Runs about `events` events; 2,000 take a few milliseconds. Returns true when the answer is
    // known. The answer does not depend on the step size.
    bool work(std::size_t events);
    // Estimated share done, from 0 to 1. Never decreases.
    double progress() const;
    // Both are complete when work() has returned true.
    const Answer& answer() const;
    const cluster::World& afterwards() const;

private:
    struct State;
    explicit Run(std::unique_ptr<State> state);
    std::unique_ptr<State> state_;
};

// Does the whole run in one call.
base::Result<Answer> ask(const cluster::World& world, Question question, base::Sentence gap = {});

// Asks how many pods fit of the one Pod or workload among the manifests.
base::Result<Question> fitQuestion(const std::vector<manifest::ManifestObject>& objects);

// What a question can name. All lists are sorted.
struct Choices {
    std::vector<std::string> zones = {};
    std::vector<std::string> pools = {};
    std::vector<std::string> nodes = {};
    struct Scalable {
        Workload workload;
        std::int32_t replicas = 0;
        Load each = {};
    };
    std::vector<Scalable> workloads = {};
};
Choices choicesIn(const cluster::World& world);

} // namespace maqueta::whatif
