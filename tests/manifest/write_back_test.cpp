// An edit changes as little of a text as it can.
#include "base/strings.h"
#include "test_program.h"
#include "yaml/edit_yaml.h"
#include "yaml/write_yaml.h"
#include "yaml/yaml.h"

#include <random>

using namespace maqueta;
using base::Json;

class WriteBackTest : public QObject {
    Q_OBJECT

    static const std::string web;
    static Json parsed(const std::string& text) {
        return manifest::parseYaml(text, {})->at(0).json;
    }

private Q_SLOTS:
    void anEditChangesOnlyItsOwnText();
    void randomEditsReadBack();
};

const std::string WriteBackTest::web = R"(# Año 1
kind: Deployment # stays
apiVersion: apps/v1
metadata: {name: web, labels: &labels {app: 'web'}}
spec:
    replicas: 2  # two
    selector: {matchLabels: *labels}
    template:
        metadata:
            labels:
                <<: *labels
        spec:
            volumes:
            containers:
              - image: "web:1"
                name: c
                resources: {requests: {cpu: 0.1}}
                args:
                  - first # goes
                  - |
                      echo ñ
)";

void WriteBackTest::anEditChangesOnlyItsOwnText() {
    for (const auto& [from, to] : std::map<std::string, std::string>{
             {"web:1", "web:2"},
             {"'web'", "'shop', a: b"},
             {"ñ\n", "b\n"},
             {"replicas", "x"},
             {"                  - first # goes\n", ""},
             {"volumes:", "volumes:\n              - name: v"},
             {"<<: *labels", "<<: *labels\n                app: own"}}) {
        const std::string wanted = base::replaced(web, from, to);
        QCOMPARE(manifest::editedYaml(web, parsed(wanted)).value_or(""), wanted);
    }
}

void WriteBackTest::randomEditsReadBack() {
    const unsigned seed = 50;
    qInfo("seed %u", seed);
    std::mt19937 random(seed);
    const Json values = Json::parse(
        R"([7, null, "", "no", "é, #b: 'c", " a\nb\n", "a\n\n", {}, [],
            {"a": [{"b": 1, "c": "d\ne"}]}, [[1], 2]])");
    for (const std::string& start :
         {web, base::replaced(web, "\n", "\r\n"), web.substr(0, web.size() - 1), parsed(web).dump(),
          parsed(web).dump(1, '\t'), manifest::writeYaml(parsed(web))}) {
        std::string text;
        for (int round = 0; round < 400; ++round) {
            if (round % 5 == 0) text = start;
            Json wanted = parsed(text);
            Json* at = &wanted[random() % 4 ? "spec" : "metadata"];
            const auto child = [&] { return std::next(at->begin(), int(random() % at->size())); };
            while (at->is_structured() && !at->empty() && random() % 5) at = &*child();
            const Json& value = values[random() % values.size()];
            if (!at->is_structured() || at->empty() || random() % 4 == 0)
                *at = value;
            else if (random() % 2)
                at->erase(child());
            else if (at->is_array())
                at->insert(child(), value);
            else
                (*at)[random() % 2 ? "name" : "a/b"] = value;
            text = manifest::editedYaml(text, wanted).value_or("failed: 1");
            QCOMPARE(parsed(text).dump(), wanted.dump());
            QCOMPARE(Json::accept(text), Json::accept(start));
            QCOMPARE(base::contains(text, "# stays"), base::contains(start, "# stays"));
            QCOMPARE(manifest::withLineBreaksOf(start, base::replaced(text, "\r", "")), text);
        }
    }
}

MAQUETA_TEST(WriteBackTest)
#include "write_back_test.moc"
