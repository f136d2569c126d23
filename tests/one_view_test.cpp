// The layers that read a cluster ask model/api/view, and work out no fact about objects again.
#include "source_tree.h"
#include "test_program.h"

#include <QRegularExpression>
#include <QTest>

class OneViewTest : public QObject {
    Q_OBJECT

    struct Rule {
        const char* instead;
        const char* pattern;
        const char* example;
        QStringList allowed = {}; // Beginnings of paths below model/.
    };

    // A quote is \x22 in a pattern.
    static std::vector<Rule> rules() {
        return {
            // The exceptions: objects that an import still changes, and keys of custom resources.
            {"ClusterView::get()",
             "api::keyOf\\(",
             "table.find(api::keyOf(kind, ns, name))",
             {"dump/objects/objects.cpp", "expectations/objects.cpp"}},
            // An import writes the records of kubelets.
            {"ClusterView::workloadOf()",
             "workloadName\\(",
             "api::workloadName(pod)",
             {"dump/machines/containers.cpp"}},
            // The exceptions make or edit objects of one particular kind.
            {"the row of the kind",
             "[=!]= "
             "\\x22(Deployment|ReplicaSet|StatefulSet|DaemonSet|CronJob|ReplicationController)"
             "\\x22",
             "owner->kind == \"ReplicaSet\"",
             {"application/editing/new_object.cpp", "lessons/recording/offers.cpp"}},
            {"api::workloadKinds()",
             "Kind::(Deployment|StatefulSet), (api::)?Kind::",
             "{Kind::StatefulSet, Kind::Job}",
             {"manifest/cluster_objects.cpp"}},
            // Two summaries of edits skip this word.
            {"api::templateOf()",
             "jobTemplate",
             "spec[\"jobTemplate\"]",
             {"application/editing/new_object.cpp", "lessons/act_words.cpp",
              "yaml/write_yaml.cpp"}},
            // An arrow writes and removes references.
            {"api::referencesOf()",
             "secretKeyRef|secretRef|certificateRefs",
             "at(env, \"secretKeyRef\")",
             {"application/wiring/", "application/editing/gateway_definitions.cpp"}}};
    }

private Q_SLOTS:
    void eachRuleFindsItsExample() {
        for (const Rule& rule : rules())
            QVERIFY2(QString(rule.example).contains(QRegularExpression(rule.pattern)),
                     rule.example);
    }

    void noLayerHasACopy() {
        using namespace maqueta::tests;
        const std::vector<SourceFile> files =
            readTree(sourcePath("model"),
                     {"application", "diagram", "dump", "expectations", "history", "lessons",
                      "manifest", "picture", "whatif", "machines", "visits"});
        QVERIFY(files.size() > 100);
        std::vector<Finding> findings;
        for (const Rule& rule : rules()) {
            const QRegularExpression copy(rule.pattern);
            for (const SourceFile& file : files) {
                const auto excuses = [&](const QString& start) {
                    return file.path.starts_with(start.toStdString());
                };
                if (!isCpp(file.path) || std::ranges::any_of(rule.allowed, excuses)) continue;
                for (const CodeLine& line : codeLines(file.text))
                    if (QString::fromStdString(line.code).contains(copy))
                        findings.push_back(
                            {file.path, line.number, std::string("ask ") + rule.instead});
            }
        }
        QVERIFY(nothingFound(findings));
    }
};

MAQUETA_TEST(OneViewTest)
#include "one_view_test.moc"
