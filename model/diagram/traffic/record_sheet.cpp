#include "diagram/traffic/record_sheet.h"

#include "base/strings.h"
#include "picture/machine_state.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;

constexpr double sheetMargin = 0.6, beforeTitle = 1.3, roomyList = 30;

std::string portsText(const cluster::ServicePicture& service) {
    return base::replaced(base::joined(service.ports, ","), "/TCP", "");
}

std::string addressText(const cluster::ServicePicture& service) {
    if (service.address == "None") return "headless";
    return service.type == "ExternalName" ? service.address
                                          : service.address + ':' + portsText(service);
}

// The longest comes first. There are none where no packet is rewritten.
std::vector<std::string> waysToSayPorts(const cluster::ServicePicture& service) {
    const bool rewrites = service.address != "None" && service.type != "ExternalName";
    if (!rewrites || service.targetPorts.empty()) return {};

    const std::string targets = "targetPort " + base::joined(service.targetPorts, ",");
    if (service.ports.size() == 1) return {"port " + portsText(service) + " → " + targets, targets};

    std::vector<std::string> pairs;
    for (std::size_t i = 0; i < service.ports.size(); ++i)
        pairs.push_back(base::replaced(service.ports[i], "/TCP", "") + " → " +
                        service.targetPorts[i]);
    return {"port → targetPort " + base::joined(pairs, ", "), targets};
}

std::string typeText(const cluster::ServicePicture& service) {
    if (service.address == "None") return "clusterIP: None";
    if (!service.balancer.empty()) return service.type + ' ' + service.balancer;
    const bool hasNodePort = !service.nodePorts.empty() && service.nodePorts.front() > 0;
    return hasNodePort ? service.type + ' ' + std::to_string(service.nodePorts.front())
                       : service.type;
}

base::Sentence selectorOf(const cluster::ServicePicture& service) {
    if (service.type == "ExternalName") return {MAQUETA_TEXT("Traffic", "only a name in DNS")};
    return {service.selector.empty() ? MAQUETA_TEXT("Traffic", "no selector")
                                     : MAQUETA_TEXT("Traffic", "selects {labels}"),
            {{"labels", service.selector}}};
}

// Returns the label of the selector that the fewest Services use, and counts the others.
std::string tellingLabelOf(const cluster::ServicePicture& service,
                           const cluster::Picture& picture) {
    const std::vector<std::string_view> labels = base::split(service.selector, ',');
    const auto users = [&](std::string_view label) {
        return std::ranges::count_if(picture.services, [&](const cluster::ServicePicture& other) {
            return base::contains(other.selector, label);
        });
    };

    if (labels.size() < 2) return service.selector;
    return std::string(std::ranges::min(labels, {}, users)) + " +" +
           std::to_string(labels.size() - 1);
}

std::string ruleText(const cluster::RouterPicture& router, const cluster::RouterLine& line) {
    if (router.kind == "Gateway") return line.when + " :" + line.portText();

    std::string text =
        (router.hosts.size() > 1 ? line.host : "") + (line.path.empty() ? "*" : line.path);
    if (!line.when.empty()) text += ' ' + line.when;
    text += " → " + line.service + ':' + line.portText();
    return line.percent ? text + " (" + std::to_string(*line.percent) + " %)" : text;
}

base::Sentence kindOf(const TrafficRecord& record) {
    return record.id.kind == "NetworkPolicy" ? base::Sentence{MAQUETA_TEXT("Traffic", "policy")}
                                             : base::verbatim(record.id.kind);
}

base::Sentence summaryOf(const TrafficRecord& record) {
    if (!record.trouble.empty()) return record.trouble.word;
    if (!record.service) return kindOf(record);
    if (record.service->type == "ExternalName") return base::verbatim("alias");
    return {"{n} {n|pod|pods}", {{"n", std::to_string(record.service->ready)}}};
}

std::string spokenRecord(const ShapeSketch& sketch, const TrafficRecord& record) {
    std::vector<std::string> facts;
    if (const cluster::ServicePicture* service = record.service) {
        facts = {addressText(*service), typeText(*service), sketch.say(selectorOf(*service)),
                 sketch.say(summaryOf(record))};
        if (const auto ports = waysToSayPorts(*service); !ports.empty())
            facts.push_back(ports.front());
        for (const cluster::EndpointPicture& endpoint : service->endpoints)
            if (endpoint.ready) facts.push_back(endpoint.text());
    } else if (record.router) {
        facts = {record.router->hostsText()};
        for (const cluster::RouterLine& line : record.router->lines)
            facts.push_back(ruleText(*record.router, line));
    } else {
        facts = {sketch.say(record.protects), sketch.say(record.allows)};
    }

    if (!record.trouble.empty()) facts.push_back(sketch.say(record.trouble.whole));
    return record.id.kind + ' ' + record.title + ": " + base::joined(facts, ", ");
}

