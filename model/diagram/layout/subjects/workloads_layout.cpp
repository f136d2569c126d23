#include "diagram/layout/subjects/workloads_layout.h"

#include "api/names.h"
#include "diagram/layout/frame_builder.h"
#include "diagram/layout/word_width.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace maqueta::diagram {
namespace {

constexpr double thinHighway = 30; // No message of the control plane is drawn on it.

struct PlatesOfNamespace {
    std::string name;
    bool system = false; // System workloads get one line each: they are seldom of interest.
    std::int32_t quota = -1;
    std::vector<PlateSizer> plates = {};
};

// A namespace without plates is one thing to show, too, and has the plate 0.
struct PlateInLine {
    std::size_t ns = 0, plate = 0;
};

// Input shared by all attempts at a layout.
struct AllPlates {
    std::vector<PlatesOfNamespace> namespaces = {};
    std::vector<PlateInLine> line = {}; // Those at its end are the first to be left out.
    bool areas = false;
};

AllPlates allPlatesOf(const cluster::Picture& picture, const LayoutOptions& options) {
    std::map<std::pair<bool, std::string>, PlatesOfNamespace> byName;
    const auto entry = [&](const std::string& ns) -> PlatesOfNamespace& {
        const bool system =
            picture.scope.system && picture.scope.ns.empty() && ns == api::names::systemNamespace;
        return byName.try_emplace({system, ns}, PlatesOfNamespace{ns, system}).first->second;
    };
    for (WorkloadPlate& plate : platesOf(picture)) {
        PlatesOfNamespace& its = entry(plate.ns);
        its.plates.emplace_back(picture, options, std::move(plate));
    }
    for (std::size_t i = 0; i < picture.quotas.size(); ++i) {
        std::int32_t& quota = entry(picture.quotas[i].ns).quota;
        if (quota < 0 ||
            picture.quotas[i].share > picture.quotas[static_cast<std::size_t>(quota)].share)
            quota = static_cast<std::int32_t>(i);
    }
    AllPlates all{.areas = byName.size() > 1 || !picture.quotas.empty()};
    for (auto& [name, ns] : byName) {
        for (std::size_t i = 0; i < std::max<std::size_t>(1, ns.plates.size()); ++i)
            all.line.push_back({all.namespaces.size(), i});
        all.namespaces.push_back(std::move(ns));
    }
    // Namespaces take turns, so that a large one does not push the others out.
    std::ranges::stable_sort(all.line, {}, [&](const PlateInLine& at) {
        const PlatesOfNamespace& ns = all.namespaces[at.ns];
        return std::tuple(ns.plates.empty() ? 3 : ns.plates[at.plate].urgency(), ns.system,
                          at.plate);
    });
    return all;
}

// Arranges some of the plates in a band, and counts the others.
class PlateBand {
public:
    PlateBand(const AllPlates& all, const Band& band, Fold plates, double title)
        : all_(all), band_(band), fold_(plates), title_(title) {
        const double em = band.words;
        const bool full = band.fold == Fold::None;
        grid_ = {.at = {band.x, band.y},
                 .width = band.width,
                 .leastColumn = (full                     ? 14.5
                                 : band.fold == Fold::Low ? 12.5
                                                          : 10) *
                                em,
                 .mostColumn = 33 * em,
                 .gap = (all.areas ? 1.05
                         : full    ? 0.85
                                   : 0.55) *
                        em,
                 .rowGap = (full ? 0.7 : 0.35) * em,
                 .inset = all.areas ? 0.35 * em : 0};
    }

    // Shows at most so many plates. Returns the y below them.
    double arrange(std::size_t most) {
        const auto first = [&](std::size_t count) {
            return std::vector(all_.line.begin(), all_.line.begin() + std::ptrdiff_t(count));
        };
        most = std::min(most, all_.line.size());
        double height = place(first(most));
        if (band_.fold == Fold::Least && band_.height > 0 && height > band_.height) {
            std::size_t low = 1, high = most - 1;
            while (low < high) {
                const std::size_t middle = (low + high + 1) / 2;
                if (place(first(middle)) <= band_.height)
                    low = middle;
                else
                    high = middle - 1;
            }
            // A shorter plate, or one of another namespace, may still find a gap.
            constexpr std::size_t furtherTries = 12;
            std::vector<PlateInLine> shown = first(low);
            for (std::size_t i = low + 1, failed = 0; i < most && failed < furtherTries; ++i) {
                shown.push_back(all_.line[i]);
                if (place(shown) <= band_.height) continue;
                shown.pop_back();
                ++failed;
            }
            height = place(shown);
        }
        return band_.y + height + (height > 0 ? std::max(grid_.rowGap, 8.0) : 0);
    }

