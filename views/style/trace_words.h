// What acts, faults, beats and refusals say, in the person's language: the model's sentences,
// looked up and filled.
#pragma once

#include "base/result.h"
#include "trace/trace.h"

#include <QStringList>

namespace maqueta::views {

// Returns the pattern of a sentence of the model in the language that is shown.
std::string modelText(const char* pattern);
// A sentence of the model: "the disk of control-plane-1 is full".
QString sentenceText(const base::Sentence& sentence);
QStringList sentenceTexts(const std::vector<base::Sentence>& sentences);
// Why something was refused, with its place in the file when it has one. What Kubernetes' own
// programs say is English.
QString errorText(const base::Error& error);
// Of a file that the system refused: its reason alone, for a sentence that names the file itself.
QString reasonText(const base::Error& error);
// "cut the power of worker-4", for undo, redo and the history of acts.
QString actText(const cluster::Intervention& act);
// "is bound to worker-2", for lists: what the beat's object or part does.
QString beatText(const cluster::Beat& beat);
// "Pod web-7f is bound to worker-2": with what it is about; in HTML with its name in bold.
QString beatSentence(const cluster::Beat& beat);
QString beatSentenceHtml(const cluster::Beat& beat);
// Who did it: "you", a process, a machine.
QString beatPart(const cluster::Beat& beat);

} // namespace maqueta::views
