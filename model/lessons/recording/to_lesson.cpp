// Turns a draft into a lesson. Each marker's record is looked up as it will be when the lesson
// runs.
#include "base/strings.h"
#include "lessons/recording/anchors.h"
#include "lessons/recording/conversion.h"
#include "lessons/recording/outline.h"
#include "lessons/values.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

// With another seed the same acts may need a little longer.
constexpr sim::Duration graceOfSolution = sim::seconds(10);

std::string idFromTitle(std::string_view title) {
    // ASCII for U+00C0 to U+00DF, and for the lowercase letters that follow them.
    constexpr std::string_view plainLetters = "aaaaaaaceeeeiiiidnooooo-ouuuuyts";
    constexpr std::size_t longestId = 60;
    std::string out;
    for (std::size_t i = 0; i < title.size() && out.size() < longestId; ++i) {
        char c = title[i];
        if (c == '\xC3' && i + 1 < title.size())
            c = plainLetters[static_cast<unsigned char>(title[++i]) % plainLetters.size()];
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
        if ((c >= 'a' && c <= 'z') || base::isDigit(c))
            out += c;
        else if (!out.empty() && out.back() != '-')
            out += '-';
    }
    if (out.ends_with('-')) out.pop_back();
    if (!out.empty()) return out;
    // Titles in other scripts must still get different ids.
    std::uint32_t sum = 0;
    for (const char c : title) sum = sum * 31 + static_cast<unsigned char>(c);
    return "lesson-" + std::to_string(sum);
}

std::string idOfDraft(const Draft& draft, const std::vector<std::string>& builtIn) {
    if (!draft.id.empty()) return draft.id;
    const auto taken = [&](const std::string& id) {
        return std::ranges::find(builtIn, id) != builtIn.end();
    };
    // Hand-ins name their exercise by its id, so a better title must not orphan them.
    if (const OpenedLesson* origin = draft.origin.get())
        if (!taken(origin->lesson.id) || origin->lesson.title == draft.title)
            return origin->lesson.id;
    const std::string stem = idFromTitle(draft.title.in(Language::English));
    std::string id = stem;
    for (int n = 2; taken(id); ++n) id = std::string(stem).append("-").append(std::to_string(n));
    return id;
}

sim::Duration longestLasting(const std::vector<Goal>& goals) {
    sim::Duration out;
    for (const Goal& goal : goals) out = std::max(out, goal.expectation.lasting);
    return out;
}

base::Error lackOfPin(const char* pattern, const Spot& spot) {
    return base::refusal({pattern, {{"time", sim::clockText(spot.at, 0)}}});
}

class LessonMaker {
public:
    LessonMaker(const Draft& draft, const Take& take)
        : draft_(draft)
        , take_(take)
        , origin_(draft.origin.get())
        , outline_(outlineOf(draft, take)) {}

    base::Result<Lesson> make() {
        if (const base::Status status = isWhole(); !status) return status.error();
        if (origin_) out_.variants = origin_->lesson.variants;
        out_.keepsManifest = origin_ && origin_->lesson.keepsManifest;
        out_.buildsUp = origin_ && origin_->lesson.buildsUp;
        out_.title = nameless(draft_.title);
        out_.subtitle = nameless(draft_.subtitle);
        out_.note = nameless(draft_.note);
        out_.nowYou = nameless(draft_.nowYou);
        out_.minutes = draft_.minutes;
        out_.subject = draft_.subject;
        makeIntro();
        makeStage();
        for (const Outline::PlacedPin& place : outline_.places)
            if (const base::Status status = tell(place); !status) return status.error();
        if (told_.empty() && !outline_.turn)
            return base::refusal({MAQUETA_TEXT("Recording", "Add a sentence or a goal.")});
        makeScript();
        if (outline_.turn) makeExercise(*outline_.turn);
        return std::move(out_);
    }

private:
    // A performance finds a pin at this record.
    struct Told {
        std::string id;
        Spot record;
        std::shared_ptr<const cluster::Beat> beat; // Null for a message.
        bool asInOrigin = false;
        bool isLater = false; // It is told after its beat, whose fields it has.
    };

    base::Status isWhole() const {
        const auto lack = [](const char* pattern) { return base::refusal({pattern}); };
        const bool judged = !draft_.goals.empty() || !draft_.rules.empty();
        if (judged && !outline_.turn)
            return lack(
                MAQUETA_TEXT("Recording", "Put the start of the exercise on the timeline."));
        if (outline_.turn && draft_.goals.empty())
            return lack(MAQUETA_TEXT("Recording", "Choose a goal on the diagram."));
        if (draft_.title.empty()) return lack(MAQUETA_TEXT("Recording", "Write a title."));
        if (outline_.turn && draft_.task.empty())
            return lack(MAQUETA_TEXT("Recording", "Write the task."));
        return {};
    }

