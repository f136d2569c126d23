#include "app/course/grade_tables.h"

#include "app/storage/spanish.h"
#include "base/csv.h"
#include "base/strings.h"

#include <array>
#include <cmath>
#include <cstdio>

namespace maqueta::app {
namespace {

using base::csvCell;

std::string csvRow(const lessons::Grade& grade, std::size_t questions) {
    std::string row = csvCell(grade.file) + ',' + csvCell(lessons::nameOf(grade));
    const auto add = [&](const std::string& cell) {
        row.append(",").append(grade.error ? "" : cell);
    };
    row += grade.isOther ? "," : grade.solved ? ",yes" : ",no";
    for (const lessons::Grade::Goal& goal : grade.goals) {
        const char* verdict = goal.met ? "yes" : "no";
        add(goal.wasAsked ? verdict : "");
    }
    add(std::to_string(grade.brokenRules));
    for (std::size_t i = 0; i < questions; ++i) {
        const bool given = i < grade.answers.size() && grade.answers[i].given;
        add(!given ? "" : grade.answers[i].right ? "yes" : "no");
    }
    add(std::to_string(grade.hints.size()));
    add(std::to_string(grade.steps.size()));
    add(std::to_string(((grade.end - grade.turn).wholeSeconds() + 30) / 60));
    if (!grade.error) return row + ',';
    // Without a note, the "no" of an unchecked file would look like a failed attempt.
    const std::string lead = "not checked: ";
    const std::string& why = grade.error->message;
    return row + ',' + csvCell(why.starts_with(lead) ? why : lead + why);
}

// Says why each open goal has failed, and which rules were broken. Moodle reads it as HTML.
std::string feedbackOn(const lessons::Lesson& lesson, const lessons::Grade& grade,
                       lessons::Language language) {
    if (!lesson.exercise) return {};
    const auto say = [=](const base::Sentence& sentence) {
        return language == lessons::Language::Spanish ? sentence.text(spanishPattern)
                                                      : sentence.text();
    };
    const auto textOf = [&](const lessons::Goal& goal) {
        return goal.text.empty() ? say(expectations::sentenceOf(goal.expectation))
                                 : goal.text.in(language);
    };

    std::vector<std::string> lines;
    const auto& goals = lesson.exercise->goals;
    for (std::size_t i = 0; i < std::min(goals.size(), grade.goals.size()); ++i)
        if (const lessons::Grade::Goal& verdict = grade.goals[i]; verdict.wasAsked && !verdict.met)
            lines.push_back(say({MAQUETA_TEXT("Recording", "Not met: {goal} (at the end: {state})"),
                                 {{"goal", textOf(goals[i])}, {"state", say(verdict.now)}}}));
    for (std::size_t i = 0; i < lesson.exercise->rules.size(); ++i)
        if (lessons::brokeRule(grade, i))
            lines.push_back(say({MAQUETA_TEXT("Recording", "Broken rule: {goal}"),
                                 {{"goal", textOf(lesson.exercise->rules[i])}}}));

    return base::joined(lines, "<br>", [](const std::string& line) {
        return base::replaced(base::replaced(line, "&", "&amp;"), "<", "&lt;");
    });
}

} // namespace

std::vector<std::string> remarksOnRows(const std::vector<lessons::Grade>& rows) {
    const auto twins = lessons::twinsOf(rows);
    std::vector<std::string> out(rows.size());
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const lessons::Grade* twin = twins[i] ? &rows[twins[i].value_or(0)] : nullptr;
        const std::string who = !twin ? "" : twin->student ? twin->student.name : twin->file;
        for (const base::Sentence& remark : lessons::remarksOn(rows[i], rows[i].name, twin, who))
            out[i].append(out[i].empty() ? "" : ". ").append(remark.text());
    }
    return out;
}

std::string pointsText(double points) {
    std::array<char, 32> digits{};
    std::snprintf(digits.data(), digits.size(), "%lld.%02lld", std::llround(points * 100) / 100,
                  std::llround(points * 100) % 100);

    std::string text = digits.data();
    text.erase(text.find_last_not_of('0') + 1);
    if (text.ends_with('.')) text.pop_back();
    return text;
}

std::string gradesAsCsv(const lessons::Lesson& lesson, const std::vector<lessons::Grade>& rows,
                        double maximum) {
    std::string csv = std::string(base::csvByteOrderMark) + "file,name,solved";
    for (std::size_t i = 0; lesson.exercise && i < lesson.exercise->goals.size(); ++i)
        csv.append(",goal_").append(std::to_string(i + 1));
    csv += ",broken_rules";
    const std::size_t questions = lessons::questionsOf(lesson).size();
    for (std::size_t i = 0; i < questions; ++i)
        csv.append(",question_").append(std::to_string(i + 1));
    csv += ",hints,acts,minutes,error,id,grade,typed_name,remarks,attempts\r\n";
    const std::vector<std::string> remarks = remarksOnRows(rows);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const lessons::Grade& row = rows[i];
        csv += csvRow(row, questions) + ',' + row.student.id + ',' +
               (row.error ? "" : pointsText(lessons::pointsOf(row, maximum))) + ',' +
               csvCell(row.name) + ',' + csvCell(remarks[i]) + ',' +
               std::to_string(lessons::attemptsOf(row)) + "\r\n";
    }
    return csv;
}

bool sharesItsId(const lessons::Grade& row, const std::vector<lessons::Grade>& rows) {
    const auto hasThatId = [&](const lessons::Grade& other) {
        return !other.error && other.student.platform == row.student.platform &&
               other.student.id == row.student.id;
    };
    return !row.student.id.empty() && std::ranges::count_if(rows, hasThatId) > 1;
}

std::string gradesToImport(const lessons::Lesson& lesson, const std::vector<lessons::Grade>& rows,
                           const GradebookImport& wish) {
    const bool moodle = wish.platform == lessons::Student::Platform::Moodle;
    const bool spanish = wish.language == lessons::Language::Spanish;
    std::string csv = base::csvByteOrderMark;
    if (!moodle)
        csv += "Student,ID,Section," + csvCell(lesson.title.in(wish.language)) +
               "\r\nPoints Possible,,," + pointsText(wish.maximum) + "\r\n";
    else if (spanish)
        csv += "Identificador,Nombre completo,Calificación,Última modificación (calificación),"
               "Comentarios de retroalimentación\r\n";
    else
        csv += "Identifier,Full name,Grade,Last modified (grade),Feedback comments\r\n";

    for (const lessons::Grade& row : rows) {
        if (row.error || row.student.platform != wish.platform) continue;
        if (sharesItsId(row, rows) || (isUncertain(row) && !wish.withUncertain)) continue;

        const std::string name = csvCell(row.student.name);
        const std::string grade = pointsText(lessons::pointsOf(row, wish.maximum));
        const std::string participant =
            (spanish ? "Participante " : "Participant ") + row.student.id;
        // A dash is Moodle's own date for a grade that was never changed.
        using Cells = std::vector<std::string>;
        csv += base::joined(moodle ? Cells{participant, name, grade, "-",
                                           csvCell(feedbackOn(lesson, row, wish.language))}
                                   : Cells{name, row.student.id, "", grade},
                            ",");
        csv += "\r\n";
    }
    return csv;
}

} // namespace maqueta::app
