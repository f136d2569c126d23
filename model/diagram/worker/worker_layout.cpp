#include "diagram/worker/worker_layout.h"

#include "base/check.h"
#include "base/strings.h"
#include "diagram/machine/machine_forms.h"
#include "diagram/worker/container_row.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// In small words.
constexpr double usualWorkerWidth = 70, usualWorkerHeight = 33, leastWorkerWidth = 42;
constexpr double widthForImages = 58, widthForContainerNames = 66;
constexpr double workerGap = 0.6, chipHeight = 2.3, containerHeight = 3, headingHeight = 1.8;
constexpr double leastRow = 3.25, roomyRow = 5; // Of a container, with the gap below it.

class WorkerBuilder {
public:
    WorkerBuilder(const cluster::Picture& picture, const LayoutOptions& options, Layout& layout)
        : picture_(picture)
        , worker_(*picture.worker)
        , machine_(picture.machines[worker_.machine])
        , options_(options)
        , layout_(layout)
        , em_(layout.fit.words)
        , sketch_(layout.shapes, em_, options.local) {}

    void build() {
        Box free = grown(layout_.bounds, -workerGap * em_);
        imagesWidth_ = free.w >= widthForImages * em_ ? 15.5 * em_ : 0;
        addOutside(takeTop(free, chipHeight));

        takeTop(free, 0.6);
        sketch_.add(DrawnShape{Form::PodBox, free});
        sketch_.add(DrawnLine{
            .kind = DrawnLine::Kind::Thin,
            .road = {{{free.x + 4 * em_, free.y - 1.8 * em_}, {free.x + 4 * em_, free.y}}},
            .head = false,
            .look = machine_.plugged ? Look::Plain : Look::Failed});
        free = grown(free, -workerGap * em_);
        addHead(takeTop(free, chipHeight));

        takeTop(free, 0);
        addRuntime(free);
    }

private:
    using Form = DrawnShape::Form;
    using Look = DrawnShape::Look;
    using Pod = cluster::WorkerPicture::Pod;

    Box takeTop(Box& free, double height) const {
        const Box taken{free.x, free.y, free.w, height * em_};
        free.y += (height + workerGap) * em_;
        free.h -= (height + workerGap) * em_;
        return taken;
    }

    Box takeStart(Box& free, double width) const {
        const Box taken{free.x, free.y, std::min(width, free.w), free.h};
        free.x += taken.w + workerGap * em_;
        free.w = std::max(0.0, free.w - taken.w - workerGap * em_);
        return taken;
    }

    TextRow rowIn(std::size_t shape) {
        return {sketch_, shape, inset(sketch_[shape].box, workerGap * em_, 0)};
    }

    void addChip(DrawnShape shape, const std::string& name, const char* role) {
        shape.spoken = name + ", " + sketch_.say({role});
        TextRow row = rowIn(sketch_.add(std::move(shape)));
        row.put(name, boldText);
        row.putWhole(sketch_.say({role}), softText);
    }

    // The network has a pill for each neighbour that fits. A click on it opens that one.
    void addOutside(Box line) {
        if (imagesWidth_ > 0) {
            registry_ = {line.right() - imagesWidth_, line.y, imagesWidth_, line.h};
            addChip({Form::Box, registry_}, sketch_.say({MAQUETA_TEXT("Worker", "Registry")}),
                    MAQUETA_TEXT("Worker", "outside the cluster"));
            line.w -= imagesWidth_ + workerGap * em_;
        }

        TextRow network = rowIn(sketch_.add(DrawnShape{Form::Pill, line}));
        network.put(sketch_.say({MAQUETA_TEXT("Board", "Virtual network")}), softText);
        const std::size_t count = picture_.machines.size();
        for (std::size_t step = 1; step < count; ++step) {
            const cluster::MachinePicture& other =
                picture_.machines[(worker_.machine + step) % count];
            const std::string& name = other.spec.name;
            const double width = sketch_.widthOf(hostOf(name), usualText) + 1.4 * em_;
            if (!other.exists || !other.spec.servesPods()) continue;
            if (width > network.room()) break;

            sketch_.addLabel({.form = Form::Pill,
                              .box = inset(network.take(width), 0.2 * em_, 0.3 * em_),
                              .object = {"Machine", "", name},
                              .spoken = name},
                             std::string(hostOf(name)), usualText);
        }
    }

