#include "app/server/kubelet/logs.h"

#include "api/kinds/pod_rest.h"
#include "api/serving/failures.h"
#include "app/server/kubelet/container_run.h"
#include "base/strings.h"
#include "images/catalogue.h"
#include "visits/visitors.h"

#include <algorithm>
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

const api::ContainerStatus* statusOfContainer(const PodContainer& of) {
    for (const auto* list :
         {&of.pod->status.initContainerStatuses, &of.pod->status.containerStatuses,
          &api::ephemeralStatusesOf(of.pod->status)})
        for (const api::ContainerStatus& status : **list)
            if (status.name == of.name) return &status;
    return nullptr;
}

// pkg/kubelet/kubelet_pods.go, validateContainerLogStatus
api::Failure noLog(const PodContainer& of, bool previous) {
    const std::string which = "container \"" + of.name + "\" in pod \"" + of.pod->meta.name + "\"";
    if (previous) return api::badRequest("previous terminated " + which + " not found");
    const api::ContainerStatus* status = statusOfContainer(of);
    std::string reason = status ? status->state.reason.str() : std::string();
    if (of.pod->finished() && reason != "PodInitializing")
        return api::badRequest(which + (status ? " is terminated" : " is not available"));
    if (reason.empty()) reason = "ContainerCreating";
    if (reason == "ErrImagePull") reason = "image can't be pulled";
    if (reason == "ImagePullBackOff") reason = "trying and failing to pull image";
    return api::badRequest(which + " is waiting to start: " + reason);
}

// Returns 0 when there is no such run.
std::uint64_t runAskedFor(const PodContainer& of, bool previous, const cluster::World& world) {
    const ContainerRun newest = findRun(world, of);
    if (!newest.run) return 0;
    // While it waits for its restart, the run that has just ended is the previous one.
    const api::ContainerStatus* status = statusOfContainer(of);
    const bool waits =
        newest.over && status && status->state.type == api::ContainerState::Type::Waiting;
    return previous && !waits ? newest.container->last.id : newest.run->id;
}

std::vector<Logs::Line> linesPrinted(const shell::Log& log, shell::Log::Offset from) {
    std::vector<Logs::Line> lines;
    for (const shell::Printed& printed : log.since(from))
        for (std::string_view rest = printed.bytes; !rest.empty();) {
            if (lines.empty() || lines.back().ends) lines.push_back({printed.at, {}});
            const std::size_t end = rest.find('\n');
            lines.back().text += rest.substr(0, end);
            lines.back().ends = end != rest.npos;
            rest.remove_prefix(lines.back().ends ? end + 1 : rest.size());
        }
    return lines;
}

// The runtime writes all nine digits.
std::string timestampOf(sim::Time at) {
    constexpr std::int64_t second = sim::seconds(1).ns;
    std::string text = sim::rfc3339(at);
    const std::string digits = std::to_string(second + (at.ns % second + second) % second);
    return text.insert(text.size() - 1, "." + digits.substr(1));
}

// What the add-ons print first. kube-proxy's lines lack klog's prefix.
std::vector<std::string> startLinesOf(std::string_view image, const api::Pod& pod) {
    const auto [name, tag] = base::cut(image.substr(image.rfind('/') + 1), ':');
    if (!tag.starts_with('v')) return {};
    if (name == "coredns") return {".:53", "CoreDNS-" + std::string(tag.substr(1))};
    if (name != "kube-proxy") return {};
    return {R"("Using iptables proxy")",
            R"x("Successfully retrieved node IP(s)" IPs=[")x" + pod.status.hostIp + "\"]",
            R"("Using iptables Proxier")",
            R"("Version info" version=")" + std::string(tag) + '"',
            R"("Starting service config controller")",
            R"("Starting endpoint slice config controller")"};
}

} // namespace

std::vector<Logs::Line> Logs::linesOf(const PodContainer& of, bool previous,
                                      const cluster::World& world) {
    Reader reader{.of = of, .run = runAskedFor(of, previous, world)};
    return reader.run == 0 ? std::vector<Line>() : read(reader, world);
}

