#include "views/inspector/fact_page.h"

#include "views/canvas/pods/pod_inside.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <QAbstractTextDocumentLayout>
#include <QMimeData>
#include <QTextDocumentFragment>
#include <QTextTable>

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

constexpr QChar mayBreak(0x200B);
constexpr int pageMargin = 4; // The ring of the keyboard's focus runs there.
constexpr int boxPadding = 7; // A table with this padding is a box.

// Writes the HTML of a page, and notes its links and boxes.
class FactWriter {
public:
    explicit FactWriter(int letters) : letters_(letters) {}

    QString html;
    QVector<Part> links;
    QVector<bool> alarms;

    void upperHalf(const Facts& facts) {
        for (const QString& problem : facts.problems) {
            const QString first = problem.section('\n', 0, 0), details = problem.section('\n', 1);
            box(true, sign(Entry::Mood::Bad),
                bold(first) + (details.isEmpty() ? details : "<br>" + soft(details)));
        }
        remarks(FactPage::tr("Missing"), facts.missing, Entry::Mood::Bad);
        if (!facts.about.isEmpty()) paragraph(soft(facts.about), 6, 4);
        if (facts.containers.size() > 1)
            heading(FactPage::tr("Inside, in the order in which they start"));
        for (const ContainerFacts& each : facts.containers) container(each);
        if (listsFirst(facts)) lists(facts);
        if (facts.rows.empty()) return;
        if (listsFirst(facts)) heading(FactPage::tr("The machine"));
        html += QStringLiteral(R"(<table width="100%" cellspacing="0" style="margin-top:6px">)");
        for (const auto& [name, value] : facts.rows)
            html += QStringLiteral(R"(<tr><td width="50%" style="padding:3px 12px 3px 0">%1</td>)"
                                   R"(<td width="50%" style="padding:3px 0">%2</td></tr>)")
                        .arg(soft(name), plain(value));
        html += "</table>";
    }

    void lowerHalf(const Facts& facts) {
        if (!listsFirst(facts)) lists(facts);
        remarks(FactPage::tr("Not simulated"), facts.lacks, Entry::Mood::Plain);
    }

private:
    // A node has so many rows and labels that nobody would find its taints and pods below them.
    static bool listsFirst(const Facts& facts) {
        return facts.part.kind == Part::Kind::Machine && !facts.lists.empty();
    }
    void lists(const Facts& facts) {
        for (const EntryList& list : facts.lists) {
            if (!list.heading.isEmpty()) heading(list.heading);
            html += entries(list.entries, "<br>");
            if (list.entries.empty()) paragraph(soft(FactPage::tr("There are none.")), 0, 0);
            if (list.more > 0) paragraph(soft(FactPage::tr("and %1 more").arg(list.more)), 2, 0);
        }
    }

    static QString plain(const QString& text) { return breakable(text).toHtmlEscaped(); }
    static QString bold(const QString& text) {
        return R"(<span style="font-weight:600">)" + plain(text) + "</span>";
    }
    QString soft(const QString& text) const {
        return QStringLiteral(R"(<span style="color:%1">%2</span>)")
            .arg(panelColour(Tone::InkSoft).name(), plain(text));
    }
    // The address has all that the picture depends on, because a document keeps its pictures.
    QString picture(const QString& what) const {
        return QStringLiteral(R"(<img src="sign:%1/%2/%3" width="%3" height="%4">)")
            .arg(what)
            .arg(int(panelTheme()))
            .arg(letters_)
            .arg(letters_ * 6 / 5);
    }
    QString sign(Entry::Mood mood) const { return picture(QStringLiteral("-1/%1").arg(int(mood))); }

