#include "api/http/answer.h"

#include "api/codec/codec.h"
#include "api/codec/versions.h"
#include "api/custom/definitions.h"
#include "api/custom/versions.h"
#include "api/http/custom_columns.h"
#include "api/http/request.h"
#include "api/kinds/pod.h"
#include "api/printing/print.h"
#include "api/registry/registry.h"
#include "api/serving/operation.h"
#include "api/validation/field_error.h"
#include "api/walk.h"

#include <charconv>

namespace maqueta::api::http {
namespace {

using base::Json;
using Form = Accepted::Form;

constexpr const char* metaVersion = "meta.k8s.io/v1";

std::int64_t printedVersion(std::int64_t version, const AnswerStyle& style) {
    return version == 0 ? 0 : version + style.shown.versions;
}

std::string versionText(std::int64_t version, const AnswerStyle& style) {
    return std::to_string(printedVersion(version, style));
}

void showDates(Json& object, Kind kind, const AnswerStyle& style) {
    if (style.shown.clock) datesToClients(object, kind, *style.shown.clock, style.dates);
}

Json metadataJson(const Versioned& object, const AnswerStyle& style) {
    Json metadata =
        encodeForApi(*object.object, printedVersion(object.resourceVersion, style))["metadata"];
    Json partial = {{"kind", "PartialObjectMetadata"},
                    {"apiVersion", metaVersion},
                    {"metadata", std::move(metadata)}};
    showDates(partial, Kind::Other, style);
    return partial;
}

const Json& customColumnsOf(const Resource& resource) {
    return codec::at(resource.customVersion(), "additionalPrinterColumns");
}

Versioned inVersionOf(const Resource& resource, const Versioned& object) {
    if (!resource.definition) return object;
    return {custom::converted(object.object, resource.customSpec(), resource.apiVersion),
            object.resourceVersion};
}

Json objectJson(const Versioned& stored, const Resource& resource, const AnswerStyle& style) {
    const Versioned object = inVersionOf(resource, stored);
    Json tree = encodeForApi(*object.object, printedVersion(object.resourceVersion, style));
    showDates(tree, object->kind, style);
    codec::convertFromStored(object->kind, resource.apiVersion, tree);
    return tree;
}

Json columnDefinitions(const Resource& resource) {
    if (resource.kind == Kind::Other) return customColumnDefinitions(customColumnsOf(resource));
    Json columns = Json::array();
    for (const Column& column : columnsOf(resource.kind))
        columns.push_back(columnDefinition(
            column.name, column.type,
            column.name == "Name" || column.name == "Attacher" ? "name" : "", column.priority));
    return columns;
}

// printersinternal: of a pod that has ended, kubectl may leave the row out.
Json endOf(const Object& object) {
    const auto* pod = objectCast<Pod>(&object);
    if (!pod) return {};
    const bool failed = pod->status.phase == PodPhase::Failed;
    if (!failed && pod->status.phase != PodPhase::Succeeded) return {};
    return Json::array(
        {{{"type", "Completed"},
          {"status", "True"},
          {"reason", failed ? "Failed" : "Succeeded"},
          {"message", failed ? "The pod failed." : "The pod has completed successfully."}}});
}

Json listMetadata(const Response& response, const AnswerStyle& style) {
    Json metadata = {{"resourceVersion", versionText(response.resourceVersion, style)}};
    if (!response.continueToken.empty())
        metadata["continue"] =
            printedContinue(movedToken(response.continueToken, style.shown.versions));
    if (response.remainingItems > 0) metadata["remainingItemCount"] = response.remainingItems;
    return metadata;
}

Json tableOf(Json metadata, const Resource& resource, bool withColumns) {
    return {{"kind", "Table"},
            {"apiVersion", metaVersion},
            {"metadata", std::move(metadata)},
            {"columnDefinitions", withColumns ? columnDefinitions(resource) : Json()},
            {"rows", Json::array()}};
}

Json rowOf(const Versioned& object, const Resource& resource, const AnswerStyle& style) {
    Json row = rowWithoutObject(object, resource, style);
    row["object"] = listedObject(object, resource, style);
    return row;
}

Json listJson(const Response& response, const Request& request, const Resource& resource,
              const AnswerStyle& style) {
    const bool table = style.accepted.form == Form::Table;
    Json list = listFrame(response, resource, style);
    Json& items = list[table ? "rows" : "items"];
    forEachListed(response, request, [&](const Versioned& item) {
        items.push_back(table ? rowOf(item, resource, style) : listedObject(item, resource, style));
    });
    return list;
}

Json scaleTable(const Json& scale, const Versioned& object, const AnswerStyle& style) {
    Json table =
        tableOf({{"resourceVersion", versionText(object.resourceVersion, style)}}, {}, false);
    for (const std::string_view name : {"Name", "Desired", "Available", "Age"})
        table["columnDefinitions"].push_back(
            columnDefinition(name, name == "Name" || name == "Age" ? "string" : "integer",
                             name == "Name" ? "name" : "", 0));
    const Json cells = Json::array({object->meta.name.view(),
                                    codec::numberAt(codec::at(scale, "spec"), "replicas"),
                                    codec::numberAt(codec::at(scale, "status"), "replicas"),
                                    humanDuration(style.shown.now - object->meta.creationTime)});
    table["rows"].push_back({{"cells", cells}, {"object", metadataJson(object, style)}});
    return table;
}

Json successJson(int code) {
    Json status = {{"kind", "Status"},
                   {"apiVersion", "v1"},
                   {"metadata", Json::object()},
                   {"status", "Success"}};
    if (code != 0) status["code"] = code;
    return status;
}

// Store.ReturnDeletedObject of the kind's registry (pkg/registry/*/storage).
bool returnsDeleted(Kind kind) {
    switch (kind) {
    case Kind::CSIDriver:
    case Kind::CSINode:
    case Kind::StorageClass:
    case Kind::VolumeAttachment:
    case Kind::Namespace:
    case Kind::PersistentVolume:
    case Kind::PersistentVolumeClaim:
    case Kind::Pod:
    case Kind::PodTemplate:
    case Kind::ResourceQuota:
    case Kind::Service:
    case Kind::ServiceAccount: return true;
    default: return false;
    }
}

Json deletedJson(const Object& object, const Resource& resource) {
    Json status = successJson(0);
    Json details = {{"name", object.meta.name.view()}, {"kind", resource.plural}};
    if (const std::size_t slash = resource.apiVersion.find('/'); slash != std::string::npos)
        details["group"] = resource.apiVersion.substr(0, slash);
    if (!object.meta.uid.empty()) details["uid"] = object.meta.uid.view();
    status["details"] = std::move(details);
    return status;
}

} // namespace

Text movedToken(std::string_view token, std::int64_t by) {
    std::int64_t revision = 0;
    const char* last = token.data() + token.size();
    const auto [end, error] = std::from_chars(token.data(), last, revision);
    if (error != std::errc() || end == last || *end != ':') return token;
    // -1 goes on in whatever there is now.
    return std::to_string(revision > 0 ? revision + by : revision).append(end, last);
}

Json styledObject(const Versioned& object, const Resource& resource, const AnswerStyle& style) {
    if (style.accepted.form == Form::Metadata) return metadataJson(object, style);
    if (style.accepted.form != Form::Table) return objectJson(object, resource, style);
    Json table =
        tableOf({{"resourceVersion", versionText(object.resourceVersion, style)}}, resource, true);
    table["rows"].push_back(rowOf(object, resource, style));
    return table;
}

Json listFrame(const Response& response, const Resource& resource, const AnswerStyle& style) {
    Json metadata = listMetadata(response, style);
    if (style.accepted.form == Form::Table) return tableOf(std::move(metadata), resource, true);
    const bool partial = style.accepted.form == Form::Metadata;
    std::string kind = codec::textAt(resource.customSpec(), "names", "listKind").str();
    if (kind.empty()) kind = resource.kindName + "List";
    if (resource.definition && !partial) metadata.emplace("continue", "");
    return {{"kind", partial ? "PartialObjectMetadataList" : kind},
            {"apiVersion", partial ? metaVersion : resource.apiVersion},
            {"metadata", std::move(metadata)},
            {"items", Json::array()}};
}

void forEachListed(const Response& response, const Request& request,
                   const std::function<void(const Versioned&)>& f) {
    for (const Versioned& item : response.items) f(item);
    if (response.filtered) return;
    forEachKey(response.root.table, storagePrefix(request),
               [&](const base::Text&, const store::KeyValue& entry) { f(versionedOf(entry)); });
}

Json listedObject(const Versioned& object, const Resource& resource, const AnswerStyle& style) {
    if (style.accepted.form == Form::Table) {
        if (style.includeObject == "Object") return objectJson(object, resource, style);
        return style.includeObject == "None" ? Json() : metadataJson(object, style);
    }
    if (style.accepted.form == Form::Metadata) return metadataJson(object, style);
    Json item = objectJson(object, resource, style);
    // A list of a built-in kind names that kind once, and its items do not repeat it.
    if (resource.kind == Kind::Other) return item;
    item.erase("kind");
    item.erase("apiVersion");
    return item;
}

Json rowWithoutObject(const Versioned& object, const Resource& resource, const AnswerStyle& style) {
    Json row;
    row["cells"] = resource.kind == Kind::Other
                       ? customCells(encode(inVersionOf(resource, object)),
                                     customColumnsOf(resource), style.shown.now)
                       : cellsOf(*object.object, style.shown.now);
    if (resource.kind != Kind::Other) {
        const std::span<const Column> columns = columnsOf(resource.kind);
        const ClientsClock* clock = style.shown.clock;
        for (std::size_t i = 0; i < columns.size(); ++i)
            if (clock && columns[i].name == "Created At")
                row["cells"][i] = sim::rfc3339(clock->toClients(object->meta.creationTime));
    }
    if (Json end = endOf(*object.object); !end.is_null()) row["conditions"] = std::move(end);
    return row;
}

Json answerBody(const Response& response, const Request& request, const Resource& resource,
                const AnswerStyle& style) {
    if (!response.ok()) {
        Json status = statusJson(response.failure);
        if (!response.continueToken.empty())
            status["metadata"]["continue"] =
                printedContinue(movedToken(response.continueToken, style.shown.versions));
        return status;
    }
    if (request.verb == Verb::List || request.verb == Verb::DeleteCollection)
        return listJson(response, request, resource, style);
    if (request.sub == Subresource::Scale) {
        const Versioned& object = response.object;
        Json scale = scaleOf({object.object, printedVersion(object.resourceVersion, style)},
                             resource.definition ? &resource.customVersion() : nullptr);
        showDates(scale, Kind::Other, style);
        return style.accepted.form == Form::Table ? scaleTable(scale, object, style) : scale;
    }
    if (request.sub == Subresource::Binding || request.sub == Subresource::Eviction)
        return successJson(201);
    if (request.verb == Verb::Delete && response.gone && !returnsDeleted(resource.kind))
        return deletedJson(*response.object.object, resource);
    Json body = styledObject(response.object, resource, style);
    if (response.code == 201 && resource.kind == Kind::CustomResourceDefinition &&
        body.contains("status"))
        custom::showUnsettled(body);
    return body;
}

} // namespace maqueta::api::http
