// The goals of requests that change no workload. Their first evidence is the API server's answer.
#pragma once

#include "story/judging/verdict.h"

namespace maqueta::story {

// What an answered request has done. Of several objects, it has the one that the first step names.
struct Change {
    api::ObjectId object;
    cluster::BeatKind beat = {};
    bool deletes = false;
    bool gone = false;
    bool unchanged = false;
};
Change changeOf(const Story& story);

std::string drainedNode(const Story& story);
// Null when it is gone.
const cluster::PodPicture* resizedPod(const Story& story, const cluster::Picture& now);

Verdict judgeRequest(const Story& story, const cluster::Picture& now);
Verdict judgeDrain(const Story& story, const cluster::Picture& now);
Verdict judgeResize(const Story& story, const cluster::Picture& now);

} // namespace maqueta::story
