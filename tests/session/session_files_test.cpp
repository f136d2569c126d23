// Documents as files, as the window's session has them: what somebody else wrote is not overwritten
// unasked, and the copy for a crash is never older than what was saved.
#include "app/platform/files.h"
#include "app/session/session.h"
#include "app/storage/document_file.h"
#include "document/document.h"
#include "test_program.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace maqueta;

using tests::waitMs;

// Counts a signal of the session, whose thread may send it at any moment.
class Heard {
public:
    template <class Signal>
    Heard(const app::Session* session, Signal signal) {
        QObject::connect(session, signal, &here_, [this] { ++count_; });
    }
    // Waits for one more than at the last call.
    bool next() {
        ++awaited_;
        return QTest::qWaitFor([this] { return count_ >= awaited_; }, waitMs);
    }
    int count() const { return count_; }

private:
    QObject here_;
    int count_ = 0;
    int awaited_ = 0;
};

class SessionFilesTest : public QObject {
    Q_OBJECT

    QTemporaryDir folder_;
    std::unique_ptr<app::Session> session_;

    QString file(const char* name) const { return folder_.filePath(QLatin1String(name)); }
    static document::Document small(std::uint64_t seed) {
        document::Document d;
        d.topology = cluster::makeTopology(1, 1);
        d.seed = seed;
        return d;
    }
    static std::size_t actsIn(const QString& path) {
        const auto document = app::loadDocument(path.toStdString());
        return document ? document->journal.path().size() : 99;
    }
    static QByteArray read(const QString& path) {
        QFile in(path);
        return in.open(QIODevice::ReadOnly) ? in.readAll() : QByteArray();
    }
    void write(const QString& path, std::uint64_t seed) const {
        QVERIFY(app::saveDocument(small(seed), path.toStdString()).ok());
    }
    // Everything that was asked of the session so far is done when this returns.
    void settle() {
        bool idle = false;
        session_->whenIdle([&] { idle = true; });
        QTRY_VERIFY_WITH_TIMEOUT(idle, waitMs);
    }
    void open(const QString& path) {
        Heard opened(session_.get(), &app::Session::opened);
        session_->open(path);
        QVERIFY(opened.next());
        session_->pause();
    }
    void cutPower() {
        session_->act(cluster::PowerOff{"worker-1"});
        settle();
    }
    void plugIn() {
        session_->act(cluster::PowerOn{"worker-1"});
        settle();
    }

private Q_SLOTS:
    void init() {
        session_ = std::make_unique<app::Session>();
        session_->keepCopyAt(file("copy.maqueta"));
    }
    void cleanup() { session_.reset(); }

    void whatSomebodyElseWroteIsAskedAbout() {
        const QString path = file("shared.maqueta");
        write(path, 1);
        open(path);
        cutPower();
        Heard asked(session_.get(), &app::Session::changedOnDisk);
        Heard saved(session_.get(), &app::Session::saved);
        write(path, 2);
        const QByteArray theirs = read(path);
        session_->save(path);
        QVERIFY(asked.next());
        QCOMPARE(read(path), theirs);
        QCOMPARE(saved.count(), 0);
        session_->save(path, {.overOthers = true});
        QVERIFY(saved.next());
        QCOMPARE(actsIn(path), std::size_t{1});
        // What it wrote itself is no news, nor is a file that was only touched.
        QFile touched(path);
        QVERIFY(touched.open(QIODevice::ReadWrite));
        QVERIFY(touched.setFileTime(QDateTime::currentDateTime().addDays(1),
                                    QFileDevice::FileModificationTime));
        touched.close();
        plugIn();
        session_->save(path);
        QVERIFY(saved.next());
        QCOMPARE(asked.count(), 1);
        // What is gone comes back.
        QVERIFY(QFile::remove(path));
        cutPower();
        session_->save(path);
        QVERIFY(saved.next());
        QCOMPARE(actsIn(path), std::size_t{3});
    }

    void aReadOnlyFileIsAskedAbout() {
        const QString path = file("kept.maqueta");
        write(path, 1);
        QVERIFY(QFile::setPermissions(path, QFile::ReadOwner));
        open(path);
        cutPower();
        Heard asked(session_.get(), &app::Session::readOnly);
        session_->save(path);
        QVERIFY(asked.next());
        QCOMPARE(actsIn(path), std::size_t{0});
        Heard saved(session_.get(), &app::Session::saved);
        session_->save(path, {.overReadOnly = true});
        QVERIFY(saved.next());
        QCOMPARE(actsIn(path), std::size_t{1});
    }

