// The server takes a pod's request as a call of its own process, numbered with the ticket of the
// exchange. So it goes through admission and etcd like any other, and the world needs no more
// state.
#include "visits/exchanges/api_calls.h"

#include "api/authentication/tokens.h"
#include "api/http/access.h"
#include "api/http/answer.h"
#include "api/http/discovery_pages.h"
#include "api/http/request.h"
#include "api/http/reviews.h"
#include "api/serving/failures.h"
#include "api/validation/field_error.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "visits/traffic_step.h"

namespace maqueta::cluster {
namespace {

// The server indents for curl and wget, and names the kind first.
std::string indentedForPeople(base::Json object) {
    if (!object.is_object() || object.empty()) return object.dump();
    std::string text;
    const auto add = [&](const std::string& name, const base::Json& value) {
        const std::string member =
            base::Json{{name, value}}.dump(2, ' ', false, base::Json::error_handler_t::replace);
        text += (text.empty() ? "{" : ",") + member.substr(1, member.size() - 3);
    };
    for (const char* name :
         {"kind", "apiVersion", "metadata", "spec", "status", "message", "reason", "details"})
        if (object.contains(name)) {
            add(name, object[name]);
            object.erase(name);
        }
    for (const auto& [name, value] : object.items()) add(name, value);
    return text + "\n}";
}

// A PodCall is one HTTP request of a pod, as far as it can be understood without asking a server.
class PodCall {
public:
    PodCall(shell::http::Request http, const store::Table& objects, sim::Time now,
            api::Version version)
        : http_(std::move(http)), objects_(objects), now_(now), version_(version) {
        http_.target = base::validUtf8(http_.target);
        for (auto& [name, value] : http_.headers) value = base::validUtf8(value);
        url_ = api::http::parseUrl(http_.target);
        route_ = api::http::routeOf(url_);
    }

    // Returns the answer to what needs no server: a refusal of the sender, a page or a review.
    std::optional<std::string> answerAtOnce() const {
        const auto permitted = user();
        if (const auto* failure = std::get_if<api::Failure>(&permitted)) return refusal(*failure);
        if (http_.method == "GET" || http_.method == "HEAD")
            if (const auto page = api::http::discoveryPage(url_, accepted(), objects_, version_))
                return spelled(200,
                               page->content.is_string() ? page->content.get<std::string>()
                                                         : textOf(page->content),
                               page->type);
        if (!route_) return spelled(404, "404 page not found\n", "text/plain; charset=utf-8");
        if (api::http::reviewKind(*route_).empty()) return std::nullopt;
        if (http_.method != "POST") return refusal(api::http::methodNotAllowed());
        const auto body = base::parseJson(http_.body, {});
        if (!body) return refusal(api::badRequest(body.error().message));
        const auto review = api::http::answerReview(
            *route_, *body,
            {std::get<api::authorization::UserInfo>(permitted), sim::unixSeconds(now_), objects_});
        if (const auto* failure = std::get_if<api::Failure>(&review)) return refusal(*failure);
        return spelled(201, textOf(std::get<base::Json>(review)));
    }

    std::variant<base::Ref<api::Request>, api::Failure> request() const {
        const auto resource = api::http::findResource(objects_, *route_);
        if (!resource) return api::noSuchResource();
        api::http::Call call{
            http_.method, header("Content-Type"), header("User-Agent"), {}, version_};
        if (!http_.body.empty()) {
            // curl calls its data a form unless it is told otherwise.
            if (http_.method != "PATCH" && base::contains(call.contentType, "form"))
                return api::Failure{
                    415,
                    "UnsupportedMediaType",
                    "the body of the request was in an unknown format - accepted media types "
                    "include: "
                    "application/json, application/yaml, application/vnd.kubernetes.protobuf",
                    {}};
            auto body = base::parseJson(http_.body, {});
            if (!body && base::contains(call.contentType, "yaml"))
                return api::badRequest(
                    "Maqueta reads only JSON from a pod; a real API server also reads YAML");
            if (!body) return api::badRequest(body.error().message);
            call.body = base::shareJson(*std::move(body));
        }
        return api::http::requestOf(call, url_, *route_, *resource);
    }

    // Only a call that answerAtOnce() has let pass has one.
    std::shared_ptr<const api::authorization::UserInfo> sender() const {
        using api::authorization::UserInfo;
        return std::make_shared<const UserInfo>(std::get<UserInfo>(user()));
    }

    std::string answer(const api::Response& response) const {
        const auto asked = request();
        if (const auto* failure = std::get_if<api::Failure>(&asked)) return refusal(*failure);
        const api::Request& made = *std::get<base::Ref<api::Request>>(asked);
        const api::http::Resource resource = *api::http::findResource(objects_, *route_);
        const api::http::AnswerStyle style{accepted(), url_.value("includeObject"), {now_, {}, 0}};
        base::Json body = answerBody(response, made, resource, style);
        const bool watches = route_->watch || url_.flag("watch");
        if (!watches || !body.contains("items"))
            return spelled(response.code, textOf(std::move(body)));
        // A connection of the model is one exchange, so a watch ends after what there is.
        std::string events;
        for (base::Json& item : body["items"]) {
            item["kind"] = resource.kindName;
            item["apiVersion"] = resource.apiVersion;
            events += R"({"type":"ADDED","object":)" + base::jsonText(item) + "}\n";
        }
        return spelled(response.code, std::move(events));
    }

