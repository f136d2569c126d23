#include "manifest/opened_files.h"

#include "api/codec/parts.h"
#include "api/view/references.h"
#include "manifest/document_texts.h"
#include "manifest/merging.h"
#include "yaml/yaml.h"

#include <algorithm>

namespace maqueta::manifest {

using api::codec::at;
using api::codec::textAt;
using base::Json;
using cluster::EditedObject;
using Type = FileChange::Type;

// An object as it stands in a file.
struct Declared {
    std::size_t document = 0;
    Json::json_pointer item;
    Json json;
};

struct ParsedFile {
    std::vector<std::string_view> parts;
    // By kind, namespace and name as written, so the first two may be empty.
    std::map<EditedObject, Declared> objects;
    bool readable = true;

    explicit ParsedFile(std::string_view text) : parts(documentTexts(text)) {
        for (std::size_t i = 0; i < parts.size(); ++i) {
            base::Warnings unheard;
            const auto read = parseYaml(parts[i], {}, YamlRoot::Map, &unheard);
            readable = readable && read && read->size() <= 1;
            if (read && read->size() == 1) add({i, Json::json_pointer(), read->front().json});
        }
    }

    // Of two equal declarations the last one counts.
    void add(Declared one) {
        const Json& items = at(one.json, "items");
        if (!textAt(one.json, "kind").view().ends_with("List") || !items.is_array()) {
            const EditedObject key{textAt(one.json, "kind").str(),
                                   textAt(one.json, "metadata", "namespace").str(),
                                   textAt(one.json, "metadata", "name").str()};
            objects.insert_or_assign(key, std::move(one));
            return;
        }
        for (std::size_t i = 0; i < items.size(); ++i)
            add({one.document, one.item / "items" / i, items[i]});
    }

    // A typed list and a target namespace fill in what an object leaves out. An object that is in
    // no namespace may name any.
    const Declared* find(const EditedObject& object) const {
        for (const std::string& kind : {object.kind, std::string()})
            for (const std::string& ns : {object.ns, std::string()})
                if (const auto found = objects.find({kind, ns, object.name});
                    found != objects.end())
                    return &found->second;
        for (const auto& [key, declared] : objects)
            if (object.ns.empty() && key.kind == object.kind && key.name == object.name)
                return &declared;
        return nullptr;
    }
};

namespace {

// A Secret's values and a pod that nothing replaces seldom belong into files.
bool needsSecondLook(const EditedObject& object) {
    return object.group.empty() && (object.kind == "Secret" || object.kind == "Pod");
}

bool uses(const Json& user, const Json& used) {
    const api::ObjectId id = api::idOf(used);
    const std::vector<api::Reference> references = api::referencesOf(user);
    if (std::ranges::find(references, id, &api::Reference::target) != references.end()) return true;
    const auto selector = api::selectorOf(user);
    const Json& pods = api::templateOf(used).value;
    return selector && !selector->empty() && !pods.is_null() && api::idOf(user).ns == id.ns &&
           selector->matches(api::codec::stringMapAt(at(pods, "metadata"), "labels"));
}

} // namespace

class OpenedFiles::Proposer {
public:
    Proposer(const OpenedFiles& files, const store::Root& cluster, const Originals& originals,
             const Reader& read)
        : entries_(files.entries_)
        , cluster_(cluster)
        , originals_(originals)
        , read_(read)
        , objects_(objectsToApply(cluster)) {
        for (const Json& object : objects_)
            if (const Original* original = originals.about(object))
                if (!live_.contains(original->first) || !original->deleted)
                    live_[original->first] = {&object, original};
    }

