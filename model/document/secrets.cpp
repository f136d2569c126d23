#include "document/secrets.h"

#include "acts/personal_text.h"
#include "acts/request_headers.h"
#include "api/codec/parts.h"
#include "api/http/route.h"
#include "api/patching/patch.h"
#include "application/figure/drawn_part.h"
#include "application/graph_maker.h"
#include "base/bytes/base64.h"
#include "base/saved_json.h"
#include "base/strings.h"
#include "document/application_graph.h"
#include "document/program_output.h"
#include "document/saved_states.h"
#include "machines/etcd/snapshot_bytes.h"
#include "manifest/secret_placeholder.h"

#include <algorithm>
#include <set>

namespace maqueta::document {
namespace {

using api::codec::textAt;
using base::Json;

// A shorter value stands in other texts by chance, too.
constexpr std::size_t shortestQuotedValue = 6;

// A manifest that the API server refused stands in the journal, too, so the spelling may be wrong.
bool isOfKind(const Json& object, std::string_view lowerKind) {
    const std::string version = textAt(object, "apiVersion").str();
    const std::size_t slash = version.find('/');
    const bool otherGroup = slash != std::string_view::npos && version.find('.') < slash;
    return !otherGroup && base::lowerCase(textAt(object, "kind")) == lowerKind;
}

// With HELM_DRIVER=configmap a release, with the Secrets of its chart, stands in a ConfigMap.
bool isHelmRelease(std::string_view name) {
    return name.starts_with("sh.helm.release.");
}

// How an object holds values that must go.
enum class Holder { None, Secret, HelmConfigMap };

Holder holderOf(api::Kind kind, std::string_view name) {
    if (kind == api::Kind::Secret) return Holder::Secret;
    return kind == api::Kind::ConfigMap && isHelmRelease(name) ? Holder::HelmConfigMap
                                                               : Holder::None;
}

Holder holderOf(const Json& object) {
    if (isOfKind(object, "secret")) return Holder::Secret;
    return isOfKind(object, "configmap")
               ? holderOf(api::Kind::ConfigMap, textAt(object, "metadata", "name"))
               : Holder::None;
}

// Every other member of a Secret counts as a value, so that a misspelt `stringData` hides nothing.
bool describesSecret(std::string_view member) {
    return member == "apiVersion" || member == "kind" || member == "type" ||
           member == "immutable" || member == "metadata";
}

// A Secret that is commented out is no object, but its values stand in the text of its neighbour.
bool commentsOutSecret(std::string_view text) {
    for (std::size_t at = text.find('#'); at != text.npos; at = text.find('#', at)) {
        const std::string_view comment = text.substr(at, text.find('\n', at) - at);
        if (comment.find("Secret", comment.find("kind")) != comment.npos) return true;
        at += comment.size();
    }
    return false;
}

// The graph of a store, with all that the journal has ever applied or drawn.
std::shared_ptr<const application::Graph> graphWithJournal(const store::Root& store,
                                                           const history::Journal& journal) {
    std::vector<Json> manifests;
    for (const history::Branch& branch : journal.branches())
        for (const history::Act& act : branch.acts)
            if (const auto* apply = std::get_if<cluster::ApplyObjects>(&act.what))
                for (const auto* objects : {&apply->objects, &apply->unapplied})
                    std::ranges::copy_if(*objects, std::back_inserter(manifests), namesObject);
    return application::GraphMaker(manifests).make(store, {.system = true});
}

// Replaces values, and remembers them: what comes later may quote one.
class SecretRemover {
public:
    explicit SecretRemover(const history::Journal& journal) : journal_(journal) {}

    // How many values were met. A placeholder counts, too.
    std::size_t found() const { return found_; }

    void inAct(cluster::Intervention& act) {
        const auto remove = [this]<class Act>(Act& each) {
            if constexpr (cluster::HoldsObjects<Act>) inObjectsOf(each);
        };
        std::visit(remove, static_cast<cluster::InterventionVariant&>(act));

        // An older file may have a browser's login, and a pod may have written that to its files.
        if (const auto* connect = std::get_if<cluster::ConnectToPod>(&act))
            found_ +=
                cluster::withoutHeaders(connect->bytes, cluster::isCredentialHeader).dropped.size();
    }

