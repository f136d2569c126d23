#include "views/events/events_page.h"

#include "views/style/colours.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QScrollBar>
#include <QUrl>

namespace maqueta::views {

EventsPage::EventsPage(QWidget* parent) : QTextBrowser(parent) {
    setOpenLinks(false);
    setFrameShape(QFrame::NoFrame);
    connect(this, &QTextBrowser::anchorClicked, this,
            [this](const QUrl& url) { Q_EMIT beatWanted(url.path().toULongLong()); });
}

void EventsPage::show(const Facts& facts) {
    const QString soft = panelColour(Tone::InkSoft).name();
    // What a machine or a process did is about others, so the sentence has to name them.
    const bool ownEvents = facts.part.kind == Part::Kind::Pod;
    QString html;
    for (const Warning& warning : facts.warnings)
        html += QStringLiteral("<p style=\"margin:4px 0 6px 0\"><span style=\"color:%1; "
                               "font-family:'JetBrains Mono'\">%2</span> <b style=\"color:%3\">"
                               "%4</b>%5<br>%6</p>")
                    .arg(soft, clockLabel(warning.at, 3), panelColour(Tone::Failed).name(),
                         warning.reason.toHtmlEscaped(),
                         warning.count > 1 ? QStringLiteral(" ×%1").arg(warning.count) : QString(),
                         warning.message.toHtmlEscaped());
    for (const cluster::Beat& beat : facts.events)
        html += QStringLiteral("<p style=\"margin:4px 0 6px 0\"><a href=\"beat:%1\" "
                               "style=\"color:%2; text-decoration:none; "
                               "font-family:'JetBrains Mono'\">%3</a> "
                               "<span style=\"color:%2\">%4</span><br>%5</p>")
                    .arg(QString::number(beat.seq), soft, clockLabel(beat.at, 3),
                         beatPart(beat).toHtmlEscaped(),
                         (ownEvents ? beatText(beat) : beatSentence(beat)).toHtmlEscaped());
    const int at = verticalScrollBar()->value();
    setPlaceholderText(tr("Nothing has happened to it yet."));
    setHtml(html);
    verticalScrollBar()->setValue(at);
}

} // namespace maqueta::views
