#include "views/export/report/step_picture.h"

#include "views/code/code_painter.h"
#include "views/export/screen_sheet.h"

namespace maqueta::views {

StepPicture pictureOfStep(Frame frame, cluster::Subject subject) {
    // 13 units of the page are 8.2 pt, and the diagram's smallest text has 12 pixels.
    static constexpr QSize pixels(744, 372);
    static constexpr double scale = ReportPages::width / pixels.width(), codePx = 13;
    constexpr std::size_t mostManifestLines = 8, mostOutputLines = 5;

    const code::Code code = frame.code ? *std::exchange(frame.code, nullptr) : code::Code();
    const auto heightOf = [](const code::Panel& panel, std::size_t most) {
        return panel.empty() ? 0 : heightOfPanel(std::min(panel.lines.size(), most), codePx);
    };
    const QRectF manifest(
        0, pixels.height() * scale, ReportPages::width,
        code.manifest.marked.empty() ? 0 : heightOf(code.manifest, mostManifestLines));
    const QRectF command(0, manifest.bottom(), ReportPages::width,
                         heightOf(code.command, mostOutputLines));

    return {command.bottom(), [=](Drawing& d, const QRectF& box) {
                if (!manifest.isEmpty())
                    drawManifest(d, code.manifest, manifest.translated(box.topLeft()), codePx);
                if (!command.isEmpty())
                    drawCommand(d, code.command, command.translated(box.topLeft()), codePx);

                QPainter& painter = d.painter();
                painter.save();
                painter.translate(box.topLeft());
                painter.scale(scale, scale);
                painter.setClipRect(QRect({}, pixels));
                screenSheet(frame, {.size = pixels,
                                    .transparent = true,
                                    .subject = subject,
                                    .legend = false,
                                    .caption = false})
                    ->draw(painter, {});
                painter.restore();
            }};
}

} // namespace maqueta::views
