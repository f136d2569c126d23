#include "kubectl/kubectl_apply.h"

#include "api/codec/parts.h"
#include "api/defaulting/without_defaults.h"
#include "api/patching/changes.h"
#include "api/patching/patch.h"
#include "base/bytes/base64.h"
#include "kubectl/kubectl_request.h"

namespace maqueta::cluster {
namespace {

using base::Json;

constexpr const char* annotation = "kubectl.kubernetes.io/last-applied-configuration";
// apimachinery/pkg/api/validation/objectmeta.go: TotalAnnotationSizeLimitB
constexpr std::size_t mostAnnotationBytes = 256 * 1024;

// Whether `live` already holds everything that `wanted` says; defaulted fields beside it do not
// matter.
bool contains(const Json& live, const Json& wanted) {
    if (wanted.is_object()) {
        if (!live.is_object()) return false;
        for (const auto& [key, value] : wanted.items()) {
            const auto at = live.find(key);
            if (at == live.end() ? !value.is_null() : !contains(*at, value)) return false;
        }
        return true;
    }
    if (wanted.is_array()) {
        if (!live.is_array() || live.size() != wanted.size()) return false;
        for (std::size_t i = 0; i < wanted.size(); ++i)
            if (!contains(live[i], wanted[i])) return false;
        return true;
    }
    return live == wanted;
}

// What to send so that `live` holds `wanted`, and no longer what only `last` had.
Json difference(const Json& live, const Json& wanted, const Json& last) {
    Json patch = Json::object();
    for (const auto& [key, value] : wanted.items()) {
        const auto at = live.find(key);
        if (at == live.end()) {
            if (!value.is_null()) patch[key] = value;
        } else if (value.is_object() && at->is_object()) {
            const auto before = last.find(key);
            const Json inner = difference(
                *at, value, before != last.end() && before->is_object() ? *before : Json::object());
            if (!inner.empty()) patch[key] = inner;
        } else if (!contains(*at, value)) {
            patch[key] = value;
        }
    }
    for (const auto& [key, value] : last.items())
        if (!wanted.contains(key) && live.contains(key)) patch[key] = nullptr;
    return patch;
}

// The merge patch (RFC 7386) that makes `now` of `before`.
Json mergePatchBetween(const Json& before, const Json& now) {
    Json patch = Json::object();
    for (const auto& [name, value] : now.items()) {
        const auto old = before.find(name);
        if (old == before.end())
            patch[name] = value;
        else if (value.is_object() && old->is_object()) {
            Json inner = mergePatchBetween(*old, value);
            if (!inner.empty()) patch[name] = std::move(inner);
        } else if (*old != value)
            patch[name] = value;
    }
    for (const auto& [name, value] : before.items())
        if (!value.is_null() && !now.contains(name)) patch[name] = nullptr;
    return patch;
}

Json withoutStatus(const Json& manifest) {
    Json out = manifest;
    out.erase("status");
    return out;
}

Json lastApplied(const Json& live) {
    const Json none = Json::object();
    const auto meta = live.find("metadata");
    if (meta == live.end()) return none;
    const auto notes = meta->find("annotations");
    if (notes == meta->end()) return none;
    const auto text = notes->find(annotation);
    if (text == notes->end() || !text->is_string()) return none;
    auto parsed = base::parseJson(text->get<std::string>(), annotation);
    return parsed && parsed->is_object() ? *parsed : none;
}

// Returns one side of an edit in the fields that the store has. The namespace stands in the URL.
Json asStored(api::Kind kind, const Json& manifest) {
    Json out = withoutStatus(manifest);
    if (api::codec::at(out, "metadata").is_object()) out["metadata"].erase("namespace");
    const Json texts = api::codec::at(out, "stringData");
    const Json& data = api::codec::at(out, "data");
    if (kind != api::Kind::Secret || !texts.is_object() || !(data.is_null() || data.is_object()))
        return out;
    for (const auto& [name, text] : texts.items()) {
        if (!text.is_string()) continue; // The API server refuses it.
        out["data"][name] = base::encodeBase64(text.get<std::string>());
        out["stringData"].erase(name);
    }
    if (out["stringData"].empty()) out.erase("stringData");
    return out;
}

} // namespace

Json editPatch(const KubectlRequest& request, const Json& live) {
    const Json before = asStored(request.kind, request.before->value);
    const Json after = asStored(request.kind, request.json->value);
    const Json last = api::lastAppliedOf(live);
    const Json whole = withoutStatus(live);
    // The server fills the defaults in again. One that stayed might contradict the change, as
    // `rollingUpdate` does when the strategy becomes Recreate.
    const Json bare = api::withoutDefaults(request.kind, whole, last);
    Json changed = api::withChanges(request.kind, bare, before, after);
    const Json old = last.is_null() ? last : asStored(request.kind, last);
    const Json noted = last.is_null() ? last : api::withChanges(request.kind, old, before, after);
    if (changed == bare && noted == old) return Json::object();
    const auto hasNotes = [](const Json& object) {
        return api::codec::at(object, "metadata", "annotations").is_object();
    };
    if (noted != old && hasNotes(changed)) {
        Json annotated = withLastApplied(noted);
        changed["metadata"]["annotations"][annotation] =
            hasNotes(annotated) ? annotated["metadata"]["annotations"][annotation] : Json();
    }
    return mergePatchBetween(whole, changed);
}

Json withLastApplied(const Json& manifest) {
    Json out = manifest;
    std::string remembered = manifest.dump() + "\n";
    std::size_t bytes = std::string_view(annotation).size() + remembered.size();
    Json& notes = out["metadata"]["annotations"];
    if (notes.is_null()) notes = Json::object();
    if (!notes.is_object()) return out; // the API server refuses it
    for (const auto& [name, note] : notes.items())
        if (name != annotation && note.is_string())
            bytes += name.size() + note.get_ref<const std::string&>().size();
    if (bytes <= mostAnnotationBytes)
        notes[annotation] = std::move(remembered);
    else
        notes.erase(annotation);
    return out;
}

Json withoutServersFields(const Json& manifest) {
    Json out = manifest;
    const auto meta = out.find("metadata");
    if (meta == out.end() || !meta->is_object()) return out;
    for (const char* field :
         {"resourceVersion", "uid", "creationTimestamp", "generation", "managedFields", "selfLink"})
        meta->erase(field);
    const auto notes = meta->find("annotations");
    if (notes == meta->end() || !notes->is_object() || notes->erase(annotation) == 0) return out;
    if (notes->empty()) meta->erase("annotations");
    return out;
}

Json applyPatch(const Json& live, const Json& manifest) {
    const Json wanted = withoutStatus(manifest);
    Json patch = difference(live, wanted, withoutStatus(lastApplied(live)));
    patch.erase("apiVersion");
    patch.erase("kind");
    // The annotation itself moves with every change of the manifest.
    const Json annotated = withLastApplied(wanted);
    const Json note = annotated["metadata"]["annotations"].value(annotation, Json());
    const auto meta = live.find("metadata");
    const Json none = Json::object();
    const Json& notes =
        meta != live.end() && meta->contains("annotations") ? (*meta)["annotations"] : none;
    if (notes.value(annotation, Json()) != note)
        patch["metadata"]["annotations"][annotation] = note;
    return patch;
}

Json patchFor(const KubectlRequest& request, const Json& live) {
    const Json& manifest = request.json->value;
    // kubectl cannot note what it applied there. The API server says what is wrong with it.
    const Json& given = api::codec::at(manifest, "metadata", "annotations");
    if (!given.is_null() && !given.is_object()) return manifest;
    if (request.kind == api::Kind::Other) return applyPatch(live, manifest);
    Json merged = api::applyManifest(request.kind, live, withoutStatus(lastApplied(live)),
                                     withoutStatus(manifest));
    // The same text as when the object was created, or none.
    const Json annotated = withLastApplied(manifest);
    const Json& notes = annotated["metadata"]["annotations"];
    Json& meta = merged["metadata"];
    if (meta.contains("annotations")) meta["annotations"].erase(annotation);
    if (const auto note = notes.find(annotation); note != notes.end())
        meta["annotations"][annotation] = *note;
    if (meta.contains("annotations") && meta["annotations"].empty()) meta.erase("annotations");
    return mergePatchBetween(live, merged);
}

} // namespace maqueta::cluster
