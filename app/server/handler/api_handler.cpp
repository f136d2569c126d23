#include "app/server/handler/api_handler.h"

#include "api/authorization/rbac.h"
#include "api/http/dates.h"
#include "api/http/discovery_pages.h"
#include "api/serving/failures.h"
#include "api/view/manifests.h"
#include "app/server/forward/port_forwards.h"
#include "app/server/forward/proxies.h"
#include "app/server/handler/component_page.h"
#include "app/server/handler/leases.h"
#include "app/server/handler/list_writer.h"
#include "app/server/handler/model_warning.h"
#include "app/server/handler/request_info.h"
#include "app/server/handler/resource_version_epoch.h"
#include "app/server/handler/signer.h"
#include "app/server/handler/token_secrets.h"
#include "app/server/handler/watches.h"
#include "app/server/handler/world_backend.h"
#include "app/server/kubelet/logs.h"
#include "app/server/kubelet/remote_commands.h"
#include "base/recover.h"

#include <algorithm>
#include <chrono>
#include <map>

namespace maqueta::app {
namespace {

api::Failure unavailable(const std::string& why) {
    return {503, "ServiceUnavailable", why, base::shareJson({{"retryAfterSeconds", 1}})};
}

// A request that got no answer from any server.
api::Failure unanswered(const api::Failure& how) {
    const std::string said = how.message.empty() ? how.reason.str() : how.message.str();
    return {504, "Timeout", "no API server has answered: " + said, {}};
}

} // namespace

std::int64_t ServedCluster::clientsNow() const {
    using std::chrono::system_clock;
    return std::chrono::duration_cast<std::chrono::seconds>(system_clock::now().time_since_epoch())
        .count();
}

class ApiHandler::Work {
public:
    Work(ServedCluster& cluster, ResponseWriter& writer)
        : cluster_(cluster), writer_(writer), watches_(writer) {
        streams_.push_back({{"log"}, std::make_unique<Logs>(cluster, writer)});
        streams_.push_back({{"exec", "attach"}, std::make_unique<RemoteCommands>(cluster, writer)});
        streams_.push_back({{"portforward"}, std::make_unique<PortForwards>(cluster, writer)});
        streams_.push_back({{"proxy"}, std::make_unique<Proxies>(cluster, writer)});
    }

    // Helm names no session. Each of its commands begins by writing its state into the release's
    // Secret.
    std::string sessionOfHelm(const cluster::ClientRequest& act) const {
        const history::Journal& journal = cluster_.history().journal();
        const std::size_t done = cluster_.history().actsDone();
        const std::string last =
            done == 0 ? "" : cluster::sessionOf(journal.pathAct(done - 1)->what);
        const std::string state =
            act.body ? api::Located{*act.body}.text("metadata.labels.status") : "";

        const bool goesOn = last.starts_with(cluster::helmSessionPrefix) &&
                            !state.starts_with("pending-") && state != "uninstalling";
        return goesOn
                   ? last
                   : std::string(cluster::helmSessionPrefix) + std::to_string(journal.nextNumber());
    }

    void markSession(HttpRequest& http) const {
        if (!cluster_.servesTerminal()) return;
        const std::string own = headerText(http, "Kubectl-Session");
        std::erase_if(http.headers, [](const auto& header) {
            return base::lowerCase(header.first) == "kubectl-session";
        });
        http.headers.emplace_back("Kubectl-Session",
                                  std::string(cluster::terminalSession) + '/' + own);
    }

