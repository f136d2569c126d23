// The manual agrees with the window and the commands, and a person can read and search it there.
#include "app/window/guide/manual_box.h"
#include "cluster/defaults.h"
#include "pages.h"
#include "window/window_stage.h"

#include <QMenuBar>
#include <QProcess>
#include <QRegularExpression>
#include <QTextBlock>

using namespace maqueta;

namespace {

QString printedBy(const QStringList& words) {
    QProcess program;
    program.start(tests::binaryPath("maqueta"), words);
    program.waitForFinished(tests::waitMs);
    return QString::fromUtf8(program.readAllStandardOutput());
}

QString asCode(const QString& text) {
    return "```\n" + text.trimmed() + "\n```\n\n";
}

QString referenceOfCommands() {
    const QString overview = printedBy({"--help"});
    QString page = "## Commands\n\n" + asCode(overview);
    for (const auto& command : QRegularExpression(R"((?m)^ +maqueta (\w+))").globalMatch(overview))
        page += "### maqueta " + command.captured(1) + "\n\n" +
                asCode(printedBy({command.captured(1), "--help"}));
    return page + "## Actions and expectations in scripts\n\n" +
           asCode(printedBy({"run", "--help-acts"}));
}

QString referenceOfSettings() {
    const auto text = [](std::string_view view) {
        return QString::fromStdString(std::string(view));
    };
    QString page =
        "## Settings\n\nA simulation file may set these under `\"settings\"`. A switch is 0 "
        "or 1. Paths are those of the source of Kubernetes 1.32.\n\n"
        "| Setting | Default | Source |\n|---|---|---|\n";
    for (const cluster::Setting& setting : cluster::settings())
        page += QStringLiteral("| `%1` | %2 | %3 |\n")
                    .arg(text(setting.name),
                         (QString::number(setting.get(cluster::Configuration{}), 'g', 12) + ' ' +
                          text(setting.unit))
                             .trimmed(),
                         text(setting.source));
    return page;
}

// Adds the whole path of each entry, such as "File > Save", with its keys.
void addEntries(const QMenu& menu, const QString& above, QList<QStringList>& entries) {
    for (const QAction* entry : menu.actions()) {
        if (entry->text().isEmpty()) continue;
        const QString path = above + entry->text().section('\t', 0, 0).remove('&');
        entries.append({path, entry->shortcut().toString() + entry->text().section('\t', 1)});
        if (entry->menu()) addEntries(*entry->menu(), path + " > ", entries);
    }
}

} // namespace

class ManualBoxTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;
    const tests::Pages pages_ = tests::allPages();

    QList<QStringList> menuEntries() const {
        QList<QStringList> entries;
        for (const QAction* title : stage_.window().findChild<QMenuBar*>()->actions()) {
            Q_EMIT title->menu()->aboutToShow(); // Fills it.
            addEntries(*title->menu(), title->text().remove('&') + " > ", entries);
        }
        return entries;
    }
    // A page writes a menu entry in italics, with its whole path.
    QStringList unknownEntries(const QString& page) const {
        QStringList known, unknown;
        for (const QStringList& entry : menuEntries()) known << entry[0];
        const QRegularExpression path(R"(\*(\pL[^*|`]* > [^*|`]*)\*)");
        for (const auto& named : path.globalMatch(page.simplified()))
            if (!known.contains(named.captured(1))) unknown << named.captured(1);
        return unknown;
    }
    // People write what comes before the menus, and from the limits on.
    QString reference() const {
        const QString written = pages_[tests::referencePage];
        return written.left(written.indexOf("## Menus\n")) + generatedReference() +
               written.mid(written.indexOf("\n## Limits\n"));
    }
    QString generatedReference() const {
        QString page = "## Menus\n\n| Entry | Keys |\n|---|---|\n";
        const QList<QStringList> entries = menuEntries();
        for (qsizetype i = 0; i < entries.size(); ++i)
            if (!entries.value(i + 1).value(0).startsWith(entries[i][0] + " > ")) // Not a submenu.
                page += "| " + entries[i].join(" | ") + " |\n";
        page += "\n## Other keys\n\n| Keys | What they do |\n|---|---|\n";
        for (const app::Action& row : stage_.window().registry().table())
            if (row.kind == app::Action::Kind::ViewKeys)
                page += "| " + row.keysText() + " | " + row.text + " |\n";
        return page + '\n' + referenceOfCommands() + referenceOfSettings();
    }
    app::ManualBox* openManual() {
        stage_.trigger("manual");
        return stage_.window().findChildren<app::ManualBox*>().last();
    }
    static QString heading(const app::ManualBox* box) {
        return box->findChild<QTextBrowser*>()->textCursor().block().text();
    }

