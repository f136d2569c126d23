#include "diagram/traffic/traffic_layout.h"

#include "base/strings.h"
#include "diagram/layout/calls.h"
#include "diagram/layout/gaps.h"
#include "diagram/text/picture_names.h"
#include "diagram/traffic/service_band.h"
#include "diagram/traffic/traffic_draft.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// In small words, in the lowest room and in a full one.
struct TrafficRow {
    double low, full;
};
constexpr TrafficRow recordsRow{3.6, 6.4}, betweenRows{0.2, 0.8}, middleRow{4.3, 8.2},
    networkRow{1.5, 2.6}, linksRow{1.6, 2.8}, workersRow{10.15, 14.4}, footRow{1.5, 1.7};
constexpr TrafficRow allRows{23.25, 38.5};
constexpr double usualColumns = 76, leastColumns = 52, trafficMargin = 0.9, legendRows = 3.6;

// A size, and the height that the diagram gets at that size.
struct TrafficRoom {
    Fit fit;
    double width = 0;
    double roomy = 1;
    std::size_t workerRows = 1;
};

TrafficRoom trafficRoomOf(const LayoutOptions& options) {
    const Room& room = options.room;
    if (room.empty()) return {{.words = unfoldedWords}, usualColumns, 1};

    const double legend = options.drawsLegend() ? legendRows : 0;
    const auto pixelsFor = [&](double columns, double rows) {
        return std::min(room.w / columns, room.h / (rows + legend));
    };

    // Rows get lower before text gets smaller than a class can read.
    const double readable = std::min(room.readableWords(), pixelsFor(leastColumns, allRows.low));
    const Fit fit =
        fitOfText(room.lettering,
                  std::max({std::min(pixelsFor(usualColumns, allRows.full), room.largestWords()),
                            readable, room.lettering.smallest}));
    const double pixels = fit.words * fit.scale;
    const double height = room.h / pixels - legend;
    const double spare = std::max(0.0, height - allRows.full);
    return {fit, std::max(room.w / pixels, 40.0),
            std::clamp((height - allRows.low) / (allRows.full - allRows.low), 0.0, 1.0),
            1 + std::size_t(spare / (linksRow.full + workersRow.full))};
}

// Services follow their workloads' order. Those without a workload come last. Without a cast
// they stay sorted by namespace and name.
void sortServices(TrafficRecords& records, const RunOrder& order) {
    if (!order.cast) return;

    const auto isService = [](const TrafficRecord& record) { return record.service != nullptr; };
    const auto first = std::ranges::find_if(records, isService);
    const auto end = std::find_if_not(first, records.end(), isService);
    std::ranges::stable_sort(first, end, {}, [&](const TrafficRecord& record) {
        return std::tuple(record.workload.empty(),
                          workloadOrder(order, record.id.ns, record.workload));
    });
}

// The first is open. Without anything to look at, that is where visitors come in.
std::vector<const TrafficRecord*> recordsInFocus(const TrafficDraft& draft,
                                                 const TrafficRecords& records) {
    std::vector<const TrafficRecord*> found;
    const auto offer = [&](const api::ObjectId& id) {
        if (const TrafficRecord* record = base::findBy(records, &TrafficRecord::id, id))
            found.push_back(record);
    };

    for (const api::ObjectId& id : draft.options.traffic.objects) offer(id);
    if (draft.request) {
        // Another record would look like a part of the request.
        offer(draft.request->record());
        offer({"Service", draft.request->leg->ns, draft.request->leg->asks});

        // When no rule matches, the rules that exist are the explanation.
        if (draft.request->event == cluster::RequestEvent::NoRouterRule)
            for (const TrafficRecord& record : records)
                if (record.router && record.id.kind != "Gateway") found.push_back(&record);
        return found;
    }

    if (const cluster::RecordPicture* told = draft.picture.toldRecord())
        for (const TrafficRecord& record : records)
            if (record.id.text() == told->id.text()) found.push_back(&record);
    for (const cluster::VisitorsPicture& group : draft.picture.visitors)
        if (const auto aim = aimedAt(draft.picture, group.to); aim && found.empty())
            offer(idOfSign(draft.picture, *aim));
    if (found.empty() && !records.empty()) found.push_back(&records.front());

    // A Gateway's record has only its ports. The rules are in its route.
    if (found.size() > 1 && found[0]->id.kind == "Gateway" && found[1]->router)
        std::swap(found[0], found[1]);
    return found;
}

