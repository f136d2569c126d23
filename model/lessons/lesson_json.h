// The fields that lesson files, drafts and submissions have in common.
#pragma once

#include "document/fields/field_io.h"
#include "lessons/lesson.h"

namespace maqueta::lessons {

using document::brief;
using document::FieldIo;
using document::required;

void languageFields(FieldIo& io, Words& words);
void codeFields(FieldIo& io, StepCode& code);
void momentFields(FieldIo& io, sim::Time& at);
// Returns the name in the file, which may be that of no view.
std::string subjectField(FieldIo& io, std::optional<cluster::Subject>& subject);
void whenField(FieldIo& io, std::optional<cluster::BeatPattern>& when);
void expectField(FieldIo& io, Goal& goal); // Reading resets the goal's other members.
void lessonField(FieldIo& io, const char* name, Lesson& lesson);

} // namespace maqueta::lessons