    void writeInto(WorkloadsLayout& layout, std::vector<MoreNote>& more) const {
        auto block = blocks_.begin();
        for (const auto& [index, plates] : shown_) {
            const PlatesOfNamespace& ns = all_.namespaces[index];
            for (std::size_t i = 0; i < plates.size(); ++i)
                layout.plates.push_back(
                    ns.plates[plates[i]].placed(block->cells[i].box, foldOf(ns), band_.words));
            Box heading = block->heading.box;
            if (const std::size_t rest = ns.plates.size() - plates.size(); rest > 0 && all_.areas) {
                heading.w -= noteWidth();
                more.push_back({rest, {heading.right(), heading.y, noteWidth(), heading.h}});
            } else if (rest > 0) {
                more.push_back({rest, block->cells.back().box});
            }
            if (all_.areas) layout.namespaces.push_back({ns.name, block->box, heading, ns.quota});
            ++block;
        }
        if (elsewhere_ > 0) more.push_back({elsewhere_, block->cells.back().box});
    }

private:
    Fold foldOf(const PlatesOfNamespace& ns) const {
        return ns.system ? std::max(fold_, Fold::Line) : fold_;
    }

    // An area counts the plates that it leaves out at the end of its heading.
    double noteWidth() const { return 5 * band_.words; }

    PlateCell headingOf(const PlatesOfNamespace& ns, bool withNote) const {
        if (!all_.areas) return {};
        constexpr double longest = 9, quotaNeeds = 14, quotaWishes = 22, word = 7.5;
        const double name = wordWidth(ns.name, 1, 1.1);
        const double em = band_.words, note = withNote ? noteWidth() : 0;
        return {(std::min(name, longest) + (ns.quota < 0 ? 1 : quotaNeeds)) * em + note,
                (word + name + (ns.quota < 0 ? 0 : quotaWishes)) * em + note,
                (band_.fold == Fold::None ? 1.9 : 1.55) * em};
    }

    double place(const std::vector<PlateInLine>& chosen) {
        shown_.clear();
        for (const PlateInLine& at : chosen) {
            std::vector<std::size_t>& plates = shown_[at.ns];
            if (!all_.namespaces[at.ns].plates.empty()) plates.push_back(at.plate);
        }
        const PlateCell note{.height = plate_em::head(Fold::Line) * band_.words};
        blocks_.clear();
        elsewhere_ = 0;
        for (const PlatesOfNamespace& ns : all_.namespaces) elsewhere_ += ns.plates.size();
        for (auto& [index, plates] : shown_) {
            const PlatesOfNamespace& ns = all_.namespaces[index];
            // While all are shown, a plate keeps its place whatever happens to it.
            const bool whole = plates.size() == ns.plates.size();
            if (whole) std::ranges::sort(plates);
            PlateBlock& block = blocks_.emplace_back(PlateBlock{.heading = headingOf(ns, !whole)});
            for (const std::size_t plate : plates)
                block.cells.push_back(ns.plates[plate].cell(foldOf(ns), band_.words, title_));
            if (!whole && !all_.areas) block.cells.push_back(note);
            elsewhere_ -= ns.plates.size();
        }
        if (elsewhere_ > 0) blocks_.push_back({.cells = {note}});
        return grid_.place(blocks_);
    }

    const AllPlates& all_;
    const Band band_;
    const Fold fold_;
    const double title_;
    PlateGrid grid_;
    std::map<std::size_t, std::vector<std::size_t>> shown_; // A namespace shows these plates.
    std::vector<PlateBlock> blocks_;                        // In the order of `shown_`.
    std::size_t elsewhere_ = 0; // So many plates belong to namespaces that are not shown.
};

// A few of hundreds of plates would tell little, and take the room of the zones. In a what-if
// plates and pods that wait would move the tiles.
bool standsAlone(const FrameBuilder& frame) {
    const std::size_t workloads = frame.picture.workloads.size();
    return frame.manyWorkers() && !frame.onPage() &&
           (frame.options.whatIf || workloads > mostPlatesAboveFleet);
}

} // namespace

void layOutWorkloads(FrameBuilder& frame) {
    constexpr std::size_t mostInARoom = 120, mostWithoutOne = 60;
    constexpr double titleWords = 15, widest = 1600, emsOfPlate = 16;
    const Room& room = frame.options.room;
    frame.sizeWorkers({.secondPodRow = true});
    if (standsAlone(frame)) {
        frame.layout.subject.emplace<WorkloadsLayout>();
        frame.placeHighway(frame.across(6, 0));
        frame.placeWorkers();
        return frame.finish();
    }
    const auto& all =
        frame.counted.once<AllPlates>([&] { return allPlatesOf(frame.picture, frame.options); });
    // A wider picture costs less of a screen's scale than one more row does.
    frame.widenTo(
        std::min(widest, emsOfPlate * frame.words * static_cast<double>(all.line.size())));
    auto& workloads = frame.layout.subject.emplace<WorkloadsLayout>();
    const Fit& fit = frame.layout.fit;
    // Plates cut long names before workers have to count the pods that they cannot name.
    PlateBand band(all, frame.bandAt(8), fit.workers == Fold::Least ? Fold::Least : fit.band,
                   room.empty() ? frame.words * titleWords / smallWords
                                : room.lettering.px(titleWords, fit.scale));
    const double y = band.arrange(frame.onPage() ? all.line.size()
                                  : room.empty() ? mostWithoutOne
                                                 : mostInARoom);
    if (!frame.measuring) band.writeInto(workloads, frame.layout.more);
    frame.placeHighway(frame.across(frame.placeTray(workloads.tray, y), thinHighway));
    frame.placeWorkers();
    frame.finish();
}

} // namespace maqueta::diagram
