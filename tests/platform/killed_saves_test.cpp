// A program that saves again and again and is killed at any moment, on a disk that is full now and
// then: what it said was saved is there, whole, and nothing older.
#include "app/platform/child_watcher.h"
#include "app/storage/document_file.h"
#include "platform/small_disk.h"
#include "test_program.h"

#include <QElapsedTimer>
#include <QProcess>
#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <csignal>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace maqueta;

class KilledSavesTest : public QObject {
    Q_OBJECT

    static constexpr int smallDisk = 64 * 1024;

    QRandomGenerator chance_{2024};
    QTemporaryDir folder_;

    // The number is its seed; every third is larger than half of the small disk.
    static document::Document numbered(std::uint64_t number) {
        document::Document d;
        d.topology = cluster::defaultTopology();
        d.seed = number;
        const int cards = number % 3 == 0 ? 900 : 0;
        for (int i = 0; i < cards; ++i) d.layout["machine-" + std::to_string(i)] = {i, 0.5};
        return d;
    }

    struct Outcome {
        std::uint64_t newest = 0; // that was said to be saved
        int saves = 0;
        int failures = 0;
    };
    // Saves the numbers from `first` on until it is killed, and tells of each.
    Outcome saveUntilKilled(const std::string& path, std::uint64_t first, bool mayNotGrow) {
        int ends[2];
        if (::pipe(ends) != 0) qFatal("no pipe");
        const pid_t child = ::fork();
        if (child == 0) {
            if (mayNotGrow) {
                std::signal(SIGXFSZ, SIG_IGN);
                const rlimit most{1000, 1000};
                ::setrlimit(RLIMIT_FSIZE, &most);
            }
            for (std::uint64_t number = first;; ++number) {
                const std::uint64_t said = app::saveDocument(numbered(number), path) ? number : 0;
                if (::write(ends[1], &said, sizeof said) != sizeof said) ::_exit(1);
            }
        }
        ::close(ends[1]);
        Outcome outcome;
        const auto hear = [&] {
            std::uint64_t said = 0;
            if (::read(ends[0], &said, sizeof said) != sizeof said) return false;
            outcome.newest = std::max(outcome.newest, said);
            ++(said == 0 ? outcome.failures : outcome.saves);
            return true;
        };
        // At any moment of the next save, however fast this disk is.
        QElapsedTimer one;
        one.start();
        for (int i = chance_.bounded(3); i > 0; --i) {
            one.restart();
            hear();
        }
        const auto lasts = std::max<qint64>(one.nsecsElapsed() / 1000, 2000);
        ::usleep(static_cast<useconds_t>(chance_.bounded(std::min<qint64>(lasts, 100'000))));
        ::kill(child, SIGKILL);
        ::waitpid(child, nullptr, 0);
        while (hear()) {
        }
        ::close(ends[0]);
        return outcome;
    }

    void killOften(const std::string& path, int kills) {
        std::uint64_t saved = 1;
        QVERIFY(app::saveDocument(numbered(saved), path).ok());
        int saves = 0;
        int failures = 0;
        for (int i = 0; i < kills; ++i) {
            const Outcome outcome = saveUntilKilled(path, saved + 1, i % 10 == 9);
            saves += outcome.saves;
            failures += outcome.failures;
            saved = std::max(saved, outcome.newest);
            const auto there = app::loadDocument(path);
            QVERIFY2(there.ok(), there ? "" : there.error().text().c_str());
            // Newer is possible: it was killed between saving and telling.
            const QString lost = QStringLiteral("kill %1: %2 was saved, %3 is there");
            QVERIFY2(there->seed >= saved, qPrintable(lost.arg(i).arg(saved).arg(there->seed)));
            QVERIFY(*there == numbered(there->seed));
            saved = there->seed;
        }
        qInfo("%d kills, %d saves, %d refused for lack of room", kills, saves, failures);
        QVERIFY(saves > kills / 2);
        QVERIFY(failures > 0);
    }

private Q_SLOTS:
    void cleanup() { tests::unmountSmallDisk(folder_.path().toStdString()); }

    void onTheDiskOfThisMachine() { killOften(folder_.filePath("work.maqueta").toStdString(), 50); }

    void onAFullDisk() {
        const std::string disk = folder_.path().toStdString();
        if (!tests::mountSmallDisk(disk, smallDisk, false))
            qInfo("no small disk can be mounted here: files may not grow now and then instead");
        const std::size_t large = document::fileText(numbered(3)).size();
        QVERIFY(large > smallDisk / 2 && large < smallDisk - 12'000);
        killOften(disk + "/work.maqueta", 250);
    }

    void aKilledProgramTakesItsChildAndItsFolderAlong() {
        const QTemporaryDir folder;
        QProcess child;
        child.start("sleep", {"600"});
        QVERIFY(child.waitForStarted(maqueta::tests::waitMs));

        const pid_t program = ::fork();
        if (program == 0) {
            const maqueta::platform::ChildWatcher watcher(child.processId(), folder.path());
            ::raise(SIGKILL);
        }

        QCOMPARE(::waitpid(program, nullptr, 0), program);
        QVERIFY(child.waitForFinished(maqueta::tests::waitMs));
        QTRY_VERIFY_WITH_TIMEOUT(!QFileInfo::exists(folder.path()), maqueta::tests::waitMs);
    }
};

MAQUETA_TEST(KilledSavesTest)
#include "killed_saves_test.moc"
