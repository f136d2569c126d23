#include "app/window/panels/panels.h"

namespace maqueta::app {
namespace {

bool takesFocus(const QWidget* widget) {
    return widget && widget->isVisible() && widget->isEnabled() &&
           (widget->focusPolicy() & Qt::TabFocus) && !widget->focusProxy();
}

// Where the focus was in it last, or else its first stop; nullptr = it has none. A panel that lies
// inside it has its own stops.
QWidget* stopIn(QWidget* panel, const QVector<QWidget*>& panels) {
    const auto isItsStop = [&](const QWidget* widget) {
        const auto hasIt = [&](const QWidget* inner) {
            return inner != panel && panel->isAncestorOf(inner) && inner->isAncestorOf(widget);
        };
        return takesFocus(widget) && panel->isAncestorOf(widget) &&
               std::ranges::none_of(panels, hasIt);
    };

    for (QWidget* widget : {panel, panel->focusProxy(), panel->focusWidget()})
        if (isItsStop(widget)) return widget;
    for (QWidget* widget = panel->nextInFocusChain(); widget != panel;
         widget = widget->nextInFocusChain())
        if (isItsStop(widget)) return widget;
    return nullptr;
}

} // namespace

void focusNextPanel(const QVector<QWidget*>& panels, const QWidget* focused, bool next) {
    QVector<QWidget*> stops;
    qsizetype at = -1; // of the panel that has the focus
    for (QWidget* panel : panels) {
        const bool here = focused && (focused == panel || panel->isAncestorOf(focused));
        QWidget* stop = panel->isVisible() ? stopIn(panel, panels) : nullptr;
        if (!stop) continue;
        if (here) at = stops.size();
        stops.append(stop);
    }
    if (stops.isEmpty()) return;
    const qsizetype count = stops.size();
    const qsizetype to = next ? at + 1 : (at < 0 ? count : at) - 1;
    stops[(to + count) % count]->setFocus(next ? Qt::TabFocusReason : Qt::BacktabFocusReason);
}

} // namespace maqueta::app