std::size_t addSheet(ShapeSketch& sketch, const TrafficRecord& record, const Box& box, Look look) {
    return sketch.add(DrawnShape{Form::Record, box, record.trouble.empty() ? look : Look::Failed,
                                 record.id, spokenRecord(sketch, record)});
}

void putHexagon(ShapeSketch& sketch, TextRow& row, const TrafficRecord& record, Form form,
                Look look) {
    const double radius = 0.55 * sketch.words();
    const Box place = row.take(beforeTitle * sketch.words());
    sketch.addHexagon(form, {place.x + 0.9 * radius, place.centre().y}, radius, look,
                      {record.id.ns, record.workload});
}

// A sheet may have room for only two or three.
std::vector<cluster::EndpointPicture> tellingFirst(const cluster::ServicePicture& service,
                                                   const cluster::Picture& picture) {
    constexpr std::int32_t few = 4;
    std::vector<cluster::EndpointPicture> all = service.endpoints;
    std::stable_partition(all.begin(), all.end(), [&](const cluster::EndpointPicture& each) {
        const bool isPicked =
            service.all > few &&
            base::findBy(picture.request, &cluster::RequestLeg::toAddress, each.address);
        return isPicked || !each.ready || isStillListed(each, picture);
    });
    return all;
}

// Its facts run on from line to line.
class OpenSheet {
public:
    OpenSheet(ShapeSketch& sketch, const TrafficRecord& record, const Box& box, Look look,
              std::size_t mostLines)
        : sketch_(sketch), record_(record) {
        constexpr double lineHeight = 1.4;
        const std::size_t shape = addSheet(sketch, record, box, look);
        const Box inside = inset(box, sheetMargin * sketch.words(), 0.15 * sketch.words());
        const auto lines = std::clamp<std::size_t>(
            std::size_t(inside.h / (lineHeight * sketch.words())), 2, mostLines);
        for (std::size_t i = 0; i < lines; ++i)
            rows_.emplace_back(sketch, shape, lineOf(inside, i, lines));

        if (record.service) putHexagon(sketch, row(), record, Form::Pod, Look::Plain);
        // A Service's address is worth more than the end of a long name.
        const double kept =
            record.service
                ? std::min(row().room() / 2, sketch.widthOf(addressText(*record.service), boldText))
                : 0;
        TextRow(sketch, shape,
                row().take(std::min(row().room() - kept - sketch.words(),
                                    sketch.widthOf(record.title, large))))
            .put(record.title, large);
        row().take(0.4 * sketch.words());
    }

    // Returns how many lines it has used.
    std::size_t write(const cluster::Picture& picture) {
        if (record_.service)
            write(*record_.service, picture);
        else if (record_.router)
            write(*record_.router);
        else
            writePolicy();
        return line_ + 1;
    }

private:
    static constexpr DrawnText::Style large{1.25, true};

    void write(const cluster::ServicePicture& service, const cluster::Picture& picture) {
        row().put(addressText(service), large);
        writeSettings(service, picture);

        // The ports have a place among the facts, or else they lead the endpoints.
        const std::vector<std::string> ports = waysToSayPorts(service);
        const bool hasSaidPorts = ports.empty() || putFact(ports.front(), usualText);

        beginList();
        if (!hasSaidPorts)
            row().putWhole(row().room() > roomyList * sketch_.words() ? ports.front()
                                                                      : ports.back(),
                           usualText);
        else if (service.all > 0 && record_.trouble.empty())
            row().putWhole("endpoints", softText);
        std::int32_t left = service.all;
        for (const cluster::EndpointPicture& endpoint : tellingFirst(service, picture)) {
            if (!putEndpoint(endpoint, isStillListed(endpoint, picture), left > 1)) break;
            --left;
        }
        if (left > 0) row().putWhole('+' + std::to_string(left), softText);
    }

    void writeSettings(const cluster::ServicePicture& service, const cluster::Picture& picture) {
        const std::string selector = sketch_.say(selectorOf(service));
        for (const std::string& fact :
             {typeText(service), selector,
              std::string(service.localOutside ? "externalTrafficPolicy: Local" : ""),
              service.ns == "default" ? "" : "namespace " + service.ns}) {
            if (fact.empty() || putFact(fact, softText) || fact != selector) continue;

            // The label that tells it from other Services stands for all.
            const std::string brief = sketch_.say({MAQUETA_TEXT("Traffic", "selects {labels}"),
                                                   {{"labels", tellingLabelOf(service, picture)}}});
            if (line_ > 0 && !service.selector.empty()) row().put(brief, softText);
        }
    }

