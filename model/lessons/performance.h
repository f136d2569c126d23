// A lesson performed: its stage prepared, its acts done at the moments that the script gives them,
// its beats found in the trace and their sentences filled. A pure function of the lesson: what a
// window plays, a test performs as well, and both get the same.
#pragma once

#include "code/code.h"
#include "lessons/lesson.h"

#include <atomic>

namespace maqueta::lessons {

struct PerformedAct {
    sim::Time at;
    cluster::Intervention what;
};

struct PerformedBeat {
    cluster::RecordSeq seq = 0; // of the beat or of the message that it was found at
    sim::Time at;
    cluster::RecordSeq shownSeq = 0; // It is `seq`, or the later record at which the step rests.
    std::vector<std::string> eye;
    std::vector<std::string> open;
    Words bold; // every field filled
    Words rest;
    std::vector<Words> shows;
    std::optional<Question> question;
    StepCode codeWish;
    code::Code code;
};

struct Performance {
    std::vector<PerformedAct> acts; // the stage's own first
    std::size_t stageActs = 0;
    sim::Time begin;                 // the stage is ready
    cluster::RecordSeq introSeq = 0; // of the first record after that
    Words introBold;
    Words introRest;
    code::Code introCode;
    std::vector<PerformedBeat> beats;
    sim::Time turn;          // An exercise's student begins here, after all acts and beats.
    std::string fingerprint; // of the world at the last beat or act
};

// Setting it from another thread ends long work with an error.
using Stop = const std::atomic<bool>*;
base::Error cancelled();
using base::sentenceOf;

// Fails when a beat does not come, an act is refused, or a field has no value: with the place.
base::Result<Performance> perform(const Lesson& lesson, Stop stop = nullptr);

// The document has the cluster and the script's acts, and its cursor is where the lesson begins.
document::Document documentOf(const Lesson& lesson, const Performance& performance);

using base::characters;

} // namespace maqueta::lessons
