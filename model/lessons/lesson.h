// A lesson is a stage that is prepared, acts that a script plays, and the beats of the trace that
// are told on the way. With a student's turn it is an exercise.
//
// It is plain data, read from one .maqueta-lesson file (README.md), and threads may share it.
#pragma once

#include "base/json.h"
#include "cluster/query/beat_pattern.h"
#include "document/document.h"
#include "expectations/expectation.h"
#include "picture/subject.h"

#include <optional>
#include <string>
#include <vector>

namespace maqueta::lessons {

// A reader refuses files of a newer format.
inline constexpr int formatVersion = 3;
inline constexpr std::string_view fileEnding = ".maqueta-lesson";

inline constexpr std::size_t largestFile = std::size_t{16} << 20;
inline constexpr std::size_t mostGoals = 5;
inline constexpr std::size_t mostRules = 5;
inline constexpr std::size_t mostHints = 10;
inline constexpr std::size_t mostAnswers = 4;
inline constexpr std::size_t mostBeats = 200;
inline constexpr std::size_t mostActs = 5000; // This holds for each list of acts.
// This holds for a lesson from power-on, and again for a student's work from the turn.
inline constexpr sim::Duration longestLesson = sim::minutes(6 * 60);

enum class Language : std::uint8_t { English, Spanish };

// One language is enough: it then stands for the other.
struct Words {
    std::string en;
    std::string es;

    const std::string& in(Language language) const {
        return (language == Language::Spanish && !es.empty()) || en.empty() ? es : en;
    }
    bool empty() const { return en.empty() && es.empty(); }
    friend bool operator==(const Words&, const Words&) = default;
};

// A moment of the lesson: so long after one of its beats; without a beat, after its beginning.
struct Timing {
    std::string beat;
    sim::Duration after;
};

// A predict point: the film holds before its beat and asks.
struct Question {
    struct Answer {
        Words text;
        std::string part; // of the canvas, that can be clicked instead; may be empty
        bool right = false;
    };
    Words text;
    std::vector<Answer> answers;
    Words why;              // of the right answer, said at once
    bool hidesPods = false; // It asks about the state of the pods, so each is drawn as "?".
};

// What a step puts on the code panels (lesson_code.h).
struct StepCode {
    std::string manifest = {};           // Its object, named as a part.
    std::vector<std::string> marks = {}; // JSON pointers into it (code/manifest_panel.h).
    std::string command = {};

