#include "app/server/kubelet/streams.h"

#include "api/serving/failures.h"

namespace maqueta::app {

bool Streams::upgrade(RequestNumber number, const HttpRequest& http,
                      std::span<const std::string_view> protocols) {
    std::string offered = ",";
    for (const auto& header : http.headers)
        if (headerOf({header}, "Sec-WebSocket-Protocol")) offered += header.second + ",";
    std::erase(offered, ' ');
    for (const std::string_view protocol : protocols) {
        if (!http.asksForWebSocket ||
            offered.find("," + std::string(protocol) + ",") == std::string::npos)
            continue;
        HttpResponse response;
        response.status = switchingProtocols;
        response.headers = {{"Sec-WebSocket-Protocol", std::string(protocol)}};
        response.goesOn = true;
        writer_.respond(number, std::move(response));
        return true;
    }
    writer_.respond(
        number, failureResponse(api::badRequest("Upgrade request required: this cluster speaks " +
                                                std::string(protocols.front()) +
                                                " over a WebSocket, as kubectl does since 1.31")));
    return false;
}

} // namespace maqueta::app