    void addHead(Box line) {
        WorkerCard& card = layout_.workers.emplace_back();
        card.machine = worker_.machine;
        card.words = em_;
        card.box = takeStart(line, 18 * em_);
        layOutStrip(card, card.box, factsOf(machine_, {picture_, options_.local}), {},
                    {.switchWidth = options_.room.buttons ? switchRoom : 0, .pods = {}});

        const double width = (line.w - imagesWidth_ / 3 - workerGap * em_) / 2;
        const cluster::ProcessPicture* kubelet =
            picture_.processOn(&machine_, cluster::ProcessKind::Kubelet);
        const bool works = kubelet && kubelet->works();
        const Box chip = takeStart(line, 0.8 * width);
        addChip({Form::Box,
                 chip,
                 works ? Look::Plain : Look::Failed,
                 {"kubelet", "", machine_.spec.name}},
                "kubelet",
                works ? MAQUETA_TEXT("Worker", "looks after the pods")
                      : MAQUETA_TEXT("Board", "does not run"));
        if (works)
            sketch_.add(
                DrawnLine{.kind = DrawnLine::Kind::Thin,
                          .road = {{{chip.centre().x, chip.bottom()},
                                    {chip.centre().x, chip.bottom() + 2 * workerGap * em_}}}});

        using enum cluster::MachinePicture::Proxy;
        if (machine_.proxy == NotInstalled) return;
        addChip({Form::Box, takeStart(line, 1.2 * width),
                 machine_.proxy == Runs ? Look::Plain : Look::Failed},
                "kube-proxy",
                machine_.proxy == Runs ? MAQUETA_TEXT("Worker", "writes the Services' rules")
                                       : MAQUETA_TEXT("Board", "does not run"));
    }

    // Lower is more important: what a lesson opens, and then what is not at rest.
    int rankOf(const Pod& pod) const {
        const cluster::PodPicture& shown = picture_.pods[pod.pod];
        if (options_.opened.contains(api::ObjectId{"Pod", shown.ns, shown.name}.text())) return 0;

        const auto isStrained = [](const cluster::WorkerPicture::Container& container) {
            return container.cpu.isAtLimit() || container.restarts > 0;
        };
        return !shown.isFine() || std::ranges::any_of(pod.containers, isStrained) ? 1 : 2;
    }

    // Returns the pods that have room, in the picture's order. The last may lose containers.
    std::vector<Pod> podsIn(std::size_t rows) const {
        std::vector<Pod> pods = worker_.pods;
        std::ranges::stable_sort(pods, {}, [this](const Pod& pod) { return rankOf(pod); });
        for (Pod& pod : pods) {
            pod.containers.resize(std::min(rows, pod.containers.size()));
            rows -= pod.containers.size();
        }

        std::erase_if(pods, [](const Pod& pod) { return pod.containers.empty(); });
        std::ranges::sort(pods, {}, &Pod::pod);
        return pods;
    }

    // The first is that of the pod's name.
    std::pair<Box, ContainerColumns> columnsIn(Box row) const {
        const bool hasNames = layout_.bounds.w >= widthForContainerNames * em_;
        row = inset(row, workerGap * em_, 0.15 * em_);
        const double whole = row.w;

        const Box pod = takeStart(row, (hasNames ? 0.33 : 0.4) * whole);
        const Box name = hasNames ? takeStart(row, 0.16 * whole) : Box();
        const Box cpu = takeStart(row, row.w / 2 - em_);
        takeStart(row, 0);
        return {pod, {name, cpu, row}};
    }

    void addRuntime(Box free) {
        const std::size_t runtime = sketch_.add(DrawnShape{Form::PodBox, free});
        free = inset(free, workerGap * em_, 0.1 * em_);
        const double beside = imagesWidth_ > 0 ? imagesWidth_ + 0.4 * em_ : 0;
        imageColumn_ = {free.right() - imagesWidth_ + 1.8 * em_, 0, imagesWidth_ - 2.6 * em_, 0};
        free.w -= beside - (beside > 0 ? workerGap * em_ : 0);

        addHeadings(runtime, {free.x, free.y, free.w, headingHeight * em_});
        const Box foot{free.x, free.bottom() - headingHeight * em_, free.w, headingHeight * em_};
        free = inset(free, 0, headingHeight * em_);

        std::size_t unseen = 0;
        for (const Pod& pod : worker_.pods) unseen += pod.containers.size();
        const double pitch =
            std::clamp(free.h / double(unseen + 1), leastRow * em_, roomyRow * em_);
        const double gap = pitch / 13;

        for (const Pod& pod : podsIn(std::size_t(std::max(1.0, (free.h + gap) / pitch)))) {
            const double height = double(pod.containers.size()) * pitch;
            addPod(pod, {free.x, free.y, free.w, height - gap});
            free.y += height;
            unseen -= pod.containers.size();
        }
        addFoot(runtime, foot, unseen);
    }

