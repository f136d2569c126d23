// A container's files lie over its image, and its mounts over both.
#include "shell/limits.h"
#include "shell/lone_pod.h"
#include "test_program.h"

using namespace maqueta;
using shell::Errno;

class FilesTest : public QObject {
    Q_OBJECT

    static shell::FileSystem filesOf(tests::LonePod& pod) {
        return *pod.sandbox.files("main", pod.host());
    }

private Q_SLOTS:
    void aContainerChangesItsOwnCopyOfTheImage() {
        tests::LonePod pod, other;
        QCOMPARE(filesOf(pod).append("/etc/passwd", "guest\n"), Errno::None);
        QVERIFY(filesOf(pod).read("/etc/passwd")->starts_with("root:"));
        QVERIFY(filesOf(pod).read("/etc/passwd")->ends_with("guest\n"));
        QVERIFY(!filesOf(other).read("/etc/passwd")->ends_with("guest\n"));
        QCOMPARE(filesOf(pod).remove("/etc/passwd"), Errno::None);
        QCOMPARE(filesOf(pod).read("/etc/passwd").error, Errno::NoEntry);
        QCOMPARE(std::ranges::count(filesOf(pod).list("/etc").value, "passwd"), 0);
    }

    void aCopyKeepsTheFilesOfItsMoment() {
        tests::LonePod pod;
        QCOMPARE(filesOf(pod).write("/tmp/a", "before"), Errno::None);
        tests::LonePod copy = pod;
        QCOMPARE(filesOf(pod).append("/tmp/a", " and after"), Errno::None);
        QCOMPARE(*filesOf(copy).read("/tmp/a"), "before");
    }

    void aFolderListsWhatIsRightBelowIt() {
        tests::LonePod pod;
        shell::FileSystem files = filesOf(pod);
        QCOMPARE(files.makeDirectories("/tmp/a/b"), Errno::None);
        for (const char* path : {"/tmp/a/b/c", "/tmp/a.txt", "/tmp/a0"})
            QCOMPARE(files.touch(path), Errno::None);
        QCOMPARE(*files.list("/tmp"), (shell::Words{"a", "a.txt", "a0"}));
        QCOMPARE(files.remove("/tmp/a"), Errno::NotEmpty);
        QCOMPARE(files.rename("/tmp/a", "/tmp/a/b/d"), Errno::Invalid);
        QCOMPARE(files.rename("/tmp/a", "/tmp/z"), Errno::None);
        QCOMPARE(*files.list("/tmp/z/b"), shell::Words{"c"});
        QCOMPARE(files.stat("/tmp/a").error, Errno::NoEntry);
    }

    void linksAreFollowedButNotForEver() {
        tests::LonePod pod;
        shell::FileSystem files = filesOf(pod);
        QCOMPARE(files.makeLink("../etc", "/tmp/settings"), Errno::None);
        QCOMPARE(*files.realPath("/tmp/settings/passwd"), "/etc/passwd");
        QCOMPARE(files.makeLink("round", "/tmp/round"), Errno::None);
        QCOMPARE(files.read("/tmp/round").error, Errno::Loop);
    }

    void aMountHidesTheImageAndMayBeReadOnly() {
        tests::LonePod pod("busybox:1.36", {}, [](shell::ContainerConfig& config) {
            config.mounts = {
                {.path = "/etc", .volume = "settings", .readOnly = true},
                {.path = "/srv/deep/data", .volume = "claim", .subPath = "/mine", .outside = true}};
        });
        shell::FileSystem files = filesOf(pod);
        QCOMPARE(files.read("/etc/passwd").error, Errno::NoEntry);
        QCOMPARE(files.touch("/etc/note"), Errno::ReadOnly);
        QCOMPARE(*files.list("/srv"), shell::Words{"deep"});
        QCOMPARE(files.write("/srv/deep/data/note", "kept"), Errno::None);
        QCOMPARE(pod.volumes.find(base::Text("claim"))->find("/mine/note")->content.read(), "kept");
    }

    void aFullDiskTakesWhatFitsAndRecovers() {
        tests::LonePod pod;
        shell::FileSystem files = filesOf(pod);
        QCOMPARE(files.write("/tmp/big", std::string(shell::limits::treeBytes + 1, 'x')),
                 Errno::NoSpace);
        QCOMPARE(files.stat("/tmp/big")->size, shell::limits::treeBytes);
        QCOMPARE(files.write("/tmp/small", "x"), Errno::NoSpace);
        QCOMPARE(files.rename("/tmp/big", "/tmp/moved"), Errno::None);
        QCOMPARE(files.remove("/tmp/moved"), Errno::None);
        QCOMPARE(files.write("/tmp/small", "x"), Errno::None);
    }
};

MAQUETA_TEST(FilesTest)
#include "files_test.moc"