    Proposal propose() && {
        std::set<EditedObject> inFiles;
        for (const auto& [key, entry] : entries_) {
            const Original* original = originals_.about(key);
            // It was added to the file here, and its creation was undone.
            if (!original && entry.applied.is_null()) {
                Original gone{.first = key};
                gone.deleted = true;
                offerChanges(entry, gone);
            }
            if (!original) continue;
            inFiles.insert(original->first);
            // Applying this version of the file may have been undone.
            if (entry.applied.is_null() || (original->object && *original->object == entry.applied))
                offerChanges(entry, *original);
        }
        // Workloads come first, so that what they use can follow them.
        for (const bool workloads : {true, false})
            for (const Json& object : objects_)
                if (const Original* original = originals_.about(object);
                    original && !inFiles.contains(original->first) &&
                    api::templateOf(object).value.is_null() != workloads)
                    offerNew(object, *original);
        std::ranges::stable_sort(out_.changes, {}, [](const FileChange& change) {
            return std::tuple(change.file, change.type == Type::Addition, change.document);
        });
        return std::move(out_);
    }

private:
    struct Live {
        const Json* object = nullptr;
        const Original* original = nullptr;
    };
    struct Neighbour {
        std::string file;
        const Json* object = nullptr;
        bool omitsNamespace = false;
    };

    // Null for a file that cannot be changed.
    const ParsedFile* parsed(const std::string& file) {
        if (!parsed_.contains(file)) {
            auto text = file.empty() ? std::nullopt : read_(file);
            std::optional<ParsedFile>& made = parsed_[file];
            if (text) made.emplace(out_.texts[file] = *std::move(text));
        }
        const std::optional<ParsedFile>& found = parsed_[file];
        return found && found->readable ? &*found : nullptr;
    }

    void offer(FileChange change) {
        const ParsedFile* file = parsed(change.file);
        if (file)
            change.diff = diffOf(change, out_.texts.at(change.file), file->parts);
        else if (!out_.texts.contains(change.file))
            change.diff = diffOf(change, {}, {});
        if (change.diff.empty())
            out_.unwritten.push_back(change.object);
        else
            out_.changes.push_back(std::move(change));
    }

    void offerChanges(const Entry& entry, const Original& applied) {
        const auto found = live_.find(applied.first);
        const Live live = found == live_.end() ? Live() : found->second;
        const Original& original = live.original ? *live.original : applied;
        // It may also be gone without a deletion, as a Job that has expired.
        const bool touched = live.object
                                 ? !original.edits.empty() || original.requested || entry.written
                                 : original.deleted;
        const EditedObject object = cluster::objectOf(entry.known);
        const ParsedFile* file = parsed(entry.file);
        const Declared* declared = file ? file->find(object) : nullptr;
        if (declared && live.object)
            neighbours_.push_back(
                {entry.file, live.object, !at(declared->json, "metadata").contains("namespace")});
        if (!touched) return;
        if (!file) {
            if (!live.object || !original.object ||
                original.changedTo(*live.object, cluster_) != *original.object)
                out_.unwritten.push_back(object);
            return;
        }
        FileChange change{.object = object, .file = entry.file, .first = applied.first};
        if (!declared) {
            if (live.object) offerAddition(std::move(change), *live.object, original, false);
            return;
        }
        change.document = declared->document;
        change.item = declared->item;
        change.type = Type::Deletion;
        if (!live.object) return offer(std::move(change));
        offerEdits(std::move(change), entry, declared->json, live);
    }

    void offerEdits(FileChange change, const Entry& entry, const Json& onDisk, const Live& live) {
        const auto offerAs = [&](Type type, const Json& from, const Json& to) {
            const Json result = withChanges(onDisk, from, to);
            if (result == onDisk) return;
            change.type = type;
            change.before = from;
            change.after = to;
            change.overwrites = losesChanges(entry.known, onDisk, result);
            change.ticked =
                type == Type::Edit && !change.overwrites && !needsSecondLook(change.object);
            offer(change);
        };
        Json edited = entry.known;
        for (const Original::Edit& edit : live.original->edits) {
            if (entry.writtenEdits.contains(edit.number)) continue;
            edited = edit.appliedTo(std::move(edited));
            change.edits.push_back(edit.number);
        }
        const Json now = live.original->asAsked(*live.object);
        const Json before = storedForm(entry.known, cluster_, originals_.version()),
                   meant = storedForm(edited, cluster_, originals_.version());
        if (before.is_null()) return out_.unwritten.push_back(change.object);
        const Json inEffect = meant.is_null() ? before : changesInEffect(before, meant, now);
        // Where all of it took effect, the file gets the person's own spelling.
        offerAs(Type::Edit, entry.known,
                inEffect == meant ? edited : withChanges(entry.known, before, inEffect));
        change.edits.clear();
        if (live.original->requested || entry.written) offerAs(Type::Other, inEffect, now);
    }

