// Recorded requests to a real API server and its answers, sent to the model in the same order.
//
// Each line has `id`, `kind`, `class` (valid, invalid, accepted, update), `request` and `response`.
// The lines of semantics.jsonl.gz belong together by `kind` and are ordered by `seq`. A request
// without a response is still sent. In own.jsonl, <name> stands for a text that varies.
//
// The code and the whole body are compared, except Go's print of a whole struct inside a message,
// the descriptions of a table's columns, and managedFields that the recorder left out.
#pragma once

#include "app/server/handler/request_info.h"
#include "conformance/api/match.h"
#include "conformance/case_result.h"
#include "conformance/scripted_kubelet.h"

#include <map>
#include <memory>
#include <string>

namespace maqueta::tests {

class ApiRecording {
public:
    ApiRecording();
    ~ApiRecording();

    // The next request. `counts` is false when its answer was not recorded.
    CaseResult run(const base::Json& row, bool& counts);
    // Sends the next request, and leaves the comparison to the caller.
    app::HttpResponse answer(const base::Json& row);

private:
    class Around;
    struct Heard;
    app::HttpResponse send(const app::HttpRequest& request, const std::string& caseId);
    app::HttpResponse watch(app::RequestInfo asked, const std::string& caseId);
    void playScenery(const std::string& caseId, bool whileWatching);
    app::HttpRequest requestIn(const base::Json& row) const;
    std::string compare(const base::Json& recorded, const app::HttpResponse& got);
    void remember(const base::Json& row, const base::Json& body);
    void compact();
    void beginFamily(const std::string& family);

    SmallCluster cluster_;
    ScriptedKubelet kubelet_;
    std::unique_ptr<Around> backend_;
    Placeholders placeholders_;
    std::string family_; // requests that were sent one right after the other
    std::string beforeWatches_;
    bool updates_ = false; // what they need is there
};

} // namespace maqueta::tests
