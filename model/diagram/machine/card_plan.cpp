#include "diagram/machine/card_plan.h"

#include "base/check.h"
#include "diagram/export/graph_rows.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace maqueta::diagram {
namespace {

constexpr double cardInset = 10;
constexpr double usualPod = 18; // Radius.
constexpr double floorInset = 3;
constexpr double aroundNote = 5;

// Rows are so many small words high, and names so many long, at each fold.
constexpr double rowLines[] = {1.45, 1.3, linePitch, linePitch};
constexpr double rowNames[] = {12, 12, 9, leastName};
constexpr double highestRowLine = 2.2;

std::size_t roundedUp(std::size_t count, std::size_t step) {
    return std::max(leastPodCells, (count + step - 1) / step * step);
}

// A line breaks between words, so it is seldom full.
double linesOfNote(double text, double room, double most) {
    constexpr double filled = 0.88;
    return text <= room ? 1 : std::min(most, std::ceil(text / (filled * room)));
}

// What is wrong with a node explains what is wrong with its pods, so their notes ask for no height.
void placeNotesInSpareRoom(const CardContent& content, WorkerCard& card) {
    const Box& area = card.podArea;
    double top = std::max(area.y, card.more.bottom()), bottom = area.bottom();
    for (const PodSlot& slot : card.pods)
        top = std::max({top, slot.at.y + slot.radius, slot.nameBox.bottom(), slot.figure.bottom()});
    for (const WantedNote& each : content.notes) {
        const double lines = linesOfNote(each.width, area.w / card.words, 4);
        const double height = lines * linePitch * card.words + aroundNote;
        if (bottom - height < top) return;
        bottom -= height;
        card.notes.push_back({each.note.pod, each.note.who, {area.x, bottom, area.w, height}});
    }
}

// Returns how many pods found no room. The lines move closer together if that names every pod.
std::size_t placeRowsOn(WorkerCard& card, PodRows size, const std::vector<PodRow>& rows) {
    const std::size_t unseen = size.place(rows, card.podArea, card.pods, card.more);
    if (unseen == 0) return 0;

    std::vector<PodSlot> closer;
    Box count;
    constexpr double closestPitch = 1.03; // A little more than the font size.
    size.line = closestPitch * card.words;
    if (size.place(rows, card.podArea, closer, count) > 0) return unseen;

    card.pods = std::move(closer);
    card.more = {};
    return 0;
}

} // namespace

CardPlan::CardPlan(const CardContents& contents, const WorkerCard& like, Fold fold)
    : contents_(contents), fold_(fold), inside_(like.box.w - 2 * cardInset) {
    like_.box = {0, 0, like.box.w, 0};
    like_.rows = like.rows;
    like_.isInside = like.isInside;
    like_.words = like.words;
    measures_ = {like.words};
    if (contents.daemons && fold < Fold::Line) {
        const PodRows rows = rowsOf(0);
        std::size_t lines = 1;
        for (const CardContent& card : contents.cards)
            lines =
                std::max(lines, rows.lines(rows.wrapped(card.daemons.brief, inside_), inside_, 0));
        floor_ = rows.line * static_cast<double>(lines) + 2 * floorInset;
    }
    for (const CardContent& card : contents.cards) {
        pods_ = std::max(pods_, podsOf(card).staying);
        workloads_ = std::max(workloads_, podsOf(card).workloads);
    }
    // A rollout needs one more row. A line is too dear to keep free.
    pods_ = roundedUp(pods_, 3);
    workloads_ = fold >= Fold::Line ? 2 : roundedUp(workloads_ + 1, 2);
}

const PodSet& CardPlan::podsOf(const CardContent& content) const {
    return floor_ > 0 ? content.usual : content.all;
}

double CardPlan::leastRadius() const {
    return std::max(14.0, 0.9 * like_.words); // Leaves room for the pod's version.
}

double CardPlan::largestRadius() const {
    const double largest = std::max(32.0, 2 * like_.words);
    if (!like_.rows.kubelet) return largest;

    // Pods shrink with a card that narrows, so that they stay in their rows.
    constexpr double podsInRow = 4;
    const double fitting = std::floor((inside_ / podsInRow - besideLargePod) / 2);
    return std::clamp(fitting, std::max(usualPod, leastRadius()), largest);
}

// The line is the least one of the fold, or higher.
PodRows CardPlan::rowsOf(double line) const {
    const auto step = static_cast<std::size_t>(fold_);
    return {measures_, std::max(line, rowLines[step] * like_.words), rowNames[step]};
}