    void theCopyGoesWhenItsWorkIsSaved() {
        const QString path = file("work.maqueta");
        const QString copy = file("copy.maqueta");
        write(path, 1);
        open(path);
        session_->autosave();
        settle();
        QVERIFY(!QFile::exists(copy)); // nothing was changed
        cutPower();
        session_->autosave();
        settle();
        QCOMPARE(actsIn(copy), std::size_t{1});
        plugIn();
        Heard saved(session_.get(), &app::Session::saved);
        session_->save(path);
        QVERIFY(saved.next());
        QCOMPARE(actsIn(path), std::size_t{2});
        QVERIFY(!QFile::exists(copy));
    }

    // Killed while it saves, a program would leave this copy.
    void theCopyIsAsNewAsWhatIsBeingSaved() {
        const QString copy = file("copy.maqueta");
        write(file("work.maqueta"), 1);
        open(file("work.maqueta"));
        cutPower();
        session_->autosave();
        plugIn();
        Heard failed(session_.get(), &app::Session::saveFailed);
        session_->save(file("nowhere/work.maqueta"));
        QVERIFY(failed.next());
        QCOMPARE(actsIn(copy), std::size_t{2});
    }

    void keptWorkIsTakenOverAndPutAside() {
        const QString copy = file("copy.maqueta");
        write(file("autosave-1.maqueta"), 11);
        write(file("autosave-2.maqueta"), 22);
        Heard opened(session_.get(), &app::Session::opened);
        session_->openKept(file("autosave-1.maqueta"));
        QVERIFY(opened.next());
        QCOMPARE(app::loadDocument(copy.toStdString())->seed, std::uint64_t{11});
        QVERIFY(!QFile::exists(file("autosave-1.maqueta")));
        QVERIFY(session_->latest()->changed);
        cutPower();
        session_->openKept(file("autosave-2.maqueta"), file("aside.maqueta"));
        QVERIFY(opened.next());
        QCOMPARE(app::loadDocument(copy.toStdString())->seed, std::uint64_t{22});
        QCOMPARE(app::loadDocument(file("aside.maqueta").toStdString())->seed, std::uint64_t{11});
        QCOMPARE(actsIn(file("aside.maqueta")), std::size_t{1});
        // What cannot be put aside stays open.
        write(file("autosave-3.maqueta"), 33);
        Heard failed(session_.get(), &app::Session::openFailed);
        session_->openKept(file("autosave-3.maqueta"), file("nowhere/aside.maqueta"));
        QVERIFY(failed.next());
        QVERIFY(QFile::exists(file("autosave-3.maqueta")));
        QCOMPARE(app::loadDocument(copy.toStdString())->seed, std::uint64_t{22});
    }

    // A snapshot with one character changed cannot be loaded again: the rest is opened, and told.
    void anActThatIsRefusedIsTold() {
        document::Document d = small(1);
        d.journal.add(sim::Time{} + sim::seconds(1),
                      cluster::LoadSnapshot{.file = "old.snapshot",
                                            .content = std::make_shared<const std::string>("junk"),
                                            .anyCluster = false});
        d.cursor = sim::Time{} + sim::seconds(2);
        const QString path = file("damaged.maqueta");
        QVERIFY(app::saveDocument(d, path.toStdString()).ok());
        QString why;
        const QObject here;
        connect(session_.get(), &app::Session::refused, &here, [&](const QString& w) { why = w; });
        open(path);
        QTRY_VERIFY_WITH_TIMEOUT(!why.isEmpty(), waitMs);
        QVERIFY2(why.contains("action 1 at 00:01") && why.contains("old.snapshot"),
                 qPrintable(why));
    }

    void aDocumentIsOpenedByWhatItHolds() {
        const QString path = file("saved-as.yaml");
        write(path, 7);
        open(path);
        QCOMPARE(app::loadDocument(path.toStdString())->seed, std::uint64_t{7});
        QVERIFY(document::looksLikeDocument(*platform::readFile(path.toStdString())));
        QFile manifest(file("web.yaml"));
        QVERIFY(manifest.open(QIODevice::WriteOnly));
        manifest.write("{\"kind\": \"ConfigMap\", \"metadata\": {\"name\": \"maqueta\"}}");
        manifest.close();
        QVERIFY(!document::looksLikeDocument(*platform::readFile(file("web.yaml").toStdString())));
        QString why;
        const QObject here;
        connect(session_.get(), &app::Session::openFailed, &here,
                [&](const QString&, const QString& w) { why = w; });
        session_->open(file("web.yaml"));
        QTRY_VERIFY_WITH_TIMEOUT(why.contains("manifest"), waitMs);
    }
};

MAQUETA_TEST(SessionFilesTest)
#include "session_files_test.moc"