    void ask(RequestNumber number, const HttpRequest& http) {
        const WorldBackend backend(world());
        std::string why;
        const bool health = api::http::asksForHealth(api::http::parseUrl(http.target));
        const api::ApiServer* server = backend.server(why, health);
        // Told to try again, the Terminal's kubectl would do so for a minute.
        if (!server && cluster_.servesTerminal())
            return writer_.respond(number, failureResponse({503, "ServiceUnavailable", why, {}}));
        if (!server) return writer_.respond(number, failureResponse(unavailable(why)));
        RequestInfo asked = parseRequest(http, server->picture().table,
                                         world().configuration().version(), cluster_.clientsNow(),
                                         !health || (server->ready() && backend.hasQuorum()));
        using What = RequestInfo::What;
        if (asked.what == What::Page) return writer_.respond(number, std::move(asked.page));
        if (asked.what == What::Kubelet) return askKubelet(number, asked, http);
        if (asked.what == What::Health)
            return writer_.respond(number, componentPage(asked, backend));
        if (asked.what == What::Write && !asked.request->dryRun)
            return write(number, std::move(asked), http);
        if (!epoch_.take(*asked.request)) {
            // The resourceVersion is from before a jump in time.
            const api::Failure failure = api::tooOldVersion(0, server->picture().revision);
            return writer_.respond(number, failureResponse(failure));
        }
        if (asked.what == What::Write && asked.body) takeDryRunBody(asked, http);
        const Watches::Moment moment = momentOf(*server, backend);
        if (asked.what == What::Watch) return watches_.begin(number, std::move(asked), moment);
        api::ResponseRef answer = askNow(*server, backend, asked.request);
        if (asked.what == What::Read && asked.request->kind == api::Kind::Secret)
            answer =
                withSignedTokens(*answer, *asked.request, server->picture().table, http.accountKey);
        writer_.respond(number, answerTo(asked, *answer, moment.shown, &lists_));
    }

    void hear(RequestNumber number, std::string_view message) {
        for (const KubeletPage& page : streams_) page.streams->hear(number, message);
    }

    void forget(RequestNumber number) {
        watches_.forget(number);
        for (const KubeletPage& page : streams_) page.streams->forget(number);
        writes_.erase(number);
    }

    void movedOn() {
        answerWrites();
        signApproved();
        for (const KubeletPage& page : streams_) page.streams->tell(shown());
        if (watches_.empty()) return;
        const WorldBackend backend(world());
        std::string why;
        const api::ApiServer* server = backend.server(why);
        if (!server) return watches_.endAll();
        watches_.tell(momentOf(*server, backend));
    }

    void jumped() {
        answerWrites();
        const std::string why = "the simulation has jumped to another moment";
        for (const auto& [number, write] : writes_)
            writer_.respond(number, failureResponse(unavailable(why)));
        writes_.clear();
        approved_.clear();
        endStreams(why);
        epoch_.next();
    }

    void endStreams(const std::string& why) {
        watches_.endAll();
        for (const KubeletPage& page : streams_) page.streams->endAll(why);
    }

    // Clients whose streams have ended begin anew, and hear then what is wrong.
    void goOnOrEnd(auto&& goOn) {
        if (const auto thrown = base::recover(goOn)) endStreams(*thrown);
    }

    void answerOrFail(RequestNumber number, auto&& answer) {
        if (const auto thrown = base::recover(answer))
            writer_.respond(number, failureResponse(api::internalError(*thrown)));
    }

    bool watches() const { return !watches_.empty(); }
    bool watchesOneObject() const { return watches_.anyIsOfOneObject(); }
    std::size_t waiting() const {
        std::size_t count = writes_.size();
        for (const KubeletPage& page : streams_) count += page.streams->waiting();
        return count;
    }

private:
    struct KubeletPage {
        std::vector<std::string_view> subresources;
        std::unique_ptr<Streams> streams;
    };
    struct Write {
        std::uint64_t act = 0;
        RequestInfo asked;
        std::shared_ptr<const Credentials> credentials;
    };

    const cluster::World& world() const { return cluster_.world(); }

    ShownMoment shown() const {
        const sim::Time now = world().now();
        clock_.follow(now, cluster_.clientsNow());
        return {now, &clock_, epoch_.base()};
    }
    Watches::Moment momentOf(const api::ApiServer& server, const WorldBackend& backend) const {
        return {server, backend, shown(), cluster_.clientsNow()};
    }

    // Returns the answer for a pod whose kubelet cannot be asked.
    std::optional<HttpResponse> withoutKubelet(const api::Pod& pod, bool forLog) const {
        if (pod.nodeName.empty())
            return forLog ? HttpResponse()
                          : failureResponse(api::badRequest("pod " + pod.meta.name +
                                                            " does not have a host assigned"));
        if (WorldBackend(world()).kubeletAnswers(pod.nodeName)) return std::nullopt;
        return failureResponse(
            {500,
             {},
             "error dialing backend: dial tcp " + pod.status.hostIp + ":10250: i/o timeout",
             {}});
    }

