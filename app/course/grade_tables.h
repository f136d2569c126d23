// A class's grades as CSV files. Each is UTF-8 with a byte order mark, and no cell can become a
// formula in a spreadsheet, whether that splits at commas, semicolons or tabs.
#pragma once

#include "lessons/results/class_results.h"

namespace maqueta::app {

// `rows` are those of lessons::rowOf().
std::string gradesAsCsv(const lessons::Lesson& lesson, const std::vector<lessons::Grade>& rows);

// Whether only the path says whose the row is. Whoever writes a file to import must tell of it.
bool isGuessed(const lessons::Grade& row);
// At most one of such rows can be that student's, so none of them is imported.
bool sharesItsId(const lessons::Grade& row, const std::vector<lessons::Grade>& rows);

// The file that the platform's gradebook imports, with a grade from 0 to 100 for each of its
// students whose submission was checked. Moodle wants its headings in the teacher's language.
std::string gradesToImport(const lessons::Lesson& lesson, const std::vector<lessons::Grade>& rows,
                           lessons::Student::Platform platform, lessons::Language language);

// Returns each row's remarks in English.
std::vector<std::string> remarksOnRows(const std::vector<lessons::Grade>& rows);

} // namespace maqueta::app