    void inSavePoint(history::SavePoint& savePoint) {
        inStore(savePoint.state.store);
        for (cluster::ShelfSnapshot& snapshot : savePoint.state.shelf) inStore(snapshot.content);
        for (cluster::SavedRules& rules : savePoint.state.rules) inStore(rules.older);
        for (cluster::Beat& beat : savePoint.told) inBeat(beat);
        if (savePoint.stories)
            for (story::SavedStory& story : savePoint.stories->all) inStory(story);
        // The fingerprint depends on the secret values, so it could confirm a guess.
        savePoint.state.fingerprint.clear();
        savePoint.openShells.clear();
    }

private:
    void inObjectsOf(cluster::ApplyObjects& apply) {
        for (Json& object : apply.objects) inTree(object);
        for (Json& object : apply.unapplied) inTree(object);
        if (std::ranges::any_of(apply.texts, commentsOutSecret)) ++found_;
    }

    void inObjectsOf(cluster::EditObjects& edits) {
        for (cluster::ObjectEdit& edit : edits.edits) {
            inTree(edit.before);
            inTree(edit.after);
        }
    }

    // Null and the directives of a strategic merge patch stay: they remove keys.
    void values(Json& json, bool base64) {
        if (json.is_structured()) {
            for (auto it = json.begin(); it != json.end(); ++it)
                if (!json.is_object() || (it.key() != "$patch" && it.key() != "$retainKeys"))
                    values(*it, base64);
            return;
        }
        if (json.is_null() || (json.is_string() && json.get_ref<const std::string&>().empty()))
            return;
        ++found_;
        const std::string value = json.is_string() ? json.get<std::string>() : json.dump();
        known_.insert(value);
        known_.insert(base64 ? base::decodeBase64(value).value_or(value)
                             : base::encodeBase64(value));
        json = base64 ? base::encodeBase64(manifest::secretPlaceholder)
                      : std::string(manifest::secretPlaceholder);
    }

    bool quotesValue(std::string_view text) const {
        return std::any_of(known_.begin(), known_.end(), [&](const std::string& value) {
            return value.size() < shortestQuotedValue ? !text.empty() && text == value
                                                      : base::contains(text, value);
        });
    }

    // Lists, custom resources and templates hold whole Secrets at any depth.
    void inTree(Json& json) {
        if (!json.is_structured()) return;
        if (json.is_object()) {
            if (const Holder holder = holderOf(json); holder != Holder::None)
                return inHolder(json, holder);
            if (isOfKind(json, "secretlist") && json.contains("items") && json["items"].is_array())
                for (Json& item : json["items"]) inHolder(item, Holder::Secret);
            if (const auto notes = json.find("annotations"); notes != json.end())
                inAnnotations(*notes, Holder::None);
        }
        for (Json& part : json) inTree(part);
    }

    // The whole object, or a merge patch for it.
    void inHolder(Json& json, Holder holder) {
        if (!json.is_object()) return values(json, false);
        for (auto it = json.begin(); it != json.end(); ++it)
            if (!describesSecret(it.key()) && !it.key().starts_with('$'))
                values(*it, holder == Holder::Secret && it.key() == "data");
        if (const auto meta = json.find("metadata"); meta != json.end()) inMetadata(*meta, holder);
    }

    void inMetadata(Json& meta, Holder holder) {
        if (!meta.is_object()) return;
        // A Secret whose `data` is indented too far has it here.
        for (const char* misplaced : {"data", "stringData"})
            if (meta.contains(misplaced)) values(meta[misplaced], false);
        if (meta.contains("annotations")) inAnnotations(meta["annotations"], holder);
    }

    void inAnnotations(Json& notes, Holder holder) {
        if (!notes.is_object()) return;
        for (auto it = notes.begin(); it != notes.end(); ++it)
            if (it->is_string()) inAnnotation(it.key(), it->get_ref<std::string&>(), holder);
    }

    // kubectl and other tools keep a copy of the manifest in an annotation.
    void inAnnotation(std::string_view name, std::string& text, Holder holder) {
        const bool lastApplied = holder != Holder::None && name == api::lastAppliedAnnotation;
        const bool mayHoldOne = holder != Holder::None || base::contains(text, "Secret");
        if (!mayHoldOne) return;
        auto copy = base::parseSavedJson(text, {});
        if (copy && copy->is_object()) {
            const std::size_t before = found_;
            const bool ofHolder =
                holder != Holder::None &&
                (lastApplied || copy->contains("data") || copy->contains("stringData"));
            ofHolder ? inHolder(*copy, holder) : inTree(*copy);
            if (found_ > before) text = copy->dump() + (text.ends_with('\n') ? "\n" : "");
            if (lastApplied) return;
        }
        if (holder == Holder::None || !(lastApplied || quotesValue(text))) return;
        ++found_;
        text = manifest::secretPlaceholder;
    }

