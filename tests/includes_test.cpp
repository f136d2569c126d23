// What a change of a header recompiles. The layers allow these chains of #include, but each would
// let a change of one process of the cluster rebuild most of the program.
#include "source_tree.h"
#include "test_program.h"

#include <QRegularExpression>
#include <QTest>

#include <deque>
#include <map>

namespace {

using maqueta::tests::SourceFile;

// The shortest chain of includes from a file that matches `from` to one that matches `to`, or an
// empty text.
QString includeChain(const std::vector<SourceFile>& files, const char* from, const char* to) {
    std::map<QString, QString> texts;
    std::map<QString, QString> chains;
    std::deque<QString> open;
    const QRegularExpression begin(from);
    for (const SourceFile& file : files) {
        const QString path = QString::fromStdString(file.path);
        texts[path] = QString::fromStdString(file.text);
        if (!maqueta::tests::isCpp(file.path) || !path.contains(begin)) continue;
        chains[path] = path;
        open.push_back(path);
    }
    if (open.empty()) return QString("no file matches ") + from;
    const QRegularExpression end(to);
    const QRegularExpression include("^#include \"(.+?)\"", QRegularExpression::MultilineOption);
    for (; !open.empty(); open.pop_front()) {
        const QString path = open.front();
        if (path.contains(end)) return chains[path];
        for (auto matches = include.globalMatch(texts[path]); matches.hasNext();) {
            const QString name = matches.next().captured(1);
            const QString next = texts.contains(name) ? name : "model/" + name;
            if (chains.emplace(next, chains[path] + " > " + next).second) open.push_back(next);
        }
    }
    return {};
}

} // namespace

class IncludesTest : public QObject {
    Q_OBJECT

    const std::vector<SourceFile> files_ =
        maqueta::tests::readTree(maqueta::tests::sourcePath(""), {"model", "views", "app"});

private Q_SLOTS:
    void theViewsSeeNeitherStoreNorSchedulerNorControllers() {
        QCOMPARE(includeChain(files_, "^views/", "^model/(store|scheduler|controllers)/"), "");
    }

    void aWorldShowsOnlyTheOptionsOfItsProcesses() {
        const char* processes = "^model/((scheduler|controllers)/(?!options)|store/member|"
                                "api/serving/server|node/kubelet)";
        QCOMPARE(includeChain(files_, "^model/(cluster/world|history/history)\\.h", processes), "");
    }

    void aChainIsFoundThroughOtherLayers() {
        const std::vector<SourceFile> files{{"views/a.cpp", "#include \"views/a.h\"\n"},
                                            {"views/a.h", "#include \"api/b.h\"\n"},
                                            {"model/api/b.h", "#include \"store/c.h\"\n"},
                                            {"model/store/c.h", ""}};
        QCOMPARE(includeChain(files, "^views/", "^model/store/"),
                 "views/a.h > model/api/b.h > model/store/c.h");
        QCOMPARE(includeChain(files, "^app/", "^model/store/"), "no file matches ^app/");
    }
};

MAQUETA_TEST(IncludesTest)
#include "includes_test.moc"
