// Commands that change existing objects: scale, set image, label, cordon, uncordon and drain.
#include "api/validation/name_rules.h"
#include "api/view/manifests.h"
#include "app/kubectl/builder.h"
#include "app/kubectl/commands.h"

#include <algorithm>

namespace maqueta::app::kubectl {
namespace {

constexpr const char* mergePatch = "application/merge-patch+json";
constexpr const char* strategicPatch = "application/strategic-merge-patch+json";

// Takes KEY=VALUE and KEY- from the end of the arguments. Returns none after it has printed why.
QStringList takePairs(Client& client, const char* what) {
    QStringList& args = client.line.args;
    const auto isPair = [](const QString& arg) {
        return arg.indexOf('=') > 0 || arg.endsWith('-');
    };
    const auto first = std::find_if(args.cbegin(), args.cend(), isPair);
    const auto stray = std::find_if_not(first, args.cend(), isPair);
    if (stray != args.cend())
        client.fail(
            QString("all resources must be specified before %1 changes: %2").arg(what, *stray));
    else if (first == args.cbegin() && !client.line.has("selector"))
        client.fail(
            "one or more resources must be specified as <resource> <name> or <resource>/<name>");
    else if (first == args.cend())
        client.fail(QString("at least one %1 update is required").arg(what));
    if (client.failed()) return {};
    const QStringList pairs(first, args.cend());
    args.resize(args.size() - pairs.size());
    return pairs;
}

// `changes` is a merge patch of the labels: null removes one.
void relabel(Client& client, const Object& object, const Json& changes) {
    const Json before = object.json["metadata"].value("labels", Json::object());
    const bool overwrite = client.line.has("overwrite");
    for (const auto& change : changes.items()) {
        const QString key = QString::fromStdString(change.key());
        const auto old = before.find(change.key());
        if (change.value().is_null() && old == before.end())
            client.print(QString("label \"%1\" not found.").arg(key));
        if (!change.value().is_null() && old != before.end() && *old != change.value() &&
            !overwrite)
            return client.fail(QString("'%1' already has a value (%2), and --overwrite is false")
                                   .arg(key, textOf(*old)));
    }
    Json after = before;
    after.merge_patch(changes);
    if (after == before) return client.print(object.title() + " not labeled");
    const bool fewer = !overwrite && after.dump().size() < before.dump().size();
    client.write("PATCH", object.path(), {{"metadata", {{"labels", changes}}}},
                 object.title() + (fewer ? " unlabeled" : " labeled"), mergePatch);
}

std::vector<Object> nodesOf(Client& client, Builder::Fetch fetch) {
    QStringList args = client.line.args;
    for (QString& arg : args)
        if (!arg.contains('/')) arg.prepend("nodes/");
    if (args.isEmpty() && client.line.has("selector")) args << "nodes";
    std::vector<Object> nodes = Builder(client).find(args, fetch);
    if (std::erase_if(nodes, [](const Object& each) { return each.type() != "node"; }) > 0)
        client.fail("only nodes can be cordoned or drained");
    return nodes;
}

void setUnschedulable(Client& client, bool wanted) {
    const QString done = wanted ? " cordoned" : " uncordoned";
    for (const Object& node : nodesOf(client, Builder::Fetch::Objects)) {
        if ((at(node.json, "/spec/unschedulable") == true) == wanted)
            client.print(node.title() + " already" + done);
        else
            client.write("PATCH", node.path(),
                         {{"spec", {{"unschedulable", wanted ? Json(true) : Json()}}}},
                         node.title() + done, strategicPatch);
    }
}

} // namespace

void scale(Client& client) {
    const std::int64_t replicas = client.line.number("replicas").value_or(-1);
    if (replicas < 0 || replicas > INT32_MAX)
        return client.fail("The --replicas=COUNT flag is required, and COUNT must be greater than "
                           "or equal to 0");
    for (const Object& object : Builder(client).find(client.line.args, Builder::Fetch::Names))
        client.write("PATCH", object.path() + "/scale", {{"spec", {{"replicas", replicas}}}},
                     object.title() + " scaled", mergePatch);
}

void setImage(Client& client) {
    const QStringList pairs = takePairs(client, "image");
    if (pairs.isEmpty()) return;
    for (const QString& pair : pairs)
        if (pair.section('=', 1).isEmpty()) return client.fail("invalid image format: " + pair);
    for (const Object& object : Builder(client).find(client.line.args, Builder::Fetch::Objects)) {
        const std::string spec = api::templateOf(object.json).at("spec").pointer;
        Json patch;
        for (const QString& pair : pairs) {
            const QString name = pair.section('=', 0, 0);
            const std::string image = pair.section('=', 1).toStdString();
            bool found = false;
            for (const char* list : {"/initContainers", "/containers"})
                for (const Json& container : at(object.json, spec + list)) {
                    if (name != "*" && name != textOf(container["name"])) continue;
                    found = true;
                    if (at(container, "/image") != image)
                        patch[Json::json_pointer(spec + list)].push_back(
                            Json{{"name", container["name"]}, {"image", image}});
                }
            if (!found) client.fail(QString("unable to find container named \"%1\"").arg(name));
        }
        if (!patch.is_null())
            client.write("PATCH", object.path(), patch, object.title() + " image updated",
                         strategicPatch);
    }
}

void label(Client& client) {
    Json changes = Json::object();
    for (const QString& pair : takePairs(client, "label")) {
        const bool sets = pair.contains('=');
        const std::string key = (sets ? pair.section('=', 0, 0) : pair.chopped(1)).toStdString();
        const std::string value = pair.section('=', 1).toStdString();
        if (const auto complaints = api::labelValueErrors(value); !complaints.empty())
            return client.fail(
                QString("invalid label value: \"%1\": %2").arg(pair, textOf(complaints.front())));
        if (changes.contains(key) && changes[key].is_null() == sets)
            return client.fail("can not both modify and remove a label in the same command");
        changes[key] = sets ? Json(value) : Json();
    }
    if (changes.empty()) return;
    for (const Object& object : Builder(client).find(client.line.args, Builder::Fetch::Objects))
        relabel(client, object, changes);
}

void cordon(Client& client) {
    setUnschedulable(client, true);
}

void uncordon(Client& client) {
    setUnschedulable(client, false);
}

void drain(Client& client) {
    for (const Object& node : nodesOf(client, Builder::Fetch::Names))
        client.act(cluster::Drain{.node = node.name.toStdString(),
                                  .timeoutSeconds = client.line.seconds("timeout"),
                                  .force = client.line.has("force")});
}

} // namespace maqueta::app::kubectl
