// What breaks for a while: faults, cuts, and how they are healed.
#include "app/window/actions/acts.h"
#include "app/window/actions/fault_words.h"

#include "app/input/built_in_files.h"
#include "manifest/manifest.h"
#include "views/canvas/words.h"
#include "views/chrome/chrome.h"
#include "views/style/trace_words.h"

namespace maqueta::app {

using views::Part;

namespace {

QString fromModel(std::string_view text) {
    return QString::fromUtf8(text.data(), static_cast<qsizetype>(text.size()));
}

} // namespace

QString faultName(cluster::FaultKind kind) {
    return views::faultText(cluster::info(kind).texts.menu);
}

QString unitOf(std::string_view unit) {
    return unit == "percent" ? QStringLiteral("%") : fromModel(unit);
}

void Acts::fillFaults(QMenu& menu, cluster::FaultPlace place, const cluster::Fault& where) {
    for (const cluster::FaultInfo& info : cluster::allFaults()) {
        if (info.place != place) continue;
        cluster::Fault fault = where;
        fault.kind = info.kind;
        fault.amount = info.usual;
        QString text = faultName(info.kind);
        if (info.usual > 0)
            text += QStringLiteral(" (%1 %2)").arg(info.usual).arg(unitOf(info.unit));
        menu.addAction(hands(text), this, [=, this] { act(cluster::InjectFault{fault}); });
    }
}

void Acts::useFault(cluster::FaultKind kind, const Part& target, QPoint at) {
    const cluster::FaultInfo& info = cluster::info(kind);
    const bool ofLink = info.place == cluster::FaultPlace::Link;
    const QString partner = ofLink ? partnerOf(target.machine) : QString();
    if (ofLink && (target.kind == Part::Kind::Network || !partner.isEmpty()))
        return askLink(kind, target.machine, partner, at);
    cluster::Fault fault{
        .kind = kind, .machine = target.machine.toStdString(), .amount = info.usual};
    const bool ofProcess = info.place == cluster::FaultPlace::Process;
    if (ofProcess) fault.process = target.process;
    if (!ofProcess || target.kind == Part::Kind::Process) return act(cluster::InjectFault{fault});
    askProcess(faultName(kind), fault.machine, at, [=, this](cluster::ProcessKind process) {
        cluster::Fault own = fault;
        own.process = process;
        act(cluster::InjectFault{own});
    });
}

void Acts::askProcess(const QString& title, const std::string& machine, QPoint at,
                      const std::function<void(cluster::ProcessKind)>& chosen) {
    const auto now = picture();
    if (!now) return;
    QMenu menu(window_);
    views::addHeading(menu, title);
    for (const auto& p : now->processes) {
        if (now->machines[p.machine].spec.name != machine || !p.running) continue;
        const cluster::ProcessKind kind = p.kind;
        menu.addAction(fromModel(cluster::text(kind)), this, [=] { chosen(kind); });
    }
    menu.exec(at);
}

void Acts::heal(int fault) {
    const auto now = picture();
    const auto index = static_cast<std::size_t>(fault);
    if (now && index < now->faults.size()) act(now->faults[index].heal);
}

void Acts::cutNetwork(const QStringList& sideA, const QStringList& sideB, bool oneWay) {
    cluster::CutNetwork cut{.sideA = {}, .sideB = {}, .oneWay = oneWay};
    for (const QString& name : sideA) cut.sideA.push_back(name.toStdString());
    for (const QString& name : sideB) cut.sideB.push_back(name.toStdString());
    act(std::move(cut));
}

void Acts::applyExample(const QString& name) {
    const auto example = exampleFiles().find(name.toStdString() + ".yaml");
    if (example == exampleFiles().end()) return;
    auto objects = manifest::readManifestText(example->second, name.toStdString());
    if (!objects) {
        Q_EMIT refused(views::errorText(objects.error()));
        return;
    }
    cluster::ApplyObjects apply;
    apply.title = name.toStdString();
    for (manifest::ManifestObject& object : *objects)
        apply.objects.push_back(std::move(object.json));
    act(std::move(apply));
}

} // namespace maqueta::app
