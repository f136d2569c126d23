// The defaults and checks that stand in the schema (api/schema/rules.h).
#include "api/defaulting/defaults.h"
#include "api/defaulting/without_defaults.h"
#include "api/schema/schema.h"
#include "api/validation/objects/objects.h"

#include "source_tree.h"
#include "test_program.h"

#include <QRegularExpression>
#include <QTest>

using namespace maqueta;
using namespace maqueta::api;
using base::Json;

class SchemaRulesTest : public QObject {
    Q_OBJECT

    using Sections = std::set<std::pair<const schema::Struct*, std::string>>;

    // Returns whether the section has checks.
    static bool reach(Sections& reached, const schema::Struct* type, const std::string& section) {
        if (!type) return false;
        reached.emplace(type, section);
        bool any = false;
        for (const schema::Rule& rule : type->rules)
            for (const schema::Check& check : rule.checks) {
                if (rule.section != section) continue;
                any = true;
                if (check.type == schema::Check::Type::Nested)
                    reach(reached, rule.path.back().field->record, "");
            }
        return any;
    }

private Q_SLOTS:
    void mistypedRulesAreRefused() {
        const schema::Struct& type = schema::structNamed("Container");
        QCOMPARE(schema::readRules(type, "name, ports[].name?: required 'a b' then {A}").size(),
                 2U);
        for (const char* rule :
             {"nmae: required", "name: requird", "name required", "name: 1..9", "name: {A|B",
              "name[]: unique", "name: nested", "name: maxItems=3", "name: 'why'",
              "name: required 'why", "ports.name: required", "ports[].hostPort: 1..x", "tty: {A}",
              "tty: default=yes", "ports[].name: default=a", "[open", "+Nothing"})
            QVERIFY_THROWS_EXCEPTION(std::logic_error, schema::readRules(type, rule));
    }

    void callsAndSectionsMatch() {
        Sections reached;
        // \x22 is a quote, which moc would misread here.
        const QRegularExpression call(
            R"(\.check\(\s*\x22([^\x22]+)\x22(?:,\s*\x22([^\x22]+)\x22)?\))");
        for (const tests::SourceFile& file : tests::readTree(tests::sourcePath(""), {"model/api"}))
            for (auto all = call.globalMatch(QString::fromStdString(file.text));
                 file.path.ends_with(".cpp") && all.hasNext();) {
                const auto found = all.next();
                QVERIFY2(reach(reached, schema::findStruct(found.captured(1).toStdString()),
                               found.captured(2).toStdString()),
                         qPrintable(found.captured()));
            }
        // Calls that work the struct's name out.
        for (const KindInfo& kind : allKinds())
            for (const char* section : {"", "new", "status"})
                if (validation::hasObjectRules(kind.kind))
                    reach(reached, schema::structOf(kind.kind), section);
        for (const char* holder : {"Volume", "PersistentVolumeSource", "v2.MetricSpec"})
            for (const schema::Field& source : schema::structNamed(holder).fields)
                reach(reached, source.record, "");

        // "+Other" copies rules, and one of the copies is enough. They share their fields.
        const auto placeOf = [](const schema::Struct& type, const schema::Rule& rule) {
            const void* start = &type;
            if (!rule.path.empty()) start = rule.path.front().field;
            return std::pair(start, rule.section);
        };
        std::set<std::pair<const void*, std::string_view>> run;
        for (const auto& [type, section] : reached)
            for (const schema::Rule& rule : type->rules)
                if (rule.section == section) run.insert(placeOf(*type, rule));
        for (const schema::Struct& type : schema::allStructs())
            for (const schema::Rule& rule : type.rules)
                QVERIFY2(rule.checks.empty() || run.contains(placeOf(type, rule)),
                         (type.name + " [" + std::string(rule.section) + "]").c_str());
    }

    void errorsComeInTheOrderOfTheRules() {
        const Json container = Json::parse(R"({"image": "a", "terminationMessagePolicy": "File",
            "ports": [{"name": "a", "containerPort": 70000, "protocol": "TCP"},
                      {"name": "a", "containerPort": 80, "protocol": "tcp"}]})");
        validation::Checks checks;
        validation::Field(checks, container).check("Container");
        QCOMPARE(
            base::joined(checks.take(), "\n", &FieldError::text),
            "name: Required value\n"
            "ports[0].containerPort: Invalid value: 70000: must be between 1 and 65535, inclusive\n"
            "ports[1].name: Duplicate value: \"a\"\n"
            "ports[1].protocol: Unsupported value: \"tcp\": supported values: \"SCTP\", \"TCP\", "
            "\"UDP\"");
    }

    void manifestsLoseTheDefaultsOfTheSchema() {
        const Json written = Json::parse(R"({"spec": {"rbd": {"image": "a", "user": "me"}}})");
        Json stored = written;
        applyDefaults(Kind::PersistentVolume, stored);
        QCOMPARE(stored["spec"]["rbd"]["pool"].dump(), "\"rbd\"");
        QCOMPARE(withoutDefaults(Kind::PersistentVolume, stored, nullptr).dump(), written.dump());
    }
};

MAQUETA_TEST(SchemaRulesTest)
#include "schema_rules_test.moc"
