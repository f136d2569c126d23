// Follows what the code panels of a lesson show while it is performed.
//
// The command is that of the last action or typed line, unless a step names one. The manifest is
// the last that a step has named. Both stay for the next steps in their view, and are read anew for
// each, so that they agree with its picture.
#pragma once

#include "cluster/world.h"
#include "lessons/performance.h"

namespace maqueta::lessons {

class LessonCode {
public:
    explicit LessonCode(const Lesson& lesson);

    // Call it for each action that the class sees, before it is done.
    void note(const cluster::Intervention& act, const cluster::World& world);
    // Call it once for each step. The other two get the step with its fields filled.
    void beginStep(const ScriptBeat& script);
    base::Result<code::Code> ofStep(const StepCode& wish, const std::vector<std::string>& eye,
                                    const cluster::World& world);

    // Gives all steps of a view the room that their largest panels need.
    void reserveRoom(Performance& performance) const;

private:
    struct Command {
        std::string line = {};
        // Where it was typed, and where its output begins in that session's log.
        std::optional<cluster::WriteToContainer> typed = {};
        std::uint64_t offset = 0;
        bool isShown = false;
    };

    std::vector<std::string> recordedOutput(const cluster::World& world) const;
    code::Panel commandPanel(const std::vector<std::string>& eye,
                             const cluster::World& world) const;

    const Lesson& lesson_;
    cluster::Subject subject_;
    Command command_;
    std::map<cluster::Subject, std::string> manifests_; // Each is named as a part.
};

} // namespace maqueta::lessons
