// `kubectl exec`: runs a program of programs.h and answers in the channels of a WebSocket
// (apimachinery/pkg/util/remotecommand). No program reads its input, so the whole conversation is
// one answer.
#pragma once

#include "app/server/handler/api_handler.h"
#include "app/server/handler/request_info.h"

namespace maqueta::app {

HttpResponse execInPod(const HttpRequest& http, const RequestInfo& asked, ServedCluster& cluster);

} // namespace maqueta::app