    // RFC 6902.
    void inJsonPatch(Json& operations, Holder holder) {
        constexpr std::string_view oneAnnotation = "/metadata/annotations/";
        for (Json& operation : operations) {
            if (!operation.is_object()) {
                values(operation, false);
                continue;
            }
            if (!operation.contains("value")) continue;
            Json& value = operation["value"];
            const std::string path(textAt(operation, "path"));
            const std::string member =
                path.starts_with('/') ? path.substr(1, path.find('/', 1) - 1) : path;
            if (path.empty()) {
                inHolder(value, holder);
            } else if (!describesSecret(member)) {
                values(value, holder == Holder::Secret && member == "data");
            } else if (path == "/metadata") {
                inMetadata(value, holder);
            } else if (path == "/metadata/annotations") {
                inAnnotations(value, holder);
            } else if (path.starts_with(oneAnnotation) && value.is_string()) {
                const bool lastApplied = path.ends_with("~1last-applied-configuration");
                inAnnotation(lastApplied ? api::lastAppliedAnnotation : std::string_view(),
                             value.get_ref<std::string&>(), holder);
            }
        }
    }

    // The path says what a body is about: a patch names no kind. The server has turned protobuf and
    // YAML into JSON before.
    void inObjectsOf(cluster::ClientRequest& request) {
        if (!request.body || request.method == "DELETE") return;
        Json body = *request.body;
        const auto route = api::http::routeOf(api::http::parseUrl(request.path));
        const Holder holder =
            route && route->group.empty()
                ? holderOf(api::findKindByWord(route->plural),
                           route->name.empty() ? textAt(body, "metadata", "name") : route->name)
                : Holder::None;
        const std::size_t before = found_;
        if (holder == Holder::None)
            inTree(body);
        else if (body.is_array())
            inJsonPatch(body, holder);
        else
            inHolder(body, holder);
        if (found_ > before) request.body = std::make_shared<const Json>(std::move(body));
    }

    void inObjectsOf(cluster::LoadSnapshot& load) {
        auto snapshot = cluster::unpackSnapshot(*load.content, {});
        const std::size_t before = found_;
        if (snapshot)
            inStore(snapshot->content);
        else if (load.content->find("/registry/secrets/") != std::string::npos)
            ++found_; // it is damaged, so nobody can say where the values stand
        if (found_ > before)
            load.content = std::make_shared<const std::string>(
                snapshot ? cluster::packSnapshot(*snapshot) : std::string());
    }

    // The graph is made for the first Secret of a store.
    void keepCalls(const api::Object& secret, const store::Root& store, Json& rest) {
        if (!graph_) graph_ = graphWithJournal(store, journal_);
        const application::Node* node = graph_->find(api::idOf(secret));
        if (!node || !api::codec::at(rest, "data").is_object()) return;

        for (const auto& [key, addresses] : node->as<application::Data>()->calls)
            rest["data"][key] = base::encodeBase64(manifest::placeholderWithCalls(addresses));
    }

    // Null when the object has no value.
    api::ObjectRef replacementOf(const api::Object& object, const store::Root& store) {
        const Holder holder = holderOf(object.kind, object.meta.name.view());
        base::Ref<api::Object> copy;
        const auto edited = [&]() -> api::Object& { return *(copy ? copy : copy = object.copy()); };
        copy = withoutProgramOutput(object);
        if (object.rest) {
            Json rest = object.rest->value;
            const std::size_t before = found_;
            holder == Holder::None ? inTree(rest) : inHolder(rest, holder);
            if (holder == Holder::Secret) keepCalls(object, store, rest);
            if (found_ > before) edited().rest = base::shareJson(std::move(rest));
        }
        for (const auto& [name, value] : object.meta.annotations) {
            std::string text = value.str();
            inAnnotation(name.view(), text, holder);
            if (text != value.view()) edited().meta.annotations.set(name, text);
        }
        return copy;
    }

    void inStore(store::Snapshot& content) {
        const store::Root before = content.root;
        graph_ = nullptr;
        for (auto it = before.table.begin(); !it.atEnd(); ++it) {
            store::KeyValue entry = it.value();
            const auto other = replacementOf(static_cast<const api::Object&>(*entry.value), before);
            if (!other) continue;
            entry.value = other;
            content.root.table.set(it.key(), std::move(entry));
        }
        const store::Mvcc whole(content.root, content.leases);
        content.hash = whole.digest();
        content.bytes = whole.bytes();
    }

    // The API server quotes what it refuses, in ways that no search for a value would find.
    void inBeat(cluster::Beat& beat) {
        if (beat.kind != cluster::BeatKind::RequestAnswered || beat.get(cluster::field::ok)) return;
        const std::string message(beat.get(cluster::field::message));
        const std::int64_t code = beat.get(cluster::field::code).value_or(0);
        const bool quotesBody = code == 400 || code == 422 || code == 500;
        if (message.empty() ||
            !((quotesBody && beat.object.starts_with("secret")) || quotesValue(message)))
            return;
        hiddenMessages_.insert(message);
        const auto hide = [&](std::string& text) {
            if (const std::size_t at = text.find(message); at != std::string::npos)
                text.replace(at, message.size(), "the reason is left out: it may quote a value");
        };
        hide(beat.text);
        for (cluster::BeatField& field : beat.fields) hide(field.text);
    }

