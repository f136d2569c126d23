// Files, locks and other programs behave on Windows as the headers of app/platform promise.
#include "app/platform/child.h"
#include "app/platform/file_lock.h"
#include "app/platform/files.h"
#include "app/platform/folders.h"
#include "app/platform/process.h"
#include "app/platform/shell.h"
#include "app/platform/windows/win32.h"
#include "test_program.h"

#include <QDir>
#include <QTest>

#include <filesystem>
#include <thread>

#include <QDateTime>
#include <QFileInfo>
#include <aclapi.h>
#include <sddl.h>
#include <shellapi.h>

using namespace maqueta;
using namespace std::chrono_literals;

class WindowsTest : public QObject {
    Q_OBJECT

    platform::TemporaryFolder temporary_;
    std::string folder_ = temporary_.filePath("Año nuevo 日本");

    std::string path(const char* name) const { return folder_ + '\\' + name; }
    static QString told(const base::Status& status) {
        return status ? "written" : QString::fromStdString(status.error().message);
    }
    static std::string read(const std::string& path) {
        const auto text = platform::readFile(path);
        return text ? *text : text.error().text();
    }
    QStringList names() const {
        return QDir(QString::fromStdString(folder_)).entryList(QDir::Files | QDir::Hidden);
    }
    static platform::Handle openToRead(const std::string& path) {
        return platform::owned(::CreateFileW(platform::wide(path).c_str(), GENERIC_READ,
                                             FILE_SHARE_READ, nullptr, OPEN_EXISTING, 0, nullptr));
    }
    // Returns how many accounts besides the system's may do something with the file.
    static int accountsWithRights(const std::string& path) {
        PACL list = nullptr;
        PSECURITY_DESCRIPTOR descriptor = nullptr;
        ::GetNamedSecurityInfoW(platform::wide(path).c_str(), SE_FILE_OBJECT,
                                DACL_SECURITY_INFORMATION, nullptr, nullptr, &list, nullptr,
                                &descriptor);
        int accounts = 0;
        void* entry = nullptr;
        for (DWORD i = 0; list && ::GetAce(list, i, &entry); ++i)
            if (!::IsWellKnownSid(&static_cast<ACCESS_ALLOWED_ACE*>(entry)->SidStart,
                                  WinLocalSystemSid))
                ++accounts;
        ::LocalFree(descriptor);
        return accounts;
    }

private Q_SLOTS:
    void init() {
        std::filesystem::remove_all(folder_);
        QVERIFY(std::filesystem::create_directory(folder_));
    }

    void aFileWithAccentsIsSavedOverTheOldOne() {
        const std::string work = path("práctica 1.maqueta"), bytes("a\nb\r\n\x1a\0c", 8);
        QCOMPARE(told(platform::replaceFile(work, "old")), "written");
        QCOMPARE(told(platform::replaceFile(work, bytes)), "written");
        QCOMPARE(read(work), bytes);
        QCOMPARE(names(), QStringList{"práctica 1.maqueta"});
    }

    void whatCannotBeWrittenIsToldByItsCause() {
        QCOMPARE(told(platform::replaceFile(folder_, "new")), "it is a folder");
        QCOMPARE(told(platform::replaceFile(path("gone\\work"), "new")),
                 "cannot write: No such file or directory");
        for (const char* name : {"why?.svg", "at 10:30.svg"})
            QCOMPARE(told(platform::replaceFile(path(name), "new")),
                     "Windows does not allow this name for a file");
        QCOMPARE(told(platform::replaceFile("NUL", "nothing")), "written");
        QCOMPARE(names(), QStringList());
    }

    void aFileThatAnotherProgramHoldsStaysWhole() {
        const std::string work = path("marks.csv");
        QVERIFY(platform::replaceFile(work, "old").ok());
        platform::Handle held = openToRead(work);
        QCOMPARE(told(platform::replaceFile(work, "new")), "another program has it open");
        QCOMPARE(read(work), std::string("old"));
        QCOMPARE(names(), QStringList{"marks.csv"});
        // A virus scanner lets go after a moment.
        const std::jthread scanner([&] {
            std::this_thread::sleep_for(20ms);
            held.reset();
        });
        QCOMPARE(told(platform::replaceFile(work, "new")), "written");
    }

    void readOnlyIsAskedAboutAndStays() {
        const std::string kept = path("kept");
        QVERIFY(platform::replaceFile(kept, "old").ok());
        QVERIFY(!platform::isReadOnly(kept));
        QVERIFY(::SetFileAttributesW(platform::wide(kept).c_str(), FILE_ATTRIBUTE_READONLY));
        QCOMPARE(told(platform::replaceFile(kept, "new")), "it is read-only");
        QCOMPARE(told(platform::replaceFile(kept, "new", {.evenReadOnly = true})), "written");
        QCOMPARE(read(kept), std::string("new"));
        QVERIFY(platform::isReadOnly(kept));
        QVERIFY(::SetFileAttributesW(platform::wide(kept).c_str(), FILE_ATTRIBUTE_NORMAL));
    }

