// A class's grades as CSV files. Each is UTF-8 with a byte order mark, and no cell can become a
// formula in a spreadsheet, whether that splits at commas, semicolons or tabs.
#pragma once

#include "lessons/results/class_results.h"

namespace maqueta::app {

// As short as it can be, with a decimal point: both platforms read that in every language.
std::string pointsText(double points);

// `rows` are those of lessons::rowOf().
std::string gradesAsCsv(const lessons::Lesson& lesson, const std::vector<lessons::Grade>& rows,
                        double maximum);

// At most one of such rows can be that student's, so none of them is imported.
bool sharesItsId(const lessons::Grade& row, const std::vector<lessons::Grade>& rows);

struct GradebookImport {
    lessons::Student::Platform platform = {};
    lessons::Language language = {}; // Moodle wants its headings in the teacher's language.
    double maximum = lessons::usualMaximum;
    bool withUncertain = false;
};

// The file that the platform's gradebook imports, with a grade for each of its students whose
// submission was checked. Whoever writes it must first list the rows that are left out.
std::string gradesToImport(const lessons::Lesson& lesson, const std::vector<lessons::Grade>& rows,
                           const GradebookImport& wish);

// Returns each row's remarks in English.
std::vector<std::string> remarksOnRows(const std::vector<lessons::Grade>& rows);

} // namespace maqueta::app
