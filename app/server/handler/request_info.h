// What an HTTP request means: a page that can be answered at once, a read, a watch, or a write.
// Knows neither who asks nor when; the same for a whole cluster and for a test's small one.
#pragma once

#include "api/http/request.h"
#include "app/server/handler/answer.h"
#include "app/server/kubelet/pod_container.h"
#include "app/server/transport/http.h"

#include <optional>

namespace maqueta::app {

struct RequestInfo {
    enum class What {
        Page,    // `page` is the answer
        Read,    // the API answers `request`
        Watch,   // the same, and goes on
        Write,   // `request` changes something, or asks for a dry run of it
        Kubelet, // it leads into `container`, or through the proxy; `page` answers where it cannot
        Health   // how the control plane's processes are; `page` answers where there are none
    } what = What::Page;
    HttpResponse page;

    std::string user;
    api::http::Url url;
    api::http::Route route;
    api::http::Resource resource;
    base::Ref<api::Request> request;
    base::JsonRef body;
    PodContainer container;
    AnswerStyle style;                 // without the moment
    std::vector<std::string> warnings; // for the answer's Warning headers
};

// `objects`: the server's picture, for definitions of custom resources and for roles. `unixNow`: by
// the client's clock.
RequestInfo parseRequest(const HttpRequest& http, const store::Table& objects, api::Version version,
                         std::int64_t unixNow = 0, bool etcdAnswers = true);

class ListWriter;
// Answers a read or a write. Whoever answers often brings a writer of lists, which keeps texts.
HttpResponse answerTo(const RequestInfo& asked, const api::Response& response,
                      const ShownMoment& shown, ListWriter* lists = nullptr);

} // namespace maqueta::app
