// Each page can be reached from the README, no link is dead, and each task has a picture.
#include "pages.h"

#include <QRegularExpression>
#include <QTest>
#include <QUrl>

using namespace maqueta::tests;

namespace {

// The targets of links and pictures, as paths from the root.
QList<QUrl> linksOf(const QString& path, const QString& page) {
    QList<QUrl> links;
    for (const auto& link : QRegularExpression(R"(\]\(([^)\s]+)\))").globalMatch(page))
        if (const QUrl target(link.captured(1)); target.isRelative())
            links << QUrl(QUrl("/" + path).resolved(target).toString().mid(1));
    return links;
}

bool hasHeading(const QString& page, const QString& anchor) {
    for (const auto& heading : QRegularExpression("(?m)^#+ (.*)").globalMatch(page))
        if (heading.captured(1).toLower().replace(' ', '-').remove(
                QRegularExpression(R"([^\pL\d_-])")) == anchor)
            return true;
    return false;
}

QStringList deadLinks(const Pages& pages) {
    QStringList dead;
    for (const auto& [path, page] : pages.toStdMap())
        for (const QUrl& link : linksOf(path, page)) {
            const bool exists = pages.contains(link.path()) ||
                                QFileInfo::exists(sourcePath("") + '/' + link.path());
            // Packages and Help > Manual have the manual without the rest.
            const bool shipped = !path.startsWith("resources/manual/") ||
                                 link.path().startsWith("resources/manual/");
            if (!exists || !shipped ||
                (link.hasFragment() && !hasHeading(pages.value(link.path()), link.fragment())))
                dead << path + ": " + link.toString();
        }
    return dead;
}

} // namespace

class PagesTest : public QObject {
    Q_OBJECT

    const Pages pages_ = allPages();

private Q_SLOTS:
    void noLinkIsDead() { QCOMPARE(deadLinks(pages_).join('\n'), QString()); }

    void everyPageCanBeReachedFromTheReadme() {
        QStringList reached{"README.md"};
        for (qsizetype i = 0; i < reached.size(); ++i)
            for (const QUrl& link : linksOf(reached[i], pages_[reached[i]]))
                if (pages_.contains(link.path()) && !reached.contains(link.path()))
                    reached << link.path();
        for (const QString& path : pages_.keys())
            QVERIFY2(reached.contains(path), qPrintable(path));
    }

    // A task is a section with numbered steps.
    void everyTaskOfTheManualHasAPicture() {
        static const QRegularExpression withoutWindow("install|command-line");
        int tasks = 0;
        for (const auto& [path, page] : pages_.toStdMap()) {
            if (!path.startsWith("resources/manual/") || path.contains(withoutWindow)) continue;
            for (const QString& section : page.split("\n## ")) {
                if (!section.contains("\n1. ")) continue;
                QVERIFY2(section.contains("!["),
                         qPrintable(path + ": " + section.section('\n', 0, 0)));
                ++tasks;
            }
        }
        QVERIFY(tasks > 30);
    }

    void everyPictureIsShown() {
        const QString all = pages_.values().join('\n');
        const QStringList names =
            QDir(sourcePath("resources/manual/pictures")).entryList(QDir::Files);
        QVERIFY(!names.isEmpty());
        for (const QString& name : names)
            QVERIFY2(all.contains("pictures/" + name + ')'), qPrintable(name));
    }

    void aDeadLinkIsReported() {
        const Pages planted{
            {"app/a.md",
             "# Añade a `Pod`\n[ok](#añade-a-pod) [ok](../LICENSE) [no](b.md) [no](#b)"},
            {"resources/manual/c.md", "![no](../../LICENSE)"}};
        QCOMPARE(deadLinks(planted), QStringList({"app/a.md: app/b.md", "app/a.md: app/a.md#b",
                                                  "resources/manual/c.md: LICENSE"}));
    }
};

MAQUETA_TEST(PagesTest)
#include "pages_test.moc"
