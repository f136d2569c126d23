#include "app/window/course/recording/recording_words.h"

#include "views/canvas/words.h"
#include "views/lessons/lesson_words.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::app {
namespace {

using lessons::Outline;
using lessons::Pin;
using views::PinFacts;
using views::PinSign;

lessons::Words saidAsIs(const QString& text) {
    return {text.toStdString(), {}};
}

bool hasSolution(const Outline& outline) {
    return std::ranges::count(outline.steps, Outline::Command::Role::Solution,
                              &Outline::Command::role) > 0;
}

} // namespace

std::string CardId::pinOf(const QString& id) {
    return id.startsWith(QLatin1String("pin ")) ? id.section(' ', 1).toStdString() : std::string();
}

std::optional<std::size_t> CardId::hintOf(const QString& id) {
    if (!id.startsWith(QLatin1String("hint "))) return std::nullopt;
    return id.section(' ', 1).toUInt();
}

PinFacts RecordingWords::cardOf(const Pin& pin, Outline::PlacedPin::State state) {
    PinFacts card{.id = CardId::ofPin(pin.id), .bold = pin.bold, .rest = pin.rest};
    if (pin.kind == Pin::Kind::Turn) {
        card.sign = PinSign::Turn;
        card.bold = saidAsIs(tr("The task and the goals appear."));
        card.rest = saidAsIs(tr("Each student starts from this moment."));
        card.foot = tr("drag it to start earlier or later");
    } else if (pin.kind == Pin::Kind::Question) {
        card.sign = PinSign::Question;
        card.question = pin.question;
        card.foot = tr("time stands still until it is answered");
    } else {
        QStringList names;
        for (const std::string& part : pin.eye) names << views::partName(views::partNamed(part));
        card.foot = names.isEmpty() ? tr("click the diagram to point")
                                    : tr("points at %1").arg(names.join(", "));
    }
    if (!pin.code.command.empty()) card.foot = "$ " + QString::fromStdString(pin.code.command);
    if (!pin.code.manifest.empty())
        card.foot = tr("YAML of %1, marked lines: %2")
                        .arg(views::partName(views::partNamed(pin.code.manifest)))
                        .arg(pin.code.marks.size());
    if (state == Outline::PlacedPin::State::Lost)
        card.trouble = tr("Its step does not come in this run. Drag its marker to another.");
    if (state == Outline::PlacedPin::State::AfterTurn)
        card.trouble = tr("The class will not see it: it comes after the exercise starts.");
    return card;
}

PinFacts RecordingWords::actsCard(const Outline& outline) {
    PinFacts card{.id = CardId::acts, .sign = PinSign::Acts, .removable = false};
    for (const Outline::Command& step : outline.steps) {
        if (step.role != Outline::Command::Role::Solution) continue;
        card.acts.append({views::clockLabel(step.spot.at), views::sentenceText(step.what)});
    }
    if (card.acts.isEmpty()) {
        card.bold = saidAsIs(tr("Solve it yourself."));
        card.rest = saidAsIs(tr("What you do after the exercise starts is listed here."));
        return card;
    }
    card.title =
        card.acts.size() == 1 ? tr("Your action") : tr("Your %1 actions").arg(card.acts.size());
    card.foot = tr("Make hints of them");
    return card;
}

PinFacts RecordingWords::goalsCard(const lessons::Draft& draft, bool chosen) {
    const int count = int(draft.goals.size() + draft.rules.size());
    return {.id = CardId::goals,
            .sign = PinSign::Goals,
            .title = tr("Goals"),
            .foot = tr("on the diagram"),
            .removable = count > 0,
            .bold = saidAsIs(count == 0 ? tr("None yet.") : tr("%n chosen.", nullptr, count)),
            .rest = saidAsIs(chosen ? tr("Click on the diagram to add one.")
                                    : tr("Your solution is judged at this moment."))};
}

std::vector<sim::Time> RecordingWords::hintTimes(const Recorder& recorder) {
    const Outline& outline = recorder.outline();
    std::vector<sim::Time> times = recorder.draft().hintTimes;
    times.resize(recorder.draft().hints.size(), outline.end.value_or(lessons::Spot{}).at);
    sim::Time earliest = outline.turn ? outline.turn->at : outline.begin;
    for (sim::Time& at : times) earliest = at = std::max(at, earliest);
    return times;
}

// Collects cards and timeline pins, and sorts both by movie time.
class RecordingWords::RowBuilder {
public:
    explicit RowBuilder(const Recorder& recorder) : recorder_(recorder) {}

    void addPin(views::LanePin pin) { row_.pins.append(std::move(pin)); }
    void addCard(PinFacts card, double movie) {
        if (card.title.isEmpty()) card.title = views::pinSignName(card.sign);
        cards_.emplace_back(movie, std::move(card));
    }
    void addCardWithPin(PinFacts card, const lessons::Spot& spot, const QString& beat = {}) {
        card.clock = views::clockLabel(spot.at);
        addCard(std::move(card), recorder_.movieOf(spot));

        const auto& [movie, added] = cards_.back();
        addPin({.id = added.id,
                .sign = added.sign,
                .movie = movie,
                .says = (added.clock + "  " + added.title + "  " + beat).trimmed()});
    }
    void removeLastCard() { cards_.pop_back(); } // Its pin stays.