    Words nameless(const Words& words) const {
        return {take_.nameless(words.en), take_.nameless(words.es)};
    }

    void makeIntro() {
        const auto intro = [&](const Words& words) {
            return Words{literal(take_.nameless(words.en)), literal(take_.nameless(words.es))};
        };
        out_.introBold = intro(draft_.introBold);
        out_.introRest = intro(draft_.introRest);
        if (!origin_) {
            if (out_.introBold.empty() && out_.introRest.empty())
                out_.introBold = intro(draft_.title);
            return;
        }
        if (draft_.introBold == origin_->introBold) out_.introBold = origin_->lesson.introBold;
        if (draft_.introRest == origin_->introRest) out_.introRest = origin_->lesson.introRest;
    }

    // Returns the origin's act if this one is still the same.
    const OpenedLesson::Act* originalAct(std::size_t index) const {
        if (!origin_ || index >= origin_->acts.size()) return nullptr;
        const OpenedLesson::Act& old = origin_->acts[index];
        const Take::Act& act = *take_.acts[index];
        const bool same = old.at == act.spot.at && old.role == outline_.roles[index] &&
                          old.done == document::toJson(act.done);
        return same ? &old : nullptr;
    }

    bool keepsStage(std::size_t hidden) const {
        if (!origin_ || origin_->begin != outline_.begin) return false;
        for (std::size_t i = 0; i < hidden; ++i)
            if (!originalAct(i)) return false;
        return hidden == origin_->acts.size() || origin_->acts[hidden].role != ActRole::Hidden;
    }

    void makeStage() {
        const auto hidden =
            static_cast<std::size_t>(std::ranges::count(outline_.roles, ActRole::Hidden));
        Stage& stage = out_.stage;
        if (keepsStage(hidden)) {
            stage = origin_->lesson.stage;
        } else {
            stage.fromPowerOn = true;
            sim::Time last;
            for (std::size_t i = 0; i < hidden; ++i) {
                last = take_.acts[i]->spot.at;
                stage.acts.push_back({{{}, last - sim::Time{}}, take_.acts[i]->portable});
            }
            stage.calm = outline_.begin - last;
        }
        stage.cluster = take_.cluster;
    }

    const Told* toldAs(std::string_view id) const {
        const auto found = std::ranges::find(told_, id, &Told::id);
        return found == told_.end() ? nullptr : &*found;
    }

    // Returns whether a text of the origin still has a value for each of its {fields}.
    bool canBeFilled(std::string_view text) const {
        for (std::size_t at = text.find('{'); at != std::string_view::npos;
             at = text.find('{', at + 1)) {
            const std::size_t close = text.find_first_of("{} \n\"", at + 1);
            if (close == std::string_view::npos || text[close] != '}' || close == at + 1) continue;
            const std::string_view name = text.substr(at + 1, close - at - 1);
            const std::size_t dot = name.find('.');
            const std::string_view of = name.substr(0, dot);
            if (dot == std::string_view::npos) {
                if (name != "brace" &&
                    (told_.empty() || !(told_.back().beat || told_.back().isLater)))
                    return false;
            } else if (of == "since" || of == "minutes") {
                if (!toldAs(name.substr(dot + 1))) return false;
            } else if (originalBeat(of)) {
                if (const Told* told = toldAs(of); !told || !told->asInOrigin) return false;
            }
        }
        return true;
    }

    std::optional<std::size_t> originalBeat(std::string_view id) const {
        for (std::size_t i = 0; origin_ && i < origin_->beats.size(); ++i)
            if (origin_->lesson.beats[i].id == id) return i;
        return std::nullopt;
    }

    // Returns whether a timing of the origin still means the moment that it meant.
    bool stillHolds(const Timing& timing) const {
        if (timing.beat.empty()) return outline_.begin == origin_->begin;
        const Told* told = toldAs(timing.beat);
        return told && told->asInOrigin;
    }

    // A message may come a little later in another run, so times count from beats alone.
    Timing timingOf(const Spot& spot) const {
        for (auto told = told_.rbegin(); told != told_.rend(); ++told)
            if (told->beat &&
                (told->record.at < spot.at ||
                 (told->record.at == spot.at && (spot.seq == 0 || told->record.seq < spot.seq))))
                return {told->id, spot.at - told->record.at};
        return {{}, spot.at - outline_.begin};
    }