    void paragraph(const QString& inner, int above, int below) {
        html += QStringLiteral(R"(<p style="margin:%1px 0 %2px 0">)").arg(above).arg(below) +
                inner + "</p>";
    }
    // Qt drops the margin above a text's first paragraph, so a table keeps that gap.
    void heading(const QString& text) {
        html += R"(<table cellspacing="0"><tr><td style="padding:12px 0 2px 0">)" + bold(text) +
                "</td></tr></table>";
    }
    QString signedRow(const QString& signHtml, const QString& inner) const {
        return QStringLiteral(R"(<tr><td width="%1" style="padding-top:2px">%2</td>)"
                              R"(<td style="padding:2px 0">%3</td></tr>)")
            .arg(QString::number(letters_ + 6), signHtml, inner);
    }
    static QString signedTable(const QString& rows) {
        return R"(<table width="100%" cellspacing="0" cellpadding="0">)" + rows + "</table>";
    }
    void box(bool alarm, const QString& signHtml, const QString& inner, const QString& rows = {}) {
        alarms << alarm;
        html +=
            QStringLiteral(R"(<table width="100%" cellspacing="0" cellpadding="%1" )"
                           R"(style="margin-top:6px"><tr><td>%2</td></tr></table>)")
                .arg(QString::number(boxPadding), signedTable(signedRow(signHtml, inner) + rows));
    }

    QString entryRows(const std::vector<Entry>& all, const char* between) {
        QString rows;
        for (const Entry& entry : all) {
            QString name = plain(entry.name);
            if (entry.part) {
                name = QStringLiteral(R"(<a href="part:%1" style="color:%2">%3</a>)")
                           .arg(QString::number(links.size()), panelColour(Tone::Ink).name(), name);
                links << entry.part;
            }
            rows += signedRow(sign(entry.mood),
                              entry.says.isEmpty() ? name : name + between + soft(entry.says));
        }
        return rows;
    }
    QString entries(const std::vector<Entry>& all, const char* between) {
        return all.empty() ? QString() : signedTable(entryRows(all, between));
    }

    void remarks(const QString& title, const std::vector<Lack>& all, Entry::Mood mood) {
        if (all.empty()) return;
        heading(title);
        std::vector<Entry> lines;
        for (const Lack& lack : all) lines.push_back({lack.says, lack.field, mood});
        html += entries(lines, "<br>");
    }

    void container(const ContainerFacts& facts) {
        const cluster::ContainerPicture& c = facts.container;
        QString inner = bold(toQString(c.name)) + "&nbsp; " + soft(containerRole(c.role)) + "<br>" +
                        soft(facts.image) + "<br>" + plain(facts.word + ": " + facts.plain);
        if (c.restarts > 0) inner += "<br>" + bold(QStringLiteral("↻ ") + restartsText(c.restarts));
        QString probes = facts.command.name.isEmpty() ? QString() : entryRows({facts.command}, " ");
        probes += entryRows(facts.probes, " ");
        box(c.state == cluster::ContainerPicture::State::Failed,
            picture(QStringLiteral("%1/%2").arg(int(c.role)).arg(int(c.state))), inner,
            probes + entryRows(facts.uses, " "));
    }

    int letters_;
};

void drawMood(Drawing& d, Entry::Mood mood, QPointF at, double r) {
    const double line = r / 3.2;
    switch (mood) {
    case Entry::Mood::Plain: return d.dot(at, 0.35 * r, d(Tone::InkFaint));
    case Entry::Mood::Good: return d.strokeAt(at, tickGlyph(0.7 * r), d(Tone::Running), line);
    case Entry::Mood::Waiting: return d.dot(at, 0.65 * r, {}, d(Tone::Pending), line);
    case Entry::Mood::Bad: return d.strokeAt(at, crossGlyph(0.55 * r), d(Tone::Failed), line);
    }
}

} // namespace

QString breakable(const QString& text) {
    constexpr qsizetype shortWord = 16, longestPiece = 14;
    QStringList words = text.split(' ');
    for (QString& word : words) {
        if (word.size() <= shortWord || std::ranges::all_of(word, [&](QChar c) {
                return word.size() <= 2 * longestPiece && (c.isLetter() || c == ':');
            }))
            continue;
        QString broken;
        qsizetype piece = 0;
        for (const QChar c : std::as_const(word)) {
            broken += c;
            if (QStringView(u"/.:=,").contains(c) || (++piece >= longestPiece && !c.isSurrogate()))
                broken += mayBreak;
            if (broken.back() == mayBreak || c == '-') piece = 0;
        }
        word = broken;
    }
    return words.join(' ');
}

