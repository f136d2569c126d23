#include "app/window/course/results/confirm_students.h"

#include "lessons/results/class_results.h"
#include "views/style/texts.h"

#include <QCheckBox>
#include <QCoreApplication>
#include <QMessageBox>

namespace maqueta::app {
namespace {

class StudentDoubts {
    Q_DECLARE_TR_FUNCTIONS(StudentDoubts)
};

QString doubtAbout(const lessons::Grade& row, const std::vector<lessons::Grade>& rows) {
    const QString name = QString::fromStdString(row.student.name);
    const QString id = QString::fromStdString(row.student.id);
    if (row.error && !id.isEmpty())
        return StudentDoubts::tr("%1 (%2) gets no grade: the file could not be graded.")
            .arg(name, id);
    if (sharesItsId(row, rows))
        return StudentDoubts::tr("%1 (%2) gets no grade: somebody else has that ID, too.")
            .arg(name, id);
    if (isUncertain(row))
        return StudentDoubts::tr("%1 (%2) is uncertain: the typed name is “%3”.")
            .arg(name, id, QString::fromStdString(row.name).simplified());
    if (mayBeTooLow(row))
        return StudentDoubts::tr("%1 (%2) has another attempt, which could not be graded.")
            .arg(name, id);
    return {};
}

} // namespace

std::optional<GradebookImport> confirmStudents(const std::vector<lessons::Grade>& rows,
                                               GradebookImport wish, QWidget* parent) {
    constexpr qsizetype mostShown = 8;
    QStringList doubts;
    for (const lessons::Grade& row : rows) doubts << doubtAbout(row, rows);
    doubts.removeAll(QString());

    QStringList paragraphs{
        StudentDoubts::tr("The grades go from 0 to %1. The assignment must have that maximum.")
            .arg(views::shownLocale().toString(wish.maximum)),
        StudentDoubts::tr("The students' IDs come from the names of the files.")};
    if (wish.platform == lessons::Student::Platform::Moodle)
        paragraphs << StudentDoubts::tr(
            "Do not import this for a group assignment: Moodle would give a group's grade to the "
            "participant with the group's number.");
    if (!doubts.isEmpty()) paragraphs << doubts.mid(0, mostShown).join('\n');
    if (doubts.size() > mostShown)
        paragraphs << StudentDoubts::tr("The details list all %1.").arg(doubts.size());

    QMessageBox box(QMessageBox::Warning, "Maqueta", {}, QMessageBox::Save | QMessageBox::Cancel,
                    parent);
    box.setTextFormat(Qt::PlainText);
    box.setText(paragraphs.join("\n\n"));
    if (doubts.size() > mostShown) box.setDetailedText(doubts.join('\n'));
    if (std::ranges::any_of(rows, lessons::isUncertain))
        box.setCheckBox(new QCheckBox(StudentDoubts::tr("&Include the uncertain rows"), &box));

    if (box.exec() != QMessageBox::Save) return std::nullopt;
    wish.withUncertain = box.checkBox() && box.checkBox()->isChecked();
    return wish;
}

} // namespace maqueta::app