    // Returns whether the request has got its refusal.
    bool forbade(RequestNumber number, const cluster::Intervention& act) {
        const base::Status status = cluster_.permits(act);
        if (!status)
            writer_.respond(number,
                            failureResponse({403, "Forbidden", status.error().message, {}}));
        return !status;
    }

    void askKubelet(RequestNumber number, const RequestInfo& asked, const HttpRequest& http) {
        const std::string way = asked.route.sub.substr(0, asked.route.sub.find('/'));
        if ((way == "exec" || way == "attach") && forbade(number, cluster::ExecInContainer{}))
            return;
        if (asked.container.pod)
            if (auto answer = withoutKubelet(*asked.container.pod, way == "log"))
                return writer_.respond(number, *std::move(answer));
        for (const KubeletPage& page : streams_)
            if (std::ranges::count(page.subresources, way) > 0)
                return page.streams->begin(number, http, asked, shown());
        writer_.respond(number, asked.page);
    }

    // Returns the body in the cluster's own time and versions.
    base::Json bodyForCluster(const RequestInfo& asked) const {
        base::Json body = asked.body->value;
        epoch_.take(body);
        api::http::datesToCluster(body, asked.resource.kind, *shown().clock);
        return body;
    }

    // A dry run is no act, and must send the server what the act would.
    void takeDryRunBody(RequestInfo& asked, const HttpRequest& http) const {
        const api::http::Call call{.method = http.method,
                                   .contentType = headerText(http, "Content-Type"),
                                   .userAgent = headerText(http, "User-Agent"),
                                   .body = base::shareJson(bodyForCluster(asked))};
        auto made = api::http::requestOf(call, asked.url, asked.route, asked.resource);
        if (auto* request = std::get_if<base::Ref<api::Request>>(&made)) {
            (*request)->user = asked.request->user;
            asked.request = std::move(*request);
        }
    }

    // A write is an act with its whole body.
    void write(RequestNumber number, RequestInfo asked, const HttpRequest& http) {
        cluster::ClientRequest act;
        act.method = http.method;
        act.path = http.target;
        act.contentType = http.method == "PATCH" ? headerText(http, "Content-Type") : "";
        act.user = asked.user;
        if (asked.request->user) act.groups = asked.request->user->groups;
        act.client = headerText(http, "User-Agent");
        act.session = headerText(http, "Kubectl-Session");
        if (asked.body) act.body = std::make_shared<const base::Json>(bodyForCluster(asked));
        if (act.client.starts_with("Helm/")) act.session = sessionOfHelm(act);
        if (forbade(number, act) || answeredLease(number, asked, act)) return;
        const std::uint64_t actNumber = cluster_.history().journal().nextNumber();
        if (const base::Status status = cluster_.act(std::move(act)); !status)
            return writer_.respond(number, failureResponse(unavailable(status.error().message)));
        writes_.insert_or_assign(number, Write{actNumber, std::move(asked), http.credentials});
    }

    // A client renews its Lease by its own clock. Unless the cluster's runs too, that must neither
    // move time nor start a branch: the write is tried as a dry run, and the client keeps leading.
    // False when the write is to be an act like any other.
    bool answeredLease(RequestNumber number, RequestInfo& asked,
                       const cluster::ClientRequest& act) {
        using Time = ServedCluster::Time;
        const LeaseWrite write = leaseWriteOf(act);
        if (write == LeaseWrite::None) return false;
        const std::int64_t now = cluster_.clientsNow();
        if (write == LeaseWrite::Claim && leases_.heldByAnother(act, now)) {
            writer_.respond(number,
                            failureResponse(api::conflict(*asked.request, asked.route.name,
                                                          "another client holds the Lease")));
            return true;
        }
        const Time time = cluster_.time();
        if (time == Time::Runs || (time == Time::Stands && write == LeaseWrite::Claim)) {
            leases_.forget(act);
            return false;
        }
        const WorldBackend backend(world());
        std::string why;
        asked.request->dryRun = true;
        asked.request->json = base::shareJson(*act.body);
        const api::ResponseRef answer = askNow(*backend.server(why), backend, asked.request);
        if (answer->ok()) leases_.hold(act, now);
        if (!act.session.empty()) // a person reads it, while a controller would fill its log
            asked.warnings.emplace_back(
                "this renewal is not stored: the simulation is paused, or shows the past");
        writer_.respond(number, answerTo(asked, *answer, shown()));
        return true;
    }

