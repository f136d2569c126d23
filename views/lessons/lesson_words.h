// A lesson's texts in the person's language, and the parts of the canvas that it names.
#pragma once

#include "lessons/lesson.h"
#include "views/canvas/part.h"

#include <QString>

namespace maqueta::views {

QString inLanguage(const lessons::Words& words);
QString answersInLine(QStringList answers); // "A) yes · B) no"
lessons::Language lessonLanguage();
// Returns the teacher's words for a goal or a rule, or else the sentence of its expectation.
QString goalText(const lessons::Goal& goal);

// "machine worker-4", "process control-plane-1 etcd", "pod default/web-1", "rail" (every
// etcd member), "tray", "network", "shelf", "object Service default/web", "object Namespace shop",
// "visitors NAME". None when the text names nothing.
Part partNamed(const std::string& text);
// The parts of a question's answers. It has none where marking them would mark only one answer.
QVector<Part> partsToChoose(const lessons::Question& question);
// A class votes by it: "A" for the first answer.
inline QString letterOf(std::size_t answer) {
    return QChar(u'A' + int(answer));
}
// It is the inverse of partNamed(), and returns nothing for a part that a lesson cannot name.
std::string nameOfPart(const Part& part);

} // namespace maqueta::views
