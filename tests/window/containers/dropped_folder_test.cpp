// A student drops a cloned course on the terminal.
#include "window/containers/terminal_window.h"

using namespace maqueta;

class DroppedFolderTest : public tests::TerminalWindowTest {
    Q_OBJECT

    QString real(const QString& path) const { return stage_.folder() + '/' + path; }
    void put(const QString& path, const QByteArray& content) const {
        QVERIFY(QDir().mkpath(QFileInfo(real(path)).path()));
        QFile file(real(path));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    }
    void drop(const QString& path) {
        stage_.window().dock()->open(terminal());
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(real(path))});
        QDragEnterEvent enter({20, 20}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QDropEvent dropped({20, 20}, Qt::CopyAction, &data, Qt::LeftButton, {});
        QApplication::sendEvent(terminal(), &enter);
        QApplication::sendEvent(terminal(), &dropped);
    }

private Q_SLOTS:
    void initTestCase() { stage_.open(); }
    void cleanupTestCase() { stage_.close(); }

    void aWholeCourseArrivesWithoutItsPicturesAndHistory() {
        for (int i = 0; i < 500; ++i)
            put(QString("course/unit %1/%2.yaml").arg(i / 10).arg(i), "kind: Pod\n");
        put("course/start.sh", "#!/bin/sh\necho started\n");
        put("course/.env", "a=b\n");
        put("course/large.yaml", QByteArray(2'000'000, '#'));
        put("course/slide.png", "picture");
        put("course/.git/HEAD", "ref");
        put("private", "key");
        QVERIFY(QFile::link(real("private"), real("course/link.yaml")));

        drop("course");
        QVERIFY(shows("Files copied to /root: 503."));
        QVERIFY(shows("course/slide.png"));
        QVERIFY(prints("cd course; ./start.sh; stat -c %s large.yaml; cat */499.yaml; cd",
                       "started\n2000000\nkind: Pod"));
    }

    void nothingIsReplacedUnasked() {
        type("echo mine > course/.env");
        put("course/new.yaml", "new\n");

        QVERIFY(answers([&] { drop("course"); }, "Keep"));
        QVERIFY(shows("Files copied to /root: 1."));
        QVERIFY(prints("cat course/.env course/new.yaml", "mine\nnew"));

        QVERIFY(answers([&] { drop("course"); }, "Replace"));
        QVERIFY(shows("Files copied to /root: 1."));
        QVERIFY(prints("cat course/.env", "a=b"));
    }

    void tooMuchIsRefusedWithTheLimit() {
        put("huge/all.yaml", QByteArray(9 << 20, '#'));
        drop("huge");
        QVERIFY(shows("8 MiB"));
    }
};

MAQUETA_TEST(DroppedFolderTest)
#include "dropped_folder_test.moc"