    void addHeadings(std::size_t runtime, const Box& line) {
        const auto [pod, columns] = columnsIn(line);
        const Box images{imageColumn_.x, pod.y, imageColumn_.w, pod.h};
        for (const auto& [box, heading] :
             {std::pair(pod, MAQUETA_TEXT("Board", "container runtime")),
              {columns.name, MAQUETA_TEXT("Worker", "Container")},
              {columns.cpu, MAQUETA_TEXT("Worker", "CPU")},
              {columns.memory, MAQUETA_TEXT("Worker", "Memory")},
              {images, MAQUETA_TEXT("Worker", "Images")}})
            if (!box.empty()) TextRow(sketch_, runtime, box).put(sketch_.say({heading}), boldText);
    }

    void addFoot(std::size_t runtime, const Box& line, std::size_t unseen) {
        const auto [pod, columns] = columnsIn(line);
        const auto count = [&](const Box& box, const char* pattern, std::size_t number) {
            if (number > 0 && !box.empty())
                TextRow(sketch_, runtime, box)
                    .put(sketch_.say({pattern, {{"n", std::to_string(number)}}}), softText);
        };
        count(united(pod, columns.name),
              MAQUETA_TEXT("Worker", "{n} more {n|container|containers}"), unseen);
        count({imageColumn_.x, pod.y, imageColumn_.w, pod.h},
              MAQUETA_TEXT("Worker", "{n} {n|other image|other images}"),
              worker_.images.size() - imageBoxes_.size());

        TextRow legend(sketch_, runtime, united(columns.cpu, columns.memory));
        const auto sign = [&](DrawnShape bar, const char* says) {
            const std::string text = sketch_.say({says});
            if (legend.room() < sketch_.widthOf(text, softText) + 2 * em_) return;

            bar.box = inset(legend.take(1.7 * em_), 0.2 * em_, line.h / 2 - 0.5 * em_);
            sketch_.add(std::move(bar));
            legend.put(text, softText);
        };
        sign({.form = Form::Use, .box = {}, .share = 1, .dashed = true},
             MAQUETA_TEXT("Worker", "use"));
        sign({.form = Form::Use, .box = {}, .reserved = 1, .dashed = true},
             MAQUETA_TEXT("Worker", "its request"));
        sign({.form = Form::Use, .box = {}}, MAQUETA_TEXT("Worker", "limit"));
    }

    // The record lags behind the runtime, and must not say Running beside a container that ended.
    std::string statusOf(const Pod& pod) const {
        for (const cluster::WorkerPicture::Container& container : pod.containers)
            if (pod.status == "Running" && !container.runs && !container.lastEnd.empty())
                return machine_.on ? container.lastEnd
                                   : sketch_.say({MAQUETA_TEXT("Board", "does not run")});
        return pod.status.empty() ? sketch_.say({MAQUETA_TEXT("Worker", "has no record")})
                                  : pod.status;
    }

    void addPod(const Pod& pod, const Box& box) {
        const cluster::PodPicture& shown = picture_.pods[pod.pod];
        const std::size_t shape = sketch_.add(DrawnShape{.form = Form::PodBox,
                                                         .box = box,
                                                         .object = {"Pod", shown.ns, shown.name},
                                                         .hue = {shown.ns, shown.workload}});

        Box name = columnsIn({box.x, box.centre().y - containerHeight * em_ / 2, box.w,
                              containerHeight * em_})
                       .first;
        layout_.podsApart.push_back({pod.pod, takeStart(name, 2.2 * em_).centre(), 1.1 * em_});
        TextRow(sketch_, shape, lineOf(name, 0, 2)).put(shown.name, boldText);
        TextRow(sketch_, shape, lineOf(name, 1, 2)).put(statusOf(pod), softText);

        for (std::size_t i = 0; i < pod.containers.size(); ++i) {
            const cluster::WorkerPicture::Container& container = pod.containers[i];
            const auto* image =
                base::findBy(worker_.images, &cluster::WorkerPicture::Image::name, container.image);
            const Box row = lineOf(box, i, pod.containers.size());
            addContainerRow(sketch_, shape, container, image && !image->arrived,
                            columnsIn(row).second);
            if (image && imagesWidth_ > 0) addImage(*image, row, sketch_[shape].hue);
        }
    }

