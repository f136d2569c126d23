// Submissions as learning platforms deliver them, and charts with links.
#include "app/course/grade_tables.h"
#include "app/course/grading.h"
#include "app/course/lesson_file.h"
#include "app/input/links.h"
#include "base/strings.h"
#include "lessons/exercise/start.h"
#include "test_program.h"

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <archive.h>
#include <archive_entry.h>
#include <fstream>

using namespace maqueta;

class StrangersFilesTest : public QObject {
    Q_OBJECT
    QTemporaryDir folder_;
    lessons::Lesson lesson_;
    document::Document work_;

    // A content of "->TARGET" makes a link.
    static std::string packed(const std::vector<std::pair<std::string, std::string>>& files,
                              const char* format = "zip") {
        std::string bytes(4 << 20, '\0');
        std::size_t size = 0;
        archive* out = archive_write_new();
        archive_write_set_format_by_name(out, format);
        archive_write_set_options(out, "zip:compression=store");
        archive_write_open_memory(out, bytes.data(), bytes.size(), &size);
        for (const auto& [name, content] : files) {
            archive_entry* entry = archive_entry_new();
            const bool isLink = content.starts_with("->");
            archive_entry_set_pathname(entry, name.c_str());
            archive_entry_set_filetype(entry, isLink ? AE_IFLNK : AE_IFREG);
            if (isLink) archive_entry_set_symlink(entry, content.c_str() + 2);
            archive_entry_set_size(entry, isLink ? 0 : std::ssize(content));
            archive_write_header(out, entry);
            archive_write_data(out, content.data(), content.size());
            archive_entry_free(entry);
        }
        archive_write_free(out);
        return bytes.substr(0, size);
    }
    std::string write(const char* name, const std::string& bytes) const {
        std::string path = folder_.filePath(name).toStdString();
        std::ofstream(path, std::ios::binary) << bytes;
        return path;
    }

private Q_SLOTS:
    void initTestCase() {
        lesson_ = *app::loadLesson("empty-a-worker");
        work_ = lessons::attempt(lesson_, *lessons::startOf(lesson_), *lesson_.exercise->solution,
                                 "Ana", base::untranslated)
                    ->handIn;
    }

    void everyFileOfAZipIsGradedOrHasItsReason() {
        const std::string work = document::fileText(work_);
        std::string deep = work;
        for (int i = 0; i < 6; ++i) deep = packed({{"z", deep}});
        const std::string zip =
            packed({{"a/checksum", "{right}"},
                    {"b/work.zip", packed({{"w", work}, {"__MACOSX/._w", "x"}})},
                    {"c.txt", work},
                    {"c.txt", work},
                    {"d", work.substr(0, 900)},
                    {"e.docx", packed({{"1.xml", "x"}, {"2.xml", "x"}})},
                    {"f.pdf", "%PDF"},
                    {"g.rar", "Rar!"},
                    {"h", deep},
                    {"i", packed(std::vector(600, std::pair<std::string, std::string>("x", "x")))},
                    {"j.maqueta", '{' + std::string(1'000'001, ',')},
                    {"k", "->c.txt"}});
        const std::string path = write("class", base::replaced(zip, "{right}", "{wrong}"));
        const auto grades = app::gradeFiles(lesson_, *app::handInFiles({path}));
        const auto row = [&](const lessons::Grade& grade) {
            return grade.file.substr(path.size() + 1) + (grade.solved    ? "+"
                                                         : grade.isOther ? "-"
                                                                         : "?");
        };
        QCOMPARE(QString::fromStdString(base::joined(*grades, " ", row)),
                 "a/checksum? b/work.zip/w+ c.txt+ c.txt (2)+ d? e.docx- f.pdf- g.rar? h/z/z/z/z? "
                 "i? j.maqueta? k-");
        QCOMPARE(app::handInsAmong({path}, nullptr), 2);
        const auto cut = app::handInFiles({write("cut", zip.substr(0, 2 * work.size()))});
        QVERIFY(cut->front().error &&
                base::contains(cut->front().error->message, "may be missing"));
    }

    void aLongReplayIsStoppedAndKeepsItsName() {
        document::Document endless = work_;
        endless.cursor = endless.cursor + sim::minutes(300);
        const auto grades = app::gradeFiles(lesson_, {{write("long", document::fileText(endless))}},
                                            {}, nullptr, {.seconds = 0});
        QCOMPARE(grades->at(0).name, "Ana");
        QVERIFY(grades->at(0).error && base::contains(grades->at(0).error->message, "takes more"));
    }

    void anothersMemoryFailsNoSubmission() {
        document::Document longer = work_;
        longer.cursor = longer.cursor + sim::minutes(10);
        std::string memory;
        int heard = 0;
        const auto hear = [&](const lessons::Grade&) {
            ++heard;
            memory.resize(200 << 20, 'x');
        };
        const auto grades = app::gradeFiles(
            lesson_,
            {{write("a", document::fileText(work_))}, {write("b", document::fileText(longer))}},
            hear, nullptr, {.seconds = 600, .mebibytes = 150});
        QVERIFY(heard == 2 && grades->at(0).solved && grades->at(1).solved);
    }

    void noSeparatorBeginsAFormula() {
        for (const char* name : {"a;=1", "a\t+1", "a,@b", "a\n-1", "a; \"=1", " =1", "\t=1"}) {
            lessons::Grade grade = lessons::ungraded(lesson_, {.message = name});
            grade.file = grade.name = name;
            const QString csv = QString::fromStdString(app::gradesAsCsv(lesson_, {grade}, 100));
            QVERIFY2(!csv.contains(QRegularExpression("[,;\t\n][ \"]*[-=+@]")), qPrintable(csv));
        }
    }

    void sixGoalsAreRefusedWithTheLimit() {
        lessons::Lesson six = lesson_;
        six.exercise->goals.resize(6, lesson_.exercise->goals[0]);
        QVERIFY(base::contains(lessons::checkedFileText(six, "").error().message, "5 entries"));
    }

    void aLinkThatLeavesAPackedChartIsNamed() {
        const auto check = [&](const char* target) {
            const std::string inner = packed({{"db/files/x", target}}, "ustar");
            return app::checkChartLinks(
                write("c.tgz", packed({{"c/charts/db.tgz", inner}}, "ustar")));
        };
        QVERIFY(check("->../values.yaml").ok());
        for (const char* target : {"->../../x", "->/x"})
            QVERIFY(base::contains(check(target).error().file, "c.tgz/c/charts/db.tgz/db"));
    }
};

MAQUETA_TEST(StrangersFilesTest)
#include "strangers_files_test.moc"