    Row finish() {
        std::ranges::stable_sort(row_.pins, {}, &views::LanePin::movie);
        std::ranges::stable_sort(cards_, {}, &std::pair<double, PinFacts>::first);
        for (auto& card : cards_) row_.cards.append(std::move(card.second));
        return std::move(row_);
    }

private:
    const Recorder& recorder_;
    Row row_;
    std::vector<std::pair<double, PinFacts>> cards_;
};

RecordingWords::Row RecordingWords::row(const Recorder& recorder, const QString& chosen) {
    const lessons::Draft& draft = recorder.draft();
    const Outline& outline = recorder.outline();
    RowBuilder row(recorder);

    if (!outline.turn || outline.begin < outline.turn->at) {
        row.addCardWithPin({.id = CardId::begin,
                            .sign = PinSign::Begin,
                            .foot = tr("the class sees nothing before it"),
                            .removable = false,
                            .bold = draft.introBold,
                            .rest = draft.introRest},
                           {outline.begin});
        if (outline.turn && draft.introBold.empty() && chosen != CardId::begin)
            row.removeLastCard();
    }

    for (const Outline::PlacedPin& place : outline.places)
        if (const Pin* pin = draft.pin(place.pin); pin && pin->kind != Pin::Kind::End)
            row.addCardWithPin(cardOf(*pin, place.state),
                               pin->restsAfter.ns > 0
                                   ? lessons::Spot{place.spot.at + pin->restsAfter}
                                   : place.spot,
                               place.beat ? views::beatSentence(*place.beat) : QString());
    addActions(row, recorder);

    if (outline.end && (!draft.goals.empty() || !draft.rules.empty()))
        row.addCardWithPin(goalsCard(draft, chosen == CardId::goals), *outline.end);
    else if (chosen == CardId::goals)
        row.addCard(goalsCard(draft, true), std::numeric_limits<double>::max());
    addHints(row, recorder);
    return row.finish();
}

// Each action gets a pin. An exercise also gets one card, at the last action of its solution.
void RecordingWords::addActions(RowBuilder& row, const Recorder& recorder) {
    const Outline& outline = recorder.outline();
    double solvedAt = outline.turn ? recorder.movieOf(*outline.turn) : 0;
    for (const Outline::Command& step : outline.steps) {
        const bool solves = step.role == Outline::Command::Role::Solution;
        const double movie = recorder.movieOf(step.spot);
        row.addPin({solves ? CardId::acts : QLatin1String(), PinSign::Acts, movie, false,
                    views::clockLabel(step.spot.at) + "  " + views::sentenceText(step.what)});
        if (solves) solvedAt = movie;
    }
    if (outline.turn) row.addCard(actsCard(outline), solvedAt);
}

void RecordingWords::addHints(RowBuilder& row, const Recorder& recorder) {
    const Outline& outline = recorder.outline();
    const std::vector<sim::Time> times = hintTimes(recorder);
    for (std::size_t i = 0; i < times.size(); ++i) {
        const lessons::Hint& hint = recorder.draft().hints[i];
        row.addCardWithPin({.id = CardId::ofHint(i),
                            .sign = PinSign::Hint,
                            .title = tr("Hint %1").arg(i + 1),
                            .foot = hint.goal > 0 ? tr("helps with goal %1").arg(hint.goal)
                                                  : tr("helps with the whole task"),
                            .rest = hint.text},
                           outline.end && outline.end->at == times[i] ? *outline.end
                                                                      : lessons::Spot{times[i]});
    }
}

QString RecordingWords::failure(const LessonCheck& check) {
    const auto failed = std::ranges::find(check.findings, lessons::Finding::Level::Failed,
                                          &lessons::Finding::level);
    return failed == check.findings.end() ? QString() : views::sentenceText(failed->says);
}

QString RecordingWords::nextStep(const Recorder& recorder) {
    const lessons::Draft& draft = recorder.draft();
    const bool exercise = draft.first(Pin::Kind::Turn) != nullptr;
    if (draft.pins.empty())
        return tr("Next: act on the cluster as always. For an exercise, press T where the "
                  "students take over. For a lesson, press N to add a sentence.");
    if (exercise && !hasSolution(recorder.outline()))
        return tr("Next: solve it yourself, and let time run until it has worked.");
    if (exercise && draft.goals.empty())
        return tr("Next: let time run until your solution has worked. Then press G, and click on "
                  "the diagram what must be true.");
    if (!exercise && draft.title.empty())
        return tr("Next: add more, and type a title. A sentence shows the last command, also one "
                  "from the terminal (Ctrl+`), and lines that you select in an object's YAML. For "
                  "an exercise, press T where the students take over.");
    if (draft.title.empty()) return tr("Next: type a title, at the top of this panel.");
    if (exercise && draft.task.empty()) return tr("Next: type the task, below the title.");
    if (const QString why = failure(recorder.check()); !why.isEmpty())
        return tr("To fix: %1").arg(why);
    if (!recorder.check().passed()) return tr("It is being checked. You can go on meanwhile.");
    if (exercise && draft.hints.empty())
        return tr("It works. Add hints with H or with “Make hints of them”, and save it.");
    if (!exercise && draft.nowYou.empty())
        return tr("It works. Write under “Now you” what to try afterwards, and save it.");
    return tr("It is ready. Try it, and save it for the class.");
}

} // namespace maqueta::app