    // It stands beside the first container that uses it.
    void addImage(const cluster::WorkerPicture::Image& image, const Box& row, const ShapeHue& hue) {
        const auto [entry, isNew] = imageBoxes_.try_emplace(
            image.name, Box{imageColumn_.x, row.y + 0.05 * em_, imageColumn_.w, row.h - 0.1 * em_});
        const Box box = entry->second;
        const double lane = (row.right() + box.x) / 2;
        Road link;
        for (const Point point : {Point{row.right(), row.centre().y}, Point{lane, row.centre().y},
                                  Point{lane, box.centre().y}, Point{box.x, box.centre().y}})
            link.to(point);
        sketch_.add(DrawnLine{
            .kind = DrawnLine::Kind::Thin, .road = link, .head = false, .look = Look::Pale});
        if (!isNew) return;

        const base::SentenceFields sizes{{"size", std::to_string(image.megabytes)},
                                         {"part", std::to_string(image.arrived.value_or(0))}};
        const std::string size =
            sketch_.say({image.arrived ? MAQUETA_TEXT("Worker", "{part} of {size} MB")
                                       : MAQUETA_TEXT("Worker", "{size} MB"),
                         sizes});
        const std::size_t card = sketch_.add(DrawnShape{.form = Form::Box,
                                                        .box = box,
                                                        .spoken = image.name + ", " + size,
                                                        .dashed = image.arrived.has_value()});
        const Box words = inset(box, workerGap * em_, 0.1 * em_);
        TextRow(sketch_, card, lineOf(words, 0, 2))
            .put(image.name.substr(image.name.rfind('/') + 1), boldText);
        TextRow below(sketch_, card, lineOf(words, 1, 2));
        below.put(size, softText);
        if (image.arrived) addPull(image, below.take(below.room()), box, hue);
    }

    void addPull(const cluster::WorkerPicture::Image& image, const Box& bar, const Box& card,
                 const ShapeHue& hue) {
        const double share = double(image.arrived.value_or(0)) / double(image.megabytes + 1);
        sketch_.add(DrawnShape{
            .form = Form::Bar, .box = inset(bar, 0, bar.h / 2 - 0.3 * em_), .share = share});

        const double x = registry_.right() - 0.9 * em_;
        sketch_.add(DrawnLine{.kind = DrawnLine::Kind::Stream,
                              .road = {{{x, registry_.bottom()},
                                        {x, card.centre().y},
                                        {card.right(), card.centre().y}}},
                              .hue = hue,
                              .perSecond = 100});
    }

    const cluster::Picture& picture_;
    const cluster::WorkerPicture& worker_;
    const cluster::MachinePicture& machine_;
    const LayoutOptions& options_;
    Layout& layout_;
    const double em_;
    ShapeSketch sketch_;
    double imagesWidth_ = 0; // 0 in a narrow view, which has no registry and no images.
    Box registry_, imageColumn_;
    std::map<std::string, Box> imageBoxes_;
};

} // namespace

// Only the room decides the size of the text, so it stays whatever happens.
Layout workerLayoutOf(const cluster::Picture& picture, const LayoutOptions& options) {
    MAQUETA_CHECK(picture.worker);
    Layout layout;
    layout.subject = WorkerLayout{picture.worker->machine};
    layout.fit = {.words = unfoldedWords};
    Point size{usualWorkerWidth, usualWorkerHeight};

    if (const Room& room = options.room; !room.empty()) {
        const double roomy = std::min({room.w / size.x, room.h / size.y, room.largestWords()});
        layout.fit = fitOfText(room.lettering, std::max(roomy, room.lettering.smallest));

        const double pixels = layout.fit.words * layout.fit.scale;
        size = {std::clamp(room.w / pixels, leastWorkerWidth, 1.3 * size.x),
                std::max(room.h / pixels, usualWorkerHeight / 2)};
    }
    layout.fit.legend = false;
    layout.bounds = {0, 0, size.x * layout.fit.words, size.y * layout.fit.words};

    WorkerBuilder(picture, options, layout).build();
    return layout;
}

} // namespace maqueta::diagram
