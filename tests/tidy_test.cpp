// Small by habit, as a test: no source over 600 lines (the aim is 500), no line over 100 columns,
// no mark of unfinished work in what ships, no class of app or views in
// several .cpp files, no test that waits by the clock, and no code that compares the program's own
// sentences. Each rule is itself tested on a planted bad file.
#include "source_tree.h"
#include "test_program.h"

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <map>

using namespace maqueta::tests;

namespace {

constexpr int mostLines = 600;
constexpr std::ptrdiff_t mostColumns = 100;

// A column is a code point: a byte that continues a UTF-8 sequence takes none.
std::ptrdiff_t columns(std::string_view line) {
    return std::count_if(line.begin(), line.end(),
                         [](char c) { return (static_cast<unsigned char>(c) & 0xC0) != 0x80; });
}

void checkSize(const SourceFile& file, std::vector<Finding>& findings) {
    int lines = 0;
    forEachLine(file.text, [&](int number, std::string_view line) {
        lines = number;
        if (columns(line) > mostColumns)
            findings.push_back({file.path, number, std::to_string(columns(line)) + " columns"});
    });
    if (lines > mostLines) findings.push_back({file.path, lines, std::to_string(lines) + " lines"});
}

const QRegularExpression& unfinished() {
    static const QRegularExpression marks(R"(\b(?:TODO|FIXME|XXX|HACK)\b)");
    return marks;
}

void checkMarks(const SourceFile& file, std::vector<Finding>& findings) {
    forEachLine(file.text, [&](int number, std::string_view line) {
        const auto match =
            unfinished().match(QString::fromUtf8(line.data(), static_cast<qsizetype>(line.size())));
        if (match.hasMatch())
            findings.push_back(
                {file.path, number, "unfinished: " + match.captured().toStdString()});
    });
}

// A fixed pause, or Qt's limit of five seconds, is too short on a busy machine.
void checkWaits(const SourceFile& file, std::vector<Finding>& findings) {
    static const QRegularExpression byClock(R"(\b(QTRY_[A-Z2]+\(|q(Wait|Sleep)\((?!0\))))");
    forEachLine(file.text, [&](int number, std::string_view line) {
        if (QString::fromStdString(std::string(line)).contains(byClock))
            findings.push_back({file.path, number, "wait for a condition, with tests::waitMs"});
    });

    static const QRegularExpression call(R"(\bqWaitFor\w*(\((?:[^()]++|(?1))*\)))");
    static const QRegularExpression ownLimit(R"(Ms\s*\)$)");
    const QString text = QString::fromStdString(file.text);
    for (const auto& match : call.globalMatch(text))
        if (!match.captured(1).contains(ownLimit))
            findings.push_back({file.path, int(text.left(match.capturedStart()).count('\n')) + 1,
                                "Qt's limit is too short: pass tests::waitMs"});
}

// A build takes only one of several such files.
bool isAlternative(const std::string& path) {
    static const QRegularExpression folders("^app/(platform|desktop)/[^/]+/|/left_out/");
    return QString::fromStdString(path).contains(folders);
}

// A definition begins in the first column. Its class stands before the last "::" of its name.
void checkClasses(const std::vector<SourceFile>& files, std::vector<Finding>& findings) {
    static const QRegularExpression method(
        R"(^(?:[\w\[][^=(]*?[ *&])?((?:\w+::)*[A-Z]\w*)::(?:~?\w+|operator[^(]*)\()");
    std::map<QString, std::string> homes;
    for (const SourceFile& file : files) {
        const bool ruled = file.path.starts_with("app/") || file.path.starts_with("views/");
        if (!ruled || !file.path.ends_with(".cpp") || isAlternative(file.path)) continue;
        QStringList seen;
        for (const CodeLine& line : codeLines(file.text)) {
            const QString name = method.match(QString::fromStdString(line.bare)).captured(1);
            if (name.isEmpty() || seen.contains(name)) continue;
            seen << name;
            const auto [home, first] = homes.try_emplace(name, file.path);
            if (!first)
                findings.push_back({file.path, line.number,
                                    name.toStdString() + " also has methods in " + home->second});
        }
    }
}

// Rewording a sentence must not change behaviour, so code asks an enum. Kubernetes' messages may be
// searched, and they share terms of up to two words with our texts.
void checkSentences(const std::vector<SourceFile>& files, std::vector<Finding>& findings) {
    // A quote is \x22 here, because moc cannot read one in a raw string.
    static const QString literal = R"(\s*\x22((?:\\.|[^\x22\\\n])*)\x22)";
    static const QString search = R"((?:r?find|contains|indexOf|(?:starts|ends)(?:_w|W)ith)\()";
    static const QRegularExpression marked(R"((?:\btr\(|MAQUETA_TEXT\(\s*\x22\w+\x22,))" + literal);
    static const QRegularExpression compared("(?:[=!]=|" + search +
                                             R"((?:[\w.>()-]+,)?)\s*(?:u|tr\(|Q\w+\()?)" + literal);
    static const QRegularExpression ofPattern(
        R"((?:\.pattern\)?|field::sentence\))\s*(?:[=!]=|\.)" + search + ")" + literal);
    static const QRegularExpression continued(R"(\x22\n\s*\x22)");
    std::map<std::string, QString> sources;
    QString own;
    for (const SourceFile& file : files) {
        if (!isCpp(file.path) || file.path.starts_with("tests/")) continue;
        QString& code = sources[file.path];
        for (const CodeLine& line : codeLines(file.text))
            code += QString::fromStdString(line.code + '\n');
        const QString joined = QString(code).remove(continued);
        for (const auto& match : marked.globalMatch(joined)) own += match.captured(1) + '\n';
    }
    for (const auto& [path, code] : sources)
        for (const QRegularExpression* rule : {&compared, &ofPattern})
            for (const auto& match : rule->globalMatch(code)) {
                const QString words = match.captured(1);
                if (rule == &ofPattern ||
                    (words.simplified().count(' ') >= 2 && own.contains(words)))
                    findings.push_back({path, int(code.left(match.capturedStart()).count('\n')) + 1,
                                        "compares a sentence: " + words.toStdString()});
            }
}

std::vector<Finding> check(const std::vector<SourceFile>& files) {
    std::vector<Finding> findings;
    for (const SourceFile& file : files) {
        if (isCpp(file.path)) checkSize(file, findings);
        if (!file.path.starts_with("tests/")) checkMarks(file, findings);
        if (file.path.starts_with("tests/") && isCpp(file.path)) checkWaits(file, findings);
    }
    checkClasses(files, findings);
    checkSentences(files, findings);
    if (files.empty()) findings.push_back({".", 0, "no files found"});
    return findings;
}

std::vector<Finding> checkOne(const std::string& path, const std::string& text) {
    return check({{path, text}});
}

} // namespace

class TidyTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyFileIsTidy() {
        QVERIFY(nothingFound(
            check(readTree(maqueta::tests::sourcePath(""), {"app", "model", "views", "tests"}))));
    }

    void aTreeWithoutFilesFails() {
        const QTemporaryDir empty;
        QCOMPARE(check(readTree(empty.path(), {"app", "model", "views"})).size(), std::size_t(1));
    }

    void aLongLineIsReported() {
        const auto findings = checkOne("model/base/a.h", "int a;\n" + std::string(101, 'x') + "\n");
        QCOMPARE(findings.size(), std::size_t(1));
        QCOMPARE(findings.front().text(), std::string("model/base/a.h:2: 101 columns"));
        QVERIFY(checkOne("model/base/a.h", std::string(100, 'x') + "\n").empty());
    }

    void aColumnIsACharacterNotAByte() {
        std::string dots;
        for (int i = 0; i < 100; ++i) dots += "\u00b7";
        QVERIFY(checkOne("views/a.cpp", dots).empty());
        QCOMPARE(checkOne("views/a.cpp", dots + "x").size(), std::size_t(1));
    }

    void aLongFileIsReported() {
        std::string text;
        for (int i = 0; i < 600; ++i) text += "int a;\n";
        QVERIFY(checkOne("tests/a.cpp", text).empty());
        const auto findings = checkOne("tests/a.cpp", text + "int b;");
        QCOMPARE(findings.size(), std::size_t(1));
        QCOMPARE(findings.front().text(), std::string("tests/a.cpp:601: 601 lines"));
    }

    void aClassInTwoFilesIsReported() {
        const SourceFile home{"views/lane.cpp", "Lane::Lane() {}\nvoid Lane::show() {}\n"};
        const auto beside = [&](const std::string& path, const std::string& text) {
            return check({home, {path, text}});
        };
        const std::string paint = "\nconst Mark* Lane::markAt(int x) {}\nvoid Lane::paint() {}\n";
        const auto findings = beside("views/paint.cpp", paint);
        QCOMPARE(findings.size(), std::size_t(1));
        QCOMPARE(findings.front().text(),
                 std::string("views/paint.cpp:2: Lane also has methods in views/lane.cpp"));
        QCOMPARE(beside("app/platform/lane.cpp", "Lane::~Lane() = default;").size(),
                 std::size_t(1));
        for (const char* exempt : {"views/left_out/lane.cpp", "app/platform/windows/lane.cpp",
                                   "app/desktop/linux/lane.cpp", "model/base/lane.cpp"})
            QVERIFY(beside(exempt, paint).empty());
        QVERIFY(beside("views/user.cpp", "Lane::Kind kindOf() {\n    return Lane::first();\n}\n"
                                         "const int most = Lane::count();\n"
                                         "// void Lane::paint()\n"
                                         "void Lane::Painter::paint() {}\n")
                    .empty());
    }

    void aComparedSentenceIsReported() {
        const SourceFile home{"model/a.cpp",
                              "MAQUETA_TEXT(\"Reasons\", \"its disk \"\n \"is full now\")"};
        for (const char* bad :
             {"said ==\n \"its disk is full now\"", "said.starts_with(\"its disk is\")",
              "base::contains(why.text(), \"disk is full\")",
              "said.endsWith(QLatin1String(\"is full now\"))",
              "b.get(field::sentence).starts_with(\"add \")"})
            QVERIFY2(check({home, {"views/b.cpp", bad}}).size() == 1, bad);
        QVERIFY(check({home, {"views/b.cpp", "message.find(\"low on resource\")"}}).empty());
    }

    void aWaitByTheClockIsReported() {
        const auto findingsOf = [](const std::string& name, const std::string& arguments) {
            return checkOne("tests/a.cpp", name + "(" + arguments + ");\n").size();
        };
        QCOMPARE(findingsOf("QTest::qWait", "200"), std::size_t(1));
        QCOMPARE(findingsOf("QTRY_VERIFY", "done"), std::size_t(1));
        QCOMPARE(findingsOf("QTest::qWaitFor", "[&] {\nreturn done(); }"), std::size_t(1));
        QCOMPARE(findingsOf("QTest::qWaitFor", "[&] { return done(); },\nwaitMs"), std::size_t(0));
        QCOMPARE(findingsOf("QTest::qWait", "0"), std::size_t(0));
        QCOMPARE(findingsOf("QTRY_VERIFY_WITH_TIMEOUT", "done, waitMs"), std::size_t(0));
    }

    void anUnfinishedMarkIsReported() {
        for (const char* mark : {"TO"
                                 "DO",
                                 "FIX"
                                 "ME",
                                 "XX"
                                 "X",
                                 "HA"
                                 "CK"}) {
            const auto findings = checkOne("app/a.cpp", std::string("\n// ") + mark + ": later\n");
            QCOMPARE(findings.size(), std::size_t(1));
            QCOMPARE(findings.front().text(), std::string("app/a.cpp:2: unfinished: ") + mark);
        }
        QVERIFY(checkOne("app/a.cpp", "int mastodon = TODOS + HACKATHON;\n").empty());
    }
};

MAQUETA_TEST(TidyTest)
#include "tidy_test.moc"