    void write(const cluster::RouterPicture& router) {
        row().put(router.kind, softText);
        if (!router.hosts.empty()) row().put(router.hostsText(), boldText);

        beginList();
        std::size_t left = router.lines.size();
        for (const cluster::RouterLine& line : router.lines) {
            const std::string text = ruleText(router, line);
            if (!makeRoom(sketch_.widthOf(text, usualText), left > 1)) break;
            row().put(text, usualText);
            --left;
        }
        if (left > 0) row().putWhole('+' + std::to_string(left), softText);
    }

    void writePolicy() {
        row().putWhole(record_.id.kind, softText);
        if (rows_.size() > 2) ++line_;
        row().put(sketch_.say(record_.protects), usualText);
        ++line_;
        row().put(sketch_.say(record_.allows), usualText);
    }

    TextRow& row() { return rows_[line_]; }

    bool putFact(const std::string& fact, const DrawnText::Style& style) {
        const bool hasLineToSpare = line_ + 2 < rows_.size();
        if (!row().fits(fact, style) && hasLineToSpare) ++line_;
        return row().putWhole(fact, style);
    }

    void beginList() {
        ++line_;
        if (record_.trouble.empty()) return;

        const std::string word = sketch_.say(record_.trouble.word),
                          plain = sketch_.say(record_.trouble.plain);
        row().put(base::contains(plain, word) ? plain : word + ": " + plain, failedText);
    }

    // The last line keeps room to count what follows.
    bool makeRoom(double width, bool moreFollow) {
        if (row().room() < width && line_ + 1 < rows_.size()) ++line_;
        const bool counts = moreFollow && line_ + 1 == rows_.size();
        return row().room() >= width + (counts ? 3.2 * sketch_.words() : 0);
    }

    bool putEndpoint(const cluster::EndpointPicture& endpoint, bool isLost, bool moreFollow) {
        const std::string text =
            endpoint.ready ? endpoint.text()
                           : sketch_.say({MAQUETA_TEXT("Traffic", "{address} (not Ready)"),
                                          {{"address", endpoint.address}}});
        const double width = beforeTitle * sketch_.words() + sketch_.widthOf(text, usualText);
        if (!makeRoom(width, moreFollow)) return false;

        const Box start = row().take(0);
        if (isLost)
            sketch_.add(DrawnShape{
                Form::Pill, inset({start.x, start.y, width, start.h}, -0.25 * sketch_.words(), 0),
                Look::Warning});
        putHexagon(sketch_, row(), record_, Form::Endpoint,
                   endpoint.ready ? Look::Plain : Look::Pale);
        row().put(text, endpoint.ready ? usualText : softText);
        return true;
    }

    ShapeSketch& sketch_;
    const TrafficRecord& record_;
    std::vector<TextRow> rows_;
    std::size_t line_ = 0;
};

} // namespace

void addOpenRecord(ShapeSketch& sketch, const cluster::Picture& picture,
                   const TrafficRecord& record, const Box& box, Look look) {
    // A trial says how many lines share the height.
    ShapeList unused;
    ShapeSketch trial = sketch.into(unused);
    const std::size_t lines = OpenSheet(trial, record, box, look, 3).write(picture);
    OpenSheet(sketch, record, box, look, lines).write(picture);
}

std::size_t addClosedRecord(ShapeSketch& sketch, const TrafficRecord& record, const Box& box,
                            Look look) {
    const std::size_t shape = addSheet(sketch, record, box, look);
    const std::size_t lines = box.h > 2.8 * sketch.words() ? 2 : 1;
    const Box inside = inset(box, sheetMargin * sketch.words(), 0.08 * box.h);

    TextRow title(sketch, shape, lineOf(inside, 0, lines));
    if (record.service) putHexagon(sketch, title, record, Form::Pod, look);
    title.put(record.closedTitle, usualText);
    if (lines == 1 && !record.service) title.putWhole(sketch.say(kindOf(record)), softText);
    if (lines > 1)
        TextRow(sketch, shape, lineOf(inside, 1, lines))
            .put(sketch.say(summaryOf(record)), record.trouble.empty() ? softText : failedText);
    return shape;
}

double closedWidthOf(const ShapeSketch& sketch, const TrafficRecord& record, bool twoLines) {
    const double words = sketch.words();
    double width =
        sketch.widthOf(record.closedTitle, usualText) + (record.service ? beforeTitle * words : 0);
    if (twoLines)
        width = std::max(width, sketch.widthOf(sketch.say(summaryOf(record)), boldText));
    else if (!record.service)
        width += sketch.widthOf(sketch.say(kindOf(record)), softText) + 0.5 * words;
    return width + 2 * sheetMargin * words;
}

bool isStillListed(const cluster::EndpointPicture& endpoint, const cluster::Picture& picture) {
    const cluster::MachinePicture* node = picture.machine(endpoint.node);
    return endpoint.ready && node && isOutOfReach(*node);
}

} // namespace maqueta::diagram
