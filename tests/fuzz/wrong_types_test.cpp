// Every field of every kind gets every type of JSON value, by file and through the API. A sample of
// what is accepted is then stored in a cluster, which is run, saved, opened again and exported.
//
// MAQUETA_SEED chooses the values and the sample. The two ways take turns, and the next seed swaps
// them. MAQUETA_STORED is the size of the sample for each kind.
#include "api/codec/codec.h"
#include "api/codec/parts.h"
#include "api/schema/schema.h"
#include "app/storage/document_file.h"
#include "diagram/export/write_text.h"
#include "document/document.h"
#include "fuzz/field_places.h"
#include "manifest/cluster_objects.h"
#include "manifest/review.h"
#include "picture/picture.h"
#include "server/handler_stage.h"
#include "test_program.h"
#include "yaml/write_yaml.h"

#include <QTemporaryDir>
#include <QTest>

#include <set>

using namespace maqueta;
using api::schema::Leaf;
using api::schema::Shape;
using base::Json;
using tests::everyKind;
using tests::FieldFinder;
using tests::FieldPlace;
using tests::renameSample;

namespace {

// Each line has the values of one type.
const Json& valuesByType() {
    static const Json values = Json::parse(R"([
        [null],
        [true, false],
        [0, 1, -1, 7, 2147483647, 9223372036854775807, -9223372036854775808],
        [0.5, 1e30, -2.5],
        ["", "a", "1", "50%", "9999-12-31T23:59:59Z", "caf\u00e9\u0007<b>", "9e18"],
        [[], [null], [{}], ["a"], [1], [[]]],
        [{}, {"a": null}, {"a": "b"}, {"a": 1}, {"a": {}}]])");
    return values;
}

// Says whether Go's decoder can take a value of this type at all.
bool hasFittingType(const Json& value, const FieldPlace& place) {
    if (value.is_null() ||
        (place.leaf == Leaf::Any && place.shape != Shape::List && place.shape != Shape::Map))
        return true;
    if (place.shape == Shape::List) return value.is_array();
    if (place.shape == Shape::Map) return value.is_object();
    switch (place.leaf) {
    case Leaf::Struct: return value.is_object();
    case Leaf::Strings: return value.is_array();
    case Leaf::Bool: return value.is_boolean();
    case Leaf::Int32:
    case Leaf::Int64: return value.is_number_integer();
    case Leaf::Double: return value.is_number();
    case Leaf::Quantity: return value.is_number() || value.is_string();
    case Leaf::IntOrString: return value.is_number_integer() || value.is_string();
    default: return value.is_string();
    }
}

api::Kind kindOfSample(const Json& sample) {
    return api::findKind(sample["apiVersion"].get<std::string>(),
                         sample["kind"].get<std::string>());
}

std::string collectionUrl(const Json& sample) {
    const api::KindInfo& kind = api::info(kindOfSample(sample));
    const auto version = sample["apiVersion"].get<std::string>();
    const std::string plural = kind.kind == api::Kind::Other ? "kites" : std::string(kind.plural);
    return (version == "v1" ? "/api/" : "/apis/") + version +
           (kind.namespaced ? "/namespaces/default/" : "/") + plural;
}

int numberFromEnvironment(const char* name, int otherwise) {
    return qEnvironmentVariableIsSet(name) ? qEnvironmentVariableIntValue(name) : otherwise;
}

// Returns 201 for a file that is accepted, and 400 for one that is refused.
int codeOfFile(const Json& object, const store::Root& cluster) {
    auto read = manifest::readManifestText(manifest::writeYaml(object), "odd.yaml");
    if (!read) return 400;
    const manifest::Review review = manifest::review(
        *std::move(read), &cluster, manifest::Definitions::AllKnown, api::newestVersion);
    return review.refused.empty() ? 201 : 400;
}

// A file loses the metadata that only a server writes, and the URL names the kind.
bool isWrongTypeForgiven(const std::string& change, bool byFile) {
    if (byFile) return change.starts_with("/metadata/");
    return change.starts_with("/kind ") || change.starts_with("/apiVersion ");
}

std::vector<FieldPlace> fieldsToFuzz(const Json& sample, sim::Rng& rng) {
    const api::schema::Struct* type = api::schema::structOf(kindOfSample(sample));
    auto places = FieldFinder(sample, type ? *type : api::schema::structNamed("Object")).places;
    // The quick set draws some of the fields of a large kind.
    while (places.size() > tests::quickOrLong<std::size_t>(40, places.size()))
        places.erase(places.begin() + std::ptrdiff_t(rng.below(places.size())));
    if (!type) places.push_back({"/spec/tails"_json_pointer});
    return places;
}

int codeOfDryPatch(tests::HandlerStage& stage, std::string target, const Json& object, bool status,
                   sim::Rng& rng) {
    const char* patches[] = {"application/merge-patch+json", "application/apply-patch+yaml",
                             "application/strategic-merge-patch+json"};
    target.append(status ? "/status" : "").append("?dryRun=All&fieldManager=odd");
    return stage.ask("PATCH", target, object, {{"Content-Type", patches[rng.below(3)]}}).status;
}

} // namespace

class WrongTypesTest : public QObject {
    Q_OBJECT
    const int seed_ = numberFromEnvironment("MAQUETA_SEED", 1);
    const std::vector<Json> samples_ = everyKind();

