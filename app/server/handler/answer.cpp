#include "app/server/handler/answer.h"

#include "api/codec/codec.h"
#include "api/codec/versions.h"
#include "api/http/request.h"
#include "api/kinds/pod.h"
#include "api/printing/print.h"
#include "api/registry/registry.h"
#include "api/serving/operation.h"
#include "api/validation/field_error.h"
#include "api/walk.h"
#include "app/server/handler/custom_columns.h"
#include "app/server/handler/dates.h"
#include "app/server/handler/resource_version_epoch.h"
#include "manifest/write_yaml.h"

namespace maqueta::app {
namespace {

using api::http::Resource;
using base::Json;
using Form = Accepted::Form;

constexpr const char* metaVersion = "meta.k8s.io/v1";

std::int64_t printedVersion(std::int64_t version, const AnswerStyle& style) {
    return version == 0 ? 0 : version + style.shown.versions;
}

std::string versionText(std::int64_t version, const AnswerStyle& style) {
    return std::to_string(printedVersion(version, style));
}

Json metadataJson(const api::Versioned& object, const AnswerStyle& style) {
    Json metadata = api::encodeForApi(*object.object,
                                      printedVersion(object.resourceVersion, style))["metadata"];
    Json partial = {{"kind", "PartialObjectMetadata"},
                    {"apiVersion", metaVersion},
                    {"metadata", std::move(metadata)}};
    shiftDates(partial, api::Kind::Other, style.shown.ahead);
    return partial;
}

const Json& customColumnsOf(const Resource& resource) {
    static const Json none;
    return resource.columns ? resource.columns->value : none;
}

Json columnDefinitions(const Resource& resource) {
    if (resource.kind == api::Kind::Other)
        return customColumnDefinitions(customColumnsOf(resource));
    Json columns = Json::array();
    for (const api::Column& column : api::columnsOf(resource.kind))
        columns.push_back({{"name", column.name},
                           {"type", column.type},
                           {"format", column.name == "Name" ? "name" : ""},
                           {"description", ""},
                           {"priority", column.priority}});
    return columns;
}

// printersinternal: of a pod that has ended, kubectl may leave the row out.
Json endOf(const api::Object& object) {
    const auto* pod = api::objectCast<api::Pod>(&object);
    if (!pod) return {};
    const bool failed = pod->status.phase == api::PodPhase::Failed;
    if (!failed && pod->status.phase != api::PodPhase::Succeeded) return {};
    return Json::array(
        {{{"type", "Completed"},
          {"status", "True"},
          {"reason", failed ? "Failed" : "Succeeded"},
          {"message", failed ? "The pod failed." : "The pod has completed successfully."}}});
}

Json rowOf(const api::Versioned& object, const Resource& resource, const AnswerStyle& style) {
    Json row = {
        {"cells", resource.kind == api::Kind::Other
                      ? customCells(api::encode(object), customColumnsOf(resource), style.shown.now)
                      : api::cellsOf(*object.object, style.shown.now)},
        {"object", nullptr}};
    if (Json end = endOf(*object.object); !end.is_null()) row["conditions"] = std::move(end);
    if (style.includeObject == "Object")
        row["object"] = objectJson(object, resource.apiVersion, style);
    else if (style.includeObject != "None")
        row["object"] = metadataJson(object, style);
    return row;
}

Json listMetadata(const api::Response& response, const AnswerStyle& style) {
    Json metadata = {{"resourceVersion", versionText(response.resourceVersion, style)}};
    if (!response.continueToken.empty())
        metadata["continue"] =
            api::http::printedContinue(movedToken(response.continueToken, style.shown.versions));
    if (response.remainingItems > 0) metadata["remainingItemCount"] = response.remainingItems;
    return metadata;
}

template <class F>
void forEachItem(const api::Response& response, const api::Request& request, F&& f) {
    for (const api::Versioned& item : response.items) f(item);
    if (response.filtered) return;
    api::forEachKey(
        response.root.table, api::storagePrefix(request),
        [&](const base::Text&, const store::KeyValue& entry) {
            f(api::Versioned{api::ObjectRef(static_cast<const api::Object*>(entry.value.get())),
                             entry.modRevision});
        });
}

Json tableOf(Json metadata, const Resource& resource, bool withColumns) {
    return {{"kind", "Table"},
            {"apiVersion", metaVersion},
            {"metadata", std::move(metadata)},
            {"columnDefinitions", withColumns ? columnDefinitions(resource) : Json()},
            {"rows", Json::array()}};
}

Json listJson(const api::Response& response, const api::Request& request, const Resource& resource,
              const AnswerStyle& style) {
    if (style.accepted.form == Form::Table) {
        Json table = tableOf(listMetadata(response, style), resource, true);
        forEachItem(response, request, [&](const api::Versioned& item) {
            table["rows"].push_back(rowOf(item, resource, style));
        });
        return table;
    }
    const bool partial = style.accepted.form == Form::Metadata;
    Json items = Json::array();
    forEachItem(response, request, [&](const api::Versioned& item) {
        items.push_back(partial ? metadataJson(item, style)
                                : objectJson(item, resource.apiVersion, style));
        // Of the built-in kinds, what an item is stands in the list alone.
        if (partial || resource.kind == api::Kind::Other) return;
        items.back().erase("kind");
        items.back().erase("apiVersion");
    });
    return {{"kind", partial ? "PartialObjectMetadataList" : resource.kindName + "List"},
            {"apiVersion", partial ? metaVersion : resource.apiVersion},
            {"metadata", listMetadata(response, style)},
            {"items", std::move(items)}};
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
bool returnsDeleted(api::Kind kind) {
    switch (kind) {
    case api::Kind::Namespace:
    case api::Kind::PersistentVolume:
    case api::Kind::PersistentVolumeClaim:
    case api::Kind::Pod:
    case api::Kind::PodTemplate:
    case api::Kind::ResourceQuota:
    case api::Kind::Service:
    case api::Kind::ServiceAccount: return true;
    default: return false;
    }
}

Json deletedJson(const api::Object& object, const Resource& resource) {
    Json status = successJson(0);
    Json details = {{"name", object.meta.name.view()}, {"kind", resource.plural}};
    if (const std::size_t slash = resource.apiVersion.find('/'); slash != std::string::npos)
        details["group"] = resource.apiVersion.substr(0, slash);
    if (!object.meta.uid.empty()) details["uid"] = object.meta.uid.view();
    status["details"] = std::move(details);
    return status;
}

} // namespace

Json objectJson(const api::Versioned& object, const std::string& apiVersion,
                const AnswerStyle& style) {
    Json tree = api::encodeForApi(*object.object, printedVersion(object.resourceVersion, style));
    shiftDates(tree, object->kind, style.shown.ahead);
    api::codec::convertFromStored(object->kind, apiVersion, tree);
    return tree;
}

Json styledObject(const api::Versioned& object, const Resource& resource,
                  const AnswerStyle& style) {
    if (style.accepted.form == Form::Metadata) return metadataJson(object, style);
    if (style.accepted.form != Form::Table) return objectJson(object, resource.apiVersion, style);
    Json table =
        tableOf({{"resourceVersion", versionText(object.resourceVersion, style)}}, resource, true);
    table["rows"].push_back(rowOf(object, resource, style));
    return table;
}

Json answerBody(const api::Response& response, const api::Request& request,
                const Resource& resource, const AnswerStyle& style) {
    using api::Subresource;
    if (!response.ok()) {
        Json status = api::statusJson(response.failure);
        if (!response.continueToken.empty())
            status["metadata"]["continue"] = api::http::printedContinue(
                movedToken(response.continueToken, style.shown.versions));
        return status;
    }
    if (request.verb == api::Verb::List || request.verb == api::Verb::DeleteCollection)
        return listJson(response, request, resource, style);
    if (request.sub == Subresource::Scale) {
        const api::Versioned& object = response.object;
        Json scale = api::scaleOf({object.object, printedVersion(object.resourceVersion, style)});
        shiftDates(scale, api::Kind::Other, style.shown.ahead);
        return scale;
    }
    if (request.sub == Subresource::Binding || request.sub == Subresource::Eviction)
        return successJson(201);
    if (request.verb == api::Verb::Delete && response.gone && !returnsDeleted(resource.kind))
        return deletedJson(*response.object.object, resource);
    return styledObject(response.object, resource, style);
}

HttpResponse jsonResponse(int status, const Json& body, bool yaml) {
    HttpResponse response;
    response.status = status;
    response.contentType = yaml ? "application/yaml" : "application/json";
    response.body = yaml ? manifest::writeYaml(body) : base::jsonText(body) + "\n";
    return response;
}

HttpResponse failureResponse(const api::Failure& failure) {
    HttpResponse response = jsonResponse(failure.code, api::statusJson(failure));
    if (const sim::Duration wait = failure.retryAfter(); wait > sim::Duration{})
        response.headers.emplace_back("Retry-After", std::to_string(wait.wholeSeconds()));
    return response;
}

} // namespace maqueta::app
