#include "views/export/slides.h"

#include "views/export/screen_sheet.h"
#include "views/export/sheets.h"

#include <QPainter>

namespace maqueta::views {
namespace {

class StepSlide final : public Sheet {
public:
    StepSlide(const WebStep& step, PictureOptions options)
        : step_(step), options_(std::move(options)) {
        options_.subject = step.subject;
        options_.presented = true;
        options_.film = true;
    }

    QSizeF size() const override { return {infoOf(Page::Slide).width, infoOf(Page::Slide).height}; }

    bool draw(QPainter& painter, const Progress& progress) override {
        Frame frame = step_.frame;
        frame.settled = true;
        if (frame.caption.bold != step_.bold) frame.caption = {step_.bold, step_.rest};

        const double scale = size().width() / presentedSize.width();
        painter.scale(scale, scale);
        return screenSheet(frame, options_)->draw(painter, progress);
    }

private:
    const WebStep& step_;
    PictureOptions options_;
};

} // namespace

ExportOutcome exportSlides(const WebPage& story, const PictureOptions& options, const QString& path,
                           FileWriter replace, const Progress& progress) {
    std::vector<std::unique_ptr<Sheet>> slides;
    for (const WebStep& step : story.steps)
        if (step.frame.picture) slides.push_back(std::make_unique<StepSlide>(step, options));

    const QByteArray pdf = Sheets(story.title, std::move(slides)).pdf(progress);
    return pdf.isEmpty() ? ExportOutcome{ExportOutcome::Kind::Cancelled}
                         : writeFile(path, pdf, replace);
}

} // namespace maqueta::views
