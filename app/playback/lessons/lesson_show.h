// A lesson that is shown, or that waits while the person tries something. The script's acts lie in
// the journal, its beats in the film; here is what is said, what is asked, and what was answered.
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

    // The lesson is the first branch of its history. On any other, the script says nothing.
    struct Bookmark {
        Lookahead film;
        double movie = 0;
    };
    void leave(Bookmark place) { bookmark_ = std::move(place); }
    Bookmark resume() { return *std::exchange(bookmark_, std::nullopt); }
    bool isLeft() const { return bookmark_.has_value(); }
    // Whether the lesson has more to tell after `told`, the sentence that is shown now.
    bool goesOn(const Told* told) const;

    // A question is asked at the picture of the sentence before it, because what leads up to its
    // own beat often shows the answer. Returns that movie time, for the next that is still open.
    std::optional<double> nextQuestion(const diagram::MovieMap& film, double movie) const;
    // Asks the question of the beat after `told`. Returns false when it has no open one.
    bool ask(const Told* told);
    // Without a number, it only shows the right one. Returns false when nothing is asked.
    bool answer(std::optional<std::size_t> number);
    // Returns false unless an answer was shown. Its question is then asked again.
    bool askAgain(const Told* told);
    // Every question after `told` is open again.
    void moveTo(const Told* told);
    // The film holds while people read why an answer is right or wrong; false once they have.
    bool explains(double wallMs);
    void endExplaining() { readingMs_ = 0; }
    const std::string& answeredBeat() const { return lesson_.beats[passed_ - 1].id; }
    double movieOfLastBeat(const diagram::MovieMap& film) const;
    // The film holds before a question or an exercise's turn while people read the last sentence;
    // false once they have.
    bool lingers(const Told* told, double movie, double wallMs);
    bool asks() const { return asking_ && !isLeft(); }

    views::Caption caption(const Told* told) const;
    // It takes the place of the caption: the question, or its answer.
    std::optional<views::Caption> questionCaption(const Told* told) const;
    // What to look at: the parts that a question offers, or those of the beat that is told.
    QVector<views::Part> focus(const Told* told, double movie) const;
    // Leaves out of the picture what the lesson does not speak of now, and adds what it needs.
    void select(cluster::Picture& picture, const Told* told) const;
    // Adds the labels of the beat that is told, and hides the steps of a request.
    void drawOver(views::Frame& frame, const Told* told) const;
    views::LessonState state(const Told* told) const;

private:
    static std::size_t beatsTold(const Told* told) {
        return told && told->cue > 0 ? std::size_t(told->cue) : 0;
    }
    // The answer stays until its beat comes.
    bool showsAnswer(const Told* told) const { return answered_ && beatsTold(told) < passed_; }

    lessons::Lesson lesson_;
    lessons::Performance performance_;
    std::optional<Bookmark> bookmark_;
    std::size_t passed_ = 0;            // So many beats have their questions behind them.
    std::optional<std::size_t> asking_; // The beat before which the film holds.
    bool answered_ = false;             // The question of the last beat that was passed.
    std::optional<std::size_t> chosen_; // Its answer, unless the right one was only shown.
    double readingMs_ = 0;              // So long is its reason still read.
    double lingeredMs_ = 0;
};

} // namespace maqueta::app
