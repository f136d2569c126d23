// For tests that look for words which are cut, covered or too small, in panels and on the canvas.
#pragma once

#include "window/shape/painting_judge.h"
#include "window/window_stage.h"

#include <QAbstractButton>
#include <QLabel>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabBar>
#include <QToolButton>

namespace maqueta::tests {

class WordChecks : public QObject {
protected:
    static constexpr int tabMargins = 14;    // beside its text, as the sheet of styles has them
    static constexpr int editTabMargins = 9; // The Edit panel sets its many tabs closer.

    static QString where(const QWidget* widget) {
        QStringList names;
        for (const QWidget* w = widget; w; w = w->parentWidget())
            names.prepend(w->objectName().isEmpty()
                              ? QString::fromLatin1(w->metaObject()->className())
                              : w->objectName());
        return names.join(" > ");
    }

    // What a widget says in one line of its own; empty when it has no such text.
    static QString lineOf(const QWidget* widget) {
        if (const auto* label = qobject_cast<const QLabel*>(widget))
            return label->wordWrap() || label->textFormat() == Qt::RichText ||
                           Qt::mightBeRichText(label->text())
                       ? QString()
                       : label->text();
        if (const auto* tool = qobject_cast<const QToolButton*>(widget);
            tool && tool->toolButtonStyle() == Qt::ToolButtonIconOnly && !tool->icon().isNull())
            return {}; // Its text is only for screen readers.
        if (const auto* button = qobject_cast<const QAbstractButton*>(widget))
            return button->text();
        return {};
    }

    // What was found wrong; told all at once.
    void complain(const QString& what) {
        if (!wrong_.contains(what)) wrong_.append(what);
    }

    // A tab is its text, in heavier letters when it is chosen, and what the sheet of styles adds.
    void checkTabs(const QWidget* root) {
        for (const QTabBar* bar : root->findChildren<QTabBar*>()) {
            if (!bar->isVisible()) continue;
            const int margins = bar->objectName() == "editTabs" ? editTabMargins : tabMargins;
            QFont heavy = bar->font();
            heavy.setWeight(QFont::DemiBold);
            for (int i = 0; i < bar->count(); ++i) {
                if (!bar->isTabVisible(i)) continue;
                const bool chosen = i == bar->currentIndex();
                const QFontMetrics metrics = chosen ? QFontMetrics(heavy) : bar->fontMetrics();
                const int need = metrics.horizontalAdvance(bar->tabText(i));
                const int room = bar->tabRect(i).width() - margins;
                if (need > room)
                    complain(QStringLiteral("the tab \"%1\" is cut: it needs %2 of %3 px in %4")
                                 .arg(bar->tabText(i))
                                 .arg(need)
                                 .arg(room)
                                 .arg(where(bar)));
                if (bar->tabRect(i).right() - margins > bar->rect().right())
                    complain(QStringLiteral("the tab \"%1\" leaves its bar").arg(bar->tabText(i)));
            }
        }
    }

    // On a screen that is too low for a form.
    static bool canBeScrolledTo(const QWidget* widget) {
        for (const QWidget* w = widget->parentWidget(); w; w = w->parentWidget())
            if (const auto* area = qobject_cast<const QScrollArea*>(w))
                return area->verticalScrollBar()->maximum() > 0;
        return false;
    }

    void checkTexts(const QWidget* root) {
        checkTabs(root);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest); // of a slow computer
        for (const QWidget* widget : root->findChildren<QWidget*>()) {
            const QString text = lineOf(widget);
            if (text.isEmpty() || !widget->isVisible() || widget->window() != root) continue;
            QString plain = text;
            int need = 0;
            for (const QString& line : plain.remove('&').split('\n'))
                need = std::max(need, widget->fontMetrics().horizontalAdvance(line));
            if (need > widget->contentsRect().width() + 1)
                complain(QStringLiteral("\"%1\" is cut: it needs %2 of %3 px in %4")
                             .arg(text)
                             .arg(need)
                             .arg(widget->contentsRect().width())
                             .arg(where(widget)));
            const QRect inWindow(widget->mapTo(root, QPoint()), widget->size());
            if (!root->rect().contains(inWindow) && !canBeScrolledTo(widget))
                complain(QStringLiteral("\"%1\" leaves the window").arg(text));
            for (const QObject* other : widget->parentWidget()->children()) {
                const auto* beside = qobject_cast<const QWidget*>(other);
                if (!beside || beside == widget || !beside->isVisible() || lineOf(beside).isEmpty())
                    continue;
                if (beside->geometry().intersects(widget->geometry()))
                    complain(QStringLiteral("\"%1\" lies on \"%2\"").arg(text, lineOf(beside)));
            }
        }
    }

    void checkPanels() {
        checkTexts(&stage_.window());
        const views::CaptionStrip* caption = stage_.window().captionStrip();
        if (caption->isVisible() && !caption->shownWhole())
            complain(QStringLiteral("the caption \"%1\" is cut").arg(caption->text()));
    }

    // The least number of words shows that some were recorded at all.
    void checkCanvas(std::size_t leastWords = 25) {
        const Painting painting = paintingOf(*stage_.canvas());
        QVERIFY(painting.texts.size() > leastWords);
        for (const QString& flaw :
             PaintingJudge(painting, drawnObjectsOf(*stage_.canvas())).flaws())
            complain(flaw);
    }

    WindowStage stage_;
    QStringList wrong_;
};

} // namespace maqueta::tests
