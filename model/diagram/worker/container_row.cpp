#include "diagram/worker/container_row.h"

#include "base/quantity.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using cluster::WorkerPicture;

std::string millicoresText(std::int64_t milli) {
    return base::Quantity::fromMilli(milli).text();
}

std::string mebibytesText(std::int64_t bytes) {
    constexpr std::int64_t mebibyte = 1 << 20;
    return base::Quantity::fromBytes((bytes + mebibyte / 2) / mebibyte * mebibyte).text();
}

bool ranOutOfMemory(const WorkerPicture::Container& container) {
    return !container.runs && container.lastEnd == "OOMKilled";
}

struct UseWords {
    std::string used, limit;
    DrawnShape::Look look = DrawnShape::Look::Plain;
};

// A bar ends at its limit. Without one, it has room for twice the request.
void addUse(ShapeSketch& sketch, std::size_t podShape, const WorkerPicture::Use& use,
            const UseWords& words, const Box& cell) {
    const DrawnText::Style style = words.look == DrawnShape::Look::Failed    ? failedText
                                   : words.look == DrawnShape::Look::Warning ? warningText
                                                                             : usualText;
    const std::string limit =
        sketch.say(use.limit > 0 ? base::Sentence{MAQUETA_TEXT("Worker", "of {limit}"),
                                                  {{"limit", words.limit}}}
                                 : base::Sentence{MAQUETA_TEXT("Worker", "no limit")});
    TextRow row(sketch, podShape, lineOf(cell, 0, 2));
    row.putRight(limit, softText, sketch.widthOf(words.used, style));
    row.put(words.used, style);

    const auto whole = double(
        use.limit > 0 ? use.limit : std::max<std::int64_t>({2 * use.request, 2 * use.used, 1}));
    const Box bar = lineOf(cell, 1, 2);
    sketch.add(DrawnShape{.form = DrawnShape::Form::Use,
                          .box = inset(bar, 0, bar.h / 4),
                          .look = words.look,
                          .hue = sketch[podShape].hue,
                          .share = double(use.used) / whole,
                          .reserved = double(use.request) / whole,
                          .dashed = use.limit == 0});
}

UseWords wordsOfCpu(const ShapeSketch& sketch, const WorkerPicture::Use& cpu) {
    if (!cpu.isAtLimit()) return {millicoresText(cpu.used), millicoresText(cpu.limit)};
    return {sketch.say({MAQUETA_TEXT("Worker", "throttled")}), millicoresText(cpu.limit),
            DrawnShape::Look::Warning};
}

UseWords wordsOfMemory(const WorkerPicture::Container& container) {
    constexpr double nearLimit = 0.9;
    const WorkerPicture::Use& memory = container.memory;
    UseWords words{mebibytesText(memory.used), mebibytesText(memory.limit)};
    if (ranOutOfMemory(container))
        return {container.lastEnd, words.limit, DrawnShape::Look::Failed};

    if (memory.limit > 0 && double(memory.used) >= nearLimit * double(memory.limit))
        words.look = DrawnShape::Look::Failed;
    return words;
}

void addContainerName(ShapeSketch& sketch, std::size_t podShape,
                      const WorkerPicture::Container& container, const Box& cell) {
    const double em = sketch.words();
    sketch.addHexagon(container.runs ? DrawnShape::Form::Container : DrawnShape::Form::Endpoint,
                      {cell.x + 0.5 * em, cell.centre().y}, 0.5 * em, DrawnShape::Look::Plain,
                      sketch[podShape].hue);

    const Box words{cell.x + 1.3 * em, cell.y, cell.w - 1.3 * em, cell.h};
    const std::size_t lines = container.restarts > 0 ? 2 : 1;
    TextRow(sketch, podShape, lineOf(words, 0, lines))
        .put(container.name, container.runs ? usualText : softText);
    if (lines == 1) return;

    TextRow(sketch, podShape, lineOf(words, 1, lines))
        .put(sketch.say({MAQUETA_TEXT("Worker", "{n} {n|restart|restarts}"),
                         {{"n", std::to_string(container.restarts)}}}),
             warningText);
}

} // namespace

void addContainerRow(ShapeSketch& sketch, std::size_t podShape,
                     const WorkerPicture::Container& container, bool hasImage,
                     const ContainerColumns& columns) {
    if (!columns.name.empty()) addContainerName(sketch, podShape, container, columns.name);

    if (container.wasStarted) {
        WorkerPicture::Use memory = container.memory;
        if (ranOutOfMemory(container)) memory.used = memory.limit; // Its bar stays as it ended.

        addUse(sketch, podShape, container.cpu, wordsOfCpu(sketch, container.cpu), columns.cpu);
        addUse(sketch, podShape, memory, wordsOfMemory(container), columns.memory);
        return;
    }
    TextRow(sketch, podShape, united(columns.cpu, columns.memory))
        .put(sketch.say({hasImage ? MAQUETA_TEXT("Worker", "not started yet")
                                  : MAQUETA_TEXT("Worker", "waits for its image")}),
             softText);
}

} // namespace maqueta::diagram
