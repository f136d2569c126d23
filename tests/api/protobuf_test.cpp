// The schema's protobuf numbers are those of a real kube-apiserver, as recorded by
// conformance/real/record_protobuf.py.
#include "api/schema/protobuf.h"
#include "base/bytes/base64.h"
#include "base/strings.h"
#include "manifest/read_file.h"
#include "test_program.h"

#include <QTest>

#include <set>

using namespace maqueta;

class ProtobufTest : public QObject {
    Q_OBJECT
    using Json = base::Json;
    using Struct = api::schema::Struct;

    Json recording_;
    std::set<std::pair<const Struct*, std::string>> compared_;
    QStringList wrong_;

    // "x-kubernetes-list-type" is xKubernetesListType in protobuf.
    static std::string lettersOf(std::string name) {
        std::erase_if(name, [](char c) { return c == '-' || c == '$'; });
        return base::lowerCase(name);
    }

    void compare(const Struct& type, const std::string& message) {
        if (!compared_.emplace(&type, message).second) return;
        for (const api::schema::Field& field : type.fields) {
            if (field.number == 0 && base::isListed(field.name, "kind apiVersion")) continue;
            if (field.since > api::oldestVersion) continue; // The recording is of the oldest.
            std::string name, inner = message;
            bool isRepeated = false;
            const auto descend = [&](int number) {
                const Json fields = recording_["messages"].value(inner, Json::object());
                name = inner = "";
                for (const auto& real : fields.items()) {
                    if (real.value()[0] != number) continue;
                    name = real.key();
                    isRepeated = real.value()[1].get<bool>();
                    inner = real.value()[2].get<std::string>();
                }
            };
            for (const char number : field.outer) descend(number);
            descend(field.number);
            using enum api::schema::Shape;
            if (lettersOf(name) != lettersOf(field.name) ||
                isRepeated != (field.shape == List || field.shape == Map)) {
                wrong_ << QString("%1.%2 has the number of: %3")
                              .arg(message.c_str(), field.name.c_str(), name.c_str());
                continue;
            }
            if (field.shape == Map) descend(2);
            if (field.record) compare(*field.record, inner);
        }
    }

private Q_SLOTS:
    void initTestCase() {
        recording_ = Json::parse(
            *manifest::readFile(tests::sourceDir() + "/tests/data/api/protobuf.json.gz"));
    }

    void everyTypeHasTheRealNumbers() {
        // Kinds lead to the types that they hold.
        for (const Struct& type : api::schema::allStructs()) {
            const bool isKind = type.find("apiVersion") && type.find("apiVersion")->number == 0;
            const auto isCompared = [&] {
                return std::ranges::any_of(compared_,
                                           [&](auto& one) { return one.first == &type; });
            };
            if (!isKind || base::isListed(type.name, "Object TypeMeta") ||
                api::info(type.name).gate || isCompared())
                continue;
            const bool isRarer = api::schema::findStruct(type.name) != &type;
            for (const auto& message : recording_["messages"].items()) {
                const std::string& name = message.key();
                const bool ofRarer = name.ends_with("events.v1.Event") ||
                                     name.ends_with("v1.HorizontalPodAutoscaler") ||
                                     name.ends_with("storage.v1.TokenRequest");
                if (name.ends_with("." + type.name) && isRarer == ofRarer &&
                    !base::contains(name, ".audit."))
                    compare(type, name);
            }
            if (!isCompared()) wrong_ << (type.name + " has no message").c_str();
        }
        for (const QString& each : wrong_) qInfo("%s", qPrintable(each));
        QVERIFY(wrong_.isEmpty());
    }

    void realBytesGiveTheRealJson_data() {
        QTest::addColumn<int>("index");
        int index = 0;
        for (const Json& each : recording_["objects"])
            QTest::addRow("%s %s", each["json"].value("apiVersion", "").c_str(),
                          each["json"].value("kind", "").c_str())
                << index++;
    }
    void realBytesGiveTheRealJson() {
        QFETCH(int, index);
        Json real = recording_["objects"][static_cast<std::size_t>(index)];
        // Protobuf has no field for the kind of an inner object.
        if (real["json"]["kind"] == "StatefulSet")
            for (const char* field : {"apiVersion", "kind"})
                real["json"]["spec"]["volumeClaimTemplates"][0].erase(field);
        for (const auto& bytes : {base::decodeBase64(real.value("protobuf", "")),
                                  api::schema::writeProtobuf(real["json"])}) {
            const auto read = api::schema::readProtobuf(bytes.value_or(""));
            QVERIFY(read);
            QVERIFY2(*read == real["json"], Json::diff(*read, real["json"]).dump().c_str());
        }
    }
};

MAQUETA_TEST(ProtobufTest)
#include "protobuf_test.moc"