private Q_SLOTS:
    void init() {
        stage_.open();
        QTRY_VERIFY_WITH_TIMEOUT(
            menuEntries().contains({"Lessons > Demonstrations > Scheduling", ""}), tests::waitMs);
    }
    void cleanup() { stage_.close(); }

    void theReferenceIsWhatTheProgramSays() {
        if (qEnvironmentVariableIsSet("UPDATE_GOLDEN")) {
            QFile file(tests::sourcePath("") + '/' + tests::referencePage);
            QVERIFY(file.open(QIODevice::WriteOnly) && file.write(reference().toUtf8()) > 0);
            QFAIL("the reference was rewritten: read the difference before it is committed");
        }
        QCOMPARE(pages_[tests::referencePage].split('\n'), reference().split('\n'));
    }

    void everyMenuEntryThatAPageNamesExists() {
        QCOMPARE(unknownEntries("*File > Save* and *File >\nPrint…*"),
                 QStringList{"File > Print…"});
        QStringList unknown;
        for (const auto& [path, page] : pages_.toStdMap()) {
            stage_.preferences().setLanguage(tests::isSpanish(path) ? "es" : "en");
            QCoreApplication::processEvents();
            for (const QString& entry : unknownEntries(page)) unknown << path + ": " + entry;
        }
        QVERIFY2(unknown.isEmpty(), qPrintable(unknown.join('\n')));
    }

    void theProgramHoldsEveryPageAndPicture() {
        int english = 0;
        for (const auto& [path, page] : pages_.toStdMap()) {
            if (!path.startsWith("resources/manual/")) continue;
            english += !tests::isSpanish(path);
            QVERIFY2(QFile::exists(QString(path).replace("resources", ":")), qPrintable(path));
            for (const auto& shown : QRegularExpression(R"(pictures/[\w.-]+)").globalMatch(page))
                QVERIFY2(!QImage(":/manual/" + shown.captured()).isNull(),
                         qPrintable(shown.captured()));
        }
        QCOMPARE(openManual()->findChild<QTreeWidget*>()->topLevelItemCount(), english);
    }

    void aTeacherSearchesAndFollowsLinks() {
        app::ManualBox* box = openManual();
        auto* text = box->findChild<QTextBrowser*>();
        auto* search = box->findChild<QLineEdit*>();
        QCOMPARE(heading(box), "Maqueta manual");
        QTest::keyClicks(search, "grade class");
        QTest::keyClick(search, Qt::Key_Return);
        QVERIFY(box->isVisible());
        QTRY_COMPARE_WITH_TIMEOUT(heading(box), "Grade a class", tests::waitMs);
        QVERIFY(text->viewport()->rect().contains(text->cursorRect()));
        QVERIFY(!text->extraSelections().isEmpty());

        QTest::keyClicks(search, " xyzzy");
        QTRY_COMPARE_WITH_TIMEOUT(text->toPlainText(), "No page has these words.", tests::waitMs);

        Q_EMIT text->anchorClicked(QUrl("window.md#symbols"));
        QCOMPARE(heading(box), "Symbols");
        Q_EMIT text->anchorClicked(QUrl("#time"));
        QCOMPARE(heading(box), "Time");
    }

    void inSpanishItHasSpanishPagesAndTheOthersInEnglish() {
        stage_.preferences().setLanguage("es");
        app::ManualBox* box = openManual();
        QCOMPARE(heading(box), "Manual de Maqueta");
        Q_EMIT box->findChild<QTextBrowser*>()->anchorClicked(QUrl("teaching.md"));
        QCOMPARE(heading(box), "Enseñar");
        Q_EMIT box->findChild<QTextBrowser*>()->anchorClicked(QUrl("../reference.md"));
        QCOMPARE(heading(box), "Reference");
    }
};

MAQUETA_TEST(ManualBoxTest)
#include "manual_test.moc"
