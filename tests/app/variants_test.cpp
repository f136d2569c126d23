// maqueta export draws one of a repository's variants, and names the others.
#include "app/program.h"
#include "test_program.h"

#include <QDir>

class VariantsTest : public maqueta::tests::ProgramTest {
    Q_OBJECT

    maqueta::tests::Ending run(const QStringList& words) const {
        return start(QStringList("export") + words);
    }
    static QByteArray pod(const QByteArray& name) {
        return "---\n{apiVersion: v1, kind: Pod, metadata: {name: " + name +
               "}, spec: {containers: [{name: c, image: " + name + "}]}}\n";
    }

private Q_SLOTS:
    void variantsAreNotMixed() {
        for (const QByteArray name : {"full", "trial"}) {
            QVERIFY(QDir(folder_.path()).mkpath("both/" + name));
            write("both/" + name + "/app.yaml", pod("web") + pod("only-" + name));
        }
        write("both/rest.yaml", pod("search"));
        write("both/skaffold.yaml", "{apiVersion: skaffold/v3, kind: Config, metadata: {name: a}}");
        QString errors;
        const auto drawn = [&](const QString& words) {
            errors = run(("--subject application --to v.mmd " + words).split(' ')).errors;
            QStringList names;
            for (const char* name : {"only-full", "only-trial", "search"})
                if (read("v.mmd").contains(name)) names << name;
            return names.join(' ');
        };

        QCOMPARE(drawn("--apply both"), "only-full search");
        QVERIFY(errors.contains("are left out: trial") && errors.contains("holds no manifest"));
        QCOMPARE(drawn("--apply both --variant trial"), "only-trial search");
        QCOMPARE(drawn("--apply both/full --apply both/trial"), "only-full only-trial");
        drawn("--apply both --variant other");
        QVERIFY2(errors.contains("there are full, trial"), qPrintable(errors));
    }

    void variantsInSubfoldersAreOneChoice() {
        for (const QByteArray folder : {"base", "overlays/prod", "overlays/stage"}) {
            QVERIFY(QDir(folder_.path()).mkpath("nested/" + folder));
            write("nested/" + folder + "/app.yaml", pod("web"));
        }
        const auto toldOf = [&](const QStringList& words) {
            const QStringList all{"--subject", "application", "--apply", "nested", "--to", "n.mmd"};
            return run(all + words).errors.split('\n').filter("this variant is drawn").join('\n');
        };
        QVERIFY(toldOf({}).contains(QRegularExpression("^nested.base: [^\n]*: prod, stage .*$")));
        QVERIFY(
            toldOf({"--variant", "stage"})
                .contains(QRegularExpression("^nested.overlays.stage: [^\n]*: prod, base .*$")));
    }

    void aSharedCacheMakesNoVariant() {
        for (const QByteArray name : {"orders", "users"}) {
            QVERIFY(QDir(folder_.path()).mkpath("mono/" + name));
            write("mono/" + name + "/app.yaml", pod(name) + pod("redis"));
        }
        run({"--subject", "application", "--apply", "mono", "--to", "mono.mmd"});
        QVERIFY(read("mono.mmd").contains("orders") && read("mono.mmd").contains("users"));
    }
};

MAQUETA_TEST(VariantsTest)
#include "variants_test.moc"