    // Stores a random choice of the objects. The flag says whether the status was changed.
    static void storeSome(tests::HandlerStage& stage, const std::string& url,
                          std::vector<std::pair<Json, bool>> accepted, sim::Rng& rng) {
        for (int left = numberFromEnvironment("MAQUETA_STORED", 40); left > 0 && !accepted.empty();
             --left) {
            std::swap(accepted[rng.below(accepted.size())], accepted.back());
            const auto [object, status] = accepted.back();
            accepted.pop_back();
            const std::string name =
                api::codec::textAt(api::codec::at(object, "metadata"), "name").str();
            if (!status && rng.below(2) == 0 &&
                stage.act(cluster::ApplyObjects{.objects = {object}, .title = name}).ok())
                continue;
            stage.ask("POST", url, object);
            if (status)
                stage.ask("PUT", std::string(url).append("/").append(name).append("/status"),
                          object);
        }
    }

    // A person runs the cluster, looks at it, saves it, opens it again and exports it.
    static void liveWith(tests::HandlerStage& stage, const std::string& url) {
        stage.run(sim::seconds(100));
        QCOMPARE(stage.ask("GET", url).status, 200);
        const app::Headers table{{"Accept", "application/json;as=Table;g=meta.k8s.io;v=v1"}};
        QCOMPARE(stage.ask("GET", url, {}, table).status, 200);
        QVERIFY(stage.ask("GET", "/api/v1/pods", {}, {{"Impersonate-User", "reader"}}).status <
                500);
        QCOMPARE(stage.ask("GET", "/openapi/v3").status, 200);

        history::History run = stage.history();
        document::Document saved;
        saved.topology = cluster::makeTopology(1, 2);
        saved.settings.version = api::newestVersion;
        saved.seed = run.world().seed();
        saved.journal = run.journal();
        const QTemporaryDir folder;
        const std::string file = folder.filePath("odd.maqueta").toStdString();
        QVERIFY(app::saveDocument(document::kept(saved, run, base::untranslated), file).ok());
        const auto opened = app::loadDocument(file);
        QVERIFY2(opened.ok(), opened ? "" : opened.error().text().c_str());
        history::History again(opened->topology, *opened->settings.configuration(), opened->seed);
        again.adopt(opened->journal);
        again.seek(opened->cursor);
        QVERIFY(again.world().fingerprint() == run.world().fingerprint());

        for (const Json& object : manifest::objectsToApply(again.world().storeRoot()))
            QVERIFY2(manifest::readManifestText(manifest::writeYaml(object), "export.yaml").ok(),
                     object.dump().c_str());
        const cluster::Picture picture = cluster::pictureOf(again.world());
        for (const cluster::Subject subject :
             {cluster::Subject::ControlPlane, cluster::Subject::Workloads,
              cluster::Subject::Traffic}) {
            diagram::LayoutOptions options;
            options.subject = subject;
            const auto outline = diagram::outlineOf(picture, diagram::layoutOf(picture, options));
            QVERIFY(diagram::writeDrawIo(outline).find("worker-1") != std::string::npos);
        }
    }

private Q_SLOTS:
    void initTestCase() { qInfo("seed %d", seed_); }

    void everyKindHasASample() {
        std::set<api::Kind> kinds;
        for (const Json& sample : samples_) kinds.insert(kindOfSample(sample));
        QCOMPARE(kinds.size(), static_cast<std::size_t>(api::Kind::Count));
    }

    void noValueEndsTheProgram_data() {
        QTest::addColumn<int>("index");
        for (std::size_t i = 0; i < samples_.size(); ++i)
            QTest::newRow(samples_[i]["kind"].get<std::string>().c_str()) << static_cast<int>(i);
    }
    void noValueEndsTheProgram() {
        QFETCH(int, index);
        const Json& sample = samples_[static_cast<std::size_t>(index)];
        sim::Rng rng = sim::Rng::stream(static_cast<std::uint64_t>(seed_), QTest::currentDataTag());
        tests::HandlerStage stage(1, api::newestVersion);
        QVERIFY(stage.act(cluster::ApplyObjects{.objects = samples_, .title = "samples"}).ok());
        stage.run(sim::seconds(10));
        const std::string url = collectionUrl(sample);
        const std::string own = url + "/" + sample["metadata"]["name"].get<std::string>();
        QCOMPARE(stage.ask("GET", own).status, 200);

        const auto places = fieldsToFuzz(sample, rng);
        const store::Root cluster = stage.history().world().storeRoot();
        std::vector<std::pair<Json, bool>> accepted; // and whether its status was changed
        int refused = 0, turn = seed_;
        for (const FieldPlace& place : places)
            for (const Json& values : valuesByType()) {
                const Json& value = values[rng.below(values.size())];
                Json object = sample;
                renameSample(object, accepted.size());
                object[place.pointer] = value;
                const std::string what =
                    place.pointer.to_string().append(" = ").append(value.dump());

                const bool byFile = ++turn % 2 == 0;
                const int code = byFile ? codeOfFile(object, cluster)
                                        : stage.ask("POST", url + "?dryRun=All", object).status;
                QVERIFY2(code == 201 || code >= 400, what.c_str());
                if (!hasFittingType(value, place) && !isWrongTypeForgiven(what, byFile)) {
                    QVERIFY2(code == 400, what.c_str());
                    ++refused;
                }

                const bool status = what.starts_with("/status");
                if (code == 201) accepted.emplace_back(object, status);
                if (rng.below(code == 201 ? 4 : 20) != 0) continue;
                // Some changes also come as an update of the sample.
                if (!what.starts_with("/metadata "))
                    object["metadata"]["name"] = sample["metadata"]["name"];
                const int updated = codeOfDryPatch(stage, own, object, status, rng);
                QVERIFY2(updated == 200 || updated >= 400, what.c_str());
            }
        QVERIFY(refused > 0 && !accepted.empty());

        storeSome(stage, url, std::move(accepted), rng);
        liveWith(stage, url);
    }
};

MAQUETA_TEST(WrongTypesTest)
#include "wrong_types_test.moc"
