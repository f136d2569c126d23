// Follows what the code panels of a lesson show while it is performed.
//
// The command is that of the last action or typed line, unless a step names one. It stays for the
// next steps in its view, and with Lesson::keepsManifest so does a manifest. Both are read anew for
// each step, so that they agree with its picture.
// A step that names a typed line gets its output, even
// if other lines were typed at the same simulated moment.

#pragma once

#include "cluster/world.h"
#include "lessons/performance.h"

namespace maqueta::lessons {

class LessonCode {
public:
    explicit LessonCode(const Lesson& lesson);

    // Call it for each action that the class sees, before it is done.
    void note(const cluster::Intervention& act, const cluster::World& world);
    // Call it once for each step. ofStep() gets its wish with the fields filled.
    void beginStep(const ScriptBeat& script);
    base::Result<code::Code> ofStep(const StepCode& wish, const cluster::World& world);

    // Adds what typed lines have printed, and gives all steps of a view the room that their largest
    // panels need.
    void finish(Performance& performance, const cluster::World& world);

private:
    struct TypedLine {
        std::string line;
        cluster::WriteToContainer act;
        std::uint64_t offset = 0; // Where its output begins in its session's log.
        std::string prompt = {};
        std::optional<code::Panel> panel = {}; // Empty until the next action comes.
    };

    void readOutput(const cluster::World& world);
    const TypedLine* typedFor(std::size_t step, const std::string& line) const;
    void reserveRoom(Performance& performance) const;

    const Lesson& lesson_;
    cluster::Subject subject_;
    std::string command_;
    bool isCommandShown_ = false;
    std::vector<TypedLine> typed_;
    std::vector<std::size_t> typedBefore_;              // So many lines, for each step.
    std::map<cluster::Subject, std::string> manifests_; // Each is named as a part.
};

} // namespace maqueta::lessons