// Taints and troubles stand below the pods, so that those keep their places when one comes.
void CardPlan::placeFoot(const CardContent& content, WorkerCard& card) const {
    const double words = card.words, line = linePitch * words, room = inside_ / words;
    const double mostLines = fold_ < Fold::Line ? 4 : 3;
    Box& area = card.podArea;
    // A card that is too low keeps its room for the names of its pods.
    const auto take = [&](double lines, double each) {
        if (fold_ == Fold::Least && card.box.h > 0)
            lines = std::min(lines, std::floor((area.h / 2 - aroundNote) / each));
        const double height = lines > 0 ? lines * each + aroundNote : 0;
        area.h -= height;
        return Box{area.x, area.bottom(), area.w, height};
    };
    constexpr double aroundTaint = 2.6;
    if (!content.taints.empty()) {
        double width = 0;
        for (const std::string& taint : content.taints)
            width += std::min(room, smallWidth(taint) + aroundTaint);
        const double lines = std::min({linesOfNote(width, room, 3), fold_ < Fold::Line ? 3.0 : 1.0,
                                       static_cast<double>(content.taints.size())});
        const Box all = take(lines, line + 6);
        for (int i = 0; (i + 1) * (line + 6) <= all.h; ++i)
            card.lines.push_back(
                {FactLine::Kind::Taints,
                 {all.x, all.y + aroundNote / 2 + i * (line + 6), all.w, line + 6}});
    }
    if (content.why > 0 && !card.bars)
        card.why = take(linesOfNote(content.why, room, mostLines), line);
    if (content.why > 0) return;
    for (auto each = content.notes.rbegin(); each != content.notes.rend(); ++each) {
        TroubleNote note = each->note;
        note.box = take(linesOfNote(each->width, room, mostLines), line);
        if (!note.box.empty()) card.notes.insert(card.notes.begin(), std::move(note));
    }
}

// The pods get the height that the other parts leave, which is negative in a card without one.
void CardPlan::divide(const CardContent& content, WorkerCard& card) const {
    const Box& b = card.box;
    const double words = card.words, line = linePitch * words, x = b.x + cardInset;
    const bool roomy = fold_ < Fold::Line;
    const bool kubelet = card.rows.kubelet;
    const bool highHead = roomy && !kubelet;
    const double head = std::max(highHead ? 42.0 : 30.0, words + (highHead ? 18 : 12));
    layOutHead(card, {b.x, b.y, b.w, head + (kubelet && roomy ? 3 : 0)}, !card.isInside);
    card.kubelet = kubelet
                       ? Box{x, card.head.bottom() - 5, 4.2 * words + 22, roomy ? line : words + 1}
                       : Box{};
    if (card.isInside) {
        card.kubelet = {x, b.y + 8, 4.2 * words + 22, line};
        card.head.h = line + 16;
        card.lines.clear();
    }
    // News may take the place of the word "kubelet".
    if (const Box& own = card.kubelet; kubelet)
        card.lines.push_back({FactLine::Kind::Right,
                              {own.x + kubeletSign, own.y, inside_ - kubeletSign, own.h},
                              own.w - kubeletSign});

    card.floor = {b.x, b.bottom() - floor_, b.w, floor_};
    const double ring = roomy ? 3 : 1; // The ring of a story's pod stays below the kubelet.
    const double top =
        kubelet && !card.isInside ? card.kubelet.bottom() + ring : card.head.bottom();
    double bottom = card.floor.y - (roomy ? 6 : 4);
    card.bars = fold_ == Fold::None;
    card.load = card.why = card.more = {};
    if (roomy) {
        const double height = card.bars ? 2 * std::max(17.0, line) : line, apart = 5;
        card.load = {x + 4, bottom - height, inside_ - 6, height};
        bottom -= height + apart;
    }
    if (content.why > 0 && card.bars) card.why = std::exchange(card.load, {});
    card.podArea = {x, top, inside_, bottom - top};
    card.notes.clear();
    placeFoot(content, card);
    if (!card.isInside) card.lines.push_back(lineAbove(b, words));
}

Box CardPlan::areaOf(const CardContent& content, double height) const {
    WorkerCard card = like_;
    card.box.h = height;
    divide(content, card);
    return card.podArea;
}

// A card's foot may take the room that is kept for more pods.
template <class PodsHeight>
double CardPlan::heightWith(PodsHeight podsHeight) const {
    const double bare = -areaOf({}, 0).h;
    double height = 0;
    for (const CardContent& card : contents_.cards)
        height = std::max({height, bare + podsHeight(podsOf(card), true),
                           -areaOf(card, 0).h + podsHeight(podsOf(card), false)});
    return height;
}

double CardPlan::heightOfLarge(double radius) const {
    return heightWith([&](const PodSet& set, bool spare) {
        return LargePods{measures_, radius}.height(set, inside_, spare ? pods_ : 0);
    });
}