    void noteStored(Write& write, const api::ObjectRef& object) {
        const api::Request& request = *write.asked.request;
        if (request.sub == api::Subresource::Approval && write.credentials)
            approved_.emplace_back(object, write.credentials);
        if (request.sub != api::Subresource::None || request.verb == api::Verb::Delete) return;
        if (std::string text = modelWarning(*object, world().storeRoot().table); !text.empty())
            write.asked.warnings.push_back(std::move(text));
        if (!request.json) return;
        for (std::string& text :
             fieldWarnings(request.json->value, world().configuration().version()))
            write.asked.warnings.push_back(std::move(text));
    }

    void signApproved() {
        if (approved_.empty() || cluster_.time() == ServedCluster::Time::Known) return;
        const WorldBackend backend(world());
        std::string why;
        if (!backend.server(why) ||
            !backend.anyRunning(cluster::ProcessKind::ControllerManager).valid())
            return;
        constexpr RequestNumber ofNoClient = 0;
        for (const auto& [object, credentials] : std::exchange(approved_, {}))
            if (const auto patch = signingPatch(*object, *credentials, cluster_.clientsNow()))
                ask(ofNoClient, *patch);
    }

    void answerWrites() {
        for (auto next = writes_.begin(); next != writes_.end();) {
            const RequestNumber number = next->first;
            Write& write = next->second;
            const api::Response* answer = cluster_.history().answerTo(write.act);
            if (!answer) {
                ++next;
                continue;
            }
            answerOrFail(number, [&] {
                if (answer->ok() && answer->object) noteStored(write, answer->object.object);
                writer_.respond(number, answer->code == 0
                                            ? failureResponse(unanswered(answer->failure))
                                            : answerTo(write.asked, *answer, shown()));
            });
            next = writes_.erase(next);
        }
    }

    ServedCluster& cluster_;
    ResponseWriter& writer_;
    Watches watches_;
    std::vector<KubeletPage> streams_;
    ResourceVersionEpoch epoch_;
    mutable api::http::ClientsClock clock_;
    UnstoredLeases leases_;
    ListWriter lists_;
    std::map<RequestNumber, Write> writes_;
    std::vector<std::pair<api::ObjectRef, std::shared_ptr<const Credentials>>> approved_;
};

ApiHandler::ApiHandler(ServedCluster& cluster, ResponseWriter& writer)
    : work_(std::make_unique<Work>(cluster, writer)) {}
ApiHandler::~ApiHandler() = default;

void ApiHandler::ask(RequestNumber number, HttpRequest request) {
    // No text that is not UTF-8 gets further than this; readBody() sees to the body.
    request.target = base::validUtf8(request.target);
    for (auto& [name, value] : request.headers) value = base::validUtf8(value);
    work_->markSession(request);
    work_->answerOrFail(number, [&] { work_->ask(number, request); });
}
void ApiHandler::hear(RequestNumber number, std::string_view message) {
    work_->goOnOrEnd([&] { work_->hear(number, message); });
}
void ApiHandler::forget(RequestNumber number) {
    work_->goOnOrEnd([&] { work_->forget(number); });
}
void ApiHandler::movedOn() {
    work_->goOnOrEnd([&] { work_->movedOn(); });
}
void ApiHandler::jumped() {
    work_->jumped();
}
bool ApiHandler::watches() const {
    return work_->watches();
}

bool ApiHandler::watchesOneObject() const {
    return work_->watchesOneObject();
}

std::size_t ApiHandler::waiting() const {
    return work_->waiting();
}

} // namespace maqueta::app
