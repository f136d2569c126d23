// A run answers a question by doing it to a copy of a world. It works in steps, so that its caller
// can show progress, and cancel by dropping it. It lives on the thread of that world.
#pragma once

#include "base/result.h"
#include "whatif/answer.h"

#include <memory>

namespace maqueta::cluster {
class World;
}

namespace maqueta::whatif {

class Run {
public:
    // It refuses a question that names what the cluster lacks, and gives the nearest name.
    static base::Result<Run> start(const cluster::World& world, Question question);
    Run(Run&&) noexcept;
    Run& operator=(Run&&) noexcept;
    ~Run();

    // It handles about so many events of the copy; 2,000 take some milliseconds. It returns true
    // when the answer is known. The answer does not depend on the size of the steps.
    bool work(std::size_t events);
    // It estimates the share that is done, from 0 to 1, and never goes back.
    double progress() const;
    // Both are complete when work() has returned true.
    const Answer& answer() const;
    const cluster::World& afterwards() const;

private:
    struct State;
    explicit Run(std::unique_ptr<State> state);
    std::unique_ptr<State> state_;
};

// It does the whole run at once.
base::Result<Answer> ask(const cluster::World& world, Question question);

// A person can choose among these in a question. All lists are sorted.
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
