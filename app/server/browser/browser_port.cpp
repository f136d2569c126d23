#include "app/server/browser/browser_port.h"

#include "base/strings.h"
#include "cluster/world.h"
#include "traffic/known.h"
#include "visits/exchanges/exchange.h"
#include "visits/visits.h"

namespace maqueta::app {
namespace {

constexpr std::size_t mostBrowserBytes = 8 << 20; // All that is sent stays in the document.
constexpr std::chrono::seconds patienceOfPort{20};

// The listener has read the whole body, so the headers that announced it no longer hold.
std::string bytesForPod(const HttpRequest& request) {
    shell::http::Request out{request.method, request.target, request.headers, request.body};
    std::erase_if(out.headers, [](const auto& header) {
        return base::isListed(base::lowerCase(header.first), "content-length transfer-encoding");
    });
    return shell::http::spell(out);
}

bool lastActIsOf(const history::History& history, const std::string& session) {
    const std::size_t done = history.actsDone();
    const history::Act* last = done > 0 ? history.journal().pathAct(done - 1) : nullptr;
    return last && cluster::sessionOf(last->what) == session;
}

bool isToldBy(const std::vector<cluster::RequestLeg>& legs, sim::Time now) {
    for (const cluster::RequestLeg& leg : legs)
        for (const cluster::RequestAnswer& step : leg.answers)
            if (step.at != sim::Time::never() && !step.given(now)) return false;
    return true;
}

RequestStory storyOf(const cluster::TrafficState& seen) {
    if (seen.request.empty()) return {};
    // An Ingress controller only passes the request on.
    const cluster::RequestLeg& first = seen.request.front();
    const bool passedOn =
        seen.request.size() > 1 &&
        std::ranges::any_of(seen.known->proxies->controllers(), [&](const auto& controller) {
            return controller.ns == first.serviceNs && controller.service == first.service;
        });
    const cluster::RequestLeg& served = seen.request[passedOn ? 1 : 0];
    RequestStory story{served.toPod, served.toNode};
    for (const cluster::RequestLeg& leg : seen.request)
        for (const cluster::RequestAnswer& step : leg.answers)
            if (!step.good && story.trouble.empty()) story.trouble = step.says;
    return story;
}

} // namespace

struct BrowserPort::Inbox {
    BrowserPort& port;
    ServedCluster& cluster;

    void ask(RequestNumber number, const HttpRequest& request) {
        port.ask(cluster, number, request);
    }
    void hear(RequestNumber, std::string_view) {} // No WebSocket is accepted.
    void forget(RequestNumber number) { port.waiting_.erase(number); }
};

BrowserPort::BrowserPort(cluster::ConnectToPod way, Wording wording, std::function<void()> wake)
    : way_(std::move(way))
    , pages_(cluster::nameOfAim(way_.to), std::move(wording))
    , requests_(std::move(wake)) {
    way_.way = cluster::ConnectToPod::Way::Outside;
}

base::Result<std::unique_ptr<BrowserPort>>
BrowserPort::open(cluster::ConnectToPod way, Wording wording, std::function<void()> wake) {
    std::unique_ptr<BrowserPort> port(
        new BrowserPort(std::move(way), std::move(wording), std::move(wake)));
    auto listener = Listener::open(
        {.port = 0, .forBrowser = true, .mostConnections = 32, .mostBodyBytes = 1 << 20}, {},
        port->requests_);
    if (!listener) return listener.error();
    port->listener_ = *std::move(listener);
    return port;
}

bool BrowserPort::attend(ServedCluster& cluster) {
    const bool jumped = seen_ && seen_->jumped(cluster.history());
    std::erase_if(waiting_, [&](const auto& one) {
        std::optional<HttpResponse> answer =
            jumped ? pages_.failure(503, {MAQUETA_TEXT("Refusals", "time has jumped to a moment "
                                                                   "without this request")})
                   : answerFor(cluster.world(), one.first, one.second);
        if (answer) listener_->respond(one.first, *answer);
        return answer.has_value();
    });
    const std::size_t acts = cluster.history().actsDone();
    Inbox inbox{*this, cluster};
    requests_.deliverTo(inbox);
    seen_.emplace(cluster.history());
    return cluster.history().actsDone() != acts;
}

std::string BrowserPort::ticketOf(RequestNumber number) const {
    return way_.session + '-' + std::to_string(number);
}

void BrowserPort::ask(ServedCluster& cluster, RequestNumber number, const HttpRequest& request) {
    const auto refuse = [&](int status, const base::Sentence& why) {
        listener_->respond(number, pages_.failure(status, why));
    };
    // A browser asks for an icon, and for pages that it expects, without the person.
    if (request.target == "/favicon.ico" || headerOf(request.headers, "Sec-Purpose"))
        return listener_->respond(number, {404, "text/plain", {}, {}});
    cluster::ConnectToPod act = way_;
    act.bytes = bytesForPod(request);
    act.ticket = ticketOf(number);
    act.further = lastActIsOf(cluster.history(), way_.session);
    sentBytes_ += act.bytes.size() + sizeof act;
    if (sentBytes_ > mostBrowserBytes)
        return refuse(429, {MAQUETA_TEXT("Refusals", "this port has carried as much as it may: "
                                                     "close it, and open it again")});
    const std::uint16_t before = cluster.world().traffic()->followed;
    if (const base::Status done = gate_.connect(cluster, std::move(act)); !done)
        return refuse(503, done.error().sentence.empty() ? base::verbatim(done.error().message)
                                                         : done.error().sentence);
    const std::uint16_t followed = cluster.world().traffic()->followed;
    waiting_[number] = {.began = cluster.history().now(),
                        .asked = WallClock::now(),
                        .followed = followed != before ? followed : std::uint16_t{0},
                        .shownAsPage = headerText(request, "Sec-Fetch-Dest") == "document"};
}

std::optional<HttpResponse> BrowserPort::answerFor(const cluster::World& world,
                                                   RequestNumber number,
                                                   const Waiting& waiting) const {
    using Fate = shell::DialResult::Fate;
    if (WallClock::now() > waiting.asked + patienceOfPort)
        return pages_.failure(
            504,
            {MAQUETA_TEXT("Refusals", "playback was stopped while the request was on its way")});
    const shell::DialResult* result = cluster::resultOf(world, ticketOf(number));
    // The visit is over by then, and a real browser would only wait for longer.
    if (!result && world.now() < waiting.began + cluster::visitTimeout + sim::seconds(1))
        return std::nullopt;

    RequestStory story;
    if (const cluster::TrafficState& seen = *world.traffic(); waiting.followed == seen.followed) {
        // A paused film stops with the answer, so the canvas must have told all by then.
        if (!isToldBy(seen.request, world.now())) return std::nullopt;
        story = storyOf(seen);
    }
    if (!result || result->fate == Fate::TimedOut)
        return pages_.failure(504, {MAQUETA_TEXT("Refusals", "no answer came in time")}, story);
    if (result->fate == Fate::Reset)
        return pages_.failure(
            502, {MAQUETA_TEXT("Refusals", "the connection was closed without an answer")}, story);
    if (result->fate != Fate::Answered)
        return pages_.failure(502, {MAQUETA_TEXT("Refusals", "the connection was refused")}, story);
    return pages_.answer(result->bytes, story, waiting.shownAsPage);
}

} // namespace maqueta::app
