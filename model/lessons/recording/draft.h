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
    cluster::RecordSeq seq = 0; // It is 0 between beats.
    friend bool operator==(const Spot&, const Spot&) = default;
};

enum class ActRole : std::uint8_t { Hidden, Watched, Solution };

// An anchor says where a pin is, so that it follows its beat when the run changes.
struct Anchor {
    std::optional<cluster::BeatPattern> beat = {}; // Without one it holds on to power-on.
    int skip = 0;                                  // So many such beats pass from power-on.
    sim::Duration after = {};                      // The pin stands so long after its beat.
    sim::Time was = {};                            // It was put at this moment.
    std::string object = {};                       // Its beat was about this generated pod then.
};

struct Pin {
    // A draft has one turn at most, and one end, at which the goals are judged.
    enum class Kind : std::uint8_t { Sentence, Question, Turn, End };

    std::string id; // No other pin of the draft has it.
    Kind kind = Kind::Sentence;
    Anchor anchor = {};
    // A question has a sentence, too. It is told when the cluster shows the answer.
    Words bold = {};
    Words rest = {};
    std::vector<std::string> eye = {}; // It names parts of the canvas: "machine worker-2".
    Question question = {};
    std::optional<cluster::Subject> subject = {};
    // It maps the texts of an opened lesson, as they are shown, to what its file has.
    std::map<std::string, std::string> written = {};
};

struct Origin;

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
    // The first hints were put at these moments, and the others stand at the end.
    std::vector<sim::Time> hintTimes;
    std::optional<Tools> tools;           // Until the teacher chooses, they follow the solution.
    std::shared_ptr<const Origin> origin; // It is set when a lesson was opened to be changed.
    std::vector<Words> pairs; // These texts came in both languages at once (translations.h).
    // Hand-ins name their exercise by its id, so it is fixed once a file has it.
    std::string id;
    std::shared_ptr<const Lesson> handedOut; // It was last saved for the class.

    const Pin* pin(std::string_view pinId) const;
    Pin* pin(std::string_view pinId);
    const Pin* first(Pin::Kind kind) const;
    std::string freePinId() const;
    // Removes a goal, and renumbers the goals and hints that name one.
    void removeGoal(std::size_t index);
};

// It keeps what the teacher cannot touch, and how an opened lesson was performed.
struct Origin {
    struct Act {
        sim::Time at;
        ActRole role = ActRole::Hidden;
        base::Json done;   // Its fields are filled.
        ScriptAct written; // The stage is kept as a whole, so a hidden act has none.
    };
    Lesson lesson;
    Words introBold; // These two are filled.
    Words introRest;
    sim::Time begin;
    sim::Time turn;
    std::vector<Spot> beats;
    std::vector<Act> acts; // They stand in the order in which they were done.
};

// Document::recording holds this. Every draft can be written and read back.
base::Json toJson(const Draft& draft);
base::Result<Draft> draftFromJson(const base::Json& json);

} // namespace maqueta::lessons
