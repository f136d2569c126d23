// Places the close-up of a request's step in the middle row, above what it points at.
#include "base/strings.h"
#include "diagram/traffic/request_close_up.h"
#include "diagram/traffic/traffic_draft.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;

constexpr double beforeChoices = 2.4;

// Its three columns are labels, values with their notes, and the choices of a rule.
struct CloseUpMeasures {
    DrawnText::Style title, small, value;
    double labels = 0, choices = 0, width = 0;
};

CloseUpMeasures measuresOf(const TrafficDraft& draft, const RequestCloseUp& closeUp) {
    const double words = draft.sketch.words(), small = 1 + 0.18 * draft.roomy;
    CloseUpMeasures out{
        {small, true}, {small, false, DrawnText::Ink::Soft}, {1.1 + 0.6 * draft.roomy, true}};
    const auto widthOf = [&](const base::Sentence& sentence, const DrawnText::Style& style) {
        return sentence.empty()
                   ? 0
                   : draft.sketch.widthOf(draft.sketch.say(sentence), style) + 0.5 * words;
    };

    double values = 0;
    for (const RequestCloseUp::Fact& fact : closeUp.facts) {
        out.labels = std::max(out.labels, widthOf(fact.label, out.small));
        values = std::max(values, widthOf(fact.value, out.value) + widthOf(fact.note, out.small));
    }
    if (!closeUp.choices.empty()) {
        const bool hasPorts = base::contains(closeUp.choices.front(), ":");
        out.choices =
            (hasPorts ? draft.size(11, 14.8) : draft.size(8.6, 11.4)) + beforeChoices * words;
    }
    out.width = std::max({24 * words, widthOf(closeUp.title, out.title), out.labels + values}) +
                out.choices + 2 * words;
    return out;
}

// The lines fan out from `root`, behind the address that is replaced.
void addChoices(TrafficDraft& draft, const RequestCloseUp& closeUp, const Box& column, Point root) {
    const double words = draft.sketch.words(), bend = column.x - 1.8 * words;
    const std::size_t count = closeUp.choices.size();
    for (std::size_t i = 0; i < count; ++i) {
        const bool isChosen =
            base::cut(closeUp.choices[i], ':').first == draft.request->leg->toAddress;
        const Box box = lineOf(column, count == 2 ? 2 * i : i + (count == 1), 3);
        const DrawnText::Style style{isChosen ? 1 + 0.35 * draft.roomy : 1, isChosen};
        draft.sketch.addLabel(
            {isChosen ? Form::Pill : Form::Words, box, isChosen ? Look::Strong : Look::Actor},
            closeUp.choices[i], style);

        Road road{{root}};
        road.to(
            Road{{{bend, root.y}, {bend, box.centre().y}, {box.x - 0.2 * words, box.centre().y}}});
        draft.sketch.add(
            DrawnLine{.kind = isChosen ? DrawnLine::Kind::Chosen : DrawnLine::Kind::Choice,
                      .road = road,
                      .head = isChosen});
    }
}

void writeCloseUp(TrafficDraft& draft, const RequestCloseUp& closeUp,
                  const CloseUpMeasures& measures, std::size_t shape) {
    ShapeSketch& sketch = draft.sketch;
    const double words = sketch.words();
    Box inside = inset(sketch[shape].box, words, 0.06 * sketch[shape].box.h);
    inside.w -= measures.choices;
    const Box column{inside.right() + beforeChoices * words, inside.y,
                     measures.choices - beforeChoices * words, inside.h};
    TextRow(sketch, shape, lineOf(inside, 0, 3)).put(sketch.say(closeUp.title), measures.title);

    for (std::size_t i = 0; i < closeUp.facts.size(); ++i) {
        const RequestCloseUp::Fact& fact = closeUp.facts.at(i);
        TextRow row(sketch, shape, lineOf(inside, i + 1, 3));
        if (!fact.label.empty())
            TextRow(sketch, shape, row.take(std::min(measures.labels, inside.w / 2)))
                .put(sketch.say(fact.label), measures.small);

        row.put(sketch.say(fact.value),
                {measures.value.size, true,
                 fact.isWrong ? DrawnText::Ink::Failed : DrawnText::Ink::Plain});
        if (fact.value.empty())
            row.put(sketch.say(fact.note), measures.small);
        else
            row.putWhole(sketch.say(fact.note), measures.small);
        if (i == 0) addChoices(draft, closeUp, column, row.take(0).centre());
    }
}

std::string spokenCloseUp(const ShapeSketch& sketch, const RequestCloseUp& closeUp,
                          const std::string& chosen) {
    std::string text = sketch.say(closeUp.title) + ':';
    for (const RequestCloseUp::Fact& fact : closeUp.facts)
        for (const base::Sentence* part : {&fact.label, &fact.value, &fact.note})
            text += ' ' + sketch.say(*part);
    return closeUp.choices.empty() ? text : text + ": " + chosen;
}

// It takes its line from the top of the box.
void addOriginOfRule(TrafficDraft& draft, Box& box) {
    const double words = draft.sketch.words();
    const std::string text = draft.sketch.say({MAQUETA_TEXT(
        "Traffic", "on each node, kube-proxy turns the Service's record into a rule")});
    if (draft.roomy < 0.7 || draft.sketch.widthOf(text, usualText) > box.w) return;

    draft.sketch.addLabel({Form::Words, {box.x, box.y - 0.55 * words, box.w, 1.5 * words}}, text,
                          usualText);
    box.y += 1.1 * words;
    box.h -= 1.1 * words;
}

// Where a close-up may point: at the rules, or along the way over the network.
std::optional<Box> targetOf(const TrafficDraft& draft, const ToldRequest& told, const Road& road) {
    const WorkerCard* card = draft.cardOf(told.leg->node);
    if (told.isOfRule() && card && told.from.machine == told.to.machine)
        return Box{card->entry.x, card->proxy.y, 0, 0};

    const double lane = draft.layout.network.centre().y;
    for (std::size_t i = 1; i < road.points.size(); ++i)
        if (road.points[i - 1].y == lane && road.points[i].y == lane)
            return boxBetween(road.points[i - 1], road.points[i]);
    return {};
}

} // namespace

void addCloseUp(TrafficDraft& draft, const ToldRequest& told, const Road& road) {
    const double words = draft.sketch.words();
    const RequestCloseUp closeUp = closeUpOf(told);
    const CloseUpMeasures measures = measuresOf(draft, closeUp);
    const std::optional<Box> target = targetOf(draft, told, road);

    Box box = draft.middle;
    box.w = std::min(box.w, measures.width);
    box.x = std::max(box.x, std::min((target ? target->centre() : road.points.back()).x - box.w / 2,
                                     draft.middle.right() - box.w));
    if (told.event == cluster::RequestEvent::Picked && !told.leg->frozen)
        addOriginOfRule(draft, box);

    const bool isRecord = told.isOfPolicy() || told.isOfRouter();
    DrawnShape shape{isRecord ? Form::Record : Form::Box, box,
                     told.isOfRule() && !isFailure(told.event) ? Look::Actor : Look::Strong};
    if (target && !isRecord) {
        const Point tip =
            nearestIn(inset(*target, std::min(target->w / 2, 2 * words), 0), box.centre());
        if (tip.x > box.x + words && tip.x < box.right() - words) shape.tail = tip;
    }

    writeCloseUp(draft, closeUp, measures, draft.sketch.add(std::move(shape)));
    draft.traffic.spoken = spokenCloseUp(draft.sketch, closeUp, told.leg->toAddress);
}

} // namespace maqueta::diagram
