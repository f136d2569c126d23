#include "views/export/report/class_sheet.h"

#include "views/export/figure/paragraph.h"
#include "views/export/report/step_picture.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

namespace maqueta::views {
namespace {

constexpr double pageWidth = ReportPages::width;
constexpr double writingLine = 38; // 8 mm
constexpr double tickBox = 17;
constexpr double insideBox = 18;

Words sheetWords(double px, int weight = regular, Tone tone = Tone::Ink) {
    return {.px = px, .weight = weight, .ink = ReportPages::look()(tone)};
}

// The line to write on follows its label, along the lower edge of the box.
void drawWritingLine(Drawing& d, const QRectF& box, const QString& label) {
    const Words words = sheetWords(14, regular, Tone::InkSoft);
    const double start = label.isEmpty() ? 0 : d.width(label, words) + 8;
    d.label(box.bottomLeft() - QPointF(0, 7), label, words);
    d.stroke(polyline({box.bottomLeft() + QPointF(start, 0), box.bottomRight()}), d(Tone::InkFaint),
             0.8);
}

// Things stand below each other, and stay on one page.
class SheetBlock {
public:
    explicit SheetBlock(double inset = 0) : inset_(inset), height_(inset) {}

    double width() const { return pageWidth - 2 * inset_; }
    void space(double height) { height_ += height; }

    void add(double height, ReportPages::Paint paint) {
        pieces_.emplace_back(QRectF(inset_, height_, width(), height), std::move(paint));
        height_ += height;
    }

    void addText(const QString& text, const Words& words, double indent = 0) {
        const Paragraph lines(ReportPages::look(), text, words, width() - indent);
        add(lines.height() + 4, [=](Drawing& d, const QRectF& box) {
            lines.draw(d, box.topLeft() + QPointF(indent, 0));
        });
    }

    void addWritingLine(const QString& label) {
        add(writingLine, [=](Drawing& d, const QRectF& box) { drawWritingLine(d, box, label); });
    }

    // They share a row where all fit into it.
    void addTicks(const QStringList& texts) {
        constexpr double indent = tickBox + 9, gap = 28;
        const Words words = sheetWords(15);
        const auto widthOf = [&](const QString& text) {
            return indent + textWidth(ReportPages::look(), text, words) + gap;
        };
        double all = 0;
        for (const QString& text : texts) all += widthOf(text);

        double x = 0;
        for (const QString& text : texts) {
            const Paragraph lines(ReportPages::look(), text, words, width() - indent);
            add(0, [=](Drawing& d, const QRectF& box) {
                const QPointF corner = box.topLeft() + QPointF(x, 0);
                d.box({corner + QPointF(0, 2), QSizeF(tickBox, tickBox)}, 4, {}, d(Tone::Ink), 1.2);
                lines.draw(d, corner + QPointF(indent, 0));
            });
            if (all <= width() && &text != &texts.last())
                x += widthOf(text);
            else
                space(lines.height() + 6);
        }
    }

    // A block with an inset has a frame.
    void putOn(ReportPages& pages) const {
        pages.block(height_ + inset_, [block = *this](Drawing& d, const QRectF& box) {
            if (block.inset_ > 0) d.box(box, 12, {}, d(Tone::Ink), 1.5);
            for (const auto& [place, paint] : block.pieces_)
                paint(d, place.translated(box.topLeft()));
        });
    }

private:
    double inset_;
    double height_;
    std::vector<std::pair<QRectF, ReportPages::Paint>> pieces_;
};

// On paper nothing is pale, and no arrow or message moves.
void addPicture(SheetBlock& block, const WebStep& step) {
    Frame frame = step.frame;
    frame.focus.clear();
    frame.step = nullptr;
    frame.transits = nullptr;

    const StepPicture picture = pictureOfStep(frame, step.subject);
    block.add(picture.height, picture.paint);
    block.space(12);
}

void addHead(ReportPages& pages, const WebPage& lesson, bool asks) {
    pages.block(22, [](Drawing& d, const QRectF& box) {
        drawWritingLine(d, box.adjusted(0, 0, -230, 0), ExportText::tr("Name:"));
        drawWritingLine(d, box.adjusted(box.width() - 206, 0, 0, 0), ExportText::tr("Date:"));
    });
    pages.space(22);
    pages.paragraph(lesson.title, 28, semiBold);

    if (const WebStep& first = lesson.steps.front(); !first.question && !first.isTask)
        pages.paragraph(first.bold + ' ' + first.rest, 15);
    if (asks)
        pages.paragraph(ExportText::tr("Tick one answer to each question before the lesson shows "
                                       "it, and give your reason."),
                        15, regular, Tone::InkSoft);
}

void addQuestion(ReportPages& pages, int number, const WebStep& step) {
    constexpr double radius = 13;
    SheetBlock block;
    block.add(0, [=](Drawing& d, const QRectF& box) {
        const QPointF centre = box.topLeft() + QPointF(radius, radius - 1);
        Words words = sheetWords(15, semiBold, Tone::Panel);
        words.align = Qt::AlignHCenter;
        d.dot(centre, radius, d(Tone::Ink));
        d.label(centre, QString::number(number), words);
    });
    block.addText(step.bold, sheetWords(17, semiBold), 2 * radius + 10);
    block.space(8);

    addPicture(block, step);

    QStringList answers;
    for (const QString& answer : step.question->answers)
        answers << QChar(u'A' + int(answers.size())) + QStringLiteral(") ") + answer;
    block.addTicks(answers);
    block.addWritingLine(ExportText::tr("Because"));
    block.addWritingLine({});

    pages.space(16);
    block.putOn(pages);
}

void addTask(ReportPages& pages, const WebStep& task) {
    SheetBlock block(insideBox);
    block.addText(task.heading, sheetWords(17, semiBold));
    block.addText(task.rest, sheetWords(15));
    for (const WebStep::List& list : task.lists) {
        if (list.items.isEmpty()) continue;
        block.space(6);
        block.addText(list.heading, sheetWords(15, semiBold));
        for (const QString& item : list.items) block.addTicks({item});
    }
    for (const QString& label :
         {ExportText::tr("I expect"), ExportText::tr("I saw"), ExportText::tr("Because")})
        block.addWritingLine(label);

    pages.space(18);
    block.putOn(pages);
}

} // namespace

ReportPages classSheetOf(const WebPage& lesson) {
    const std::vector<WebStep>& steps = lesson.steps;
    const bool asks = std::ranges::any_of(steps, [](const WebStep& s) { return bool(s.question); });
    ReportPages pages;
    addHead(pages, lesson, asks);

    int number = 0;
    for (std::size_t i = 0; i + 1 < steps.size(); ++i)
        if (steps[i].question) addQuestion(pages, ++number, steps[i]);

    // The last picture shows what the questions ask.
    if (!asks) {
        SheetBlock picture;
        picture.space(16);
        addPicture(picture, steps.back());
        picture.putOn(pages);
    }
    if (steps.back().isTask) addTask(pages, steps.back());
    return pages;
}

} // namespace maqueta::views
