// Manifests with the fields of the whole schema are opened, and random experiments follow. Then the
// files and the export have the chosen changes, and nothing else. MAQUETA_SEED chooses others.
#include "api/codec/parts.h"
#include "api/registry/registry.h"
#include "api/view/manifests.h"
#include "base/strings.h"
#include "fuzz/field_places.h"
#include "manifest/folder_story.h"
#include "manifest/merging.h"
#include "shell/grammar.h"
#include "yaml/write_yaml.h"

using namespace maqueta;
using base::Json;

class EveryFieldTest : public QObject {
    Q_OBJECT

    using Leaf = api::schema::Leaf;
    using Shape = api::schema::Shape;
    using Places = std::vector<tests::FieldPlace>;

    const int seed_ = tests::numberFromEnvironment("MAQUETA_SEED", 1);
    sim::Rng rng_{std::uint64_t(seed_)};

    static Json valueFor(const tests::FieldPlace& place) {
        if (place.shape == Shape::List || place.leaf == Leaf::Strings) return Json::array();
        if (place.shape == Shape::Map) return Json::object();
        const std::string name = base::lowerCase(place.pointer.back());
        switch (place.leaf) {
        case Leaf::Bool: return name != "hostusers";
        case Leaf::Bytes: return "YQ==";
        case Leaf::Quantity: return "1000m";
        case Leaf::Time: return "2030-01-01T00:00:00Z";
        case Leaf::MicroTime: return "2030-01-01T00:00:00.000000Z";
        case Leaf::String:
            return name.ends_with("ip") ? "10.1.1.1" : name == "operator" ? "Exists" : "a";
        case Leaf::Struct:
        case Leaf::Any: return Json::object();
        default: return 1;
        }
    }
    static void put(Json& object, const Json::json_pointer& pointer, const Json& value) {
        for (auto at = pointer; !at.empty(); at.pop_back())
            if (const auto owner = at.parent_pointer();
                object.contains(owner) && object[owner].is_array() && at.back() != "0")
                return; // The schema has a map or a list here.
        if (!object.contains(pointer)) object[pointer] = value;
    }
    // A volume has one source, and a probe one handler.
    static Json withoutRivals(Json object, Json::json_pointer at) {
        while (!object.contains(at)) at.pop_back();
        for (const Json all = object[at]; const auto& [key, value] : all.items())
            if (all.is_object() && !at.empty() &&
                (value.is_object() || key == "persistentVolumeName"))
                object[at].erase(key);
        return object;
    }
    static api::Outcome tryCreating(const Json& object) {
        sim::Rng rng(1);
        api::RequestContext context;
        context.rng = &rng;
        context.version = api::newestVersion;
        context.ns = api::idOf(object).ns;
        return api::prepareCreate(context, api::kindOf(object), object);
    }
    // Gives the object what a refusal asks for. False when that does not make it valid.
    static bool repair(Json& object, const Places& places) {
        for (int round = 0; round < 6; ++round) {
            const api::Outcome outcome = tryCreating(object);
            if (outcome) return true;
            const Json before = object;
            for (const Json& cause :
                 api::codec::at(api::codec::valueOf(outcome.failure().details), "causes")) {
                const Json::json_pointer at(manifest::pointerOfField(cause.value("field", "")));
                const auto place = std::ranges::find(places, at, &tests::FieldPlace::pointer);
                if (place == places.end()) continue;
                const std::string message = cause.value("message", "");
                const std::size_t listed =
                    std::min(message.find("supported values:"), message.size());
                const auto known = base::cut(std::string_view(message).substr(listed), '"').second;
                if (!known.empty() && place->leaf == Leaf::String && place->shape != Shape::List)
                    object[at] = known.substr(0, known.find('"'));
                else if (place->shape == Shape::List && place->leaf != Leaf::Struct)
                    object[at] = Json::array({valueFor({at, place->leaf})});
                else if (!object.contains(at))
                    object[at] = valueFor(*place);
            }
            if (object == before) break;
        }
        return false;
    }
    // What a person may write. The pods of a Deployment stand for those of all workloads.
    static Places placesOf(const Json& sample) {
        const api::schema::Struct* type = api::schema::structOf(api::kindOf(sample));
        Places places = type ? tests::FieldFinder(sample, *type).places : Places();
        const std::string pods = api::templateOf(sample).pointer + "/spec/";
        std::erase_if(places, [&](const tests::FieldPlace& place) {
            const std::string at = place.pointer.to_string();
            return at.starts_with("/status") || at.starts_with("/metadata") ||
                   (pods != "/spec/" && at.starts_with(pods) && sample["kind"] != "Deployment");
        });
        return places;
    }
    // Lets the objects exist in one cluster.
    static void keepApart(std::vector<Json>& all) {
        for (std::size_t i = 0; i < all.size(); ++i) {
            tests::renameSample(all[i], i);
            // These would keep the others out.
            if (all[i]["kind"] == "ResourceQuota" || all[i]["kind"] == "LimitRange")
                all[i]["metadata"]["namespace"] = "kube-public";
        }
    }

