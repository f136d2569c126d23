#include "diagram/traffic/service_band.h"

#include "diagram/traffic/record_sheet.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;

constexpr double sheetGap = 0.45, narrowestOpen = 24, widestOpen = 38;

std::string recordsOfEtcd(const ShapeSketch& sketch) {
    return sketch.say({MAQUETA_TEXT("Traffic", "etcd's records")});
}

std::string othersCount(const ShapeSketch& sketch, std::size_t count) {
    return sketch.say({MAQUETA_TEXT("Traffic", "{n} more"), {{"n", std::to_string(count)}}});
}

// Returns the room for the sheets. A narrow band has only the first line of its title.
Box addBandGround(ShapeSketch& sketch, const Box& box) {
    const double words = sketch.words();
    const std::size_t ground = sketch.add(DrawnShape{Form::Band, box});
    const Box room = inset(box, sheetGap * words, 0.07 * box.h);
    const bool isNarrow = box.w < 60 * words;
    const double width = words + (isNarrow ? sketch.widthOf("Services", boldText)
                                           : sketch.widthOf(recordsOfEtcd(sketch), softText));
    const Box title{room.x + 0.5 * words, room.centre().y - 1.5 * words, width - 0.5 * words,
                    3 * words};
    TextRow(sketch, ground, isNarrow ? title : lineOf(title, 0, 2)).put("Services", {1.25, true});
    TextRow(sketch, ground, lineOf(title, 1, 2)).putWhole(recordsOfEtcd(sketch), softText);
    return {room.x + width, room.y, room.w - width, room.h};
}

// Whichever is open grows by the same width, so a record that is clicked stays under the pointer.
bool addInOneRow(ShapeSketch& sketch, const ServiceBand& band, const Box& room) {
    const double words = sketch.words();
    double spare = room.w + sheetGap * words;
    for (const TrafficRecord& record : band.records)
        spare -= closedWidthOf(sketch, record, true) + sheetGap * words;
    if (spare < narrowestOpen * words && band.records.size() > 1) return false;

    Box box = room;
    for (const TrafficRecord& record : band.records) {
        box.w = closedWidthOf(sketch, record, true);
        if (&record == band.open) {
            box.w += std::min(spare, widestOpen * words);
            addOpenRecord(sketch, band.picture, record, box, Look::Strong);
        } else {
            addClosedRecord(sketch, record, box, band.othersPale ? Look::Pale : Look::Plain);
        }
        box.x += box.w + sheetGap * words;
    }
    return true;
}

// The boxes of as many records as fit, and at least one. The last line keeps `kept` free.
std::vector<Box> pageOf(const ShapeSketch& sketch, std::span<const TrafficRecord> records,
                        const Box& room, std::size_t lines, double kept) {
    const double gap = 0.2 * sketch.words();
    std::vector<Box> boxes;
    std::size_t line = 0;
    double x = room.x;

    for (const TrafficRecord& record : records) {
        const double width = std::min(room.w, closedWidthOf(sketch, record, false));
        while (line < lines && x + width > room.right() - (line + 1 == lines ? kept : 0)) {
            ++line;
            x = room.x;
        }
        if (line == lines) break;

        boxes.push_back(inset(lineOf({x, room.y, width, room.h}, line, lines), 0, gap / 2));
        x += width + gap;
    }
    return boxes;
}

// The open record gives up some of its width if that saves a second page.
double openWidthOf(const ShapeSketch& sketch, const TrafficRecords& records, const Box& room,
                   std::size_t lines) {
    const double words = sketch.words();
    const auto allFitBeside = [&](double width) {
        const Box rest{room.x, room.y, room.w - width - sheetGap * words, room.h};
        return pageOf(sketch, records, rest, lines, 0).size() == records.size();
    };

    const double wide = std::min(0.58 * room.w, widestOpen * words);
    const double narrow = std::min(wide, narrowestOpen * words);
    if (!allFitBeside(narrow)) return wide;

    double width = wide;
    while (width > narrow && !allFitBeside(width)) width -= words;
    return std::max(width, narrow);
}

ScrolledList addInPages(ShapeSketch& sketch, const ServiceBand& band, Box room) {
    const double words = sketch.words();
    const std::size_t lines = room.h > 4.5 * words ? 3 : 2, count = band.records.size();
    const double openWidth = openWidthOf(sketch, band.records, room, lines);
    if (band.open)
        addOpenRecord(sketch, band.picture, *band.open,
                      {room.right() - openWidth, room.y, openWidth, room.h}, Look::Strong);
    room.w -= openWidth + sheetGap * words;

    const double counter =
        pageOf(sketch, band.records, room, lines, 0).size() < count ? 5.5 * words : 0;
    const bool isScrolled = band.first && *band.first < count;
    auto rest = std::span(band.records).subspan(isScrolled ? *band.first : 0);
    std::vector<Box> page = pageOf(sketch, rest, room, lines, counter);
    while (!isScrolled && band.open && band.open - rest.data() >= std::ssize(page)) {
        rest = rest.subspan(page.size());
        page = pageOf(sketch, rest, room, lines, counter);
    }

    const Look others = band.othersPale ? Look::Pale : Look::Plain;
    ScrolledList list{.all = count, .first = count - rest.size(), .following = page.size()};
    for (std::size_t i = 0; i < page.size(); ++i) {
        list.shown.push_back(rest[i].id);
        const bool isOpen = &rest[i] == band.open;
        const std::size_t shape =
            addClosedRecord(sketch, rest[i], page[i], isOpen ? Look::Strong : others);
        if (isOpen) sketch[shape].spoken.clear();
    }
    sketch.leaveOut(count - page.size());
    if (page.size() == count) return list;

    const TrafficRecord& next =
        page.size() < rest.size() ? rest[page.size()] : band.records.front();
    const std::string more = othersCount(sketch, count - page.size());
    const Box box = lineOf({room.right() - counter, room.y, counter, room.h}, lines - 1, lines);
    sketch.addLabel({Form::Pill, inset(box, 0.1 * words, 0.1 * words), others, next.id,
                     more + ": " + next.title},
                    more, usualText);
    return list;
}

} // namespace

ScrolledList addServiceBand(ShapeSketch& sketch, const ServiceBand& band, const Box& box) {
    const Box room = addBandGround(sketch, box);
    if (addInOneRow(sketch, band, room)) return {};

    ScrolledList list = addInPages(sketch, band, room);
    list.box = box;
    return list;
}

} // namespace maqueta::diagram
