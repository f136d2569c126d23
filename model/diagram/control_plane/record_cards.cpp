#include "diagram/control_plane/record_cards.h"

#include "base/strings.h"
#include "diagram/text/label_width.h"
#include "diagram/text/picture_names.h"
#include "picture/indices.h"
#include "story/workload_pods.h"

#include <algorithm>
#include <numeric>

namespace maqueta::diagram {

namespace {

// In small words. A workload has its name and count above its kind, which stands between − and +.
// Another record has its name above its kind, and its summary where there is room.
double widthOfRecord(const RecordCard& card, bool twoLines, bool hasButtons) {
    constexpr double margins = 0.7, space = 0.4, count = 1.9, noRecord = 6.2;
    const bool scales =
        hasButtons && !card.record && !card.kind.empty() && api::info(card.kind).workload.scales();
    const double name =
        labelWidth(card.shownName, 1, Typeface::Bold) + (card.record ? 0 : space + count);
    const double kind = card.kind.empty() ? noRecord : labelWidth(card.kind, 1);
    const double beside = scales ? 2 * recordButton : margins;
    return twoLines ? std::max(name + margins, kind + beside) : name + space + kind + beside;
}

double widthWithSummary(const RecordCard& card) {
    constexpr double margins = 1.4, space = 0.4;
    if (!card.record) return 0;

    const double title =
        labelWidth(card.shownName, 1, Typeface::Bold) + space + labelWidth(card.kind, 1);
    return std::max(title, labelWidth(card.record->summary.text(), 1)) + margins;
}

void placeScaleButtons(RecordCard& card, bool twoLines, double wide) {
    const Box& box = card.box;
    const double high = twoLines ? box.h / 2 : box.h;
    card.fewer = {box.x, box.bottom() - high, wide, high};
    card.more = {box.right() - wide, box.bottom() - high, wide, high};
}

// Returns indices into Picture::workloads.
std::vector<std::size_t> sortedWorkloadsOf(const cluster::Picture& picture, const RunOrder& order) {
    std::vector<WorkloadOrder> keys;
    keys.reserve(picture.workloads.size());
    for (const cluster::WorkloadPicture& workload : picture.workloads)
        keys.push_back(workloadOrder(order, workload.ns, workload.name));

    return cluster::indicesBy(keys.size(), [&](std::size_t i) {
        const cluster::WorkloadPicture& workload = picture.workloads[i];
        return std::tuple(picture.isOutsideContext(workload.ns), keys[i],
                          api::info(workload.kind).name);
    });
}

// They follow the workloads in the list.
std::vector<RecordCard> cardsOfRecords(const cluster::Picture& picture) {
    std::vector<RecordCard> cards;
    for (const cluster::RecordPicture& record : picture.records)
        if (!record.isOfWorkload())
            cards.push_back({.workload = record.id,
                             .kind = record.id.kind,
                             .inList = picture.workloads.size() + cards.size(),
                             .record = record});
    return cards;
}

RecordCard cardInList(const cluster::Picture& picture, std::span<const std::size_t> list,
                      std::size_t place) {
    const cluster::WorkloadPicture& workload = picture.workloads[list[place]];
    return {.workload = story::idOf(workload), .kind = workload.kindName(), .inList = place};
}

// A story tells of its first object, and otherwise the newest matter most.
void addRecordCards(std::vector<RecordCard>& cards, std::vector<RecordCard> records, bool areTold) {
    if (!areTold) std::ranges::reverse(records);
    for (const RecordCard& card : records)
        if (cards.size() < mostRecordCards && card.record && card.record->isTold == areTold)
            cards.push_back(card);
}

// Returns the workloads that matter most, the most important first. `list` has all.
std::vector<RecordCard> preferredCards(const cluster::Picture& picture, const StoryParts& told,
                                       std::span<const std::size_t> list) {
    std::vector<RecordCard> cards;
    const auto add = [&](const story::WorkloadId& name, bool withoutRecord) {
        const auto isIts = [&](const RecordCard& card) {
            return story::isSame(card.workload, name);
        };
        if (cards.size() == mostRecordCards || std::ranges::any_of(cards, isIts)) return;

        const auto known = std::ranges::find_if(list, [&](std::size_t i) {
            return picture.workloads[i].name == name.name &&
                   story::isSame(story::idOf(picture.workloads[i]), name);
        });
        if (known != list.end())
            cards.push_back(cardInList(picture, list, std::size_t(known - list.begin())));
        else if (withoutRecord)
            cards.push_back({name});
    };
    const auto addFromList = [&](const auto& isWanted) {
        for (std::size_t i = 0; i < list.size() && cards.size() < mostRecordCards; ++i)
            if (isWanted(picture.workloads[list[i]]))
                add(story::idOf(picture.workloads[list[i]]), false);
    };

    const std::vector<RecordCard> records = cardsOfRecords(picture);

    for (const story::WorkloadId& name : told.workloads) add(name, false);
    addRecordCards(cards, records, true);
    for (const story::WorkloadId& name : told.workloads)
        add(name, base::isAmong(name, told.deleted));
    for (std::size_t i = picture.pods.size(); i > 0 && picture.pods[i - 1].onlyRunning; --i)
        add(story::workloadOf(picture.pods[i - 1]), true);
    addFromList(lacksReadyPods);
    const auto isLive = [](const auto& workload) {
        return !workload.lasts() || workload.wanted > 0;
    };
    for (const story::WorkloadId& name : told.earlier)
        addFromList([&](const auto& workload) {
            return workload.name == name.name && story::isSame(story::idOf(workload), name) &&
                   isLive(workload);
        });
    addFromList(isLive);
    addRecordCards(cards, records, false);
    addFromList([](const auto&) { return true; });
    for (const story::WorkloadId& name : told.deleted) add(name, true);
    return cards;
}

} // namespace

bool lacksReadyPods(const cluster::WorkloadPicture& workload) {
    return workload.lasts() && workload.ready < workload.wanted;
}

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

story::WorkloadId soleWorkloadOf(const story::Story& story) {
    const bool namesOne = story.workload.empty() && story.workloads.size() == 1;
    return namesOne ? story.workloads.front() : story.workload;
}

std::vector<story::WorkloadId> latestWorkloadsOf(const story::Stories& stories) {
    std::vector<story::WorkloadId> latest;
    for (auto each = stories.rbegin(); each != stories.rend(); ++each) {
        const story::WorkloadId id = soleWorkloadOf(**each);
        if (!(*each)->isSetUp && !id.empty() && !base::isAmong(id, latest)) latest.push_back(id);
    }
    return latest;
}

std::vector<RecordCard> recordCardsOf(const cluster::Picture& picture, const StoryParts& told,
                                      const RunOrder& order, std::string_view namePrefix,
                                      std::optional<std::size_t> first) {
    const std::vector<std::size_t> list = sortedWorkloadsOf(picture, order);
    std::vector<RecordCard> cards;
    const std::vector<RecordCard> records = cardsOfRecords(picture);
    const std::size_t all = list.size() + records.size();
    if (first && *first < all) {
        for (std::size_t i = *first; i < std::min(all, *first + mostRecordCards); ++i)
            cards.push_back(i < list.size() ? cardInList(picture, list, i)
                                            : records[i - list.size()]);
    } else {
        cards = preferredCards(picture, told, list);
    }

    for (std::size_t i = 0; i < cards.size(); ++i) {
        cards[i].rank = i;
        const story::WorkloadId& id = cards[i].workload;
        cards[i].shownName = (picture.isOutsideContext(id.ns) ? id.ns + '/' : "") +
                             withoutPrefix(id.name, namePrefix);
    }
    std::ranges::sort(cards, {}, [&](const RecordCard& card) {
        const story::WorkloadId& id = card.workload;
        return std::tuple(picture.isOutsideContext(id.ns), card.record ? card.inList : std::nullopt,
                          workloadOrder(order, id.ns, id.name), id.kind);
    });
    return cards;
}

void placeRecordCards(std::vector<RecordCard> cards, const cluster::Picture& picture,
                      const Box& row, double words, bool namesFirst, RecordBand& band) {
    constexpr double apart = 5;
    const bool twoLines = row.h > 2.4 * words + 6;
    const double count = 1.2 * words + 8;
    band.hasTwoLines = twoLines;
    bool hasButtons = true;

    // The cards are equally wide, but for those that need more. No name is cut for another card.
    const auto pitchOf = [&](const RecordCard& card, double usual) {
        return std::min(row.w,
                        std::max(usual, widthOfRecord(card, twoLines, hasButtons) * words + apart));
    };
    const auto fit = [&](double usual) {
        return std::accumulate(cards.begin(), cards.end(), 0.0, [&](double sum, const auto& card) {
                   return sum + pitchOf(card, usual);
               }) <= row.w;
    };
    hasButtons = !namesFirst || fit(0);
    while (cards.size() > 1 && !fit(0))
        cards.erase(std::ranges::max_element(cards, {}, &RecordCard::rank));

    double usual = (twoLines ? 10.5 : 15) * words;
    while (usual > 0 && !fit(usual)) usual -= words / 4;

    band.others = picture.workloads.size() + cardsOfRecords(picture).size();
    double x = row.x, spare = row.w;
    for (const RecordCard& card : cards) spare -= pitchOf(card, usual);
    for (RecordCard& card : cards) {
        // What is left of the row lets a record show its summary.
        const double lacking = widthWithSummary(card) * words + apart - pitchOf(card, usual);
        const double more = twoLines && lacking > 0 && lacking <= spare ? lacking : 0;
        spare -= more;

        card.box = {x, row.y, pitchOf(card, usual) + more - apart, row.h};
        card.count = {x, band.box.y - count - 3, card.box.w, count};
        x = card.box.right() + apart;

        if (card.kind.empty()) continue;

        --band.others;
        if (hasButtons && !card.record && api::info(card.kind).workload.scales())
            placeScaleButtons(card, twoLines, (recordButton + 0.2) * words);
    }
    band.cards = std::move(cards);
}

const RecordCard* RecordBand::cardOf(const story::DiagramPart& record) const {
    const api::ObjectId& id = record.workload.empty() ? record.object : record.workload;
    return base::findBy(cards, &RecordCard::workload, id);
}

ScrolledList listOf(const RecordBand& band, std::optional<std::size_t> first) {
    ScrolledList list{.box = band.box};
    for (const RecordCard& card : band.cards)
        if (card.inList) list.shown.push_back(card.workload);
    list.all = list.shown.size() + band.others;
    list.first = first && *first < list.all ? *first : 0;

    while (std::ranges::count(band.cards, list.first + list.following, &RecordCard::inList) > 0)
        ++list.following;
    return list;
}

} // namespace maqueta::diagram