    // A field joins the last object of its kind if that stays valid, and else begins a new one.
    std::vector<Json> validObjects(int& fields, int& used) {
        std::vector<Json> all;
        for (const Json& sample : tests::everyKind()) {
            const Places places = placesOf(sample);
            if (places.empty()) continue;
            all.push_back(sample);
            for (const tests::FieldPlace& place : places) {
                const auto valid = [&](Json object) {
                    put(object, place.pointer, valueFor(place));
                    return repair(object, places) ? object : Json();
                };
                ++fields;
                Json object = valid(sample);
                if (object.is_null()) object = valid(withoutRivals(sample, place.pointer));
                if (object.is_null()) continue;
                ++used;
                if (Json joined = rng_.below(40) == 0 ? Json() : valid(all.back());
                    !joined.is_null())
                    all.back() = std::move(joined);
                else
                    all.push_back(std::move(object));
            }
        }
        keepApart(all);
        return all;
    }
    static std::string urlOf(const Json& object) {
        const api::ObjectId id = api::idOf(object);
        const std::string version = object["apiVersion"];
        return (version == "v1" ? "/api/" : "/apis/") + version +
               (id.ns.empty() ? "/" : "/namespaces/" + id.ns + '/') +
               std::string(api::info(api::kindOf(object)).plural) + '/' + id.name;
    }
    static bool keepsEveryLine(const std::string& before, const std::string& after) {
        std::size_t at = 0;
        for (const auto line : base::wordsOf(before, "\n"))
            if (at = after.find(std::string(line) + '\n', at); at == std::string::npos)
                return false;
        return true;
    }

    static std::string fileOf(std::size_t i) { return std::to_string(i) + ".yaml"; }

    static manifest::FileTexts filesOf(const std::vector<Json>& objects) {
        manifest::FileTexts opened;
        for (std::size_t i = 0; i < objects.size(); ++i)
            opened[fileOf(i)] =
                "# Object " + fileOf(i) + '\n' + manifest::writeManifest(objects[i]);
        return opened;
    }

    static void restoreAndLogChanges(tests::FolderStory& story) {
        story.act(cluster::SaveSnapshot{});
        story.run(sim::seconds(20));
        story.act(cluster::RestoreSnapshot{.snapshot = 1}); // Every object may have changed now.
        story.run(sim::seconds(40));
        for (const auto all = story.proposal(); const manifest::FileChange& change : all.changes)
            qWarning("%s: %s", change.object.kind.c_str(),
                     Json::diff(change.before, change.after).dump().c_str());
    }

private Q_SLOTS:
    void initTestCase() { qInfo("seed %d", seed_); }

