// After a lost majority: what the same loss does to clusters of three sizes.
#include "diagram/store/store_draft.h"
#include "story/words.h"

#include <algorithm>
#include <array>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;
using story::number;

void addMemberDots(StoreDraft& draft, const Box& line, std::size_t members, std::size_t working) {
    const double pitch = std::min({2.6, 1.1 * line.h, line.w / double(members)});
    for (std::size_t i = 0; i < members; ++i) {
        const Point at{line.x + pitch * (double(i) + 0.45), line.centre().y};
        draft.sketch.add(DrawnShape{i < working ? Form::Dot : Form::Cross,
                                    squareAround(at, 0.42 * pitch), Look::Good});
    }
}

void addClusterSize(StoreDraft& draft, const Box& box, std::size_t members, std::size_t lost) {
    ShapeSketch& sketch = draft.sketch;
    const std::size_t needed = members / 2 + 1, left = members - lost;
    const base::SentenceFields fields{number("n", members), number("needed", needed),
                                      number("left", left)};
    const bool isOwn = members == draft.picture.etcdMembers, works = left >= needed;
    const std::size_t shape =
        sketch.add(DrawnShape{Form::Box, box, isOwn ? Look::Warning : Look::Plain});
    const Box inner = inset(box, 0.7, 0.03 * box.h);

    TextRow title(sketch, shape, lineOf(inner, 0, 3));
    title.put(sketch.say({MAQUETA_TEXT("Store", "{n} {n|member|members}"), fields}),
              {std::clamp(inner.h / 4, 1.0, 1.25), true});
    if (isOwn) title.putWhole(sketch.say({MAQUETA_TEXT("Store", "this cluster")}), warningText);

    TextRow middle(sketch, shape, lineOf(inner, 1, 3));
    middle.putRight(
        sketch.say({works ? MAQUETA_TEXT("Store", "works") : MAQUETA_TEXT("Store", "no writes")}),
        {std::clamp(inner.h / 3.5, 1.0, 1.75), true, inkFor(works ? Look::Good : Look::Failed)});
    addMemberDots(draft, middle.take(middle.room()), members, left);
    TextRow(sketch, shape, lineOf(inner, 2, 3))
        .put(sketch.say({MAQUETA_TEXT("Store", "needs {needed}, has {left}"), fields}), usualText);
}

} // namespace

// A cluster that is starting has no majority either, and has lost nothing.
bool comparesSizes(const StoreDraft& draft) {
    const cluster::Picture& picture = draft.picture;
    const bool hasLostMajority =
        picture.etcdMembers > 0 && picture.health.membersInTouch < picture.etcdQuorum;
    return hasLostMajority && !picture.faults.empty() && !picture.restoring &&
           !draft.options.store.asks;
}

void addClusterSizes(StoreDraft& draft, const Box& box) {
    ShapeSketch& sketch = draft.sketch;
    const std::size_t own = draft.picture.etcdMembers,
                      lost = own - draft.picture.health.membersInTouch;
    sketch.add(DrawnShape{Form::Box, box, Look::Strong});

    const Box head = inset({box.x, box.y, 13.2, box.h}, 0.5, 0.3);
    const bool isHigh = head.h > 6;
    sketch.addParagraph({Form::Words, isHigh ? lineOf(head, 0, 2) : head},
                        sketch.say({MAQUETA_TEXT("Store", "If {n} {n|member is|members are} lost"),
                                    {number("n", lost)}}),
                        {1.25, true});
    if (isHigh)
        sketch.addParagraph({Form::Words, lineOf(head, 1, 2)},
                            sketch.say({MAQUETA_TEXT("Store", "A majority is more than half.")}),
                            softText);

    // The last is the smallest cluster that survives this loss.
    const std::array sizes{std::min(own, 2 * lost - 1), 2 * lost, 2 * lost + 1};
    const double pitch = (box.right() - head.right() - 0.5) / double(sizes.size());
    Box card = inset({head.right() + 0.5, box.y, pitch - 0.5, box.h}, 0, 0.06 * box.h);
    for (const std::size_t members : sizes) {
        addClusterSize(draft, card, members, lost);
        card.x += pitch;
    }
}

} // namespace maqueta::diagram