FactPage::FactPage(QWidget* parent) : QTextBrowser(parent) {
    setFrameShape(QFrame::NoFrame);
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setOpenLinks(false);
    document()->setDocumentMargin(pageMargin);
    connect(document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, this,
            [this](const QSizeF& size) { setFixedHeight(int(size.height()) + 2); });
    connect(this, &QTextBrowser::anchorClicked, this, [this](const QUrl& url) {
        if (const Part part = links_.value(url.path().toInt())) Q_EMIT partWanted(part);
    });
}

void FactPage::show(const Facts& facts, Half half) {
    facts_ = facts;
    half_ = half;
    write();
}

void FactPage::write() {
    FactWriter writer(fontInfo().pixelSize());
    half_ == Half::Upper ? writer.upperHalf(facts_) : writer.lowerHalf(facts_);
    links_ = writer.links;
    alarms_ = writer.alarms;
    setVisible(!writer.html.isEmpty());
    if (std::exchange(html_, writer.html) != writer.html) setHtml(html_);
}

// The name is "sign:role/state/theme/size", and the role -1 makes the state a mood.
QVariant FactPage::loadResource(int, const QUrl& name) {
    const QStringList fields = name.path().split('/');
    if (fields.size() != 4) return {};
    const int role = fields[0].toInt(), state = fields[1].toInt(), size = fields[3].toInt();
    const double ratio = devicePixelRatioF();
    QImage image(QSize(size, size * 6 / 5) * ratio, QImage::Format_ARGB32_Premultiplied);
    image.setDevicePixelRatio(ratio);
    image.fill(Qt::transparent);
    SmoothPainter painter(&image);
    Drawing d(painter, panelLook());
    const QRectF room(0, 0.15 * size, size, size);
    if (role < 0)
        drawMood(d, Entry::Mood(state), room.center(), size / 2.0);
    else
        drawContainer(d, room,
                      {.name = {},
                       .role = cluster::ContainerPicture::Role(role),
                       .state = cluster::ContainerPicture::State(state)},
                      d(Tone::Running));
    painter.end();
    return image;
}

QMimeData* FactPage::createMimeDataFromSelection() const {
    auto* copied = new QMimeData;
    copied->setText(textCursor().selection().toPlainText().remove(mayBreak).remove(
        QChar::ObjectReplacementCharacter));
    return copied;
}

void FactPage::paintEvent(QPaintEvent* event) {
    SmoothPainter painter(viewport());
    Drawing d(painter, panelLook());
    qsizetype nth = 0;
    for (QTextFrame* frame : document()->rootFrame()->childFrames()) {
        const auto* table = qobject_cast<QTextTable*>(frame);
        if (!table || table->format().cellPadding() != boxPadding) continue;
        const bool alarm = alarms_.value(nth++);
        // The text says where the box is, because Qt's rectangle of a table is off by its margins.
        const QTextFrame* inner = table->childFrames().constFirst();
        const auto around = [this](const QTextCursor& at) {
            return document()->documentLayout()->blockBoundingRect(at.block());
        };
        const double top = std::floor(around(inner->firstCursorPosition()).top()) - boxPadding - 1;
        const double bottom = std::ceil(around(inner->lastCursorPosition()).bottom()) + boxPadding;
        d.box({pageMargin + 0.5, top + 0.5, viewport()->width() - 2 * pageMargin - 1.0,
               bottom - top + 1},
              8, alarm ? d(Tone::Failed, 0.06) : d(Tone::Canvas),
              d(alarm ? Tone::Failed : Tone::Line));
    }
    painter.end();
    QTextBrowser::paintEvent(event);
}

void FactPage::changeEvent(QEvent* event) {
    QTextBrowser::changeEvent(event);
    if (event->type() == QEvent::FontChange) write();
}

} // namespace maqueta::views
