// Commands that create and delete objects: create, run, expose, apply and delete.
#include "api/view/manifests.h"
#include "app/kubectl/builder.h"
#include "app/kubectl/commands.h"
#include "base/hash.h"
#include "manifest/image_remarks.h"
#include "manifest/review.h"
#include "views/style/trace_words.h"

#include <QFileInfo>

namespace maqueta::app::kubectl {
namespace {

// Returns "nginx" of "registry.example/web/nginx:1.25@sha256:...". A name that had to be changed
// gets letters behind it (kubectl/pkg/cmd/create/create_deployment.go).
std::string containerNameOf(const QString& image) {
    QString name = image.section('/', -1).section(':', 0, 0).section('@', 0, 0);
    if (!name.contains('_') && !name.contains('.')) return name.toStdString();
    name.replace('_', '-').replace('.', '-');
    static constexpr std::string_view letters = "bcdfghjklmnpqrstvwxz2456789";
    std::string out = name.toStdString() + '-';
    std::uint64_t rest = base::hashBytes(image.toStdString());
    for (int i = 0; i < 5; ++i, rest /= letters.size()) out += letters[rest % letters.size()];
    return out;
}

void describeContainer(Json& container, const CommandLine& line, const QStringList& words,
                       bool areCommand) {
    if (const auto port = line.number("port")) container["ports"][0]["containerPort"] = *port;
    for (const QString& word : words)
        container[areCommand ? "command" : "args"].push_back(word.toStdString());
    for (const QString& pair : line.flags.value("env"))
        container["env"].push_back(Json{{"name", pair.section('=', 0, 0).toStdString()},
                                        {"value", pair.section('=', 1).toStdString()}});
    if (line.has("stdin")) container["stdin"] = container["stdinOnce"] = true;
    if (line.has("tty")) container["tty"] = true;
}

// Posts the pod of `run`, or the Deployment of `create deployment`.
void createWorkload(Client& client, const QStringList& args, bool bare) {
    const CommandLine& line = client.line;
    const QStringList images = line.flags.value("image");
    if (args.value(0).isEmpty()) return client.fail("NAME is required");
    if (images.isEmpty() || images.contains(QString()))
        return client.fail("required flag(s) \"image\" not set");
    const std::string name = args[0].toStdString();
    Json labels = {{bare ? "run" : "app", name}};
    if (line.has("labels")) labels = Json::object();
    for (const QString& pair : line.value("labels").split(',', Qt::SkipEmptyParts))
        labels[pair.section('=', 0, 0).toStdString()] = pair.section('=', 1).toStdString();
    Json spec;
    for (const QString& image : bare ? QStringList(images.last()) : images)
        spec["containers"].push_back(
            Json{{"name", bare ? name : containerNameOf(image)}, {"image", image.toStdString()}});
    describeContainer(spec["containers"][0], line, args.mid(1), !bare || line.has("command"));
    if (line.has("restart")) spec["restartPolicy"] = line.value("restart").toStdString();
    Json object = {{"apiVersion", bare ? "v1" : "apps/v1"},
                   {"kind", bare ? "Pod" : "Deployment"},
                   {"metadata", {{"name", name}, {"labels", labels}}},
                   {"spec", spec}};
    if (!bare)
        object["spec"] = {{"replicas", line.number("replicas").value_or(1)},
                          {"selector", {{"matchLabels", labels}}},
                          {"template", {{"metadata", {{"labels", labels}}}, {"spec", spec}}}};
    const QString path =
        bare ? "/api/v1/namespaces/%1/pods" : "/apis/apps/v1/namespaces/%1/deployments";
    const bool attaches = line.has("stdin") || line.has("attach");
    if (line.has("tty") && !line.has("stdin"))
        return client.fail("-i/--stdin is required for containers with -t/--tty=true");
    if (line.has("rm") && !attaches)
        return client.fail("--rm should only be used for attached containers");
    client.write("POST", path.arg(escaped(line.ns())), object,
                 attaches ? QString()
                          : (bare ? "pod/" : "deployment.apps/") + args[0] + " created");
    if (attaches) attachWhenStarted(client, path.arg(escaped(line.ns())) + '/' + escaped(args[0]));
}

// Returns the object's own ports as those of a Service, changed as the flags say
// (kubectl/pkg/cmd/expose/expose.go).
Json servicePorts(const CommandLine& line, const Object& object) {
    const auto wanted = line.number("port");
    Json ports = Json::array();
    const auto add = [&](const Json& number, const Json& protocol) {
        if (!wanted || number == *wanted)
            ports.push_back(Json{{"port", number}, {"protocol", protocol}});
    };
    for (const Json& port : at(object.json, "/spec/ports"))
        add(port["port"], at(port, "/protocol"));

    for (const Json& container : api::templateOf(object.json).at("spec.containers").value)
        for (const Json& port : at(container, "/ports"))
            add(port["containerPort"], at(port, "/protocol"));
    if (wanted && ports.empty()) add(*wanted, "TCP");
    for (std::size_t i = 0; i < ports.size(); ++i) {
        Json& port = ports[i];
        if (ports.size() > 1) port["name"] = "port-" + std::to_string(i + 1);
        if (line.has("protocol")) port["protocol"] = line.value("protocol").toStdString();
        port["targetPort"] = port["port"];
        if (line.has("target-port")) port["targetPort"] = line.value("target-port").toStdString();
        if (const auto number = line.number("target-port")) port["targetPort"] = *number;
    }
    return ports;
}

// Returns the objects of all files that -f names, or none after it has printed why.
std::vector<manifest::ManifestObject> manifestsOf(Client& client) {
    std::vector<std::filesystem::path> files;
    for (const QString& file : client.line.flags.value("filename")) {
        if (file == "-" || file.contains("://")) {
            client.fail(unsupported("-f " + file, Kubectl::tr("save it to a file first")));
            return {};
        }
        files.emplace_back(file.toStdString());
    }
    auto objects = manifest::readManifests(files);
    if (objects) return *std::move(objects);
    client.fail(views::errorText(objects.error()));
    return {};
}

std::vector<Object> objectsOfFiles(Client& client) {
    std::vector<Object> objects;
    Builder builder(client);
    for (const manifest::ManifestObject& each : manifestsOf(client)) {
        const QString group = textAt(each.json, "/apiVersion").section('/', -2, -2);
        const QString ns = textAt(each.json, "/metadata/namespace");
        const QString name = textAt(each.json, "/metadata/name");
        // Without a name the request would delete the whole collection.
        if (name.isEmpty())
            client.fail("resource name may not be empty");
        else
            for (const Resource& resource :
                 builder.resourcesOf(textAt(each.json, "/kind") + '.' + group))
                objects.push_back({resource, ns.isEmpty() ? client.line.ns() : ns, name});
    }
    return objects;
}

} // namespace

void create(Client& client) {
    const QString what = client.line.args.value(0);
    if (what != "deployment" && what != "deploy")
        return client.fail(unsupported(
            "create " + what, Kubectl::tr("write its manifest and apply it: apply -f FILE")));
    createWorkload(client, client.line.args.mid(1), false);
}

void run(Client& client) {
    createWorkload(client, client.line.args, true);
}

void expose(Client& client) {
    const CommandLine& line = client.line;
    for (const Object& object : Builder(client).find(line.args, Builder::Fetch::Objects)) {
        const QString type = object.type();
        const bool apps = type == "deployment.apps" || type == "replicaset.apps";
        if (!apps && type != "pod" && type != "service" && type != "replicationcontroller")
            return client.fail("cannot expose a " +
                               object.resource.qualified(object.resource.kind));
        const Json& labels = at(object.json, "/metadata/labels");
        const Json& selector =
            type == "pod" ? labels
                          : at(object.json, apps ? "/spec/selector/matchLabels" : "/spec/selector");
        if (selector.empty() || !at(object.json, "/spec/selector/matchExpressions").empty())
            return client.fail("couldn't retrieve selectors via --selector flag or introspection");
        const Json ports = servicePorts(line, object);
        if (ports.empty())
            return client.fail("couldn't find port via --port flag or introspection");
        const QString name = line.has("name") ? line.value("name") : object.name.left(63);
        Json service = {{"apiVersion", "v1"},
                        {"kind", "Service"},
                        {"metadata", {{"name", name.toStdString()}}},
                        {"spec", {{"selector", selector}, {"ports", ports}}}};
        if (!labels.empty()) service["metadata"]["labels"] = labels;
        if (line.has("type")) service["spec"]["type"] = line.value("type").toStdString();
        client.write("POST", "/api/v1/namespaces/" + object.ns + "/services", service,
                     "service/" + name + " exposed");
    }
}

void apply(Client& client) {
    const CommandLine& line = client.line;
    if (!line.has("filename")) return client.fail("must specify -f");
    if (!line.args.isEmpty()) return client.fail("Unexpected args: [" + line.args.join(' ') + ']');
    std::vector<manifest::ManifestObject> objects = manifestsOf(client);
    if (client.failed()) return;
    // What the model leaves out is told like a server's warnings. The answer itself says when an
    // object is only stored.
    const store::Root root = client.world().storeRoot();
    manifest::Review review = manifest::review(objects, &root);
    manifest::addImageRemarks(review, client.world());
    for (const manifest::ToldRemark& remark : review.remarks())
        if (const auto& first = remark.places.front(); !first.field.empty() || !first.stored)
            client.print(QString("Warning: %1: %2")
                             .arg(textOf(first.field.empty() ? first.title : first.field),
                                  views::sentenceText(remark.says)));
    cluster::ApplyObjects act{{}, QFileInfo(line.flags["filename"][0]).fileName().toStdString()};
    for (manifest::ManifestObject& object : objects) {
        act.objects.push_back(std::move(object.json));
        act.texts.push_back(std::move(object.text));
    }
    client.act(std::move(act));
}

// Without --force a grace period of 0 becomes 1, because 0 takes the record away while the
// containers still run (kubectl/pkg/cmd/delete/delete.go).
void remove(Client& client) {
    const CommandLine& line = client.line;
    std::int64_t grace = line.number("grace-period").value_or(-1);
    if (line.has("now") && grace >= 0)
        return client.fail("--now and --grace-period cannot be specified together");
    if (line.has("now") || (grace == 0 && !line.has("force"))) grace = 1;
    if (line.has("force") && grace > 0)
        return client.fail(
            "--force and --grace-period greater than 0 cannot be specified together");
    if (line.has("force")) grace = 0;
    if (line.has("filename") && !line.args.isEmpty())
        return client.fail("when paths, URLs, or stdin is provided as input, you may not specify "
                           "resource arguments as well");
    const std::vector<Object> objects =
        line.has("filename") ? objectsOfFiles(client)
                             : Builder(client).find(line.args, Builder::Fetch::Names);
    if (grace == 0 && !objects.empty())
        client.print("Warning: Immediate deletion does not wait for confirmation that the running "
                     "resource has been terminated. The resource may continue to run on the "
                     "cluster indefinitely.");
    Json options = {{"propagationPolicy", "Background"}};
    if (grace >= 0) options["gracePeriodSeconds"] = grace;
    for (const Object& object : objects)
        client.write("DELETE", object.path(), options,
                     QString("%1 \"%2\" %3deleted")
                         .arg(object.type(), object.name, grace == 0 ? "force " : ""));
}

} // namespace maqueta::app::kubectl
