// A lesson that is shown, or one that the person took over. The script's acts lie in the journal,
// its beats in the film; here is what is said, what is asked, and what was answered.
#pragma once

#include "diagram/motion/director.h"
#include "lessons/performance.h"
#include "views/canvas/frame.h"
#include "views/lessons/lesson_state.h"

#include <optional>
#include <vector>

namespace maqueta::app {

class LessonShow {
public:
    using Told = diagram::Director::Told;

    LessonShow(lessons::Lesson lesson, lessons::Performance performance);

    std::vector<diagram::Director::Cue> cues() const;
    // When the cluster is ready for the lesson, and how many acts it took to get there.
    sim::Time begin() const { return performance_.begin; }
    std::size_t stageActs() const { return performance_.stageActs; }

    // The person acted: the script says and asks nothing more.
    void end();
    bool over() const { return over_; }
    // Whether the lesson has more to tell after `told`, the sentence that is shown now.
    bool goesOn(const Told* told) const;

    // The movie time at which the film holds for the next question that nobody answered or passed
    // over.
    std::optional<double> nextQuestion(const diagram::MovieMap& film, double movie) const;
    void ask(const diagram::MovieMap& film, double movie); // asks that question
    void skipQuestion();
    bool answer(std::size_t number); // false: nothing is asked, or there is no such answer
    // The film holds while people read why an answer is right or wrong; false once they have.
    bool explains(double wallMs);
    const std::string& answeredBeat() const { return lesson_.beats[answered_].id; }
    double movieOfLastBeat(const diagram::MovieMap& film) const;
    // The film holds at an exercise's turn while people read its last sentence; false once they
    // have.
    bool lingers(const Told* told, double movie, double wallMs);
    bool asks() const { return asking_.has_value(); }

    views::Caption caption(const Told* told) const;
    // What to look at: the parts that a question offers, or those of the beat that is told.
    QVector<views::Part> focus(const Told* told, double movie) const;
    views::LessonState state(const Told* told) const;

private:
    // The next beat with a question, as far as the film knows it.
    std::optional<std::pair<std::size_t, double>> beatThatAsks(const diagram::MovieMap& film,
                                                               double movie) const;

    lessons::Lesson lesson_;
    lessons::Performance performance_;
    bool over_ = false;
    std::size_t passed_ = 0;             // beats whose questions are behind
    std::optional<std::size_t> asking_;  // the beat before which the film holds
    std::optional<std::size_t> verdict_; // the answer that was given, while its reason is read
    std::size_t answered_ = 0;           // the beat of the verdict
    double readingMs_ = 0;               // what is left of it
    double lingeredMs_ = 0;
};

} // namespace maqueta::app
