#include "diagram/figure/line_words.h"

#include "diagram/application/text_layout.h"
#include "diagram/figure/sketch.h"
#include "diagram/layout/free_place.h"

namespace maqueta::diagram {
namespace {

constexpr double heightOfWords = 13, wordsBaseline = 11;
constexpr double nearFork = 16;       // Far along a line, words could be taken for those of a box.
constexpr double fromOtherLines = 18; // Nearer to another line, words could be taken for its own.

Point sizeOfWords(const std::string& text, const Label::Style& style) {
    return {labelWidth(text, style), heightOfWords};
}

} // namespace

LineWords::LineWords(Board& board, double pageWidth) : board_(board), pageWidth_(pageWidth) {
    for (const Element& element : board.elements) {
        const Box& box = element.box;
        if (element.form != Element::Form::Frame) {
            taken_.push_back(box);
            continue;
        }
        for (const Label& title : element.labels)
            taken_.push_back({box.x + title.at.x - 20, box.y + title.at.y - 14,
                              labelWidth(title.text, title.style) + 24, 18});
        taken_.insert(taken_.end(), {{box.x, box.y, box.w, 1},
                                     {box.x, box.bottom(), box.w, 1},
                                     {box.x, box.y, 1, box.h},
                                     {box.right(), box.y, 1, box.h}});
    }
    for (const Connector& line : board.connectors)
        taken_.push_back(squareAround(line.road.points.back(), line.problem ? 13 : 3.5));
}

bool LineWords::isFree(const Box& place) const {
    const Box around{place.x - 3, place.y - 1, place.w + 6, place.h + 2};
    return united(board_.bounds, place).w <= std::max(pageWidth_, board_.bounds.w) &&
           areaCoveredBy(around, taken_) == 0 && !isCrossed(around);
}

bool LineWords::isCrossed(const Box& place) const {
    return std::ranges::any_of(board_.connectors,
                               [&](const Connector& line) { return line.road.crosses(place); });
}

std::optional<Point> LineWords::placeBeside(Point from, Point to, Point size, double first,
                                            double last, double apart,
                                            std::optional<std::size_t> alone) const {
    constexpr double step = 4, pastFork = 20; // Nearer, words would seem to be the other branch's.
    const bool upright = from.x == to.x;
    const double length = distance(from, to), extent = upright ? size.y : size.x;
    for (double at = first; at <= last && at + extent * 0.6 <= length; at += step) {
        const Point middle = between(from, to, (at + extent / 2) / length);
        const Point before = between(
            from, to, at < pastFork ? (at + extent / 2) / length : (at - pastFork) / length);
        const auto sharesIt = [&](const Connector& other) {
            return &other != &board_.connectors[*alone] &&
                   (other.road.crosses(squareAround(middle, 1)) ||
                    other.road.crosses(squareAround(before, 1)));
        };
        if (alone && std::ranges::any_of(board_.connectors, sharesIt)) continue;
        const Point off = upright ? Point{size.x / 2 + 7, 0} : Point{0, -size.y / 2 - 5.5};
        for (const Point aside : {off, off * -1}) {
            const Point corner = middle + aside - size * 0.5;
            const Box place{corner.x, corner.y, size.x, size.y};
            const Box beyond = place.movedBy(aside * (apart / distance({}, aside)));
            const bool nearBox =
                upright && at > 3 * nearFork && areaCoveredBy(grown(place, 9), taken_) > 0;
            // Words just below another line's branch would be read as that line's.
            const bool belowBranch = alone && upright &&
                                     from == board_.connectors[*alone].road.points.front() &&
                                     isCrossed({place.x, place.y - nearFork, place.w, nearFork});
            if (isFree(place) && !isCrossed(beyond) && !nearBox && !belowBranch) return corner;
        }
    }
    return {};
}

void LineWords::addRemark(const Box& place, const std::string& text, const Label::Style& style) {
    board_.elements.push_back({.form = Element::Form::Remark,
                               .box = place,
                               .name = text,
                               .labels = {{{0, wordsBaseline}, text, style}}});
    board_.bounds = united(board_.bounds, taken_.emplace_back(place));
}

bool LineWords::atHead(std::size_t line, const std::vector<std::string>& texts) {
    constexpr double farthest = 40, betweenWords = 14;
    Connector& own = board_.connectors[line];
    const std::vector<Point>& points = own.road.points;
    for (const std::string& text : texts) {
        const Point size = sizeOfWords(text, figureCode);
        const Point tip = points.back(), before = points[points.size() - 2];
        const double first = tip.x == before.x ? 4 : 8;
        // Words at other arrowheads keep their distance, or both would be read as one.
        const std::size_t taken = taken_.size();
        bool repeats = false;
        for (const Connector& other : board_.connectors) {
            if (!other.label) continue;
            repeats = repeats || (other.to == own.to && other.label->text == text);
            const Point at = other.road.points.front() + other.label->at;
            taken_.push_back({at.x - betweenWords, at.y - wordsBaseline,
                              labelWidth(other.label->text, figureCode) + 2 * betweenWords,
                              size.y});
        }
        auto corner = placeBeside(tip, before, size, first + 3, first + 3, 8);
        if (!corner) corner = placeBeside(tip, before, size, first, first, 8);
        taken_.resize(taken);
        if (!corner && repeats) return true;
        if (!corner) corner = placeBeside(tip, before, size, 4, farthest, 0);
        if (!corner) continue;
        own.label = Label{*corner + Point{0, wordsBaseline} - points.front(), text, figureCode};
        board_.bounds =
            united(board_.bounds, taken_.emplace_back(Box{corner->x, corner->y, size.x, size.y}));
        return true;
    }
    return false;
}

bool LineWords::atStem(std::size_t line, double length, const std::string& start,
                       const std::string& end) {
    const std::vector<Point>& points = board_.connectors[line].road.points;
    const Point foot = points[points.size() - 3];
    const std::string whole = start + ' ' + end;
    for (const std::vector<std::string>& rows : {std::vector{whole}, std::vector{start, end}}) {
        Point size{0, (heightOfWords + 2) * double(rows.size()) - 2};
        for (const std::string& row : rows) size.x = std::max(size.x, labelWidth(row, figureSoft));
        auto corner = placeBeside(foot, foot - Point{0, length}, size, 9, nearFork, fromOtherLines);
        const auto isBeside = [&](const Connector& other) {
            return !other.road.crosses(squareAround(foot - Point{0, 2}, 0.1)) &&
                   other.road.crosses(grown({corner->x, corner->y, size.x, size.y}, 9));
        };
        if (!corner || std::ranges::any_of(board_.connectors, isBeside)) continue;
        for (const std::string& row : rows) {
            addRemark({corner->x, corner->y, size.x, heightOfWords}, row, figureSoft);
            corner->y += heightOfWords + 2;
        }
        return true;
    }
    return false;
}

bool LineWords::atTail(std::size_t line, const std::vector<std::string>& texts, bool alone) {
    constexpr double longTrack = 130;
    const auto branches =
        std::ranges::count(board_.connectors, board_.connectors[line].from, &Connector::from);
    const bool isPath =
        board_.elements[board_.connectors[line].from].form == Element::Form::Ingress;
    const Label::Style style = isPath ? Label::Style{13, 400, false, true} : figureSoft;
    const std::vector<Point> points = board_.connectors[line].road.points;
    for (const std::string& text : texts)
        for (std::size_t i = 1; i < points.size() && !text.empty(); ++i) {
            const Point size = sizeOfWords(text, style);
            // Words on a short track are too near to the other branches. Three or more branches
            // all have their words beside upright stretches.
            if (i % 2 == 0 &&
                (branches > 2 || distance(points[i - 1], points[i]) < size.x + longTrack))
                continue;
            // On a track the words begin beside the box that the line has left.
            const double first = i % 2 == 0
                                     ? board_.elements[board_.connectors[line].from].box.w / 2 + 6
                                 : i > 1 ? 8
                                         : 4;
            if (const auto corner =
                    placeBeside(points[i - 1], points[i], size, first, first + 6 * nearFork,
                                fromOtherLines, alone ? std::optional(line) : std::nullopt)) {
                addRemark({corner->x, corner->y, size.x, size.y}, text, style);
                return true;
            }
        }
    return false;
}

bool LineWords::atEitherEnd(Connector& line, const std::string& word) const {
    const Label::Style style{.soft = true};
    const Point size = sizeOfWords(word, style), root = line.road.points.front();
    for (const Point at : {root + Point{4, -6}, line.road.points.back() - Point{size.x + 7, 7}})
        if (!line.label && isFree({at.x, at.y - wordsBaseline, size.x, size.y}))
            line.label = Label{at - root, word, style};
    return line.label.has_value();
}

bool LineWords::along(std::size_t line, const std::string& text) {
    const Point size = sizeOfWords(text, figureSoft);
    const std::vector<Point> points = board_.connectors[line].road.points;
    for (const double apart : {fromOtherLines, 0.0})
        for (std::size_t i = 1; i < points.size(); ++i) {
            const auto corner = placeBeside(points[i - 1], points[i], size, 4,
                                            distance(points[i - 1], points[i]), apart, line);
            if (!corner) continue;

            addRemark({corner->x, corner->y, size.x, size.y}, text, figureSoft);
            return true;
        }
    return false;
}

} // namespace maqueta::diagram