    bool isAwaited(const Spot& record) const {
        return told_.empty() ? isSeen(record, outline_, take_)
                             : record.seq > told_.back().record.seq;
    }

    Told awaitBeat(const Outline::PlacedPin& place, ScriptBeat& beat) const {
        beat.when = patternOf(*place.beat, take_);
        for (const auto& other : take_.beats)
            if (other->seq < place.spot.seq && beat.when->holds({.beat = other.get()}) &&
                isAwaited({other->at, other->seq}))
                ++beat.skip;
        for (auto& field : beat.when->fields) field.glob = literal(field.glob);
        return {beat.id, place.spot, place.beat};
    }

    // A moment between beats is shown at the next message. If the teacher has acted before that,
    // the message before the moment has what they saw.
    sim::Time beforeNextAct(sim::Time at, const std::string& id) const {
        const auto next = std::ranges::lower_bound(take_.messages, at, {}, &Spot::at);
        if (originalBeat(id) || next == take_.messages.begin() || next == take_.messages.end())
            return at;

        const bool actsFirst = std::ranges::any_of(take_.acts, [&](const auto& act) {
            return act->spot.at >= at && act->spot.seq <= next->seq;
        });
        return actsFirst && isAwaited(*std::prev(next)) ? std::prev(next)->at : at;
    }

    // A step can also rest at a beat.
    sim::Duration restOf(const Pin& pin, const Spot& spot) const {
        const sim::Time at = spot.at + pin.restsAfter;
        const auto isThen = [&](const auto& beat) {
            const auto precedes = [&](const auto& act) {
                return act->spot.at == at && act->spot.seq <= beat->seq;
            };
            return beat->at == at && std::ranges::none_of(take_.acts, precedes);
        };
        if (pin.restsAfter.ns == 0 || std::ranges::any_of(take_.beats, isThen))
            return pin.restsAfter;
        return beforeNextAct(at, pin.id) - spot.at;
    }

    // A beat tells one sentence. The next one at that beat is told at the next message.
    Told awaitMessage(const Outline::PlacedPin& place, ScriptBeat& beat) const {
        const sim::Time at = beforeNextAct(place.spot.at, beat.id);
        beat.at = timingOf({at});
        auto message = std::ranges::lower_bound(take_.messages, at, {}, &Spot::at);
        while (message != take_.messages.end() && !isAwaited(*message)) ++message;
        const Spot unknown{std::max(place.spot.at, take_.end), UINT64_MAX};
        return {beat.id, message == take_.messages.end() ? unknown : *message, nullptr};
    }

    void keepOriginalMoment(Told& told, ScriptBeat& beat) const {
        const std::optional<std::size_t> index = originalBeat(beat.id);
        told.asInOrigin = index && origin_->beats[*index] == told.record;
        if (!told.asInOrigin) return;
        const ScriptBeat& old = origin_->lesson.beats[*index];
        const bool sameStart =
            *index == 0 ? told_.empty() && stillHolds({})
                        : !told_.empty() && told_.back().record == origin_->beats[*index - 1];
        if (old.when ? !sameStart || !canBeFilled(toJson(*old.when).dump()) : !stillHolds(old.at))
            return;
        told.isLater = old.when && old.at.after.ns > 0;
        beat.when = old.when;
        beat.skip = old.skip;
        beat.at = old.at;
    }

    // Returns the {field} for a generated pod at the newest pin, or nothing when none finds it.
    std::string fieldFor(const std::string& name, const Take::GeneratedPod& pod) const {
        for (auto told = told_.rbegin(); told != told_.rend(); ++told)
            if (told->beat && cluster::valueOf("object", *told->beat) == name)
                return told == told_.rbegin() ? "{object}" : '{' + told->id + ".object}";
        const cluster::RecordSeq now = told_.back().record.seq;
        if (pod.created > now || (pod.deleted != 0 && pod.deleted <= now)) return {};
        if (!pod.reference.empty()) return "{pod." + pod.reference + '}';
        // The numbers lie behind those that acts have given.
        return "{pod." + pod.ns + '/' + pod.workload + (pod.node.empty() ? "" : "@") + pod.node +
               '#' + std::to_string(take_.pods.size() + pod.number) + '}';
    }

