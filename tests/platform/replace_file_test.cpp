// A file that is replaced: it stays what it was for everybody else, and when that fails the old one
// is whole and the reason is told.
#include "app/platform/files.h"
#include "platform/small_disk.h"
#include "test_program.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>
#include <functional>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace maqueta;

namespace {

// In a process of its own, whose limits and rights may change; what it says comes back.
std::string elsewhere(const std::function<std::string()>& work) {
    int ends[2];
    if (::pipe(ends) != 0) return "no pipe";
    const pid_t child = ::fork();
    if (child == 0) {
        const std::string said = work();
        const auto sent = ::write(ends[1], said.data(), said.size());
        ::_exit(sent < 0 ? 1 : 0);
    }
    ::close(ends[1]);
    std::string said;
    char buffer[4096];
    for (ssize_t n; (n = ::read(ends[0], buffer, sizeof buffer)) > 0;)
        said.append(buffer, static_cast<std::size_t>(n));
    ::close(ends[0]);
    int status = 0;
    ::waitpid(child, &status, 0);
    return WIFEXITED(status) ? said : "it crashed";
}

std::string textOf(const base::Status& status) {
    return status ? "written" : status.error().message;
}

} // namespace

class ReplaceFileTest : public QObject {
    Q_OBJECT

    QTemporaryDir folder_;

    std::string path(const char* name) const {
        return folder_.filePath(QString::fromLatin1(name)).toStdString();
    }
    std::string file(const char* name, std::string_view content) const {
        const std::string full = path(name);
        if (!platform::replaceFile(full, content)) qFatal("%s is not written", full.c_str());
        return full;
    }
    static std::string read(const std::string& path) {
        const auto text = platform::readFile(path);
        return text ? *text : text.error().text();
    }
    static struct stat infoOf(const std::string& path) {
        struct stat info {};
        if (::lstat(path.c_str(), &info) != 0) qFatal("%s is not there", path.c_str());
        return info;
    }
    // Everything that lies there, hidden or not.
    QStringList names() const {
        return QDir(folder_.path())
            .entryList(QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot);
    }

private Q_SLOTS:
    void linksStayLinks() {
        QVERIFY(QDir(folder_.path()).mkdir("real"));
        const std::string real = file("real/work.maqueta", "old");
        QVERIFY(QFile::link("real/work.maqueta", QString::fromStdString(path("first"))));
        QVERIFY(QFile::link("first", QString::fromStdString(path("second"))));
        QVERIFY(platform::replaceFile(path("second"), "new").ok());
        QCOMPARE(read(real), std::string("new"));
        QVERIFY(S_ISLNK(infoOf(path("first")).st_mode));
        QVERIFY(S_ISLNK(infoOf(path("second")).st_mode));
        QVERIFY(QFile::link("real/later.maqueta", QString::fromStdString(path("early"))));
        QVERIFY(platform::replaceFile(path("early"), "made").ok());
        QCOMPARE(read(path("real/later.maqueta")), std::string("made"));
        QVERIFY(QFile::link("round", QString::fromStdString(path("round"))));
        QVERIFY(!platform::replaceFile(path("round"), "never").ok());
    }

    void rightsStay() {
        const std::string plain = file("plain", "old");
        const mode_t mask = ::umask(0);
        ::umask(mask);
        QCOMPARE(infoOf(plain).st_mode & 0777, 0666 & ~mask);
        QCOMPARE(::chmod(plain.c_str(), 0620), 0);
        const bool mayGive = ::chown(plain.c_str(), 4242, 4343) == 0;
        QVERIFY(platform::replaceFile(plain, "new").ok());
        QCOMPARE(infoOf(plain).st_mode & 07777, mode_t{0620});
        if (!mayGive) QSKIP("only an administrator can give a file to somebody else");
        QCOMPARE(infoOf(plain).st_uid, uid_t{4242});
        QCOMPARE(infoOf(plain).st_gid, gid_t{4343});
    }

