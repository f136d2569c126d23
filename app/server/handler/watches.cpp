#include "app/server/handler/watches.h"

#include "api/serving/operation.h"
#include "api/validation/field_error.h"

#include <algorithm>
#include <charconv>

namespace maqueta::app {
namespace {

using base::Json;

// kube-apiserver sends a bookmark about once a minute, and only when something has changed.
constexpr std::int64_t secondsBetweenMarks = 60;

std::string_view nameOf(api::WatchEventType type) {
    switch (type) {
    case api::WatchEventType::Added: return "ADDED";
    case api::WatchEventType::Modified: return "MODIFIED";
    case api::WatchEventType::Deleted: return "DELETED";
    case api::WatchEventType::Bookmark: return "BOOKMARK";
    case api::WatchEventType::Error: return "ERROR";
    }
    return {};
}

base::Ref<api::WatchOptions> optionsOf(const api::Request& request) {
    auto options = base::makeRef<api::WatchOptions>();
    options->kind = request.kind;
    if (request.kind == api::Kind::Other) options->keyPrefix = api::storagePrefix(request);
    options->ns = request.ns;
    options->labelSelector = request.list.labelSelector;
    options->fieldSelector = request.list.fieldSelector;
    // "/watch/namespaces/default/pods/web": one object.
    if (!request.name.empty())
        options->fieldSelector.push_back(
            {.path = "metadata.name", .equal = true, .value = request.name});
    options->userAgent = request.userAgent;
    return options;
}

} // namespace

void Watches::begin(RequestNumber number, RequestInfo asked, const Moment& moment) {
    Watch watch;
    watch.options = optionsOf(*asked.request);
    const std::int64_t version = asked.request->resourceVersion;
    watch.options->resourceVersion = std::max<std::int64_t>(version, 0);
    watch.marks = asked.url.flag("allowWatchBookmarks");
    watch.markedAt = moment.clientsNow;
    std::int64_t seconds = 0;
    const std::string limit = asked.url.value("timeoutSeconds");
    std::from_chars(limit.data(), limit.data() + limit.size(), seconds);
    if (seconds > 0) watch.endsAt = moment.clientsNow + seconds;
    const bool initial = asked.url.flag("sendInitialEvents");
    if (initial) watch.options->resourceVersion = 0;
    if (!initial && version <= 0 && asked.url.find("sendInitialEvents"))
        watch.options->resourceVersion = moment.server.picture().revision;
    watch.asked = std::move(asked);

    watch.told = watch.options->resourceVersion;
    const auto batch = watchNow(moment.server, moment.backend, watch.options);
    // A selector that cannot be served is refused before the stream begins.
    if (batch->failure.code == 400) return writer_.respond(number, failureResponse(batch->failure));
    HttpResponse open;
    open.goesOn = true;
    writer_.respond(number, std::move(open));
    const auto [at, added] = watches_.insert_or_assign(number, std::move(watch));
    takeBatch(number, at->second, *batch, moment);
    if (initial && watches_.contains(number))
        mark(number, at->second, batch->resourceVersion, true, moment);
}

void Watches::tell(const Moment& moment) {
    const std::int64_t newest = moment.server.picture().revision;
    for (auto next = watches_.begin(); next != watches_.end();) {
        const auto [number, watch] = *next;
        Watch& kept = (next++)->second; // it may end below
        if (kept.endsAt != 0 && moment.clientsNow >= kept.endsAt) {
            // The client can go on from there, however long ago its last event was.
            if (kept.marks) mark(number, kept, kept.told, false, moment);
            writer_.end(number);
            watches_.erase(number);
            continue;
        }
        if (newest <= kept.told) continue;
        auto since = base::makeRef<api::WatchOptions>(*kept.options);
        since->resourceVersion = kept.told;
        takeBatch(number, kept, *watchNow(moment.server, moment.backend, since), moment);
    }
}

void Watches::takeBatch(RequestNumber number, Watch& watch, const api::WatchBatch& batch,
                        const Moment& moment) {
    if (batch.failure.code != 0) {
        send(number, "ERROR", api::statusJson(batch.failure));
        writer_.end(number);
        watches_.erase(number);
        return;
    }
    watch.asked.style.shown = moment.shown;
    for (const api::WatchEvent& event : batch.events) {
        Json object = styledObject(event.object, watch.asked.resource, watch.asked.style);
        if (watch.asked.style.accepted.form == Accepted::Form::Table) {
            if (!watch.columns) object["columnDefinitions"] = nullptr;
            watch.columns = false;
        }
        send(number, nameOf(event.type), std::move(object));
    }
    const bool changed = batch.resourceVersion > watch.told;
    watch.told = std::max(watch.told, batch.resourceVersion);
    if (watch.marks && changed && moment.clientsNow >= watch.markedAt + secondsBetweenMarks)
        mark(number, watch, watch.told, false, moment);
}

void Watches::mark(RequestNumber number, Watch& watch, std::int64_t version, bool endOfList,
                   const Moment& moment) {
    Json metadata = {{"resourceVersion", std::to_string(version + moment.shown.versions)},
                     {"creationTimestamp", nullptr}};
    if (endOfList) metadata["annotations"] = {{"k8s.io/initial-events-end", "true"}};
    const api::http::Resource& resource = watch.asked.resource;
    send(number, "BOOKMARK",
         {{"kind", resource.kindName},
          {"apiVersion", resource.apiVersion},
          {"metadata", std::move(metadata)}});
    watch.markedAt = moment.clientsNow;
}

void Watches::send(RequestNumber number, std::string_view type, Json object) {
    writer_.piece(number, base::jsonText({{"type", type}, {"object", std::move(object)}}) + "\n");
}

bool Watches::anyIsOfOneObject() const {
    return std::ranges::any_of(watches_, [](const auto& each) {
        return std::ranges::any_of(each.second.options->fieldSelector, [](const auto& field) {
            return field.equal && field.path == "metadata.name";
        });
    });
}

void Watches::endAll() {
    for (const auto& each : watches_) writer_.end(each.first);
    watches_.clear();
}

} // namespace maqueta::app