    // `whole` becomes false when the text names a pod that no field finds.
    std::string asWritten(const std::string& shown, const Pin& pin, bool* whole = nullptr) const {
        const auto old = pin.written.find(shown);
        if (old != pin.written.end() && canBeFilled(old->second)) return old->second;
        std::string text = literal(shown);
        // The pin's beat is about another pod when the teacher has changed the run before it.
        if (const std::string& was = pin.anchor.object; !was.empty() && told_.back().beat)
            for (auto at = text.find(was); at != std::string::npos; at = text.find(was, at + 1))
                text.replace(at, was.size(), "{object}");
        return take_.renamed(text, [&](const std::string& name, const Take::GeneratedPod& pod) {
            const std::string field = fieldFor(name, pod);
            if (field.empty() && whole) *whole = false;
            return field.empty() ? take_.nameless(name) : field;
        });
    }
    Words asWritten(const Words& shown, const Pin& pin) const {
        return {asWritten(shown.en, pin), asWritten(shown.es, pin)};
    }
    std::string partAsWritten(const std::string& part, const Pin& pin) const {
        bool whole = true;
        const std::string text = asWritten(part, pin, &whole);
        return whole ? text : std::string();
    }
    std::string answerPartAsWritten(const std::string& part, const Pin& pin) const {
        const auto old = pin.written.find(keyOfAnswerPart(part));
        const bool kept = old != pin.written.end() && canBeFilled(old->second);
        return kept ? old->second : partAsWritten(part, pin);
    }

    base::Status ask(const Pin& pin, const Spot& spot, ScriptBeat& beat) const {
        Question question{asWritten(pin.question.text, pin),
                          {},
                          asWritten(pin.question.why, pin),
                          pin.question.hidesPods};
        for (const Question::Answer& answer : pin.question.answers)
            if (!answer.text.empty())
                question.answers.push_back({asWritten(answer.text, pin),
                                            answerPartAsWritten(answer.part, pin), answer.right});
        if (question.text.empty())
            return lackOfPin(MAQUETA_TEXT("Recording", "Write the question at {time}."), spot);
        if (question.answers.size() < 2 || question.answers.size() > mostAnswers)
            return lackOfPin(
                MAQUETA_TEXT("Recording", "The question at {time} needs two to four answers."),
                spot);
        if (std::ranges::count(question.answers, true, &Question::Answer::right) != 1)
            return lackOfPin(
                MAQUETA_TEXT("Recording", "Mark the right answer of the question at {time}."),
                spot);
        if (beat.bold.empty() && beat.rest.empty())
            beat.bold = std::ranges::find(question.answers, true, &Question::Answer::right)->text;
        beat.question = std::move(question);
        return {};
    }

    // They hold for as long as the step and its sentence are those of the origin.
    std::vector<Words> textsShownIn(const ScriptBeat& beat) const {
        if (!told_.back().asInOrigin) return {};

        const ScriptBeat& old = origin_->lesson.beats[*originalBeat(beat.id)];
        return old.bold == beat.bold && old.rest == beat.rest ? old.shows : std::vector<Words>();
    }

    base::Status tell(const Outline::PlacedPin& place) {
        const Pin& pin = *draft_.pin(place.pin);
        if (place.state == Outline::PlacedPin::State::Lost)
            return lackOfPin(MAQUETA_TEXT("Recording",
                                          "The step of the marker at {time} does not come in this "
                                          "run. Move or remove the marker."),
                             place.spot);
        if (place.state == Outline::PlacedPin::State::AfterTurn || pin.kind == Pin::Kind::Turn ||
            pin.kind == Pin::Kind::End)
            return {};
        ScriptBeat beat;
        beat.id = pin.id;
        const bool atBeat = place.spot.seq != 0 && isAwaited(place.spot);
        Told told = atBeat ? awaitBeat(place, beat) : awaitMessage(place, beat);
        keepOriginalMoment(told, beat);
        told_.push_back(std::move(told));

        beat.bold = asWritten(pin.bold, pin);
        beat.rest = asWritten(pin.rest, pin);
        beat.subject = pin.subject;
        for (const std::string& eye : pin.eye)
            if (std::string part = partAsWritten(eye, pin); !part.empty())
                beat.eye.push_back(std::move(part));
        for (const std::string& open : pin.open) beat.open.push_back(asWritten(open, pin));
        beat.code = {asWritten(pin.code.manifest, pin), pin.code.marks,
                     asWritten(pin.code.command, pin)};
        beat.closesOthers = pin.closesOthers;
        beat.restsAfter = restOf(pin, place.spot);
        beat.shows = textsShownIn(beat);
        if (pin.kind == Pin::Kind::Question)
            if (base::Status status = ask(pin, place.spot, beat); !status) return status;
        if (beat.bold.empty() && beat.rest.empty())
            return lackOfPin(MAQUETA_TEXT("Recording", "Write the sentence at {time}."),
                             place.spot);
        out_.beats.push_back(std::move(beat));
        return {};
    }