    void readOnlyIsAskedAbout() {
        const std::string kept = file("kept", "old");
        QVERIFY(!platform::isReadOnly(kept));
        QCOMPARE(::chmod(kept.c_str(), 0444), 0);
        QVERIFY(platform::isReadOnly(kept));
        QCOMPARE(textOf(platform::replaceFile(kept, "new")), std::string("it is read-only"));
        QCOMPARE(read(kept), std::string("old"));
        QVERIFY(platform::replaceFile(kept, "new", {.evenReadOnly = true}).ok());
        QCOMPARE(read(kept), std::string("new"));
        QCOMPARE(infoOf(kept).st_mode & 07777, mode_t{0444});
        QVERIFY(!platform::isReadOnly(path("nothing")));
    }

    void filesOfOthersAreLeftAlone() {
        const std::string work = file("work", "old");
        for (const char* name : {"work.part", ".maqueta-0.part", "work.tmp"}) file(name, "mine");
        const QStringList before = names();
        QVERIFY(platform::replaceFile(work, "new").ok());
        QCOMPARE(names(), before);
        for (const char* name : {"work.part", ".maqueta-0.part", "work.tmp"})
            QCOMPARE(read(path(name)), std::string("mine"));
    }

    void aFileThatMayNotGrowStaysWhole() {
        const std::string work = file("work", "old");
        const QStringList before = names();
        for (const std::size_t size : {std::size_t{1}, std::size_t{5'000'000}}) {
            const std::string said = elsewhere([&] {
                std::signal(SIGXFSZ, SIG_IGN);
                const rlimit most{size / 2, size / 2};
                ::setrlimit(RLIMIT_FSIZE, &most);
                return textOf(platform::replaceFile(work, std::string(size, 'x')));
            });
            QCOMPARE(said, std::string("cannot write: File too large"));
            QCOMPARE(read(work), std::string("old"));
            QCOMPARE(names(), before);
        }
    }

    void aFullDiskLeavesTheOldFile() {
        const std::string disk = path("disk");
        QVERIFY(QDir(folder_.path()).mkdir("disk"));
        const std::string said = elsewhere([&]() -> std::string {
            if (!tests::mountSmallDisk(disk, 64 * 1024, true)) return "no disk";
            const std::string work = disk + "/work";
            std::string out = textOf(platform::replaceFile(work, "old"));
            for (int i = 0; platform::replaceFile(disk + "/" + std::to_string(i), "x"); ++i) {
            }
            for (const std::size_t size : {std::size_t{10}, std::size_t{100'000}})
                out += "; " + textOf(platform::replaceFile(work, std::string(size, 'n')));
            return out + "; " + read(work);
        });
        if (said == "no disk") QSKIP("this machine lets nobody mount a small disk");
        QCOMPARE(said, std::string("written; cannot write: No space left on device; "
                                   "cannot write: No space left on device; old"));
    }

    void aFolderThatCannotBeWrittenIsTold() {
        QVERIFY(QDir(folder_.path()).mkdir("locked"));
        const std::string work = file("locked/work", "old");
        QCOMPARE(::chmod(work.c_str(), 0666), 0);
        QCOMPARE(::chmod(path("locked").c_str(), 0555), 0);
        QCOMPARE(::chmod(folder_.path().toLocal8Bit().constData(), 0755), 0);
        const std::string said = elsewhere([&]() -> std::string {
            if (::geteuid() == 0 && ::setuid(65534) != 0) return "still an administrator";
            return textOf(platform::replaceFile(work, "new"));
        });
        QCOMPARE(said, std::string("cannot make a file beside it: Permission denied"));
        QCOMPARE(read(work), std::string("old"));
        QVERIFY(!platform::replaceFile(path("nowhere/work"), "new").ok());
        QCOMPARE(textOf(platform::replaceFile(path("locked"), "new")),
                 std::string("it is a folder"));
    }

    void devicesAreWrittenTo() {
        QVERIFY(platform::replaceFile("/dev/null", "gone").ok());
        if (!QFile::exists("/dev/full")) QSKIP("there is no /dev/full here");
        QCOMPARE(textOf(platform::replaceFile("/dev/full", "x")),
                 std::string("cannot write: No space left on device"));
        QVERIFY(S_ISCHR(infoOf("/dev/full").st_mode));
    }
};

MAQUETA_TEST(ReplaceFileTest)
#include "replace_file_test.moc"
