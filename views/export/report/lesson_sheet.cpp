#include "views/export/report/lesson_sheet.h"

#include "views/code/code_painter.h"
#include "views/export/figure/paragraph.h"
#include "views/export/report/class_sheet.h"
#include "views/export/report/step_picture.h"
#include "views/export/sheets.h"
#include "views/style/texts.h"

namespace maqueta::views {
namespace {

constexpr std::size_t mostSheetPictures = 4;
constexpr int mostSheetPages = 2;

// A question's own step shows its answer, or the action whose result the next step shows. A slow
// result comes at the end of the lesson.
void putAnswersFirst(std::vector<std::size_t>& shown, std::span<const WebStep> steps) {
    std::ranges::reverse(shown);
    for (const std::size_t distance : {2U, 1U})
        std::stable_partition(shown.begin(), shown.end(), [&](std::size_t i) {
            return i >= distance && steps[i - distance].question;
        });
}

class LessonSheet {
public:
    // Only the first `steps` are on it.
    LessonSheet(const WebPage& lesson, std::size_t steps, std::size_t pictures)
        : steps_(lesson.steps.data(), steps) {
        pages.paragraph(lesson.title, 24, semiBold);
        pages.paragraph(lesson.subtitle, 14, regular, Tone::InkSoft);
        pages.space(8);
        const std::vector<std::size_t> shown = picturedSteps(steps_, pictures);
        for (std::size_t i = 0; i < steps; ++i) {
            if (steps_[i].question)
                ask(steps_[i], *steps_[i].question);
            else
                tell(i, std::ranges::count(shown, i) > 0);
        }
        if (const std::size_t rest = lesson.steps.size() - steps; rest > 0)
            pages.paragraph(ExportText::tr("Steps that have no room here: %1.").arg(rest), 13);
    }

    ReportPages pages;

private:
    void tell(std::size_t index, bool withPicture) {
        const WebStep& step = steps_[index];
        // The numbers are those of the window, where the first sentence has none.
        const int number = step.frame.caption.beat;
        const QString lead = step.bold.isEmpty() && index + 1 == steps_.size() ? step.heading + ':'
                             : number > 0 ? QString::number(number) + '.'
                                          : QString();
        const QString text = (lead + ' ' + step.bold + ' ' + step.rest).simplified();
        if (withPicture)
            draw(step, text);
        else
            quote(step.frame.code ? *step.frame.code : code::Code(), text);
        for (const WebStep::List& list : step.lists) {
            if (!list.items.isEmpty()) pages.paragraph(list.heading, 13, semiBold);
            for (const QString& item : list.items) pages.paragraph("– " + item, 13);
        }
        pages.paragraph(step.remark, 13, regular, Tone::InkSoft);
    }

    // A step without a picture has its marked lines, and its command if that is new.
    void quote(const code::Code& code, const QString& text) {
        constexpr std::size_t mostOutputLines = 5;
        const bool isNew = std::exchange(quoted_, code.command.title) != code.command.title;
        const double height =
            isNew && !code.command.empty()
                ? heightOfPanel(std::min(code.command.lines.size(), mostOutputLines), 13)
                : 0;

        const Look look = ReportPages::look();
        const Paragraph words(look, text, {.ink = look(Tone::Ink)}, ReportPages::width);
        pages.block(words.height() + height + 4,
                    [=, panel = code.command](Drawing& d, const QRectF& box) {
                        words.draw(d, box.topLeft());
                        if (height > 0)
                            drawCommand(d, panel, box.adjusted(0, words.height(), 0, -4), 13);
                    });

        QStringList marked;
        for (const std::size_t line : code.manifest.marked)
            marked << toQString(code.manifest.lines[line]).trimmed();
        if (!marked.isEmpty())
            pages.paragraph(toQString(code.manifest.title) + " › " + marked.join(" · "), 13,
                            regular, Tone::InkSoft);
    }

    // A picture stays on the page of its sentence.
    void draw(const WebStep& step, const QString& text) {
        const Look look = ReportPages::look();
        const Paragraph words(look, text, {.weight = semiBold, .ink = look(Tone::Ink)},
                              ReportPages::width);
        const StepPicture picture = pictureOfStep(step.frame, step.subject);
        if (step.frame.code) quoted_ = step.frame.code->command.title;

        pages.block(words.height() + picture.height + 14, [=](Drawing& d, const QRectF& box) {
            words.draw(d, box.topLeft());
            picture.paint(d, box.translated(0, words.height() + 4));
        });
    }

    void ask(const WebStep& step, const WebStep::Question& question) {
        pages.space(4);
        pages.paragraph(step.heading + ": " + step.bold, 14, semiBold);
        QStringList answers, right;
        for (qsizetype i = 0; i < question.answers.size(); ++i) {
            const QString letter(QChar(u'A' + int(i)));
            answers << letter + ") " + question.answers[i];
            if (question.right[i]) right << letter;
        }
        pages.paragraph(answers.join(" · "), 13);
        pages.paragraph(ExportText::tr("Answer: %1. %2").arg(right.join(", "), question.why), 13,
                        semiBold, Tone::Running);
        pages.space(4);
    }

    std::span<const WebStep> steps_;
    std::string quoted_; // The last command on the sheet.
};

// Pictures give way first, and then the last steps.
ReportPages teachersSheetOf(const WebPage& lesson) {
    std::size_t steps = lesson.steps.size(), pictures = mostSheetPictures;
    LessonSheet sheet(lesson, steps, pictures);
    while (sheet.pages.pageNumber() > mostSheetPages && steps > 0) {
        if (pictures > 0)
            --pictures;
        else
            steps -= 1 + steps / 20;
        sheet = LessonSheet(lesson, steps, pictures);
    }
    return std::move(sheet.pages);
}

} // namespace

std::vector<std::size_t> picturedSteps(std::span<const WebStep> steps, std::size_t most) {
    std::vector<std::size_t> shown, kept;
    for (std::size_t i = 0; i < steps.size(); ++i)
        if (!steps[i].question && steps[i].frame.picture) shown.push_back(i);
    // The last step of a lesson has the picture of the one before it.
    if (shown.size() > 1 && steps[shown.back()].bold.isEmpty()) shown.pop_back();
    if (std::ranges::any_of(steps, [](const WebStep& step) { return bool(step.question); })) {
        putAnswersFirst(shown, steps);
        shown.resize(std::min(most, shown.size()));
    }
    for (std::size_t i = 0; i < shown.size(); ++i)
        if (most > 0 && isEvenlyKept(i, shown.size(), most)) kept.push_back(shown[i]);
    return kept;
}

ExportOutcome exportLessonSheet(const WebPage& lesson, bool withAnswers, const QString& path,
                                FileWriter replace, const Progress& progress) {
    ReportPages pages = withAnswers ? teachersSheetOf(lesson) : classSheetOf(lesson);
    const QString foot = withAnswers ? ExportText::tr("Teacher's sheet, with the answers")
                                     : ExportText::tr("Sheet for the class");
    const QByteArray pdf = Sheets(lesson.title, pages.finish(lesson.title, foot)).pdf(progress);
    if (pdf.isEmpty()) return {ExportOutcome::Kind::Cancelled};
    return writeFile(path, pdf, replace);
}

} // namespace maqueta::views
