// What is too large is refused with its limit.
#include "app/program.h"
#include "app/storage/document_file.h"
#include "base/strings.h"
#include "stories/story.h"

using namespace maqueta;

class LimitsTest : public tests::ProgramTest {
    Q_OBJECT

    static base::Json documentWith(int controlPlanes, int workers) {
        document::Document document;
        document.topology = cluster::makeTopology(controlPlanes, workers);
        return document::toJson(document);
    }
    static bool isRefused(const auto& result, std::string_view words) {
        return !result && base::contains(result.error().message, words);
    }
    QString zeros(std::size_t bytes) const {
        write("zeros.maqueta", {});
        QFile::resize(folder_.filePath("zeros.maqueta"), static_cast<qint64>(bytes));
        return folder_.filePath("zeros.maqueta");
    }

private Q_SLOTS:
    void aDocumentHasLimits() {
        QVERIFY(document::fromJson(documentWith(98, 9900), {}).ok());
        QVERIFY(isRefused(document::fromJson(documentWith(1, 9998), {}), "10000 machines"));
        QVERIFY(isRefused(document::fromJson(documentWith(99, 1), {}), "100 of them"));
        base::Json json = documentWith(1, 1);
        json["journal"]["branches"][0]["acts"][1'000'000] = 0;
        QVERIFY(isRefused(document::fromJson(json, {}), "at most 1000000 "));
        json["journal"]["branches"][10'000] = 0;
        QVERIFY(isRefused(document::fromJson(json, {}), "at most 10000 "));
        QVERIFY(isRefused(app::loadDocument(zeros(document::largestDocument + 1).toStdString()),
                          std::to_string(document::largestDocument)));
    }

    void anActAddsNoMachineBeyondTheLimit() {
        tests::Story story(cluster::makeTopology(98, 1));
        cluster::AddMachine add;
        story.act(add);
        add.spec.role = cluster::Role::ControlPlane;
        QVERIFY(isRefused(story.history().act(add), "100 of them"));
    }
};

MAQUETA_TEST(LimitsTest)
#include "limits_test.moc"
