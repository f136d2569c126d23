#include "app/server/kubelet/logs.h"

#include "api/serving/failures.h"
#include "cluster/load/visitors.h"

#include <charconv>

namespace maqueta::app {
namespace {

std::optional<std::uint32_t> countIn(const api::http::Url& url, std::string_view name) {
    const std::string text = url.value(name);
    std::uint32_t count = 0;
    if (std::from_chars(text.data(), text.data() + text.size(), count).ec != std::errc())
        return std::nullopt;
    return count;
}

// pkg/kubelet/kubelet_pods.go, validateContainerLogStatus
api::Failure noLog(const PodContainer& of, bool previous) {
    const std::string which = "container \"" + of.name + "\" in pod \"" + of.pod->meta.name + "\"";
    if (previous) return api::badRequest("previous terminated " + which + " not found");
    base::Text reason = "ContainerCreating";
    for (const auto* list :
         {&of.pod->status.initContainerStatuses, &of.pod->status.containerStatuses})
        for (const api::ContainerStatus& status : **list)
            if (status.name == of.name && !status.state.reason.empty())
                reason = status.state.reason;
    return api::badRequest(which + " is waiting to start: " + reason);
}

// Returns 0 when there is no such run.
std::uint64_t runAskedFor(const PodContainer& of, bool previous, const cluster::World& world) {
    const node::ContainerRecord* record = WorldBackend(world).recordOf(of);
    if (!record) return 0;
    // While it waits for its restart, the run that has just ended is the previous one.
    const bool waits = record->current.ended(world.now()) && !of.pod->finished();
    return previous && !waits ? record->last.id : record->current.id;
}

} // namespace

std::vector<Logs::Line> Logs::linesOf(const PodContainer& of, bool previous,
                                      const cluster::World& world) {
    Reader reader{.of = of, .run = runAskedFor(of, previous, world), .from = {}};
    return reader.run == 0 ? std::vector<Line>() : read(reader, world);
}

std::string Logs::spelled(const Line& line, const Reader& reader, const ShownMoment& shown) {
    return (reader.timestamps ? sim::rfc3339(line.at + shown.ahead) + " " : "") + "[model] " +
           line.text + "\n";
}

std::vector<Logs::Line> Logs::read(Reader& reader, const cluster::World& world) {
    const node::ContainerRecord* record = WorldBackend(world).recordOf(reader.of);
    reader.over = !record || (record->current.id != reader.run && record->last.id != reader.run);
    if (reader.over) return {};
    const node::Run& run = record->current.id == reader.run ? record->current : record->last;
    const api::Pod& pod = *reader.of.pod;
    // The runtime goes by the clock of its machine, which may be wrong.
    const sim::Duration skew = world.localTime(world.findMachine(pod.nodeName)) - world.now();
    std::vector<Line> lines;
    const auto add = [&](sim::Time at, const std::string& text) {
        if (at >= reader.from) lines.push_back({at, text});
    };
    add(run.startedAt - skew, record->image + " starts on " + pod.nodeName);
    const auto log = world.traffic()->logs.find(pod.meta.uid);
    if (log != world.traffic()->logs.end() && pod.spec->containers.front().name == record->name)
        for (const cluster::PodLog::Line& line : *log->second.lines)
            if (run.running(line.at + skew))
                add(line.at, "got " + std::to_string(line.requests) +
                                 (line.requests == 1 ? " request" : " requests"));
    reader.over = run.ended(world.now() + skew);
    if (reader.over)
        add(std::max(run.endsAt - skew, reader.from),
            "ends with exit code " + std::to_string(run.exitCode) + " (" +
                std::string(node::text(run.reason)) + ")");
    reader.from = world.now() + sim::nanoseconds(1);
    return lines;
}

void Logs::begin(RequestNumber number, const RequestInfo& asked, const cluster::World& world,
                 const ShownMoment& shown) {
    const api::http::Url& url = asked.url;
    Reader reader{.of = asked.container, .from = {}, .timestamps = url.flag("timestamps")};
    const bool previous = url.flag("previous");
    reader.run = runAskedFor(reader.of, previous, world);
    if (reader.run == 0)
        return writer_.respond(number, failureResponse(noLog(reader.of, previous)));
    if (const auto seconds = countIn(url, "sinceSeconds"))
        reader.from = world.now() - sim::seconds(*seconds);
    if (sim::Time since; sim::parseRfc3339(url.value("sinceTime"), since))
        reader.from = since - shown.ahead;

    const std::vector<Line> lines = read(reader, world);
    const std::size_t tail =
        std::min<std::size_t>(countIn(url, "tailLines").value_or(UINT32_MAX), lines.size());
    HttpResponse response;
    response.contentType = "text/plain";
    for (std::size_t i = lines.size() - tail; i < lines.size(); ++i)
        response.body += spelled(lines[i], reader, shown);
    if (const auto most = countIn(url, "limitBytes"))
        response.body = response.body.substr(0, *most);
    response.goesOn = url.flag("follow") && !reader.over;
    if (response.goesOn) followers_.insert_or_assign(number, std::move(reader));
    writer_.respond(number, std::move(response));
}

void Logs::tell(const cluster::World& world, const ShownMoment& shown) {
    for (auto& [number, reader] : followers_) {
        for (const Line& line : read(reader, world))
            writer_.piece(number, spelled(line, reader, shown));
        if (reader.over) writer_.end(number);
    }
    std::erase_if(followers_, [](const auto& each) { return each.second.over; });
}

void Logs::endAll() {
    for (const auto& each : followers_) writer_.end(each.first);
    followers_.clear();
}

} // namespace maqueta::app