std::vector<Logs::Line> Logs::read(Reader& reader, const cluster::World& world) {
    const ContainerRun found = findRun(world, reader.of, reader.run);
    reader.over = found.over;
    if (!found.run) return {};
    const node::Run& run = *found.run;
    const api::Pod& pod = *reader.of.pod;
    std::vector<Line> lines;
    if (found.printed)
        lines = linesPrinted(*found.printed, std::exchange(reader.offset, found.printed->end()));
    // Lines stay in the order of their times, and one of the model never joins a printed one.
    const auto add = [&](sim::Time at, const std::string& text) {
        const auto place = std::ranges::upper_bound(lines, at, {}, &Line::at);
        if (place != lines.begin()) std::prev(place)->ends = true;
        lines.insert(place, {at, "[model] " + text});
    };
    const auto atEnd = [&](sim::Time at) {
        return std::max({at, reader.from, lines.empty() ? at : lines.back().at});
    };
    // The runtime goes by the clock of its machine, which may be wrong.
    const sim::Duration skew = world.localTime(found.pod.machine) - world.now();
    if (!run.read && !reader.toldStart)
        for (std::string& text : startLinesOf(found.container->image, pod))
            lines.push_back({atEnd(run.startedAt - skew), std::move(text), true});
    if (!run.read && !std::exchange(reader.toldStart, true))
        add(atEnd(run.startedAt - skew),
            base::fill(!images::isKnown(found.container->image) &&
                               startLinesOf(found.container->image, pod).empty()
                           ? MAQUETA_TEXT("Remarks", "{image} starts on {node}. The model does not "
                                                     "know this image, and assumes that it works")
                           : MAQUETA_TEXT("Remarks", "{image} starts on {node}"),
                       {{"image", found.container->image.str()}, {"node", pod.nodeName.str()}}));
    const auto log = world.traffic()->logs.find(pod.meta.uid);
    if (log != world.traffic()->logs.end() && pod.spec->containers.front().name == reader.of.name)
        for (const cluster::PodLog::Line& line : *log->second.lines)
            if (line.at >= reader.from && run.running(line.at + skew))
                add(line.at,
                    base::fill(line.requests == 1 ? MAQUETA_TEXT("Remarks", "got 1 request")
                                                  : MAQUETA_TEXT("Remarks", "got {n} requests"),
                               {{"n", std::to_string(line.requests)}}));
    if (found.over && !run.read)
        add(atEnd(run.endsAt - skew),
            base::fill(MAQUETA_TEXT("Remarks", "ends with exit code {code} ({reason})"),
                       {{"code", std::to_string(run.exitCode)},
                        {"reason", std::string(node::text(run.reason))}}));
    reader.from = world.now() + sim::nanoseconds(1);
    return lines;
}

std::string Logs::spell(std::span<const Line> lines, Reader& reader, const ShownMoment& shown) {
    std::string text;
    for (const Line& line : lines) {
        if (reader.timestamps && !reader.inLine) text += timestampOf(line.at + shown.ahead()) + " ";
        text.append(line.text).append(line.ends ? "\n" : "");
        reader.inLine = !line.ends;
    }
    text.resize(std::min(text.size(), reader.bytesLeft));
    reader.bytesLeft -= text.size();
    reader.over = reader.over || reader.bytesLeft == 0;
    return text;
}

void Logs::begin(RequestNumber number, const HttpRequest& /*http*/, const RequestInfo& asked,
                 const ShownMoment& shown) {
    const cluster::World& world = cluster_.world();
    const api::http::Url& url = asked.url;
    const bool previous = url.flag("previous");
    Reader reader{.of = asked.container,
                  .run = runAskedFor(asked.container, previous, world),
                  .timestamps = url.flag("timestamps")};
    if (reader.run == 0)
        return writer_.respond(number, failureResponse(noLog(reader.of, previous)));
    if (const auto most = countIn(url, "limitBytes")) reader.bytesLeft = *most;
    sim::Time since;
    if (sim::parseRfc3339(url.value("sinceTime"), since)) since = since - shown.ahead();
    if (const auto seconds = countIn(url, "sinceSeconds"))
        since = world.now() - sim::seconds(*seconds);

    std::vector<Line> lines = read(reader, world);
    std::erase_if(lines, [&](const Line& line) { return line.at < since; });
    const std::size_t tail =
        std::min<std::size_t>(countIn(url, "tailLines").value_or(UINT32_MAX), lines.size());
    HttpResponse response;
    response.contentType = "text/plain";
    response.body = spell(std::span(lines).last(tail), reader, shown);
    response.goesOn = url.flag("follow") && !reader.over;
    if (response.goesOn) followers_.insert_or_assign(number, std::move(reader));
    writer_.respond(number, std::move(response));
}

void Logs::tell(const ShownMoment& shown) {
    for (auto& [number, reader] : followers_) {
        const std::vector<Line> lines = read(reader, cluster_.world());
        if (!lines.empty()) writer_.piece(number, spell(lines, reader, shown));
        if (reader.over) writer_.end(number);
    }
    std::erase_if(followers_, [](const auto& each) { return each.second.over; });
}

void Logs::endAll(const std::string& /*why*/) {
    for (const auto& each : followers_) writer_.end(each.first);
    followers_.clear();
}

} // namespace maqueta::app
