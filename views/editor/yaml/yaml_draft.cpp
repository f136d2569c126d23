#include "views/editor/yaml/yaml_draft.h"

#include "api/schema/tree.h"
#include "manifest/manifest.h"
#include "views/canvas/object_ids.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::views {
namespace {

api::Kind kindOfDocument(const base::Json& json) {
    return api::findKind(json["apiVersion"].get<std::string>(), json["kind"].get<std::string>());
}

// A document without a namespace gets that of the object which is being edited.
application::ObjectId identifyDocument(base::Json& json, const application::ObjectId& edited) {
    const api::Kind kind = kindOfDocument(json);
    base::Json& metadata = json["metadata"];
    application::ObjectId id{.kind = json["kind"], .name = metadata["name"]};
    if (kind == api::Kind::Other) {
        const std::string version = json["apiVersion"];
        id.group = version.substr(0, version.find('/'));
    } else if (!api::info(kind).namespaced) {
        return id;
    }
    const std::string usual = edited.ns.empty() && kind != api::Kind::Other ? "default" : edited.ns;
    const base::Json given = metadata.value("namespace", base::Json());
    const std::string written = given.is_string() ? given.get<std::string>() : std::string();
    id.ns = written.empty() ? usual : written;
    if (!id.ns.empty() && written.empty() && (given.is_null() || given.is_string()))
        metadata["namespace"] = id.ns;
    return id;
}

YamlRemark remarkOfError(base::Error error, bool wrong) {
    const int line = error.line - 1;
    error.file.clear();
    error.line = error.column = 0;
    return {line, errorText(error), wrong};
}

void remarkOnUnknownFields(const manifest::ManifestObject& object, QVector<YamlRemark>& remarks) {
    constexpr std::size_t most = 20;
    const api::schema::Struct* type = api::schema::structOf(kindOfDocument(object.json));
    std::vector<std::string> unknown;
    if (!type || !api::schema::read(object.json, *type, &unknown)) return;
    unknown.resize(std::min(unknown.size(), most));
    for (const std::string& field : unknown)
        remarks.append({object.lines.find(manifest::pointerOfField(field)).line - 1,
                        YamlDraft::tr("Kubernetes knows no field %1.").arg(toQString(field)),
                        false});
}

QString sayWhatIsMade(const application::ObjectId& made, const application::ObjectId& edited,
                      bool instead) {
    const auto named = [](const application::ObjectId& id) {
        return toQString(partOf(id).object.text());
    };
    if (made == edited) return YamlDraft::tr("%1 is gone. Apply recreates it.").arg(named(made));
    if (!instead) return YamlDraft::tr("Apply also makes %1.").arg(named(made));
    return YamlDraft::tr("Apply makes %1, and %2 stays: the API changes no name, namespace or "
                         "kind. F2 on the diagram renames.")
        .arg(named(made), named(edited));
}

// A field that is not in the text has no line of its own, so the remark has to name it.
QString sayCauseInText(const EditAnswer::Cause& cause, const base::Json& written) {
    const base::Json* at = &written;
    QStringList absent;
    for (QString step : cause.pointer.split(u'/', Qt::SkipEmptyParts)) {
        step.replace(QLatin1String("~1"), QLatin1String("/"));
        step.replace(QLatin1String("~0"), QLatin1String("~"));
        if (absent.isEmpty() && at->is_array() && step.toUInt() < at->size())
            at = &(*at)[std::size_t{step.toUInt()}];
        else if (absent.isEmpty() && at->contains(step.toStdString()))
            at = &(*at)[step.toStdString()];
        else
            absent << step;
    }
    return absent.isEmpty() ? cause.message : absent.join(u'.') + ": " + cause.message;
}

} // namespace

YamlVerdict YamlDraft::judge(bool objectExists) const {
    base::Warnings warnings;
    auto objects = manifest::readManifestText(text.toStdString(), {}, &warnings);
    if (text.trimmed().isEmpty() || (objects && objects->empty()))
        return {
            .remarks = {{-1, tr("The text has no object. Delete on the diagram removes one.")}}};
    if (!objects) return {.remarks = {remarkOfError(objects.error(), true)}};

    std::map<application::ObjectId, base::Json> before = taken;
    if (auto first = manifest::readManifestText(began.toStdString(), {});
        first && !first->empty()) {
        identifyDocument(first->front().json, id);
        before.emplace(id, std::move(first->front().json));
    }
    if (!objectExists) before.erase(id);

    YamlVerdict verdict;
    for (const base::Error& warning : warnings) verdict.remarks << remarkOfError(warning, false);
    for (manifest::ManifestObject& object : *objects) {
        const application::ObjectId its = identifyDocument(object.json, id);
        if (before[its] == object.json) continue;
        if (before[its].is_null())
            verdict.remarks.append({object.lines.find("/metadata/name").line - 1,
                                    sayWhatIsMade(its, id, objectExists && objects->size() == 1),
                                    false});
        remarkOnUnknownFields(object, verdict.remarks);
        verdict.act.edits.push_back({std::move(before[its]), std::move(object.json)});
        verdict.ids.push_back(its);
        verdict.lines.push_back(object.lines);
    }
    return verdict;
}

void YamlDraft::hear(const YamlVerdict& sent, const EditAnswer& answer) {
    refusal.clear();
    if (answer.ok) {
        for (std::size_t i = 0; i < sent.ids.size(); ++i)
            taken[sent.ids[i]] = sent.act.edits[i].after;
        return;
    }
    const auto named = std::ranges::find(sent.ids, idOf(answer.object));
    const std::size_t refused = named == sent.ids.end() ? 0 : std::size_t(named - sent.ids.begin());
    const auto lineOf = [&](const QString& pointer) {
        const bool whole = pointer.isEmpty() && sent.ids.size() == 1;
        return whole ? -1 : sent.lines[refused].find(pointer.toStdString()).line - 1;
    };
    for (const EditAnswer::Cause& cause : answer.causes)
        refusal.append(
            {lineOf(cause.pointer), sayCauseInText(cause, sent.act.edits[refused].after)});
    if (refusal.isEmpty()) refusal.append({lineOf({}), answer.message});
}

} // namespace maqueta::views
