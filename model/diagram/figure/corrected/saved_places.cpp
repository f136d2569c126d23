// Puts boxes and frames where a side file has them. A box moves only if it is new, has grown into
// another, or has joined a group whose frame would cover others.
#include "diagram/figure/corrected/saved_layout.h"
#include "picture/indices.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

constexpr double betweenNewBoxes = 32, insideSavedFrame = 11;

Box boxOfNumbers(const application::SavedLayout::Numbers& numbers) {
    return {numbers.at(0), numbers.at(1), numbers.at(2), numbers.at(3)};
}

class SavedPlacer {
public:
    SavedPlacer(const layered::Input& input, const application::SavedLayout& saved)
        : input_(input), saved_(saved) {
        out_.boxes.resize(input.blocks.size());
    }

    layered::Placement run() {
        const auto growthOf = [&](std::size_t b) {
            const Box old = savedBoxOf(b).value_or(Box());
            return std::pair(!savedBoxOf(b), input_.blocks[b].width > old.w + 1 ||
                                                 input_.blocks[b].height > old.h + 1);
        };
        for (const std::size_t block : cluster::indicesBy(input_.blocks.size(), growthOf))
            placeBlock(block);

        const auto isNew = [&](std::size_t g) {
            return !saved_.frames.contains(input_.groups[g].key);
        };
        for (const std::size_t group : cluster::indicesBy(input_.groups.size(), isNew))
            placeFrame(input_.groups[group]);

        for (const Box& box : takenBoxes()) out_.bounds = united(out_.bounds, box);
        return out_;
    }

private:
    std::optional<Box> savedBoxOf(std::size_t block) const {
        const auto found = saved_.boxes.find(input_.blocks[block].key);
        return found == saved_.boxes.end() ? std::nullopt
                                           : std::optional(boxOfNumbers(found->second));
    }

    // All that has a place, but the members of that group.
    std::vector<Box> takenBoxes(const std::string& group = {}) const {
        std::vector<Box> taken;
        for (std::size_t b = 0; b < out_.boxes.size(); ++b)
            if (!out_.boxes[b].empty() && (group.empty() || input_.blocks[b].group != group))
                taken.push_back(out_.boxes[b]);
        for (const layered::Frame& frame : out_.frames) taken.push_back(frame.box);
        return taken;
    }

    static bool touchesAny(const Box& box, const std::vector<Box>& others) {
        return std::ranges::any_of(others, [&](const Box& other) { return other.intersects(box); });
    }

    // The nearest place that keeps its distance, and if possible the width of the page.
    Box freePlaceFor(const Box& wanted, const std::vector<Box>& taken, double apart) const {
        std::set<double> xs{wanted.x}, ys{wanted.y};
        Box all;
        for (const Box& other : taken) {
            xs.insert({other.right() + apart, other.x - apart - wanted.w});
            ys.insert({other.bottom() + apart, other.y - apart - wanted.h});
            all = united(all, other);
        }

        Box best = wanted;
        std::optional<double> least;
        for (const double y : ys)
            for (const double x : xs) {
                const Box place{x, y, wanted.w, wanted.h};
                const double tooWide =
                    std::max(0.0, united(all, place).w - std::max(all.w, input_.pageWidth));
                const double cost = distance(place.corner(), wanted.corner()) + 20 * tooWide;
                if ((least && cost >= *least) || touchesAny(grown(place, apart - 0.5), taken))
                    continue;
                least = cost;
                best = place;
            }
        return best;
    }

    // A new box stands with its group, or beside what it has lines to, or else below all.
    Point wantedMiddleOf(std::size_t block) const {
        Box near = membersBoxOf(input_.blocks[block].group);
        if (!near.empty()) return near.centre();

        for (const layered::Link& link : input_.links)
            if (link.from == block || link.to == block)
                near = united(near, out_.boxes[link.from + link.to - block]);
        if (!near.empty()) return near.centre() + Point{0, 1};

        for (const Box& box : out_.boxes) near = united(near, box);
        return {near.centre().x, near.bottom()};
    }

