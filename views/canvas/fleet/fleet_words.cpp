#include "views/canvas/fleet/fleet_words.h"

#include "diagram/text/picture_names.h"
#include "views/canvas/fleet/tile_painter.h"
#include "views/canvas/words.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

QString joinedFacts(const QString& first, const QString& second) {
    return first + " · " + second;
}

QString fromTo(const QString& from, const QString& to) {
    return from + " → " + to;
}

} // namespace

QStringList namesOfZone(const diagram::Fleet& fleet, std::size_t zone) {
    const diagram::FleetGroup& group = fleet.zones[zone].group;

    if (group.merged > 0)
        return {CanvasText::tr("%1 more").arg(group.merged),
                QStringLiteral("+%1").arg(group.merged)};
    if (group.name.empty() && fleet.zones.size() == 1) return {CanvasText::tr("all workers")};

    const QString title =
        toQString(diagram::titleOfGroup(fleet.labels.columns, group.name, modelText));
    if (group.name.empty()) return {title, title, QStringLiteral("–")};

    std::vector<std::string> all;
    for (const diagram::FleetZone& other : fleet.zones) all.push_back(other.group.name);
    return {title, toQString(group.name), toQString(diagram::tellingEndOf(group.name, all))};
}

QStringList countsOfZone(const diagram::FleetCount& count, const diagram::FleetCount* today) {
    const auto changed = [](std::size_t from, std::size_t to, const QString& text) {
        return from == to ? text : fromTo(groupedText(std::int64_t(from)), text);
    };
    const diagram::FleetCount& before = today ? *today : count;
    const QString nodes = changed(before.nodes, count.nodes, nodesText(count.nodes));
    const QString pods = changed(before.pods, count.pods, podsText(count.pods));
    return {joinedFacts(nodes, pods), before.pods == count.pods ? nodes : pods,
            nodesText(count.nodes)};
}

QStringList troubleOfZone(const diagram::FleetCount& count, const diagram::FleetCount* today) {
    if (count.silent == 0 && count.off == 0) return {};
    const QString says = count.silent > 0 ? CanvasText::tr("%1 NotReady").arg(count.silent)
                                          : CanvasText::tr("%1 without power").arg(count.off);
    const bool all = std::max(count.silent, count.off) == count.nodes;
    QStringList ways{joinedFacts(says, podsText((today ? *today : count).pods)), says};
    if (!all) ways.first() = joinedFacts(nodesText(count.nodes), says);
    return ways;
}

QStringList namesOfResource(diagram::NodeResource resource) {
    if (resource == diagram::NodeResource::Cpu)
        return {CanvasText::tr("CPU requested"), CanvasText::tr("CPU")};
    if (resource == diagram::NodeResource::Memory)
        return {CanvasText::tr("Memory requested"), CanvasText::tr("Memory"),
                CanvasText::tr("Mem.")};
    if (resource == diagram::NodeResource::Gpus)
        return {CanvasText::tr("GPUs requested"), CanvasText::tr("GPUs")};
    if (resource == diagram::NodeResource::Devices)
        return {CanvasText::tr("Devices requested"), CanvasText::tr("Devices")};
    return {CanvasText::tr("Places for pods taken"), CanvasText::tr("Pods")};
}

QStringList loadsOf(const diagram::FleetCount& count, const diagram::FleetCount* today,
                    diagram::NodeResource resource) {
    const QString now = percentText(count.load(resource));
    const QString before = today ? percentText(today->load(resource)) : now;
    return before == now ? QStringList{now} : QStringList{fromTo(before, now), now};
}

QStringList shortageTexts(const diagram::Shortage& shortage) {
    using diagram::NodeResource;
    const QString full = CanvasText::tr("No room left.");
    if (shortage.resource == NodeResource::Pods)
        return {CanvasText::tr("No node takes another pod."), full};
    if (shortage.resource == NodeResource::Devices)
        return {CanvasText::tr("No node has enough devices left."), full};
    const auto in = [&](double unit) {
        return shownLocale().toString(double(shortage.amount) / unit, 'g', 6);
    };
    constexpr int mebi = 1 << 20, gibi = 1 << 30;
    const QString amount = shortage.resource == NodeResource::Cpu    ? in(1000) + " CPU"
                           : shortage.resource == NodeResource::Gpus ? in(1) + " GPU"
                           : shortage.amount % gibi != 0             ? in(mebi) + " MiB"
                                                                     : in(gibi) + " GiB";
    return {CanvasText::tr("No node has %1 left.").arg(amount), full};
}

QString nameOfPool(const diagram::Fleet& fleet, std::size_t pool) {
    const diagram::FleetGroup& group = fleet.pools[pool].group;
    if (group.merged > 0 && fleet.pools.size() == 1)
        return CanvasText::tr("%n pools", nullptr, int(group.merged));
    if (group.merged > 0) return CanvasText::tr("%n more pools", nullptr, int(group.merged));
    return toQString(group.name.empty() ? diagram::titleOfGroup(fleet.labels.rows, {}, modelText)
                                        : group.name);
}

QString nodesText(std::size_t nodes) {
    return nodes == 1 ? CanvasText::tr("1 node")
                      : CanvasText::tr("%1 nodes").arg(groupedText(std::int64_t(nodes)));
}

QString podsText(std::size_t pods) {
    return pods == 1 ? CanvasText::tr("1 pod")
                     : CanvasText::tr("%1 pods").arg(groupedText(std::int64_t(pods)));
}

QString percentText(double part) {
    return QStringLiteral("%1 %").arg(qRound(100 * part));
}

QString loadText(double cpu, double memory) {
    return CanvasText::tr("CPU %1 % · Memory %2 %")
        .arg(qRound(100 * cpu))
        .arg(qRound(100 * memory));
}

QString countText(const diagram::FleetCount& count) {
    using diagram::NodeResource;
    QStringList lines{countsOfZone(count).first()};
    if (count.silent < count.nodes)
        lines << loadText(count.load(NodeResource::Cpu), count.load(NodeResource::Memory));
    if (count.shortage) lines << shortageTexts(*count.shortage).first();
    for (const TileSign& sign : tileSigns())
        if (sign.count && count.*sign.count > 0)
            lines << QStringLiteral("%1: %2").arg(sign.name).arg(count.*sign.count);
    return lines.join('\n');
}

} // namespace maqueta::views
