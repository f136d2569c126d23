#include "diagram/layout/subjects/plate.h"

#include "base/strings.h"
#include "diagram/layout/layout.h"
#include "diagram/layout/word_width.h"
#include "picture/pod_table.h"
#include "picture/words/workload_trouble.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace maqueta::diagram {
namespace {

// All of these are in the unit of plate_em.
constexpr double fullPlate = 7.8, lowPlate = 3.4;
constexpr double belowRows = 0.4;
constexpr double openPlate = 30;      // An open plate is this wide at least.
constexpr double longestTrouble = 44; // Longer words are cut rather than widen their plate.
constexpr std::size_t mostSetRows = 4;

double setRowHeight(Fold fold) {
    return fold == Fold::None ? 2.35 : 1.9;
}

// A longer name is cut in its middle, unless columns are left over.
double longestName(Fold fold) {
    return fold == Fold::Least ? 6 : fold == Fold::Line ? 15 : 22;
}

double emsOf(std::string_view text, bool bold = false) {
    return wordWidth(text, 1, bold ? 1.1 : 1.02);
}

// Each control plane runs a static pod such as "etcd-control-plane-1". They share the plate "etcd".
std::string_view plateNameOf(const cluster::Picture& picture, const cluster::PodPicture& pod) {
    const std::string_view name = pod.workload;
    if (pod.machine < 0 || pod.workloadKind != "Pod" || !pod.system) return name;
    const std::string node = "-" + picture.machineAt(pod.machine)->spec.name;
    return name.ends_with(node) ? name.substr(0, name.size() - node.size()) : name;
}

} // namespace

const cluster::WorkloadPicture* WorkloadPlate::workload(const cluster::Picture& picture) const {
    return workloadIndex < 0 ? nullptr
                             : &picture.workloads[static_cast<std::size_t>(workloadIndex)];
}

cluster::Trouble WorkloadPlate::trouble(const cluster::Picture& picture) const {
    if (const auto* w = workload(picture)) return cluster::troubleOfWorkload(picture, *w, pods);
    return cluster::troubleAmong(picture, pods, true);
}

std::vector<WorkloadPlate> platesOf(const cluster::Picture& picture) {
    std::vector<WorkloadPlate> out;
    std::map<cluster::WorkloadKey, std::size_t> known;
    std::int32_t index = 0;
    for (const cluster::WorkloadPicture& w : picture.workloads) {
        known[w.key()] = out.size();
        out.push_back({.ns = w.ns,
                       .name = w.name,
                       .kind = w.kindName(),
                       .workloadIndex = index++,
                       .ready = w.achieved(),
                       .wanted = w.wanted});
    }
    const std::size_t counted = out.size(); // Plates from here on have nothing but their pods.
    auto last = known.end();                // The pods of a workload stand together.
    const auto table = cluster::podTableOf(picture);
    for (const cluster::PodRun& run : table->runs()) {
        const cluster::PodPicture& pod = picture.pods[run.first];
        const std::string_view name = plateNameOf(picture, pod);
        last = known.try_emplace(last, {pod.workloadKind, pod.ns, name}, out.size());
        if (last->second == out.size())
            out.push_back({.ns = pod.ns, .name = std::string(name), .kind = pod.workloadKind});
        for (std::uint32_t i = run.first; i < run.end; ++i) out[last->second].pods.push_back(i);
    }
    for (WorkloadPlate& plate : std::span(out).subspan(counted))
        for (const std::uint32_t pod : plate.pods) {
            plate.ready += picture.pods[pod].isFine();
            plate.wanted += picture.pods[pod].look != cluster::PodLook::Terminating;
        }
    return out;
}

std::vector<VersionCount> versionsOn(const cluster::Picture& picture, const WorkloadPlate& plate) {
    const auto* rollout = picture.rolloutOf({plate.kind, plate.ns, plate.name});
    if (!rollout) return {};
    std::map<std::int64_t, int> pods;
    const auto add = [&](const std::string& label, int count) {
        if (const auto number = rollout->numbers.find(label); number != rollout->numbers.end())
            pods[number->second] += count;
    };
    add(rollout->revision, 0);
    for (const std::uint32_t pod : plate.pods) add(picture.pods[pod].revision, 1);
    std::vector<VersionCount> out;
    for (const auto& [revision, count] : pods) out.push_back({revision, count});
    return out;
}