    std::string refusal(const api::Failure& failure) const {
        return spelled(failure.code, textOf(api::statusJson(failure)));
    }

private:
    std::string header(std::string_view name) const {
        return std::string(shell::http::header(http_.headers, name));
    }
    api::http::Accepted accepted() const {
        return api::http::acceptedBy(header("Accept")).value_or(api::http::Accepted{});
    }

    std::variant<api::authorization::UserInfo, api::Failure> user() const {
        constexpr std::string_view scheme = "bearer ";
        auto asker = api::authorization::UserInfo::named(api::authorization::anonymous, {});
        const std::string given = header("Authorization");
        if (given.size() > scheme.size() && base::lowerCase(given).starts_with(scheme)) {
            auto bearer = api::authentication::bearerOf(given.substr(scheme.size()), objects_,
                                                        sim::unixSeconds(now_));
            if (!bearer) return api::http::unauthorized();
            asker = std::move(bearer->user);
        }
        return api::http::permittedUser(asker, http_.method, http_.target, http_.headers, objects_,
                                        version_);
    }

    std::string textOf(base::Json body) const {
        const std::string agent = header("User-Agent");
        const bool indents = url_.find("pretty")
                                 ? url_.flag("pretty")
                                 : agent.starts_with("curl") || agent.starts_with("Wget");
        return indents ? indentedForPeople(std::move(body)) : base::jsonText(body) + "\n";
    }
    std::string spelled(int status, std::string body,
                        const std::string& type = "application/json") const {
        return shell::http::spell(
            shell::http::Response{status,
                                  {{"Cache-Control", "no-cache, private"}, {"Content-Type", type}},
                                  std::move(body)},
            http_.method != "HEAD");
    }

    shell::http::Request http_;
    const store::Table& objects_;
    sim::Time now_;
    api::Version version_;
    api::http::Url url_;
    std::optional<api::http::Route> route_;
};

} // namespace

bool Exchanges::dialsApiServer(shell::Ticket ticket, const ServingPod& client) {
    using Kind = shell::Dial::Kind;

    Exchange& exchange = *find(ticket);
    const shell::Dial& dial = exchange.dial;
    if (dial.kind != Kind::Exchange && dial.kind != Kind::Connect) return false;
    const network::Ip address = network::readIp(dial.host);
    const network::MachineId there =
        address.valid() ? machineAt(w_, dial.host) : network::MachineId();
    if (!there.valid()) return false;
    const network::ProcessId balancer = w_.findProcess(there, ProcessKind::LoadBalancer);
    const network::ProcessId server =
        balancer.valid() ? readyApiServer(w_) : w_.findProcess(there, ProcessKind::ApiServer);
    if (!server.valid() || dial.port != w_.portsOf(balancer.valid() ? balancer : server).listens)
        return false;
    exchange.result.address = dial.host;
    const bool arrives =
        (there == client.machine || w_.linked(client.machine, there)) &&
        visits_.dataplane().policies().mayCall({client.object.get(), client.address},
                                               {nullptr, address}, tcpPort(dial.port));
    if (!arrives)
        finish(ticket, Fate::TimedOut, now() + dial.patience);
    else if (!w_.process(server).running || (balancer.valid() && !w_.process(balancer).running))
        finish(ticket, Fate::Refused, now());
    else if (dial.kind == Kind::Connect)
        finish(ticket, Fate::Answered, now());
    else
        askApi(ticket, exchange, server);
    return true;
}

void Exchanges::askApi(shell::Ticket ticket, const Exchange& exchange, network::ProcessId id) {
    if (!id.valid() || !w_.process(id).running) return replied({}, {ticket, std::nullopt});
    const Process& process = w_.process(id);
    if (process.paused) return; // The client waits until it gives up.
    auto http = shell::http::readRequest(exchange.dial.bytes);
    if (!http || !exchange.dial.tls)
        return replied(
            {}, {ticket,
                 shell::http::spell(shell::http::Response{
                     .status = 400, .body = "Client sent an HTTP request to an HTTPS server.\n"})});
    api::ApiServer& server = supervisor().apiServer(id);
    const store::Table objects = server.picture().table;
    // A server that has not read etcd yet knows no account, and would take every token for false.
    if (objects.empty()) return replied({}, {ticket, std::nullopt});
    const PodCall call(*std::move(http), objects, localNow(id), w_.configuration().version());
    if (auto answer = call.answerAtOnce()) return replied({}, {ticket, std::move(answer)});
    const auto request = call.request();
    if (const auto* failure = std::get_if<api::Failure>(&request))
        return replied({}, {ticket, call.refusal(*failure)});
    std::get<base::Ref<api::Request>>(request)->user = call.sender();
    ApiServerOutbox out(step_, id);
    server.onClient(id,
                    api::CallMessage{static_cast<std::uint32_t>(ticket),
                                     std::get<base::Ref<api::Request>>(request)},
                    out);
}

void Exchanges::apiAnswered(const api::ReplyMessage& reply) {
    const Exchange* exchange = find(reply.call);
    if (!exchange) return;
    const store::Root root = w_.storeRoot();
    const PodCall call(*shell::http::readRequest(exchange->dial.bytes), root.table, now(),
                       w_.configuration().version());
    replied({}, {reply.call, call.answer(*reply.response)});
}

} // namespace maqueta::cluster
