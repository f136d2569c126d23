#include "diagram/machine/machine_forms.h"

#include "diagram/text/wrap.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// In small words.
constexpr double stripMargin = 0.55, twoLineStrip = 3, podCount = 2.2;

Box takeLeft(Box& free, double width) {
    const Box taken{free.x, free.y, std::clamp(width, 0.0, free.w), free.h};
    free.x += taken.w;
    free.w -= taken.w;
    return taken;
}

} // namespace

FactLine lineAbove(const Box& box, double words) {
    const double height = words + 7;
    return {FactLine::Kind::Edge, {box.x + 8, box.y + 3 - height, box.w - 8, height}};
}

void layOutHead(WorkerCard& card, const Box& head, bool hasSwitch) {
    card.head = head;
    card.power = hasSwitch ? Box{head.right() - 50, head.centre().y - 16, 44, 32} : Box{};

    const double end = head.right() - 10 - (hasSwitch ? switchRoom : 0);
    card.lines = {
        {FactLine::Kind::Right, {head.x + nameAt, head.y, end - head.x - nameAt, head.h}}};
}

void ColumnStyle::makeRoomFor(const MachineFacts& facts) {
    constexpr std::size_t longestInOneLine = 12, mostTaintLines = 2;
    const std::string& host = facts.front().ways.back();
    const auto [above, below] = host.size() > longestInOneLine
                                    ? brokenName(host)
                                    : std::pair(std::string_view(), std::string_view(host));
    namesBreak = namesBreak || !above.empty();
    longestName = std::max({longestName, machineNameWidth(above, 1), machineNameWidth(below, 1)});

    const auto required = std::ranges::count(facts, true, &MachineFact::isRequired);
    const auto taints = std::ranges::count(facts, MachineFact::Kind::Taint, &MachineFact::kind);
    stateLines = std::max(stateLines, std::size_t(required) - 1);
    taintLines = std::max(taintLines, std::min(std::size_t(taints), mostTaintLines));
}

void layOutColumn(WorkerCard& card, const ColumnStyle& style) {
    const double em = card.words, above = style.namesBreak ? 1.2 * em : 0;
    Box line{card.box.x + 0.4 * em, card.box.y + 0.1 * em, card.box.w - 0.8 * em, above + 1.6 * em};
    card.form = MachineForm::Column;
    card.lines = {{FactLine::Kind::Name, line}};
    line.y = line.bottom();

    const bool isSwitchBeside =
        card.box.w >= std::max(5.2, style.longestName + 0.6) * em + switchRoom;
    if (style.hasSwitch && isSwitchBeside) {
        Box& name = card.lines.front().box;
        name.w -= switchRoom - 3;
        name.h += 0.5 * em;
        card.power = {name.right(), name.y + above, switchRoom, name.h - above};
        line.y += 0.35 * em;
    } else if (style.hasSwitch) {
        card.power = {line.x - 2, line.y, switchRoom, std::max(1.5 * em, 22.0)};
        line.y = card.power.bottom();
    }

    line.h = columnLine * em;
    line.w += 3; // A word may reach into the margin.
    for (std::size_t i = 0; i < style.stateLines + style.taintLines; ++i, line.y += line.h)
        card.lines.push_back(
            {i < style.stateLines ? FactLine::Kind::Left : FactLine::Kind::Taints, line});
    card.head = {card.box.x, card.box.y, card.box.w, line.y + 0.1 * em - card.box.y};
    card.podArea = grown(card.box, -0.3 * em);
}

void placePodsIn(const Box& room, std::span<const std::uint32_t> pods, PodPitch pitch,
                 WorkerCard& card) {
    if (pods.empty() || room.empty()) return;

    const auto timesIn = [](double length, double step) {
        return std::size_t(length / step + 0.01);
    };
    const std::size_t rows = std::max<std::size_t>(1, timesIn(room.h, pitch.most));
    const std::size_t inRow = (pods.size() + rows - 1) / rows;
    const double step = std::clamp(room.w / double(inRow), pitch.least, pitch.most);
    const std::size_t columns = timesIn(room.w, step);
    const double height = rows == 1 ? room.h : pitch.most;

    std::size_t shown = pods.size();
    if (const double count = podCount * card.words; inRow > columns) {
        const std::size_t inLast = timesIn(std::max(0.0, room.w - count), step);
        shown = (rows - 1) * columns + inLast;
        card.podsUnseen += pods.size() - shown;
        if (room.w >= count - 0.01)
            card.more = {room.x + double(inLast) * step, room.y + double(rows - 1) * height, count,
                         height};
    }

    for (std::size_t i = 0; i < shown; ++i) {
        const std::size_t row = i / columns;
        const Point at{(double(i % columns) + 0.5) * step, (double(row) + 0.5) * height};
        card.pods.push_back({pods[i], room.corner() + at, 0.46 * step});
    }
}

void layOutName(WorkerCard& card, const Box& line, double switchWidth) {
    card.form = MachineForm::Strip;
    card.head = line;
    card.power = {line.right() - switchWidth, line.y, switchWidth, line.h};
    card.lines.insert(card.lines.begin(),
                      {FactLine::Kind::Name, {line.x, line.y, line.w - switchWidth, line.h}});
}

void layOutStrip(WorkerCard& card, const Box& box, const MachineFacts& facts,
                 std::span<const std::uint32_t> pods, const StripStyle& style) {
    const double em = card.words;
    Box free{box.x + stripMargin * em, box.y, box.w - 2 * stripMargin * em, box.h};
    double forFacts = widthOfState(facts) * em;
    if (box.h >= twoLineStrip * em) {
        free.h = box.h / 2 - 0.15 * em;
        layOutName(card, free.movedBy({0, 0.15 * em}), style.switchWidth);
        free.y = box.centre().y;
    } else {
        card.form = MachineForm::Strip;
        card.head = free;
        card.power = takeLeft(free, style.switchWidth).movedBy({-0.35 * em, 0});
        forFacts += widthOfName(facts) * em;
        // On paper nobody can point at the strip, so a long name leaves room for the count of its
        // pods.
        if (style.switchWidth == 0 && !pods.empty())
            forFacts = std::min(forFacts, free.w - podCount * em);
    }

    card.badges = takeLeft(free, style.badges);
    card.lines.push_back(
        {FactLine::Kind::Left, takeLeft(free, std::min(forFacts, free.w - style.countdown))});
    card.load = takeLeft(free, style.countdown);

    card.podArea = takeLeft(free, double(pods.size()) * style.pods.most);
    placePodsIn(card.podArea, pods, style.pods, card);
    if (!pods.empty()) takeLeft(free, stripMargin * em);
    card.lines.push_back({FactLine::Kind::Left, free});
}

double widthOfStrip(const MachineFacts& facts, const StripStyle& style, double words,
                    double height) {
    const double name = widthOfName(facts) * words + style.switchWidth;
    const double rest = widthOfState(facts) * words + style.badges + style.countdown;
    const bool hasTwoLines = height >= twoLineStrip * words;
    return 2 * stripMargin * words +
           (hasTwoLines ? std::max(name, rest + podCount * words) : name + rest);
}

} // namespace maqueta::diagram