// Visitors of an Ingress pass the Service of its controller first.
void addServicesOfControllers(TrafficDraft& draft) {
    for (const cluster::VisitorsPicture& group : draft.picture.visitors) {
        if (!group.to.starts_with("ingress/") || group.flows.seconds.empty()) continue;
        const cluster::FlowSecond& second = *group.flows.seconds.back();
        for (const cluster::FlowSecond::Flow& flow : second.flows) {
            const auto [ns, name] = base::cut(second.stepOf(flow).service, '/');
            const cluster::ServicePicture* service = draft.picture.service(ns, name);
            if (service && second.stepOf(flow).from.empty()) draft.services.push_back(service);
        }
    }
}

// Returns the open record, or null.
const TrafficRecord* takeFocus(TrafficDraft& draft, const TrafficRecords& records) {
    const std::vector<const TrafficRecord*> focus = recordsInFocus(draft, records);
    if (!draft.request) draft.rates = visitRatesOf(draft.picture);
    if (focus.empty()) return nullptr;

    for (const TrafficRecord* record : focus)
        for (const cluster::ServicePicture* service : servicesBehind(*record, draft.picture))
            draft.services.push_back(service);
    if (focus.front()->router) addServicesOfControllers(draft);
    draft.traffic.open = focus.front()->id;
    return focus.front();
}

void addNetwork(TrafficDraft& draft, const Box& row) {
    const double words = draft.sketch.words();
    draft.layout.network = row;

    const bool acts = draft.request && draft.request->isOfPacket() &&
                      draft.request->event != cluster::RequestEvent::StaysOnNode;
    const std::string name = draft.sketch.say({MAQUETA_TEXT("Traffic", "Virtual network")});
    const Box label =
        inset({row.x, row.y, draft.sketch.widthOf(name, boldText) + 1.6 * words, row.h},
              0.3 * words, 0.12 * row.h);
    using enum DrawnShape::Look;
    draft.sketch.addLabel(
        {acts ? DrawnShape::Form::Pill : DrawnShape::Form::Words, label, acts ? Actor : Plain},
        name, acts ? boldText : softText);
}

} // namespace

Layout trafficLayoutOf(const cluster::Picture& picture, const LayoutOptions& options,
                       const application::Graph* graph) {
    TrafficRecords records = trafficRecordsOf(picture, graph);
    sortServices(records, options.order);
    std::stable_partition(records.begin(), records.end(), [&](const TrafficRecord& record) {
        return !picture.isOutsideContext(record.id.ns);
    });
    const std::optional<ToldRequest> request = toldRequestOf(picture, options.traffic.request);
    const TrafficRoom room = trafficRoomOf(options);
    const double words = room.fit.words;

    Layout layout;
    layout.fit = room.fit;
    layout.namePrefix = namePrefixOf(picture);
    layout.fit.legend = room.roomy > 0.5;
    TrafficDraft draft{picture,
                       options,
                       layout,
                       layout.subject.emplace<TrafficLayout>(),
                       {layout.shapes, words, options.local},
                       room.roomy,
                       request};
    const ServiceBand band{picture, records, takeFocus(draft, records), request.has_value(),
                           options.firstInList};

    Box row{trafficMargin * words, 0, (room.width - 2 * trafficMargin) * words, 0};
    const auto next = [&](TrafficRow above, TrafficRow height) {
        row = {row.x, row.bottom() + draft.size(above.low, above.full), row.w,
               draft.size(height.low, height.full)};
        return row;
    };

    layout.list = addServiceBand(draft.sketch, band, next(betweenRows, recordsRow));
    draft.middle = next(betweenRows, middleRow);
    addNetwork(draft, next(betweenRows, networkRow));
    std::vector<Box> rows;
    while (rows.size() < room.workerRows) rows.push_back(next(linksRow, workersRow));
    row = rows[addNodeCards(draft, rows) - 1];
    layout.gaps = gapsOf(picture, layout);

    if (request)
        addRequest(draft, *request);
    else
        addStreams(draft);

    next({}, footRow);
    if (options.drawsLegend()) layout.legend = next({}, {legendRows, legendRows});
    layout.bounds = {0, 0, room.width * words, row.bottom()};
    return layout;
}

} // namespace maqueta::diagram
