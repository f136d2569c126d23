#include "app/window/course/results/confirm_students.h"

#include "app/course/grade_tables.h"

#include <QCoreApplication>
#include <QMessageBox>
#include <QPushButton>

namespace maqueta::app {
namespace {

class StudentDoubts {
    Q_DECLARE_TR_FUNCTIONS(StudentDoubts)
};

QString doubtAbout(const lessons::Grade& row, const std::vector<lessons::Grade>& rows) {
    const QString name = QString::fromStdString(row.student.name);
    const QString id = QString::fromStdString(row.student.id);
    if (sharesItsId(row, rows))
        return StudentDoubts::tr("%1 (%2) gets no grade: somebody else has that ID, too.")
            .arg(name, id);
    if (isGuessed(row))
        return StudentDoubts::tr("%1 (%2) is only a guess: the typed name is “%3”.")
            .arg(name, id, QString::fromStdString(row.name).simplified());
    return {};
}

} // namespace

bool confirmStudents(std::vector<lessons::Grade>& rows, lessons::Student::Platform platform,
                     QWidget* parent) {
    constexpr qsizetype mostShown = 8;
    QStringList doubts;
    for (const lessons::Grade& row : rows) doubts << doubtAbout(row, rows);
    doubts.removeAll(QString());
    const bool mayBeGroups = platform == lessons::Student::Platform::Moodle;
    if (doubts.isEmpty() && !mayBeGroups) return true;

    QStringList paragraphs{
        StudentDoubts::tr("The students' IDs come from the names of the files.")};
    if (mayBeGroups)
        paragraphs << StudentDoubts::tr(
            "Do not import this for a group assignment: Moodle would give a group's grade to the "
            "participant with the group's number.");
    if (!doubts.isEmpty()) paragraphs << doubts.mid(0, mostShown).join('\n');

    QMessageBox box(QMessageBox::Warning, "Maqueta", {}, QMessageBox::Save | QMessageBox::Cancel,
                    parent);
    box.setTextFormat(Qt::PlainText);
    box.setText(paragraphs.join("\n\n"));
    if (doubts.size() > mostShown) box.setDetailedText(doubts.join('\n'));
    if (std::ranges::any_of(rows, isGuessed))
        box.setDefaultButton(
            box.addButton(StudentDoubts::tr("Save &without the guesses"), QMessageBox::AcceptRole));

    const int answer = box.exec();
    if (answer == QMessageBox::Cancel) return false;
    if (answer != QMessageBox::Save) std::erase_if(rows, isGuessed);
    return true;
}

} // namespace maqueta::app
