// The translated texts that describe a grade.
#pragma once

#include "lessons/results/class_results.h"
#include "views/lessons/results/run_track.h"

#include <QCoreApplication>

namespace maqueta::views {

struct ResultsText {
    Q_DECLARE_TR_FUNCTIONS(ResultsText)
};

// "4 of 4 goals · 1 rule broken"
QString standingOf(const lessons::Grade& grade);
RunMarks marksOf(const lessons::Grade& grade);
// The first half follows the count: "6 missed the question". The second half explains it.
std::pair<QString, QString> wordingOf(const lessons::Trouble& trouble,
                                      const lessons::Lesson& lesson);

} // namespace maqueta::views