    // Most of these objects are not valid, so no cluster can have them.
    void anEditKeepsEveryFieldOfTheSchema() {
        int objects = 0;
        for (Json written : tests::everyKind()) {
            for (const tests::FieldPlace& place : placesOf(written))
                put(written, place.pointer, valueFor(place));
            const Json before = manifest::storedForm(written, {}, api::newestVersion);
            QVERIFY2(!before.is_null(), written["kind"].dump().c_str());
            Json after = before, wanted = written;
            for (Json* each : {&after, &wanted}) (*each)["metadata"]["labels"]["edited"] = "yes";
            QCOMPARE(
                Json::diff(wanted, manifest::withChanges(written, before, after)).dump().c_str(),
                "[]");
            ++objects;
        }
        QVERIFY(objects > 30);
    }

    void onlyTheChosenChangesAreWritten() {
        int fields = 0, used = 0;
        const std::vector<Json> objects = validObjects(fields, used);
        qInfo("%d of %d fields are in %zu valid objects", used, fields, objects.size());
        QVERIFY(used > fields * 2 / 3);

        manifest::FileTexts opened = filesOf(objects);
        tests::FolderStory story(api::newestVersion);
        story.openFiles(opened);
        restoreAndLogChanges(story);
        QVERIFY(story.offered().empty());

        std::vector<Json> inFile = objects, exported = objects;
        int edits = 0;
        for (std::size_t i = 0; i < objects.size(); ++i) {
            const api::ObjectId id = api::idOf(objects[i]);
            if (!story.stored(id.kind, id.name)) exported[i] = nullptr;
            if (exported[i].is_null()) continue;
            const Json patch = {{"metadata", {{"labels", {{"by", "kubectl"}}}}}};
            if (rng_.below(3) == 0 && story.request("PATCH", urlOf(objects[i]), patch) == 200)
                exported[i].merge_patch(patch);
            const char* edit = R"({"metadata": {"labels": {"edited": "here"}}})";
            if (rng_.below(3) == 0 && story.change(id.kind, id.name, edit).empty()) {
                exported[i].merge_patch(Json::parse(edit));
                if (id.kind != "Secret" && id.kind != "Pod")
                    inFile[i].merge_patch(Json::parse(edit));
                ++edits;
            } else if (rng_.below(10) == 0 && story.request("DELETE", urlOf(objects[i])) < 300) {
                exported[i] = nullptr;
            }
            if (rng_.below(100) == 0)
                static_cast<void>(story.history().act(cluster::PowerOff{"worker-1"}));
        }
        QVERIFY2(edits > std::ssize(objects) / 5, std::to_string(edits).c_str());

        story.write();
        const std::string all = story.saved();
        for (std::size_t i = 0; i < objects.size(); ++i) {
            const std::string& text = story.disk[fileOf(i)];
            const api::ObjectId id = api::idOf(objects[i]);
            const api::Object* stored = story.stored(id.kind, id.name);
            if (!stored || !manifest::isAskedFor(*stored))
                continue; // such as a Job that has expired
            const auto read = manifest::readManifestText(text, {});
            QCOMPARE(Json::diff(inFile[i], read->at(0).json).dump().c_str(), "[]");
            QVERIFY2(keepsEveryLine(opened[fileOf(i)], text), text.c_str());
            if (exported[i].is_null()) continue;
            const std::size_t at = all.find("# Object " + fileOf(i));
            QVERIFY2(at != std::string::npos, text.c_str());
            const std::string own = all.substr(at, all.find("\n---\n", at) - at) + '\n';
            QVERIFY2(keepsEveryLine(opened[fileOf(i)], own), own.c_str());
            QCOMPARE(Json::diff(exported[i], manifest::readManifestText(own, {})->at(0).json)
                         .dump()
                         .c_str(),
                     "[]");
        }
    }
};

MAQUETA_TEST(EveryFieldTest)
#include "every_field_test.moc"
