#include "app/session/lessons/draft_check.h"

#include "base/strings.h"
#include "lessons/lesson_json.h"

namespace maqueta::app {
namespace {

constexpr int calmBeforeCheckMs = 500;

// Returns all of a lesson that can change the outcome of running it.
base::Json withoutWords(const lessons::Lesson& whole) {
    lessons::Lesson lesson;
    lesson.stage = whole.stage;
    lesson.stage.cluster.layout.clear();
    lesson.stage.cluster.notes.clear();
    lesson.acts = whole.acts;
    lesson.beats = whole.beats;
    for (lessons::ScriptBeat& beat : lesson.beats) {
        beat.bold = beat.rest = {};
        beat.question.reset();
        beat.subject.reset();
    }
    lesson.exercise = whole.exercise;
    if (auto& exercise = lesson.exercise) {
        exercise->task = {};
        exercise->hints.clear();
        for (auto* list : {&exercise->goals, &exercise->rules})
            for (lessons::Goal& goal : *list) goal.text = {};
    }
    return lessons::toJson(lesson);
}

} // namespace

DraftCheck::DraftCheck(std::function<void()> changed) : changed_(std::move(changed)) {
    debounce_.setSingleShot(true);
    debounce_.setInterval(calmBeforeCheckMs);
    debounce_.callOnTimeout([this] { begin(); });
}

void DraftCheck::ask(std::optional<lessons::Lesson> lesson, std::vector<lessons::Finding> remarks) {
    base::Json essence = lesson ? withoutWords(*lesson) : base::Json();
    lesson_ = std::move(lesson);
    remarks_ = std::move(remarks);
    if (essence != lessonWithoutTexts_) {
        lessonWithoutTexts_ = std::move(essence);
        jobs_.cancel();
        ofRuns_.clear();
        result_ = {.findings = {}, .running = lesson_.has_value()};
        debounce_.start();
    }
    show();
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): Qt owns the queued call.
void DraftCheck::begin() {
    if (!lesson_) return;
    const auto check = [this, lesson = *lesson_](Job& job) {
        const auto report = [&](auto news) { job.report([this, news] { news(), show(); }); };
        // The findings about words come last, and show() makes them anew for the newest words.
        const std::vector<lessons::Finding> ofWords = lessons::checkWords(lesson);
        const auto found = [&](const lessons::Finding& finding) {
            const auto same = [&](const auto& one) {
                return one.says.text() == finding.says.text();
            };
            if (std::ranges::none_of(ofWords, same))
                report([this, finding] { ofRuns_.push_back(finding); });
        };
        const auto progress = [&](int done, int all) {
            report([this, done, all] { result_.done = done, result_.all = all; });
        };
        const auto badMistake = [&](std::size_t index) {
            report([this, index] { result_.badMistakes.push_back(index); });
        };
        if (base::contains(lessons::toJson(lesson).dump(), R"("kind":"Secret")"))
            found({lessons::Finding::Level::Note,
                   {MAQUETA_TEXT("Findings",
                                 "Whoever gets this file can read the values of its Secrets.")}});
        lessons::check(lesson, {job.cancelled(), found, progress, badMistake});
        return base::Status();
    };
    jobs_.start(check, [this](const base::Status& status) {
        if (!status)
            ofRuns_ = {{lessons::Finding::Level::Failed, lessons::sentenceOf(status.error())}};
        result_.running = false;
        show();
    });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

void DraftCheck::show() {
    std::vector<lessons::Finding>& all = result_.findings;
    all = remarks_;
    all.insert(all.end(), ofRuns_.begin(), ofRuns_.end());
    if (lesson_ && !result_.running)
        for (lessons::Finding& finding : lessons::checkWords(*lesson_))
            all.push_back(std::move(finding));
    changed_();
}

} // namespace maqueta::app
