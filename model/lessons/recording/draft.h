// A draft is what a teacher adds to a run to make a lesson of it. It is plain data, and may be
// unfinished in any way. Its words and parts stand as people see them: they hold no {fields}.
#pragma once

#include "lessons/lesson.h"

#include <map>

namespace maqueta::lessons {

inline constexpr int draftFormat = 1;

// A spot is a moment of the run. Its record tells the beats of one instant apart.
struct Spot {
    sim::Time at;
    cluster::RecordSeq seq = 0; // 0 between beats.
    friend bool operator==(const Spot&, const Spot&) = default;
};

enum class ActRole : std::uint8_t { Hidden, Watched, Solution };

// An anchor says where a pin is, so that it follows its beat when the run changes.
struct Anchor {
    std::optional<cluster::BeatPattern> beat = {}; // No value means power-on.
    int skip = 0;                                  // Matching beats to skip, from power-on.
    sim::Duration after = {};                      // Delay after the beat.
    sim::Time was = {};                            // When the marker was first placed.
    // The generated pod that the beat was about then.
    std::string object = {};
};

struct Pin {
    // A draft has one turn at most, and one end, at which the goals are judged.
    enum class Kind : std::uint8_t { Sentence, Question, Turn, End };

    std::string id; // Unique within the draft.
    Kind kind = Kind::Sentence;
    Anchor anchor = {};
    // A question has a sentence, too. It is told when the cluster shows the answer.
    Words bold = {};
    Words rest = {};
    std::vector<std::string> eye = {};  // Parts of the diagram: "machine worker-2".
    std::vector<std::string> open = {}; // The records that were open.
    bool closesOthers = false;
    sim::Duration restsAfter = {}; // See ScriptBeat::restsAfter.
    StepCode code = {};
    Question question = {};
    std::optional<cluster::Subject> subject = {};
    // For an opened lesson: each text as shown, mapped to its form in the file.
    std::map<std::string, std::string> written = {};
};

struct OpenedLesson;

struct Draft {
    Words title;
    Words subtitle;
    Words introBold;
    Words introRest;
    Words note;
    Words nowYou;
    Words task;
    cluster::Subject subject = cluster::Subject::ControlPlane;
    int minutes = 0;
    sim::Time begin;       // The class sees nothing before it, unless a pin stands earlier.
    std::vector<Pin> pins; // Pins at one beat are told in this order.
    std::vector<Goal> goals;
    std::vector<Goal> rules;
    std::vector<Hint> hints;
    // When the first hints were added. The others are shown at the end.
    std::vector<sim::Time> hintTimes;
    std::optional<Tools> tools; // Until the teacher chooses, they follow the solution.
    std::shared_ptr<const OpenedLesson> origin; // Set when an existing lesson is edited.
    std::vector<Words> pairs; // Texts that came in both languages at once (translations.h).
    // Hand-ins name their exercise by its id, so it is fixed once a file has it.
    std::string id;
    std::shared_ptr<const Lesson> handedOut; // As last saved for the class.

    const Pin* pin(std::string_view pinId) const;
    Pin* pin(std::string_view pinId);
    const Pin* first(Pin::Kind kind) const;
    std::string freePinId() const;
    // Removes a goal, and renumbers the goals and hints that name one.
    void removeGoal(std::size_t index);
};

// What the teacher cannot edit of an opened lesson, and how that lesson was performed.
struct OpenedLesson {
    struct Act {
        sim::Time at;
        ActRole role = ActRole::Hidden;
        base::Json done;   // The action with its {fields} replaced.
        ScriptAct written; // The stage is kept as a whole, so a hidden act has none.
    };
    Lesson lesson;
    Words introBold; // Both intro texts have their {fields} replaced.
    Words introRest;
    sim::Time begin;
    sim::Time turn;
    std::vector<Spot> beats;
    std::vector<Act> acts; // In the order in which they were done.
};

// The content of Document::recording. Every draft can be written and read back.
base::Json toJson(const Draft& draft);
base::Result<Draft> draftFromJson(const base::Json& json);

} // namespace maqueta::lessons
