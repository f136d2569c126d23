#include "views/inspector/action_row.h"

#include "views/chrome/widgets.h"

#include <QToolButton>
#include <QWidgetAction>

namespace maqueta::views {

// Entries that act on the cluster have a sign. The others, such as notes, are about the board.
QVector<std::pair<QString, QAction*>> ActionRow::usualIn(const QMenu& menu) {
    constexpr qsizetype most = 5, longest = 22;
    QVector<std::pair<QString, QAction*>> usual, others;
    for (QAction* action : menu.actions()) {
        if (qobject_cast<QWidgetAction*>(action)) break; // Behind a heading another part is meant.
        const QString text = action->text().section('\t', 0, 0);
        if (action->objectName() == QLatin1String(editEntry))
            usual.prepend({tr("Edit"), action});
        else if (action->priority() == QAction::HighPriority)
            usual.append({text, action});
        else if (!action->menu() && action->isEnabled() && !action->icon().isNull() &&
                 text.size() <= longest)
            others.append({text, action});
    }
    return (usual + others).mid(0, most);
}

void ActionRow::show(const Part& part) {
    part_ = part;
    QMenu menu;
    // The road and the tray have the menu of the ground, which is not about them.
    if (source_ && part && part.kind != Part::Kind::Network && part.kind != Part::Kind::Tray &&
        part.kind != Part::Kind::Fault)
        source_(menu, part, {});
    QStringList texts;
    for (const auto& [text, action] : usualIn(menu)) texts << text;
    const qsizetype usual = texts.size();
    const QList<QAction*> all = menu.actions();
    if (std::ranges::count_if(all, [](QAction* a) { return !a->isSeparator(); }) > usual)
        texts << tr("More…");
    if (std::exchange(texts_, texts) == texts) return;
    QVector<QWidget*> buttons;
    for (const QString& text : std::as_const(texts)) {
        auto* button = newNamed<QToolButton>("offer", this);
        button->setText(text);
        connect(button, &QToolButton::clicked, this,
                [this, button, meant = buttons.size() < usual ? text : QString()] {
                    press(meant, button->mapToGlobal(button->rect().bottomLeft()));
                });
        buttons << button;
    }
    setWidgets(buttons);
}

void ActionRow::press(const QString& text, QPoint at) {
    QMenu menu(this);
    source_(menu, part_, at);
    if (text.isEmpty()) return void(menu.exec(at));
    for (const auto& [words, action] : usualIn(menu))
        if (words == text) return action->trigger();
}

} // namespace maqueta::views
