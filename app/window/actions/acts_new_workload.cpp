// The form for a new workload: a name, an image, what it asks for, and what its kind needs.
#include "app/window/actions/acts.h"
#include "app/window/dialogs/popover.h"

#include "api/schedule.h"
#include "scheduler/framework/registry.h"
#include "views/style/as_is.h"

#include <QComboBox>
#include <QLineEdit>
#include <QRegularExpression>
#include <QSpinBox>

namespace maqueta::app {

using base::Json;

namespace {

struct KindWords {
    const char* apiVersion;
    const char* kind;
    const char* name; // that it is given until somebody types another
    const char* image;
};

KindWords wordsOf(api::Kind kind) {
    switch (kind) {
    case api::Kind::Deployment: return {"apps/v1", "Deployment", "hello", "nginx:1.27"};
    case api::Kind::StatefulSet: return {"apps/v1", "StatefulSet", "db", "postgres:17"};
    case api::Kind::DaemonSet: return {"apps/v1", "DaemonSet", "logs", "fluent-bit:3.2"};
    case api::Kind::Job: return {"batch/v1", "Job", "migrate", "migrate:1"};
    case api::Kind::CronJob: return {"batch/v1", "CronJob", "backup", "backup:1"};
    default: break;
    }
    return {"v1", "Pod", "alone", "nginx:1.27"};
}

bool isJob(api::Kind kind) {
    return kind == api::Kind::Job || kind == api::Kind::CronJob;
}

// A DNS-1123 label: what the API asks of most names.
bool isName(const QString& name) {
    static const QRegularExpression label(QStringLiteral("^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$"));
    return label.match(name).hasMatch();
}

Json podSpec(const std::string& name, const std::string& image, int cpuMilli, int mebibytes) {
    Json requests = Json::object();
    if (cpuMilli > 0) requests["cpu"] = std::to_string(cpuMilli) + "m";
    if (mebibytes > 0) requests["memory"] = std::to_string(mebibytes) + "Mi";
    return {{"containers",
             {{{"name", name}, {"image", image}, {"resources", {{"requests", requests}}}}}}};
}

// Who looks for a node, and by what.
QComboBox* schedulers(Popover* parent) {
    auto* box = new QComboBox(parent);
    for (const scheduler::Profile& profile : scheduler::profiles()) {
        const auto name =
            QString::fromUtf8(profile.name.data(), static_cast<qsizetype>(profile.name.size()));
        box->addItem(profile.measures ? Acts::tr("%1: by measured load").arg(name)
                                      : Acts::tr("%1: by requests").arg(name),
                     name);
    }
    return box;
}

QString freeName(const cluster::Picture* picture, const QString& base) {
    const auto taken = [&](const QString& name) {
        const std::string called = name.toStdString();
        const auto isIt = [&](const auto& each) { return each.name == called; };
        return picture &&
               (std::any_of(picture->deployments.begin(), picture->deployments.end(), isIt) ||
                std::any_of(picture->workloads.begin(), picture->workloads.end(), isIt) ||
                std::any_of(picture->pods.begin(), picture->pods.end(), isIt));
    };
    for (int i = 1;; ++i) {
        const QString name = i == 1 ? base : base + '-' + QString::number(i);
        if (!taken(name)) return name;
    }
}

// What a person chose besides the pod.
struct Choices {
    std::string name;
    int copies = 1;
    int diskGibibytes = 0;
    std::string schedule;
};

Json manifestOf(api::Kind kind, const Choices& chosen, Json podTemplate) {
    const KindWords words = wordsOf(kind);
    const Json labels = {{"app", chosen.name}};
    Json object = {{"apiVersion", words.apiVersion},
                   {"kind", words.kind},
                   {"metadata", {{"name", chosen.name}, {"labels", labels}}}};
    if (kind == api::Kind::Pod) {
        object["spec"] = std::move(podTemplate);
        return object;
    }
    if (isJob(kind)) podTemplate["restartPolicy"] = "Never";
    if (chosen.diskGibibytes > 0)
        podTemplate["containers"][0]["volumeMounts"] = {{{"name", "data"}, {"mountPath", "/data"}}};
    Json spec = {{"template", {{"metadata", {{"labels", labels}}}, {"spec", podTemplate}}}};
    if (isJob(kind)) {
        spec["completions"] = chosen.copies;
        spec["parallelism"] = std::min(chosen.copies, 2);
    } else {
        spec["selector"] = {{"matchLabels", labels}};
        if (kind != api::Kind::DaemonSet) spec["replicas"] = chosen.copies;
    }
    if (kind == api::Kind::StatefulSet) {
        spec["serviceName"] = chosen.name;
        if (chosen.diskGibibytes > 0)
            spec["volumeClaimTemplates"] = {
                {{"metadata", {{"name", "data"}}},
                 {"spec",
                  {{"accessModes", {"ReadWriteOnce"}},
                   {"resources",
                    {{"requests", {{"storage", std::to_string(chosen.diskGibibytes) + "Gi"}}}}}}}}};
    }
    if (kind == api::Kind::CronJob)
        spec = {{"schedule", chosen.schedule}, {"jobTemplate", {{"spec", std::move(spec)}}}};
    object["spec"] = std::move(spec);
    return object;
}

} // namespace

void Acts::askDeployment(QPoint at, const QString& node) {
    askWorkload(api::Kind::Deployment, at, node);
}

void Acts::askPod(QPoint at, const QString& node) {
    askWorkload(api::Kind::Pod, at, node);
}

void Acts::askWorkload(api::Kind kind, QPoint at, const QString& node) {
    const auto now = picture();
    const KindWords words = wordsOf(kind);
    const bool makesPods = kind != api::Kind::Pod;
    auto* form = new Popover(tr("New %1").arg(QLatin1String(words.kind)),
                             makesPods ? tr("Deploy") : tr("Create"), window_);
    auto* name = new QLineEdit(freeName(now.get(), QLatin1String(words.name)), form);
    auto* image = new QLineEdit(QLatin1String(words.image), form);
    form->form()->addRow(tr("Name"), name);
    form->form()->addRow(tr("Image"), image);
    auto* copies = form->number(isJob(kind) ? 1 : 0, 10'000, isJob(kind) ? 1 : 3);
    if (makesPods && kind != api::Kind::DaemonSet)
        form->form()->addRow(isJob(kind) ? tr("Completions") : tr("Replicas"), copies);
    else
        copies->hide();
    auto* disk = form->number(0, 100'000, 1, QStringLiteral(" Gi"));
    if (kind == api::Kind::StatefulSet)
        form->form()->addRow(tr("Disk of each pod"), disk);
    else
        disk->hide();
    auto* schedule = new QLineEdit(QStringLiteral("*/5 * * * *"), form);
    if (kind == api::Kind::CronJob)
        form->form()->addRow(tr("Schedule"), schedule);
    else
        schedule->hide();
    auto* cpu = form->number(0, 256'000, 250, QStringLiteral(" m"));
    auto* memory = form->number(0, 4'000'000, 256, QStringLiteral(" Mi"));
    form->form()->addRow(tr("CPU requested"), cpu);
    form->form()->addRow(tr("Memory requested"), memory);
    // A pod that names its node passes the Scheduler by.
    auto* scheduler = node.isEmpty() ? schedulers(form) : nullptr;
    if (scheduler)
        form->form()->addRow(tr("Scheduler"), scheduler);
    else
        form->form()->addRow(tr("nodeName"), new QLabel(views::shownAsIs(node), form));
    form->onDone([=, this]() -> QString {
        if (!isName(name->text()))
            return tr("A name has lower-case letters, digits and hyphens, 63 at most.");
        if (image->text().trimmed().isEmpty()) return tr("Which image?");
        const Choices chosen{.name = name->text().toStdString(),
                             .copies = copies->value(),
                             .diskGibibytes = kind == api::Kind::StatefulSet ? disk->value() : 0,
                             .schedule = schedule->text().trimmed().toStdString()};
        if (kind == api::Kind::CronJob && !api::Schedule::parse(chosen.schedule))
            return tr("A schedule has five fields: minute, hour, day, month, weekday.");
        Json spec = podSpec(chosen.name, image->text().trimmed().toStdString(), cpu->value(),
                            memory->value());
        if (!node.isEmpty()) spec["nodeName"] = node.toStdString();
        if (scheduler && scheduler->currentIndex() > 0)
            spec["schedulerName"] = scheduler->currentData().toString().toStdString();
        act(cluster::ApplyObjects{.objects = {manifestOf(kind, chosen, std::move(spec))},
                                  .title = chosen.name});
        return {};
    });
    form->openAt(at);
}

} // namespace maqueta::app