PlateSizer::PlateSizer(const cluster::Picture& picture, const LayoutOptions& options,
                       WorkloadPlate plate)
    : plate_(std::move(plate)), name_(emsOf(plate_.name, true)), kind_(emsOf(plate_.kind)) {
    // The painter has the words. These samples are as long as their Spanish.
    const std::string most = std::to_string(std::max(plate_.wanted, plate_.ready));
    count_ = emsOf(cluster::runsOnSchedule(plate_.kind) ? "otra vez en 00:00"
                   : cluster::runsOnce(plate_.kind)     ? most + " de " + most + " hechos"
                                                        : most + " de " + most,
                   true);
    if (const cluster::Trouble trouble = plate_.trouble(picture); !trouble.empty()) {
        word_ = emsOf(trouble.word, true);
        plain_ = emsOf(localText(trouble.plain, options.local));
    }
    const std::vector<VersionCount> versions = versionsOn(picture, plate_);
    for (const VersionCount& version : versions)
        versions_ += emsOf(std::to_string(version.revision) + std::to_string(version.pods)) + 3;
    const cluster::WorkloadPicture* d = plate_.workload(picture);
    if (!d || !d->isDeployment()) return;
    hasHandle_ = !options.onPaper && options.pageWidth == 0;
    opened_ = options.opened.contains(plate_.key());
    if (!opened_ && versions.empty()) return;
    std::vector<std::size_t> empty;
    for (std::size_t i = 0; i < d->replicaSets.size(); ++i) {
        const cluster::ReplicaSetPicture& set = d->replicaSets[i];
        (i == 0 || set.wanted > 0 || base::findBy(versions, &VersionCount::revision, set.revision)
             ? sets_
             : empty)
            .push_back(i);
    }
    // A rollout keeps the row that it came from, even when that is empty.
    for (const std::size_t set : empty)
        if (sets_.size() < (opened_ ? mostSetRows : 2)) sets_.push_back(set);
    std::ranges::sort(sets_);
    if (opened_) olderSets_ = d->replicaSets.size() - sets_.size();
    for (const std::size_t set : sets_)
        image_ = std::max(image_, emsOf(shortImage(d->replicaSets[set].image)));
}

int PlateSizer::urgency() const {
    if (word_ > 0) return 0;
    if (opened_ || versions_ > 0) return 1;
    return plate_.ready < plate_.wanted ? 2 : 3;
}

bool PlateSizer::isOpen(Fold fold) const {
    return !sets_.empty() && (opened_ || fold < Fold::Line);
}

double PlateSizer::troubleLines() const {
    return word_ == 0 ? 0 : word_ + plain_ + 3 < openPlate ? 1 : 2;
}

PlateCell PlateSizer::cell(Fold fold, double words, double title) const {
    using namespace plate_em;
    const double frame = 2 * margin(fold);
    const double beside = frame + mark + (hasHandle_ ? handle : 0);
    const double name = name_ * (fold == Fold::None ? title / words : 1);
    const double keptName = std::min(name, longestName(fold));
    const double counted = beside + space + count_;
    const double trouble = word_ == 0 ? 0 : word_ + space + std::min(plain_, longestTrouble);
    double need = 0, wish = 0, height = head(fold);
    if (isOpen(fold)) {
        constexpr double besideImage = 16; // Room for the revision, "ReplicaSet" and the count.
        const double pods = podPitch * std::clamp(plate_.wanted, 1, 8);
        need = std::max({openPlate, counted + keptName, frame + trouble / 1.8,
                         besideImage + std::min(image_, 12.0) + std::min(pods, 4 * podPitch)});
        wish = std::max(counted + name + space + kind_, besideImage + image_ + pods);
        height += line * (troubleLines() + (olderSets_ > 0)) + belowRows +
                  setRowHeight(fold) * static_cast<double>(sets_.size());
        if (fold == Fold::None) height = std::max(height, fullPlate);
    } else if (fold == Fold::None) {
        // The count stands beside Kubernetes' word, and the plain words have two lines.
        need = std::max(beside + keptName, word_ == 0 ? 0 : frame + count_ + space + word_);
        need = std::max({need, frame + std::min(plain_, longestTrouble) / 1.7, frame + versions_});
        wish = beside + name;
        height = fullPlate;
    } else if (fold == Fold::Low) {
        need = std::max(counted + keptName + (word_ > 0 ? versions_ : 0),
                        frame + std::max(trouble, versions_));
        wish = counted + name;
        height = lowPlate;
    } else {
        // The plain words begin with their gist, such as "exceeded quota".
        const double gist = fold == Fold::Line ? space + std::min(plain_, 8.5) : 0;
        need = counted + keptName + versions_ + (word_ > 0 ? space + word_ + gist : 0);
        wish = counted + name + versions_ + (word_ > 0 ? space + trouble : 0);
    }
    return {need * words, std::max(need, wish) * words, height * words};
}

WorkloadPlate PlateSizer::placed(const Box& box, Fold fold, double words) const {
    using namespace plate_em;
    WorkloadPlate out = plate_;
    out.fold = std::min(fold, Fold::Line);
    out.box = box;
    const double side = margin(fold) * words;
    constexpr double button = 1.25;
    if (hasHandle_)
        out.handle = {box.right() - side - button * words, box.y, button * words,
                      head(fold) * words};
    if (!isOpen(fold)) return out;
    out.heldOpen = versions_ > 0 && !opened_;
    double y = box.y + head(fold) * words;
    const auto take = [&](double height) {
        return Box{box.x + side, std::exchange(y, y + height * words), box.w - 2 * side,
                   height * words};
    };
    out.troubleBox = take(line * troubleLines());
    for (const std::size_t set : sets_) out.rows.push_back({set, take(setRowHeight(fold))});
    if (olderSets_ > 0) out.olderBox = take(line);
    return out;
}

} // namespace maqueta::diagram