    void offerNew(const Json& object, const Original& original) {
        const EditedObject key = cluster::objectOf(object);
        const auto isInside = [&](const auto& each) {
            return cluster::objectOf(each.second.known).ns == key.name;
        };
        if (original.createdByHelm || original.deleted ||
            (key.kind == "Namespace" && std::ranges::any_of(entries_, isInside)))
            return;
        const Neighbour* near = neighbourOf(object);
        if (!near || original.object || !original.created) {
            if (original.createdByEdit || !original.edits.empty()) out_.unwritten.push_back(key);
            return;
        }
        const bool omits = near->omitsNamespace && cluster::objectOf(*near->object).ns == key.ns;
        const std::string file = near->file;
        neighbours_.push_back({file, &object, omits});
        const bool ticked = original.createdByEdit && !original.requested && !needsSecondLook(key);
        offerAddition({.object = key, .file = file, .ticked = ticked, .first = original.first},
                      object, original, omits);
    }

    void offerAddition(FileChange change, const Json& object, const Original& original,
                       bool omitsNamespace) {
        change.type = Type::Addition;
        change.after =
            original.object ? original.changedTo(object, cluster_) : original.asAsked(object);
        if (omitsNamespace) change.after["metadata"].erase("namespace");
        for (const Original::Edit& edit : original.edits) change.edits.push_back(edit.number);
        if (isJsonFile(change.file, out_.texts.at(change.file))) change.file += ".added.yaml";
        offer(std::move(change));
    }

    // A new object joins the workload that uses it or that it serves, or else another such object,
    // or else the one in its namespace whose name begins most like its own.
    const Neighbour* neighbourOf(const Json& object) const {
        const EditedObject key = cluster::objectOf(object);
        const auto near = std::ranges::max_element(neighbours_, {}, [&](const Neighbour& one) {
            const EditedObject other = cluster::objectOf(*one.object);
            const bool related = uses(*one.object, object) || uses(object, *one.object);
            return std::tuple(related && !api::templateOf(*one.object).value.is_null(), related,
                              other.ns == key.ns, std::ranges::mismatch(key.name, other.name).in1);
        });
        return near == neighbours_.end() ? nullptr : &*near;
    }

    const std::map<EditedObject, Entry>& entries_;
    const store::Root& cluster_;
    const Originals& originals_;
    const Reader& read_;
    const std::vector<Json> objects_;
    std::map<EditedObject, Live> live_;                       // by Original::first
    std::map<std::string, std::optional<ParsedFile>> parsed_; // They point into out_.texts.
    std::vector<Neighbour> neighbours_;
    Proposal out_;
};

void OpenedFiles::add(const std::vector<ManifestObject>& objects) {
    std::set<std::string> files;
    for (const ManifestObject& one : objects)
        if (!one.file.empty()) files.insert(one.file);
    std::erase_if(entries_, [&](const auto& each) { return files.contains(each.second.file); });
    for (const ManifestObject& one : objects)
        entries_.insert_or_assign(keyOfOriginal(cluster::objectOf(one.json)),
                                  Entry{one.file, one.json, one.json});
}

Proposal OpenedFiles::propose(const store::Root& cluster, const Originals& originals,
                              const Reader& read) const {
    return Proposer(*this, cluster, originals, read).propose();
}

void OpenedFiles::noteWritten(const FileChange& change) {
    Entry& entry = entries_[change.first];
    entry.file = change.file;
    entry.written = true;
    entry.writtenEdits.insert(change.edits.begin(), change.edits.end());
    if (change.type == Type::Addition) {
        entry.known = change.after;
        if (!change.object.ns.empty()) entry.known["metadata"]["namespace"] = change.object.ns;
    } else if (change.type != Type::Deletion) {
        entry.known = withChanges(entry.known, change.before, change.after);
    }
}

} // namespace maqueta::manifest
