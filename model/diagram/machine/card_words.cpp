#include "diagram/machine/card_words.h"

#include "diagram/machine/card_plan.h"
#include "diagram/machine/tray.h"

namespace maqueta::diagram {

namespace {

// The cards fold only as far as their own size asks, whatever the picture had to do.
void fillAlike(const cluster::Picture& picture, std::span<WorkerCard* const> cards,
               const RunOrder& order, std::string_view namePrefix) {
    if (cards.empty()) return;

    std::vector<std::uint32_t> machines;
    for (const WorkerCard* card : cards) machines.push_back(card->machine);
    const CardContents contents = contentsOf(picture, machines, order, namePrefix);
    for (const Fold fold : {Fold::None, Fold::Low, Fold::Line, Fold::Least}) {
        const CardPlan plan(contents, *cards.front(), fold);
        if (fold == Fold::Least || plan.holds(cards.front()->box.h)) return plan.fill(cards);
    }
}

} // namespace

void placeCardsFor(const cluster::Picture& picture, double words, Layout& layout,
                   const RunOrder& order) {
    if (layout.grid() || layout.as<StoreLayout>() || layout.as<WorkerLayout>()) return;
    if (Tray* tray = layout.tray()) fillTray(waitingPodsOf(picture, tray->held), words, *tray);
    if (layout.fleet || layout.as<TrafficLayout>()) return;

    std::vector<WorkerCard*> apart, inside;
    for (WorkerCard& card : layout.workers) {
        card.words = words;
        (card.isInside ? inside : apart).push_back(&card);
    }
    fillAlike(picture, apart, order, layout.namePrefix);
    fillAlike(picture, inside, order, layout.namePrefix);

    for (WorkerCard& card : layout.workers)
        if (!picture.machines[card.machine].exists) card.power = {};
}

} // namespace maqueta::diagram