    // A conclusion may repeat a refusal.
    void inStory(story::SavedStory& story) const {
        const auto quotes = [&](const auto& translation) {
            const auto isIn = [&](const std::string& message) {
                return base::contains(translation.second, message);
            };
            return std::ranges::any_of(hiddenMessages_, isIn);
        };
        for (std::optional<story::SavedConclusion>* conclusion : {&story.row, &story.caption})
            if (*conclusion && std::ranges::any_of((*conclusion)->why, quotes)) conclusion->reset();
    }

    const history::Journal& journal_;
    std::shared_ptr<const application::Graph> graph_; // Of the store that is being read.
    std::size_t found_ = 0;
    std::set<std::string> hiddenMessages_;
    std::set<std::string> known_; // as they were written, and in or out of base64
};

void forEachAct(std::vector<history::Branch>& branches, const auto& change) {
    for (history::Branch& branch : branches)
        for (history::Act& act : branch.acts) change(act.what);
}

void forEachBeginning(std::vector<history::Branch>& branches, const auto& change) {
    for (history::Branch& branch : branches) {
        if (!branch.begin) continue;
        history::SavePoint begin = *branch.begin;
        change(begin);
        branch.begin = std::make_shared<const history::SavePoint>(std::move(begin));
    }
}

// A text may hold a value in any spelling, in a comment, or as an anchor. An empty one still
// says that its object came from a file.
void dropAppliedTexts(cluster::Intervention& act) {
    if (auto* apply = std::get_if<cluster::ApplyObjects>(&act))
        for (std::string& text : apply->texts) text.clear();
}

// It is empty when the branch that is shown has no save point.
store::Root lastStoreOf(const history::Journal& journal) {
    const auto saved = fromSavedStates(journal, history::BeginReason::WithoutSecrets);
    return saved && saved->begin() ? saved->begin()->state.store.root : store::Root();
}

// Returns whether there is any.
bool reduceUndefinedObjects(std::vector<history::Branch>& branches,
                            const history::Journal& journal) {
    std::shared_ptr<const application::Graph> graph;
    forEachAct(branches, [&](cluster::Intervention& act) {
        auto* apply = std::get_if<cluster::ApplyObjects>(&act);
        if (!apply) return;

        for (Json& object : apply->unapplied) {
            if (!namesObject(object) || api::idOf(object).group.empty()) continue;
            if (!graph) graph = graphWithJournal(lastStoreOf(journal), journal);
            object = application::drawnPartOf(object, *graph);
        }
    });
    return graph != nullptr;
}

} // namespace

SharedDocument forSharing(const Document& document) {
    constexpr auto reason = history::BeginReason::WithoutSecrets;
    const auto journalOf = [&](std::vector<history::Branch> all) {
        return history::Journal::restored(std::move(all), document.journal.current(),
                                          document.journal.nextNumber());
    };
    SharedDocument shared{document};
    SecretRemover remover(document.journal);

    // No run reads such objects, so the journal can still be replayed.
    std::vector<history::Branch> branches = document.journal.branches();
    shared.lacksCustomFields = reduceUndefinedObjects(branches, document.journal);
    if (shared.lacksCustomFields) shared.document.journal = journalOf(branches);

    forEachAct(branches, [&](cluster::Intervention& act) {
        remover.inAct(act);
        if (cluster::leaveOutTypedText(act)) shared.lacksTyping = true;
    });

    if (const auto saved = fromSavedStates(journalOf(branches), reason))
        branches = saved->branches();
    for (history::Branch& branch : branches)
        branch.left = branch.ended = nullptr; // those that are damaged
    forEachBeginning(branches, [&](history::SavePoint& begin) {
        begin.reason = reason;
        remover.inSavePoint(begin);
    });

    // A pod may have made the only Secret, so the save points count, too.
    shared.lacksSecrets = remover.found() > 0;
    if (!shared.lacksSecrets && !shared.lacksTyping) return shared;

    if (shared.lacksSecrets) forEachAct(branches, dropAppliedTexts);
    const auto leaveOut = shared.lacksSecrets ? leaveOutWhatProgramsWrote : leaveOutWorkInShells;
    forEachBeginning(branches, [&](history::SavePoint& begin) { leaveOut(begin.state); });
    shared.document.journal = journalOf(std::move(branches));
    return shared;
}

} // namespace maqueta::document