    void aSecretBelongsToItsUserAloneAndStaysSo() {
        const std::string secret = path("kubeconfig");
        PSECURITY_DESCRIPTOR open = nullptr;
        QVERIFY(::ConvertStringSecurityDescriptorToSecurityDescriptorW(
            L"D:P(A;;FA;;;WD)(A;;FA;;;BU)", SDDL_REVISION_1, &open, nullptr));
        QVERIFY(platform::replaceFile(secret, "old").ok());
        QVERIFY(
            ::SetFileSecurityW(platform::wide(secret).c_str(), DACL_SECURITY_INFORMATION, open));
        ::LocalFree(open);
        QVERIFY(accountsWithRights(secret) > 1);
        QVERIFY(platform::replaceFile(secret, "token", {.secret = true}).ok());
        QCOMPARE(accountsWithRights(secret), 1);
        QVERIFY(platform::replaceFile(secret, "saved as any file").ok());
        QCOMPARE(accountsWithRights(secret), 1);
    }

    void aLockHasOneHolder() {
        const QString name = QString::fromStdString(path("año.lock"));
        auto lock = platform::lockFile(name);
        QVERIFY(lock);
        const QDateTime made = QFileInfo(name).lastModified();
        QTRY_VERIFY_WITH_TIMEOUT(made.msecsTo(QDateTime::currentDateTime()) > 2,
                                 tests::waitMs); // It is stale by its age.
        QVERIFY(!platform::lockFile(name));

        lock.reset();
        QVERIFY(platform::lockFile(name));
        QCOMPARE(names(), QStringList());
    }

    void eachWordArrivesAsItIs() {
        for (const std::wstring word :
             {L"", L"two words", L"C:\\año nuevo\\", L"say \"hi\"", L"\\\\\"\\", L"%PATH% & ^"}) {
            int count = 0;
            wchar_t** words =
                ::CommandLineToArgvW((L"x " + platform::quotedWord(word)).c_str(), &count);
            QCOMPARE(count, 2);
            QCOMPARE(QString::fromWCharArray(words[1]), QString::fromStdWString(word));
            ::LocalFree(static_cast<void*>(words));
        }
    }

    void aPatternStandsForItsFiles() {
        for (const char* name : {"Zoe.maqueta", "Begoña.maqueta", "._Zoe.maqueta", "Why"})
            QVERIFY(platform::replaceFile(path(name), "").ok());
        const std::vector<std::string> words{path("Begoña.maqueta"), path("Zoe.maqueta"),
                                             path("*.yaml"), path("Why?")};
        QCOMPARE(platform::expandPatterns({path("*.maqueta"), path("*.yaml"), path("Why?")}),
                 words);
    }

    void aChildTellsWhatItPrintedAndHowItEnded() {
        const std::string self = platform::ownProgram().string();
        const auto listed = platform::runChild({self, "windows", "-functions"}, 1min);
        QVERIFY(listed && listed->status == 0);
        QVERIFY(listed->out.find("eachWordArrivesAsItIs") != std::string::npos);
        const auto refused = platform::runChild({self, "no such test"}, 1min);
        QVERIFY(refused && refused->status == 2 && refused->errors.starts_with("usage:"));
        const auto late = platform::runChild({self, "windows", "-functions"}, 0ms);
        QVERIFY(late && late->end == platform::ChildOutput::End::TooLong);
    }

    void aProgramInTheCurrentFolderIsNotStarted() {
        std::filesystem::copy_file(platform::ownProgram(), path("stranger.exe"));
        const std::filesystem::path before = std::filesystem::current_path();
        std::filesystem::current_path(folder_);
        const auto run = platform::runChild({"stranger"}, 1min);
        std::filesystem::current_path(before);
        QVERIFY(run && run->end == platform::ChildOutput::End::NotInstalled);
    }

    void bothShellsReadAnyPath() {
        const struct {
            std::string path, powerShell, cmd;
        } rows[] = {{"C:\\Año $1 & 2", "$env:A = 'C:\\Año $1 & 2'", "set \"A=C:\\Año $1 & 2\""},
                    {"O'Hara l’Hôte", "$env:A = 'O''Hara l’’Hôte'", "set \"A=O'Hara l’Hôte\""},
                    {"%OS% & more", "$env:A = '%OS% & more'", "set A=^%OS^% ^& more"}};
        for (const auto& row : rows) {
            const auto lines = platform::exportLines("A", row.path);
            QCOMPARE(lines.at(0).line, row.powerShell);
            QCOMPARE(lines.at(1).line, row.cmd);
        }
    }

    void aThreadsObjectsAreDestroyedWhileItsStorageLives() {
        static thread_local int mark = 0;
        static int seen = -1;
        struct Witness {
            ~Witness() { seen = mark; }
        };
        std::thread([] {
            thread_local const Witness witness;
            mark = 7;
        }).join();
        QCOMPARE(seen, 7);
    }
};

MAQUETA_TEST(WindowsTest)
#include "windows_test.moc"