    friend bool operator==(const StepCode&, const StepCode&) = default;
};

struct ScriptBeat {
    std::string id;
    // The first such beat after the one before is told. Its globs may hold {fields} of beats that
    // were told before: "{created.object}".
    std::optional<cluster::BeatPattern> when;
    int skip = 0; // So many such beats pass first.
    // The first message at this moment is told. With `when`, it counts from that beat, so that the
    // picture can show what follows from it.
    Timing at;
    // The step is shown so much later, where its effect can be seen. Actions, other steps and the
    // turn still count from its own moment.
    sim::Duration restsAfter;
    // Parts of the canvas: "machine worker-4". One may have a label: "pod default/web-1 = app=web".
    std::vector<std::string> eye;
    std::vector<std::string> open; // The records or the worker that are opened, named as in `eye`.
    bool closesOthers = false;     // Also an update then opens no row.
    Words bold;
    Words rest;
    std::vector<Words> shows; // The sentence relies on these texts of its picture.
    StepCode code;
    std::optional<Question> question;
    std::optional<cluster::Subject> subject; // It comes to the front at this beat.
};

struct ScriptAct {
    Timing at;
    base::Json what; // an intervention as documents have it; texts may hold {fields}
};

struct Stage {
    document::Document cluster;      // It has machines, settings, seed and places, and no acts.
    bool fromPowerOn = false;        // Nothing is awaited: the acts count from power-on.
    std::vector<base::Json> objects; // applied once every node is Ready
    std::vector<ScriptAct> acts;     // Nobody sees them. They count from when the objects run.
    sim::Duration calm;              // It passes after the last of them.
    // What has to be so at the beginning, because the sentences speak of it: "leader", "scheduler",
    // "controllerManager" and the machine's name.
    std::vector<std::pair<std::string, std::string>> expected;
};

struct Variant {
    Words text;
    std::string lesson; // its id
};

// A goal must be met at the end, and a rule must hold all the time.
struct Goal {
    Words text;        // Without one the expectation's own sentence is shown.
    base::Json expect; // It stands as in a script, without "at".
    expectations::Expectation expectation;
    std::string part;      // The goal stands at this part of the canvas.
    std::size_t needs = 0; // It counts once this earlier goal, from 1, is met.
    Words missing = {};    // While the goal is open, it stands for what the expectation reads.
};

struct Hint {
    Words text;
    std::size_t goal = 0; // It helps with this goal, from 1.
};

// exercise/tools.h says which acts need which of these.
struct Tools {
    bool workloads = true;
    bool terminal = true;
    bool machines = false;
    bool faults = false;
    bool diagnoses = false; // The window names the cause of a trouble, and not only its symptom.
    friend bool operator==(const Tools&, const Tools&) = default;
};
inline constexpr std::array<std::pair<std::string_view, bool Tools::*>, 5> toolNames{
    {{"workloads", &Tools::workloads},
     {"terminal", &Tools::terminal},
     {"machines", &Tools::machines},
     {"faults", &Tools::faults},
     {"diagnoses", &Tools::diagnoses}}};

struct Solution {
    std::vector<ScriptAct> acts; // They count from the student's turn.
    sim::Duration length;        // The goals are judged so long after the turn.
    std::string says;            // It names the mistake of a wrong one, for the lesson's author.
};

// The goals and rules of an earlier version, for the submissions that were made with it.
struct Marking {
    std::vector<Goal> goals;
    std::vector<Goal> rules;
};

struct Exercise {
    Timing turn; // It never comes before the lesson's last beat or act.
    Words task;
    std::vector<Goal> goals;
    std::vector<Goal> rules;
    std::vector<Hint> hints;
    Tools tools;
    // The file for a class has none of these.
    std::optional<Solution> solution;
    std::vector<Solution> mistakes;
    std::vector<Marking> earlier = {};
};

struct Lesson {
    std::string id;
    Words title;
    Words subtitle;
    Words introBold; // told until the first beat
    Words introRest;
    Words note; // said once beside the film
    // What its film is seen best with in front.
    cluster::Subject subject = cluster::Subject::ControlPlane;
    bool keepsManifest =
        false;             // All steps of a view have a manifest, so the diagram stays in place.
    bool buildsUp = false; // The architecture has a part from the first step that points at it.
    Stage stage;
    std::vector<ScriptAct> acts;
    std::vector<ScriptBeat> beats;
    std::vector<Variant> variants;
    int minutes = 0; // It takes a person about so long.
    Words nowYou;    // It says what to try when the film is over.
    std::optional<Exercise> exercise;
    bool isBuiltIn = false; // No file can say so. Its actions get Intervention::isBuiltIn.
};

// Reads a lesson; an error says what is wrong, and where.
base::Result<Lesson> readLesson(std::string_view text, const std::string& file);
base::Result<Lesson> lessonFromJson(base::Json json, const std::string& file);
// Reads a goal's `expect` into its `expectation`.
base::Result<Goal> goalOf(base::Json expect);
// These two read and write a beat's "when".
base::Result<cluster::BeatPattern> patternFromJson(const base::Json& json);
base::Json toJson(const cluster::BeatPattern& pattern);

base::Json toJson(const Lesson& lesson);
// Returns what the file holds, after reading it back: a file that would not open is never written.
base::Result<std::string> checkedFileText(const Lesson& lesson, const std::string& file);
// Leaves out the solution, the mistakes and the earlier versions.
Lesson forClass(Lesson lesson);

} // namespace maqueta::lessons