double CardPlan::heightOfRows(const PodRows& rows) const {
    return heightWith([&](const PodSet& set, bool spare) {
        const std::size_t lines =
            rows.lines(rows.wrapped(set.brief, inside_), inside_, spare ? workloads_ : 0);
        return rows.line * static_cast<double>(lines);
    });
}

double CardPlan::leastHeight() const {
    const double rows = heightOfRows(rowsOf(0));
    if (fold_ != Fold::None) return rows;
    // Large pods are worth some more height than rows, but not any.
    constexpr double worth = 5;
    const double large = heightOfLarge(std::max(usualPod, leastRadius()));
    return large <= rows + worth * like_.words ? large : rows;
}

double CardPlan::wholeHeight() const {
    return std::max(leastHeight(), heightOfRows({measures_, rowsOf(0).line, wholeName}));
}

double CardPlan::usefulHeight() const {
    const double large = heightOfLarge(largestRadius());
    const double rows = heightOfRows({measures_, highestRowLine * like_.words, wholeName});
    return std::max(wholeHeight(), std::isinf(large) ? rows : large);
}

bool CardPlan::holdsLargePods(double height) const {
    return heightOfLarge(std::max(usualPod, leastRadius())) <= height + 0.01;
}

bool CardPlan::holds(double height) const {
    return holdsLargePods(height) || heightOfRows(rowsOf(0)) <= height + 0.01;
}

bool CardPlan::placeLarge(std::span<WorkerCard* const> cards) const {
    const double height = cards.front()->box.h + 0.01, least = leastRadius();
    LargePods size{measures_, largestRadius()};
    while (size.radius > least && heightOfLarge(size.radius) > height)
        size.radius = std::max(least, size.radius - 2);
    // The smallest ones do without room for more.
    for (std::size_t i = 0; i < cards.size(); ++i)
        if (size.height(podsOf(contents_.cards[i]), inside_, 0) > cards[i]->podArea.h + 0.01)
            return false;
    for (std::size_t i = 0; i < cards.size(); ++i)
        size.place(podsOf(contents_.cards[i]), cards[i]->podArea, cards[i]->pods);
    return true;
}

void CardPlan::placeRows(std::span<WorkerCard* const> cards) const {
    constexpr double step = 0.15, roomyName = 14;
    const auto allFit = [&](const PodRows& size, bool brief) {
        for (std::size_t i = 0; i < cards.size(); ++i) {
            const PodSet& set = podsOf(contents_.cards[i]);
            if (!size.fit(size.wrapped(brief ? set.brief : set.rows, inside_), cards[i]->podArea))
                return false;
        }
        return heightOfRows(size) <= cards.front()->box.h + 0.01;
    };
    // Pods grow only while names stay whole, and while none has to stand for others that fit.
    const PodRows least = rowsOf(0);
    const bool brief = !allFit(least, false);
    PodRows larger{measures_, highestRowLine * like_.words, std::max(least.longestName, roomyName)};
    while (larger.line > least.line && !allFit(larger, brief)) larger.line -= step * like_.words;
    const PodRows size = larger.line > least.line ? larger : least;

    for (std::size_t i = 0; i < cards.size(); ++i) {
        WorkerCard& card = *cards[i];
        const PodSet& set = podsOf(contents_.cards[i]);
        // Pods become a number before their name is shortened.
        const PodRows whole{measures_, size.line, wholeName};
        std::vector<PodRow> rows = whole.wrapped(set.rows, inside_);
        if (!whole.fit(rows, card.podArea)) rows = whole.wrapped(set.brief, inside_);
        if (!whole.fit(rows, card.podArea)) rows = size.wrapped(set.brief, inside_);
        card.podsUnseen = placeRowsOn(card, size, rows);
    }
}

void CardPlan::fill(std::span<WorkerCard* const> cards) const {
    MAQUETA_CHECK(cards.size() <= contents_.cards.size());
    for (std::size_t i = 0; i < cards.size(); ++i) {
        divide(contents_.cards[i], *cards[i]);
        cards[i]->pods.clear();
        cards[i]->podsUnseen = 0;
    }
    if (!placeLarge(cards)) placeRows(cards);
    const PodRows size = rowsOf(0);
    for (std::size_t i = 0; i < cards.size(); ++i) {
        WorkerCard& card = *cards[i];
        if (contents_.cards[i].why > 0) placeNotesInSpareRoom(contents_.cards[i], card);
        if (floor_ == 0) continue;
        const Box area{card.podArea.x, card.floor.y + floorInset, inside_, floor_ - 2 * floorInset};
        size.place(size.wrapped(contents_.cards[i].daemons.brief, inside_), area, card.pods,
                   card.more);
    }
}

} // namespace maqueta::diagram
