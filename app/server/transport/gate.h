// Checks a request by its headers, before any body is read. Uses Boost.Beast, so only listener.cpp
// includes it.
#pragma once

#include "app/server/transport/account_key.h"
#include "app/server/transport/listener.h"
#include "app/server/transport/refusal.h"
#include "base/json.h"

#include <boost/beast/http.hpp>
#include <openssl/crypto.h>

#include <optional>

namespace maqueta::app {

struct Gate {
    using Request = boost::beast::http::request<boost::beast::http::string_body>;

    std::string token;
    std::string accountKey;
    bool forBrowser = false;
    std::uint16_t port = 0;

    std::optional<Refusal> check(const Request& request, bool hasValidCertificate) const {
        using boost::beast::http::field;
        if (request.version() != 11)
            return Refusal{505, "BadRequest", "the request is not HTTP/1.1"};
        if (request.count(field::host) != 1 || !request.target().starts_with('/'))
            return Refusal{400, "BadRequest", "the request needs one Host and a path"};
        if (const std::string host(request[field::host]); !isOwnHost(host))
            return Refusal{403, "Forbidden",
                           "this cluster answers as 127.0.0.1 only, not as " + base::excerpt(host)};
        if (forBrowser && !comesFromOtherSite(request)) return {};
        if (forBrowser || request.count(field::origin) != 0)
            return Refusal{403, "Forbidden", "this cluster does not answer web pages"};
        if (const std::string given = tokenIn(request);
            !hasValidCertificate && !isAdministrators(given) && !isSigned(accountKey, given))
            return Refusal{401, "Unauthorized", "Unauthorized"};
        if (!isMethodOfTheApi(std::string_view(request.method_string())))
            return Refusal{405, "MethodNotAllowed",
                           "the server does not allow this method on the requested resource"};
        return {};
    }

    static std::string tokenIn(const Request& request) {
        constexpr auto authorization = boost::beast::http::field::authorization;
        constexpr std::string_view scheme = "Bearer ";
        const std::string given(request[authorization]);
        const bool bearer = request.count(authorization) == 1 &&
                            boost::beast::iequals(given.substr(0, scheme.size()), scheme);
        return bearer ? given.substr(scheme.size()) : std::string();
    }

    bool isAdministrators(const std::string& given) const {
        // Constant time, so that timing reveals nothing about the token.
        return given.size() == token.size() &&
               CRYPTO_memcmp(given.data(), token.data(), token.size()) == 0;
    }

    bool isOwnHost(std::string_view host) const {
        const std::string end = ":" + std::to_string(port);
        return host == "127.0.0.1" + end || boost::beast::iequals(host, "localhost" + end);
    }

    // A link of another site may lead the person here, but nothing else of that site comes in.
    static bool comesFromOtherSite(const Request& request) {
        using boost::beast::http::field;
        if (request.count(field::origin) != 0 &&
            request[field::origin] != "http://" + std::string(request[field::host]))
            return true;
        const auto site = request["Sec-Fetch-Site"];
        return !site.empty() && site != "none" && site != "same-origin" &&
               (request.method() != boost::beast::http::verb::get ||
                request["Sec-Fetch-Dest"] != "document");
    }
};

} // namespace maqueta::app