    // An act's other braces belong to its scripts, so only the fields of beats can be missing.
    base::Json actAsWritten(std::size_t index) const {
        const OpenedLesson::Act* old = originalAct(index);
        if (!old) return take_.acts[index]->portable;
        const std::string text = base::jsonText(old->written.what);
        for (const ScriptBeat& beat : origin_->lesson.beats)
            if (base::contains(text, '{' + beat.id + '.') && !stillHolds({beat.id, {}}))
                return take_.acts[index]->portable;
        return old->written.what;
    }

    void makeScript() {
        for (std::size_t i = 0; i < take_.acts.size(); ++i) {
            if (outline_.roles[i] != ActRole::Watched) continue;
            const OpenedLesson::Act* old = originalAct(i);
            Timing at = timingOf(take_.acts[i]->spot);
            // The picture of an instant has all that happens in it, also after a sentence.
            if (const auto* step = base::findBy(out_.beats, &ScriptBeat::id, at.beat);
                step && at.after == step->restsAfter)
                at.after = at.after + sim::nanoseconds(1);
            if (old && stillHolds(old->written.at)) at = old->written.at;
            out_.acts.push_back({at, actAsWritten(i)});
        }
    }

    Solution solutionFrom(sim::Time turn) const {
        // A performance lets the turn come after everything that the class watches.
        if (!told_.empty()) turn = std::max(turn, told_.back().record.at);
        Solution out;
        for (std::size_t i = 0; i < take_.acts.size(); ++i) {
            const sim::Time at = take_.acts[i]->spot.at;
            if (outline_.roles[i] == ActRole::Solution)
                out.acts.push_back({{{}, std::max(at, turn) - turn}, actAsWritten(i)});
            else
                turn = std::max(turn, at + sim::milliseconds(1));
        }
        out.length = std::max(outline_.end.value_or(Spot()).at, turn) - turn;
        // A solution that was opened has its time for lasting goals in it already.
        const Exercise* old =
            origin_ && origin_->lesson.exercise ? &*origin_->lesson.exercise : nullptr;
        const sim::Duration lasting = longestLasting(draft_.goals);
        if (!old)
            out.length = out.length + lasting + graceOfSolution;
        else if (lasting > longestLasting(old->goals))
            out.length = out.length + lasting;
        if (old && old->solution) out.says = old->solution->says;
        return out;
    }

    void makeExercise(const Spot& turn) {
        Exercise exercise;
        exercise.turn = timingOf({turn.at});
        exercise.task = nameless(draft_.task);
        exercise.goals = draft_.goals;
        exercise.rules = draft_.rules;
        for (std::vector<Goal>* list : {&exercise.goals, &exercise.rules})
            for (Goal& goal : *list) goal.text = nameless(goal.text);
        for (const Hint& hint : draft_.hints)
            if (!hint.text.empty()) exercise.hints.push_back({nameless(hint.text), hint.goal});
        exercise.tools = outline_.tools;
        exercise.solution = solutionFrom(turn.at);
        if (origin_ && origin_->lesson.exercise) {
            const Exercise& old = *origin_->lesson.exercise;
            exercise.mistakes = old.mistakes;
            exercise.earlier = old.earlier;
            if (origin_->turn == turn.at && stillHolds(old.turn) &&
                origin_->beats.size() == told_.size() &&
                std::ranges::all_of(told_, &Told::asInOrigin))
                exercise.turn = old.turn;
            if (!old.solution && exercise.solution->acts.empty()) exercise.solution.reset();
        }
        out_.exercise = std::move(exercise);
    }

    const Draft& draft_;
    const Take& take_;
    const OpenedLesson* origin_;
    const Outline outline_;
    std::vector<Told> told_;
    Lesson out_;
};

} // namespace

base::Result<Lesson> lessonOf(const Draft& draft, const Take& take,
                              const std::vector<std::string>& builtIn) {
    auto lesson = LessonMaker(draft, take).make();
    if (lesson) lesson->id = idOfDraft(draft, builtIn);
    return lesson;
}

} // namespace maqueta::lessons
