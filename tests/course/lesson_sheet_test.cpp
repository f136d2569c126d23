// The teacher's sheet pictures the steps that answer. The class's has the questions and the task,
// and no answer.
#include "app/course/course.h"
#include "app/picture/lesson_page.h"
#include "test_program.h"
#include "tests/lessons/performed_lesson.h"
#include "views/export/report/class_sheet.h"
#include "views/export/report/lesson_sheet.h"

#include <QBuffer>
#include <QPainter>
#include <QSvgGenerator>
#include <QXmlStreamReader>

using namespace maqueta;

class LessonSheetTest : public QObject {
    Q_OBJECT

    static views::WebPage pageOf(const QString& id) {
        return *app::lessonPage(tests::performedLesson(id.toStdString()).lesson);
    }

    // Lines break anywhere, so spaces do not count.
    static QString packed(QString text) { return text.simplified().remove(' '); }

    static QString textOf(views::Sheet& sheet) {
        QBuffer buffer;
        QSvgGenerator svg;
        svg.setOutputDevice(&buffer);
        QPainter painter(&svg);
        sheet.draw(painter, {});
        painter.end();

        QString text;
        for (QXmlStreamReader xml(buffer.data()); !xml.atEnd(); xml.readNext())
            if (xml.isStartElement() && xml.name() == u"text") text += xml.readElementText();
        return packed(text);
    }

private Q_SLOTS:
    void theTeacherSeesTheStepThatAnswers() {
        for (const auto& [id, answer] :
             {std::pair<QString, QString>{"snapshot-recovery", "Each kubelet has started"},
              {"service-types", "worker-2 passes"},
              {"ingress", "The controller's rules"}}) {
            const auto steps = pageOf(id).steps;
            std::size_t at = 0;
            while (!steps.at(at).bold.startsWith(answer)) ++at;
            QCOMPARE(std::ranges::count(views::picturedSteps(steps, 4), at), 1);
        }
    }

    void eachClassSheetHasItsTaskAndNoAnswer_data() {
        QTest::addColumn<QString>("id");
        for (const app::Chapter& chapter : app::builtInCourse().chapters)
            for (const app::CourseEntry& entry : chapter.entries)
                QTest::newRow(entry.name.c_str()) << QString::fromStdString(entry.name);
    }
    void eachClassSheetHasItsTaskAndNoAnswer() {
        QFETCH(QString, id);
        const views::WebPage page = pageOf(id);
        const auto sheets = views::classSheetOf(page).finish({}, {});
        QVERIFY(sheets.size() <= 2);
        QString text;
        for (const auto& sheet : sheets) text += textOf(*sheet);

        QVERIFY(page.steps.back().isTask && text.contains(packed(page.steps.back().rest)));
        bool hasAsked = false;
        for (const views::WebStep& step : page.steps) {
            if (step.question) {
                hasAsked = true;
                for (const QString& words : step.question->answers + QStringList{step.bold})
                    QVERIFY2(text.contains(packed(words)), qPrintable(words));
                QVERIFY(!text.contains(packed(step.question->why)));
            } else if (hasAsked && !step.isTask) {
                QVERIFY2(!text.contains(packed(step.bold + step.rest)), qPrintable(step.bold));
            }
        }
        if (hasAsked) QVERIFY(!text.contains("work:") && !text.contains("of3up"));
    }
};

MAQUETA_TEST(LessonSheetTest)
#include "lesson_sheet_test.moc"
