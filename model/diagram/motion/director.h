// Makes the film out of the trace: when each beat appears, which named waits run, and what the
// story (story/teller.h) or a lesson's script says then. Owned by whoever plays the film; a value.
//
// The film holds at each step of a story until it has been read, and passes other beats quickly. A
// script also gives time to every beat, and to the messages that led to it.
#pragma once

#include "diagram/motion/cast.h"
#include "diagram/motion/cell_log.h"
#include "diagram/motion/film.h"
#include "diagram/motion/waits.h"
#include "story/teller.h"

#include <deque>
#include <memory>

namespace maqueta::diagram {

class Director {
public:
    explicit Director(const cluster::Timeouts& timeouts) : waits_(timeouts) {}

    // For a run that begins at a save point. Call it before the first record.
    void setPast(story::Past past) { teller_ = firstTeller_ = story::Teller(std::move(past)); }

    // Records in the order of their seq, not earlier than what the film has; messages only for as
    // long as beats may follow from them. `shown` is the furthest movie time that was displayed.
    void watch(const cluster::Transit& transit, double shown);
    void watch(const cluster::Beat& beat, double shown);
    // See story::Teller::settle(). A row is shown as settled from the next beat on. Nothing has
    // happened before that, so its live verdict is the same.
    void settle(const cluster::Picture& now);
    bool hasLiveRows() const { return teller_.hasLiveRows(); }
    // The run is known up to that moment, and nothing more happened.
    void quietUntil(sim::Time until, double shown);
    // A branch begins at that movie time.
    void cutAfter(double movie);
    // After a cut, the next step comes at once. This lets people finish reading the last one.
    void keepLastCaption();
    // The film begins anew at that moment, after that record. Colours and waits go on.
    void beginAt(sim::Time at, cluster::RecordSeq last);
    void setPacing(Pacing pacing, double simulatedPerSecond, double shown) {
        film_.setPacing(pacing, simulatedPerSecond, shown);
    }

    // From now on a script says what is told: at these records, and nothing else, until it ends.
    struct Cue {
        cluster::RecordSeq seq = 0;   // of a beat or of a message
        int characters = 0;           // of its sentence
        cluster::RecordSeq event = 0; // The record that it tells of, which may be an earlier one.
        bool isAnswer = false;        // An answer precedes its sentence, and has no lead-in.
    };
    void setScript(std::vector<Cue> cues); // by seq
    // Nothing more is told of what the script has done.
    void endScript(cluster::RecordSeq at);

    const MovieMap& film() const { return film_; }
    const Waits& waits() const { return waits_; }
    // Of the film as far as it is known; never null, and another one when somebody is new.
    const std::shared_ptr<const Cast>& cast() const { return cast_; }
    const std::shared_ptr<const CellLog>& cells() const { return cells_; }

    struct Told {
        double movie = 0; // when its beat appears
        cluster::Beat beat;
        int cue = -1; // of the script's cues
        // Without a cue, it is the last step of this story.
        std::shared_ptr<const story::Story> story = {};
        std::shared_ptr<const story::Step> step = {}; // With a cue: what a story would tell then.

        double leadsFrom = 0; // When its caption appears. It is `movie` if there is no lead-in.
        // The Scheduler's decision about its pod. During a lead-in the history does not have it
        // yet.
        std::optional<cluster::Beat> decision = {};

        // Returns the part of its lead-in that has passed. It must have one.
        double leadAt(double now) const {
            return std::min(1.0, (now - leadsFrom) / (movie - leadsFrom));
        }
        double readUntil() const; // Returns when a step has been read, in movie time.
    };
    // The last that was told by then, and the one after it. Each may be null.
    const Told* toldAt(double movie) const;
    const Told* toldAfter(double movie) const;
    const Told* leadingAt(double movie) const; // The step whose lead-in runs, or null.
    // As far as it has come by then. Null before the first action, and while a script speaks.
    std::shared_ptr<const story::Story> storyAt(double movie) const;
    story::Stories storiesAt(double movie) const;
    std::span<const api::ObjectId> typedEarlierAt(double movie) const;
    const std::deque<Told>& told() const { return told_; }

private:
    // The teller after a beat that changed it, or after rows were settled. It is for going back.
    struct KeptTeller {
        cluster::RecordSeq from = 0; // It is shown from this record on.
        std::optional<sim::Time> settledAt;
        std::shared_ptr<const story::Teller> teller;
    };

    void keepTeller(cluster::RecordSeq from, std::optional<sim::Time> settledAt);
    std::vector<Hop> hopsTo(const cluster::Beat& beat) const;
    const story::Teller* tellerAt(double movie) const;
    const Cue* cueAt(cluster::RecordSeq seq) const;
    void tell(const cluster::Beat& beat, const Cue* cue, double leadsFrom);
    void notePods(const cluster::Beat& beat);
    sim::Duration waitAt(double shown) const;
    void addLeadIn(FilmBeat& film, const cluster::Beat& beat) const;

    MovieMap film_;
    Waits waits_;
    std::shared_ptr<const Cast> cast_ = std::make_shared<Cast>();
    std::shared_ptr<const CellLog> cells_ = std::make_shared<CellLog>();
    std::deque<cluster::Transit> transits_; // the last ones
    std::deque<cluster::Beat> decisions_;   // the last ones
    std::deque<Told> told_;
    story::Teller firstTeller_; // Before any beat.
    story::Teller teller_;
    cluster::RecordSeq lastBeat_ = 0;
    sim::Time lastFixed_;            // No lead-in goes back beyond the last action or caption.
    std::deque<KeptTeller> tellers_; // Sorted by `from`.
    std::vector<Cue> script_;
    Told event_;                        // The beat and the step of a cue that is still to come.
    cluster::RecordSeq beforeFilm_ = 0; // The last record before the film.
    cluster::RecordSeq scriptEnd_ = 0;  // records from here on are told by stories
};

} // namespace maqueta::diagram
