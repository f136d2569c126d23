#include "views/lessons/lesson_page.h"

#include "views/chrome/chrome.h"
#include "views/style/colours.h"

#include <QEvent>
#include <QScrollBar>

namespace maqueta::views {

LessonPage::LessonPage(QWidget* parent) : QTextBrowser(parent) {
    setOpenLinks(false);
    document()->setDocumentMargin(14);
    connect(this, &QTextBrowser::anchorClicked, this, [this](const QUrl& url) {
        if (url.scheme() == "beat")
            Q_EMIT beatWanted(url.path().toULongLong());
        else
            Q_EMIT courseWanted();
    });
    onStyleChange(this, [this] { write(); });
    onLanguageChange(this, [this] { write(); });
}

void LessonPage::setState(const LessonState& state, const QVector<ToldSentence>& told) {
    if (state == state_ && told == told_) return;
    state_ = state;
    told_ = told;
    write();
}

void LessonPage::write() {
    const QString ink = panelColour(Tone::Ink).name();
    const QString soft = panelColour(Tone::InkSoft).name();
    const auto link = [&](const QString& to, const QString& text) {
        return QStringLiteral("<a href=\"%1\" style=\"color:%2\">%3</a>")
            .arg(to, ink, text.toHtmlEscaped());
    };
    QString html;
    if (state_.id.isEmpty()) {
        html = QStringLiteral("<p style=\"color:%1\">%2</p>")
                   .arg(soft, tr("No lesson runs: this cluster is yours.").toHtmlEscaped());
    } else {
        html = QStringLiteral("<p><big><b>%1</b></big></p>").arg(state_.title.toHtmlEscaped());
        if (!state_.note.isEmpty())
            html += QStringLiteral("<p style=\"color:%1\">%2</p>")
                        .arg(soft, state_.note.toHtmlEscaped());
        for (const ToldSentence& said : told_)
            html += QStringLiteral("<p style=\"margin:3px 0\"><span style=\"font-family:'JetBrains "
                                   "Mono'\">%1</span>&nbsp; %2</p>")
                        .arg(link(QStringLiteral("beat:%1").arg(said.seq), said.time),
                             said.text.toHtmlEscaped());
        if (!state_.nowYou.isEmpty())
            html += QStringLiteral("<p><b>%1</b>&nbsp; %2</p>")
                        .arg(tr("Now you"), state_.nowYou.toHtmlEscaped());
    }
    if (state_.id.isEmpty() || state_.finished)
        html += QStringLiteral("<p>%1</p>")
                    .arg(link(QStringLiteral("course:"),
                              tr("Choose a lesson or an exercise of the course")));
    const int place = verticalScrollBar()->value();
    const bool atEnd = place == verticalScrollBar()->maximum();
    setHtml(html);
    verticalScrollBar()->setValue(atEnd ? verticalScrollBar()->maximum() : place);
    setAccessibleName(tr("Lesson"));
}

} // namespace maqueta::views
