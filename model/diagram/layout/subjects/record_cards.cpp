#include "diagram/layout/subjects/record_cards.h"

#include "base/strings.h"
#include "diagram/text/label_width.h"
#include "diagram/text/short_names.h"
#include "story/workload_pods.h"

#include <algorithm>
#include <numeric>

namespace maqueta::diagram {

namespace {

void nameRecordCards(std::vector<RecordCard>& cards) {
    constexpr double usualName = 9; // In small words.
    std::vector<std::string> names;
    for (const RecordCard& card : cards) names.push_back(card.workload.name);

    const auto isLong = [](const std::string& name) {
        return labelWidth(name, 1, Typeface::Bold) > usualName;
    };
    const std::string prefix = std::ranges::any_of(names, isLong) ? sharedPrefixOf(names) : "";
    for (RecordCard& card : cards) {
        const std::string& name = card.workload.name;
        card.shownName =
            !prefix.empty() && name.starts_with(prefix) ? "…" + name.substr(prefix.size()) : name;
    }
}

} // namespace

StoryParts partsOf(const story::Story* story) {
    StoryParts out;
    if (!story) return out;
    const story::Named& pod = story->followed.empty() ? story->lost : story->followed;
    if (!pod.empty()) out.workloads.push_back(story->workload);
    if (story->action->get(cluster::field::isRequest) && story->goal != story::Goal::Drain)
        for (const story::WorkloadId& each : story->workloads)
            if (out.workloads.size() < mostRecordCards && !base::isAmong(each, out.workloads))
                out.workloads.push_back(each);
    if (story->goal == story::Goal::Shrink) out.deleted = out.workloads;
    out.deleted.insert(out.deleted.end(), story->tally.orphans.begin(), story->tally.orphans.end());
    if (story->goal == story::Goal::Restore)
        out.snapshot =
            static_cast<std::uint32_t>(story->effect->get(cluster::field::number).value_or(0));
    return out;
}

std::vector<RecordCard> recordCardsOf(const cluster::Picture& picture, const StoryParts& told,
                                      const HueOf& hueOf) {
    std::vector<RecordCard> cards;
    const auto add = [&](const story::WorkloadId& name, bool withoutRecord) {
        const auto isIts = [&](const RecordCard& card) {
            return story::isSame(card.workload, name);
        };
        if (cards.size() == mostRecordCards || std::ranges::any_of(cards, isIts)) return;
        const auto known = std::ranges::find_if(picture.workloads, [&](const auto& each) {
            return each.name == name.name && story::isSame(story::idOf(each), name);
        });
        if (known != picture.workloads.end())
            cards.push_back({story::idOf(*known), known->kindName()});
        else if (withoutRecord)
            cards.push_back({name});
    };
    for (const story::WorkloadId& name : told.workloads) add(name, false);
    for (const story::WorkloadId& name : told.deleted) add(name, true);
    for (std::size_t i = picture.pods.size(); i > 0 && picture.pods[i - 1].onlyRunning; --i)
        add(story::workloadOf(picture.pods[i - 1]), true);
    for (std::size_t i = 0; i < picture.workloads.size() && cards.size() < mostRecordCards; ++i)
        add(story::idOf(picture.workloads[i]), false);
    for (std::size_t i = 0; i < cards.size(); ++i) cards[i].rank = i;
    std::ranges::sort(cards, {}, [&](const RecordCard& card) {
        const story::WorkloadId& name = card.workload;
        return std::pair(workloadOrder(hueOf, name.ns, name.name), name.kind);
    });
    return cards;
}

void placeRecordCards(std::vector<RecordCard> cards, const cluster::Picture& picture,
                      const Box& row, double words, RecordBand& band) {
    constexpr double apart = 6;
    const bool twoLines = row.h > 3 * words;
    nameRecordCards(cards);

    // The cards are equally wide, but for those with a long name. No name is cut for another card.
    const auto pitchOf = [&](const RecordCard& card, double usual) {
        const double beside = 14 + apart + (twoLines ? 0 : 2.5 * words);
        return std::min(
            row.w, std::max(usual, labelWidth(card.shownName, words, Typeface::Bold) + beside));
    };
    const auto fit = [&](double usual) {
        return std::accumulate(cards.begin(), cards.end(), 0.0, [&](double sum, const auto& card) {
                   return sum + pitchOf(card, usual);
               }) <= row.w;
    };
    const double least = 4.5 * words;
    while (cards.size() > 1 && !fit(least))
        cards.erase(std::ranges::max_element(cards, {}, &RecordCard::rank));
    double usual = 11 * words;
    while (usual > least && !fit(usual)) usual -= 1;
    const double button = twoLines ? row.h / 2 : 1.3 * words, count = 1.2 * words + 8;
    band.others = picture.workloads.size();
    double x = row.x;
    for (RecordCard& card : cards) {
        const double pitch = pitchOf(card, usual);
        card.box = {x, row.y, pitch - apart, row.h};
        card.count = {x, band.box.y - count - 3, pitch - apart, count};
        x += pitch;
        if (card.kind.empty()) continue;
        --band.others;
        const double needed = twoLines ? 6.4 * words : pitchOf(card, 0) + 2 * button - 14;
        if (!api::info(card.kind).workload.scales() || card.box.w < needed) continue;
        const double y = twoLines ? row.bottom() - button : row.y, high = twoLines ? button : row.h;
        const double wide = twoLines ? 1.25 * button : button;
        card.fewer = {card.box.x, y, wide, high};
        card.more = {card.box.right() - wide, y, wide, high};
    }
    band.cards = std::move(cards);
}

} // namespace maqueta::diagram
