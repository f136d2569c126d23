// The presentation of an open lesson: its captions, highlights, questions and the user's answers.
// The lesson's actions are in the journal, and the timing of its steps (beats) is in the film.
//
// A parameter `told` is the step whose caption is on screen, or null if there is none.
#pragma once

#include "app/playback/lookahead.h"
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
    // When the cluster is ready for the lesson.
    sim::Time begin() const { return performance_.begin; }

    // Where the lesson resumes after the user has experimented on another branch. The lesson itself
    // is always branch 0.
    struct Bookmark {
        Lookahead film;
        double movie = 0;
    };
    void leave(Bookmark place) { bookmark_ = std::move(place); }
    Bookmark resume() { return *std::exchange(bookmark_, std::nullopt); }
    bool isLeft() const { return bookmark_.has_value(); }
    // Whether the lesson is being shown and has steps after `told`.
    bool goesOn(const Told* told) const;

    // The one rule for where a step's picture stands: when its animations have ended, and at the
    // latest before the next step. Cue 0 is the lesson's beginning. It has no value while the film
    // lacks the step.
    std::optional<double> restOf(int cue, const diagram::MovieMap& film) const;
    // Returns the movie time of the next unanswered question. A question is asked right after the
    // previous step, because the events leading to its own step often reveal the answer.
    std::optional<double> nextQuestion(const diagram::MovieMap& film, double movie) const;
    // Asks the question of the step after `told`. Returns false if there is no unanswered question.
    bool ask(const Told* told);
    // Chooses answer `number`, or without a number reveals the right answer. Returns false if no
    // question is being asked or the number is out of range.
    bool answer(std::optional<std::size_t> number);
    // An answer has the picture of the step that its question was about, so playback goes there.
    bool showsAnswer() const { return answered_ && !isLeft(); }
    int cueOfAnswer() const { return int(passed_); }
    bool isBeforeAnswer(const Told* told) const {
        return showsAnswer() && beatsTold(told) < passed_;
    }
    // Only the step's own sentence stays.
    void endAnswer() { answered_ = answered_ && isLeft(); }
    // Marks every question after `told` as unanswered.
    void moveTo(const Told* told);
    // Counts down the reading time of an answer. Returns whether it has been read.
    bool readAnswer(double wallMs);
    const std::string& answeredBeat() const { return lesson_.beats[passed_ - 1].id; }
    double movieOfLastBeat(const diagram::MovieMap& film) const;
    // Counts the reading time of the last caption before a question or an exercise. Returns true
    // while playback must wait.
    bool lingers(const Told* told, double movie, double wallMs);
    bool asks() const { return asking_ && !isLeft(); }

    views::Caption caption(const Told* told) const;
    // Returns the current question or its answer, which replaces the normal caption.
    std::optional<views::Caption> questionCaption(const Told* told) const;
    // Returns the parts to highlight: a question's choices, or the parts that the step is about.
    QVector<views::Part> focus(const Told* told, double movie) const;
    // Hides a traced request that the current step is not about. Shows all kinds of objects if the
    // lesson points at a role.
    void select(cluster::Picture& picture, const Told* told) const;
    // Adds the parts that the current step points at, and their labels, to the frame.
    void drawOver(views::Frame& frame, const Told* told) const;
    // Adds the step's code, and the parts of the architecture that only later steps point at.
    void addCode(views::Frame& frame, const Told* told) const;
    // Returns the last machine that a step has opened, or the one of its pod.
    std::string workerAt(const Told* told, const cluster::Picture& picture) const;
    views::LessonState state(const Told* told) const;

private:
    static std::size_t beatsTold(const Told* told) {
        return told && told->cue > 0 ? std::size_t(told->cue) : 0;
    }

    lessons::Lesson lesson_;
    lessons::Performance performance_;
    std::vector<std::shared_ptr<const code::Code>> codes_; // By cue.
    std::optional<Bookmark> bookmark_;
    std::size_t passed_ = 0;            // Questions of steps below this index are done.
    std::optional<std::size_t> asking_; // The step whose question is being asked.
    bool answered_ = false;             // The answer of step `passed_ - 1` is on screen.
    std::optional<std::size_t> chosen_; // The user's choice. Empty if they made none.
    double readingMs_ = 0;              // Remaining time to read the explanation.
    double lingeredMs_ = 0;
};

} // namespace maqueta::app
