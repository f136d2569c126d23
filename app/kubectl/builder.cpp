#include "app/kubectl/builder.h"

namespace maqueta::app::kubectl {
namespace {

constexpr const char* asDiscovery =
    "application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList";
constexpr const char* asTable = "application/json;as=Table;v=v1;g=meta.k8s.io";

Resource resourceOf(const Json& group, const Json& version, const Json& entry) {
    Resource resource{.group = textAt(group, "/metadata/name"),
                      .version = textAt(version, "/version"),
                      .kind = textAt(entry, "/responseKind/kind"),
                      .plural = textAt(entry, "/resource"),
                      .namespaced = at(entry, "/scope") == "Namespaced",
                      .names = {textAt(entry, "/singularResource")}};
    resource.names << resource.plural << resource.kind.toLower();
    for (const Json& name : at(entry, "/shortNames")) resource.names << textOf(name);
    // The first version of a group is the preferred one.
    for (const Json& category : at(entry, "/categories"))
        resource.inAll |= category == "all" && &version == &at(group, "/versions/0");
    return resource;
}

} // namespace

QString Resource::path(const QString& ns) const {
    return (group.isEmpty() ? "/api" : "/apis/" + group) + '/' + version +
           (namespaced && !ns.isEmpty() ? "/namespaces/" + escaped(ns) : "") + '/' + plural;
}

Builder::Builder(Client& client) : client_(client) {
    for (const char* root : {"/api", "/apis"}) {
        const auto groups = client.get(root, asDiscovery);
        if (!groups) return;
        for (const Json& group : at(*groups, "/items"))
            for (const Json& version : at(group, "/versions"))
                for (const Json& entry : at(version, "/resources"))
                    resources_.push_back(resourceOf(group, version, entry));
    }
}

std::vector<Resource> Builder::resourcesOf(const QString& words) {
    std::vector<Resource> found;
    for (const QString& word : words.split(',')) {
        const QString name = word.section('.', 0, 0).toLower(), rest = word.section('.', 1);
        const std::size_t before = found.size();
        for (const Resource& resource : resources_) {
            const bool inGroup = rest.isEmpty() || rest == resource.group ||
                                 rest == resource.version + '.' + resource.group;
            if (word == "all" ? resource.inAll
                              : found.size() == before && inGroup && resource.names.contains(name))
                found.push_back(resource);
        }
        if (found.size() > before) continue;
        if (!resources_.empty())
            client_.fail(QString("the server doesn't have a resource type \"%1\"").arg(word));
        return {};
    }
    return found;
}

// Adds one object, or those that the selector takes when `wanted` has no name.
void Builder::add(const Object& wanted, Fetch fetch, std::vector<Object>& found) {
    const CommandLine& line = client_.line;
    const bool list = wanted.name.isEmpty();
    inNamespace_ = wanted.resource.namespaced && !wanted.ns.isEmpty();
    if (fetch == Fetch::Names && !list) return found.push_back(wanted);
    const bool table = fetch != Fetch::Names && fetch != Fetch::Objects;
    const QString target = (list ? wanted.resource.path(wanted.ns) +
                                       "?labelSelector=" + escaped(line.value("selector")) + '&'
                                 : wanted.path() + '?') +
                           (fetch == Fetch::Rows ? "includeObject=None" : "includeObject=Object");
    using IfMissing = Client::IfMissing;
    auto answer = client_.get(target, table ? asTable : "application/json",
                              line.has("ignore-not-found") ? IfMissing::Ignore : IfMissing::Fail);
    if (!answer) return;
    Object each = wanted;
    std::vector<std::size_t> shown;
    const Json& columns = at(*answer, "/columnDefinitions");
    const bool wide = line.value("output") == "wide" || fetch == Fetch::Details;
    for (std::size_t i = 0; i < columns.size(); ++i) {
        if (!wide && textAt(columns[i], "/priority").toInt() > 0) continue;
        shown.push_back(i);
        each.columns << textAt(columns[i], "/name");
    }
    // A few resources, such as metrics, come as objects although a Table was asked for.
    const bool rows = answer->contains("rows");
    Json items =
        rows || list ? std::move((*answer)[rows ? "rows" : "items"]) : Json::array({*answer});
    for (Json& item : items) {
        Object& object = found.emplace_back(each);
        for (const std::size_t i : shown) object.cells << textOf(item["cells"][i]);
        object.json = std::move(rows ? item["object"] : item);
        if (object.json.is_null()) continue;
        object.ns = textAt(object.json, "/metadata/namespace");
        object.name = textAt(object.json, "/metadata/name");
        if (!rows) object.columns = {"Name"}, object.cells = {object.name};
        // The items of a list do not repeat their kind.
        const Resource& resource = object.resource;
        object.json["kind"] = resource.kind.toStdString();
        object.json["apiVersion"] = (resource.group + '/' + resource.version)
                                        .mid(resource.group.isEmpty() ? 1 : 0)
                                        .toStdString();
    }
}

std::vector<Object> Builder::find(const QStringList& args, Fetch fetch, Unnamed unnamed) {
    const CommandLine& line = client_.line;
    const auto refuse = [&](const char* why) {
        client_.fail(why);
        return std::vector<Object>();
    };
    if (args.isEmpty()) return refuse("You must provide one or more resources");
    const QString ns = line.has("all-namespaces") ? QString() : line.ns();
    const bool slashes = args[0].contains('/'), named = slashes || args.size() > 1;
    const bool selected = line.has("selector") || line.has("all");
    if (named && selected) return refuse("name cannot be provided when a selector is specified");
    if (!named && !selected && unnamed == Unnamed::Error)
        return refuse("resource(s) were provided, but no name was specified");
    std::vector<Object> wanted;
    for (const QString& arg : slashes ? args : args.mid(0, 1)) {
        if (slashes && (arg.count('/') != 1 || arg.startsWith('/') || arg.endsWith('/')))
            return refuse("arguments in resource/name form must have a single resource and name");
        const QStringList names =
            slashes || !named ? QStringList(arg.section('/', 1)) : args.mid(1);
        if (named && names.contains(QString())) return refuse("resource name may not be empty");
        if (names.join(' ').contains('/'))
            return refuse("there is no need to specify a resource type as a separate argument when "
                          "passing arguments in resource/name form");
        const std::vector<Resource> resources = resourcesOf(arg.section('/', 0, 0));
        if (resources.empty()) return {};
        for (const Resource& resource : resources) {
            if (named && resource.namespaced && ns.isEmpty())
                return refuse("a resource cannot be retrieved by name across all namespaces");
            for (const QString& name : names) wanted.push_back({resource, ns, name});
        }
    }
    std::vector<Object> found;
    for (const Object& each : wanted) add(each, fetch, found);
    if (found.empty() && unnamed == Unnamed::Error && !client_.failed())
        client_.print("No resources found");
    return found;
}

QString Builder::noneFound() const {
    return inNamespace_ ? QString("No resources found in %1 namespace.").arg(client_.line.ns())
                        : "No resources found";
}

} // namespace maqueta::app::kubectl
