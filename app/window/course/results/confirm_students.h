// A gradebook believes every ID that it imports. So the teacher sees the rows whose person is
// uncertain before the file is saved, and they stay out of it unless a tick includes them.
#pragma once

#include "app/course/grade_tables.h"

class QWidget;

namespace maqueta::app {

// Returns the wish with the teacher's answer, or nothing on Cancel.
std::optional<GradebookImport> confirmStudents(const std::vector<lessons::Grade>& rows,
                                               GradebookImport wish, QWidget* parent);

} // namespace maqueta::app