    void placeBlock(std::size_t index) {
        const layered::Block& block = input_.blocks[index];
        const Box old = savedBoxOf(index).value_or(squareAround(wantedMiddleOf(index), 0));
        const Point air = old.empty() ? Point{14, 9} : Point();
        const double width = block.width > old.w + 1 ? block.width + air.x : old.w,
                     height = block.height > old.h + 1 ? block.height + air.y : old.h;
        const Box box{old.x - (width - old.w) / 2, old.y - (height - old.h) / 2, width, height};

        std::vector<Box> taken = takenBoxes();
        if (box == old && !touchesAny(box, taken)) {
            out_.boxes[index] = box;
            return;
        }

        for (const layered::Group& group : input_.groups)
            if (group.key != block.group && saved_.frames.contains(group.key))
                taken.push_back(boxOfNumbers(saved_.frames.at(group.key)));
        out_.boxes[index] = freePlaceFor(box, taken, old.empty() ? betweenNewBoxes : 8);
    }

    std::vector<std::size_t> membersOf(const std::string& group) const {
        std::vector<std::size_t> members =
            cluster::indicesBy(out_.boxes.size(), [&](std::size_t b) {
                return std::pair(out_.boxes[b].centre().y, out_.boxes[b].x);
            });
        std::erase_if(members, [&](std::size_t b) {
            return group.empty() || input_.blocks[b].group != group;
        });
        return members;
    }

    Box membersBoxOf(const std::string& group) const {
        Box all;
        for (const std::size_t member : membersOf(group)) all = united(all, out_.boxes[member]);
        return all;
    }

    Box frameAround(const layered::Group& group) const {
        const Box inner = membersBoxOf(group.key);
        const double width = std::max(inner.w + 2 * insideSavedFrame, group.leastWidth);
        return {inner.centre().x - width / 2, inner.y - group.headHeight, width,
                inner.h + group.headHeight + insideSavedFrame};
    }

    void putInRows(const layered::Group& group) {
        const Point corner = membersBoxOf(group.key).corner();
        Point at = corner;
        double bottom = at.y;
        for (const std::size_t member : membersOf(group.key)) {
            Box& box = out_.boxes[member];
            if (at.x + box.w - corner.x > input_.pageWidth - 2 * betweenNewBoxes)
                at = {corner.x, bottom + 1.5 * betweenNewBoxes};
            box = box.movedBy(at - box.corner());
            at.x = box.right() + betweenNewBoxes;
            bottom = std::max(bottom, box.bottom());
        }
    }

    void placeFrame(const layered::Group& group) {
        const Box members = membersBoxOf(group.key);
        if (members.empty()) return;

        const std::vector<Box> others = takenBoxes(group.key);
        if (const auto old = saved_.frames.find(group.key); old != saved_.frames.end()) {
            const Box box = boxOfNumbers(old->second);
            if (liesWhollyIn(grown(frameAround(group), -5), box) && !touchesAny(box, others))
                return out_.frames.push_back({group.key, box, old->second.at(4)});
        }

        if (touchesAny(members, others)) putInRows(group);
        Box frame = frameAround(group);
        if (touchesAny(frame, others)) {
            const Point by =
                freePlaceFor(frame, others, 2 * insideSavedFrame).corner() - frame.corner();
            for (const std::size_t member : membersOf(group.key))
                out_.boxes[member] = out_.boxes[member].movedBy(by);
            frame = frame.movedBy(by);
        }
        out_.frames.push_back({group.key, frame});
    }

    const layered::Input& input_;
    const application::SavedLayout& saved_;
    layered::Placement out_; // A box is empty until it has its place.
};

} // namespace

layered::Placement placeAsSaved(const layered::Input& input,
                                const application::SavedLayout& saved) {
    return SavedPlacer(input, saved).run();
}

} // namespace maqueta::diagram
