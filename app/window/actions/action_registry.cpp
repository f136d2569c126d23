#include "app/window/actions/action_registry.h"

#include <QActionGroup>
#include <QRegularExpression>

#include <memory>

namespace maqueta::app {
namespace {

// Takes away the key behind a tab and the & that marks a mnemonic.
QString withoutMenuMarks(const QString& text) {
    static const QRegularExpression mnemonic(QStringLiteral("&(.)"));
    return text.section('\t', 0, 0).replace(mnemonic, QStringLiteral("\\1"));
}

QString joinMenuPath(const QStringList& titles) {
    return titles.join(QStringLiteral(" › "));
}

// Adds what a provider has put into `menu`. The lines keep `owner`, and so their actions, alive.
void addProvided(const QMenu& menu, const QStringList& path, const std::shared_ptr<QMenu>& owner,
                 std::vector<Findable>& out) {
    for (QAction* entry : menu.actions()) {
        if (entry->isSeparator() || !entry->isEnabled()) continue;
        const QString name = withoutMenuMarks(entry->text());
        if (const QMenu* below = entry->menu())
            addProvided(*below, path + QStringList{name}, owner, out);
        else
            out.push_back({name, joinMenuPath(path), [owner, entry] { entry->trigger(); }});
    }
}

} // namespace

Action Action::submenu(std::string_view id, std::string_view parent, const QString& text) {
    return {.id = id, .menu = parent, .text = text, .kind = Kind::Menu};
}

Action Action::separator(std::string_view menu) {
    return {.menu = menu, .kind = Kind::Separator};
}

Action Action::choice(std::string_view id, std::string_view menu, const QString& text, Run run,
                      Checked checked) {
    Action row{id, menu, text, {}, std::move(run), std::move(checked)};
    row.kind = Kind::Choice;
    return row;
}

Action Action::provider(std::string_view menu, Fill fill) {
    return {.menu = menu, .fill = std::move(fill), .kind = Kind::Provider};
}

Action Action::handledByView(const QString& keys, const QString& text) {
    return {.text = text, .viewKeys = keys, .kind = Kind::ViewKeys};
}

QString Action::keysText() const {
    QStringList names{viewKeys};
    for (const QKeySequence& key : keys) names << key.toString(QKeySequence::NativeText);
    names.removeAll(QString());
    return names.join(QStringLiteral(", "));
}

ActionRegistry::ActionRegistry(std::vector<Action> table, views::TopBar* bar, QWidget* window)
    : QObject(window), table_(std::move(table)) {
    for (const Action& row : table_) {
        QMenu* menu = row.menu.empty() ? nullptr : action(row.menu)->menu();
        QAction* made = nullptr;
        if (row.kind == Action::Kind::Menu) {
            QMenu* below = menu ? menu->addMenu(row.text) : bar->addMenu(row.text);
            below->setObjectName(QString::fromUtf8(row.id.data(), qsizetype(row.id.size())));
            connect(below, &QMenu::aboutToShow, this, [this, &row] { refresh(row.id); });
            made = below->menuAction();
        } else if (row.kind == Action::Kind::Separator) {
            made = new QAction(this);
            made->setSeparator(true);
            menu->addAction(made);
        } else if (row.run) {
            made = makeCommand(row, menu);
            window->addAction(made);
        }
        actions_.push_back(made);
    }
    showTexts();
}

QAction* ActionRegistry::makeCommand(const Action& row, QMenu* menu) {
    auto* command = new QAction(this);
    command->setObjectName(QString::fromUtf8(row.id.data(), qsizetype(row.id.size())));
    command->setShortcuts(row.keys);
    command->setCheckable(bool(row.checked));
    command->setChecked(row.checked && row.checked());
    connect(command, &QAction::triggered, this, [command, &row] {
        row.run();
        if (row.checked) command->setChecked(row.checked());
    });
    if (menu) menu->addAction(command);
    if (row.kind == Action::Kind::Choice) {
        auto* group = menu->findChild<QActionGroup*>({}, Qt::FindDirectChildrenOnly);
        command->setActionGroup(group ? group : new QActionGroup(menu));
    }
    return command;
}

std::size_t ActionRegistry::indexOf(std::string_view id) const {
    for (std::size_t i = 0; i < actions_.size(); ++i)
        if (table_[i].id == id) return i;
    qFatal("The table of actions has no row \"%s\" yet.", std::string(id).c_str());
}

void ActionRegistry::retranslate(const std::vector<Action>& table) {
    for (std::size_t i = 0; i < table_.size(); ++i) {
        table_[i].text = table.at(i).text;
        table_[i].buttonText = table[i].buttonText;
        table_[i].viewKeys = table[i].viewKeys;
    }
    showTexts();
}

void ActionRegistry::showTexts() {
    for (std::size_t i = 0; i < table_.size(); ++i) {
        const Action& row = table_[i];
        if (!actions_[i]) continue;
        actions_[i]->setText(row.viewKeys.isEmpty() ? row.text : row.text + '\t' + row.viewKeys);
        actions_[i]->setIconText(row.buttonText);
    }
}

// Brings a menu up to date before it is shown. A submenu without entries is disabled.
void ActionRegistry::refresh(std::string_view id) {
    QMenu* menu = action(id)->menu();
    // This deletes only what providers made: the registry owns the actions of the table, and the
    // table's submenus have names.
    menu->clear();
    for (QMenu* below : menu->findChildren<QMenu*>(Qt::FindDirectChildrenOnly))
        if (below->objectName().isEmpty()) delete below;
    for (std::size_t i = 0; i < table_.size(); ++i) {
        const Action& row = table_[i];
        if (row.menu != id || row.kind == Action::Kind::ViewKeys) continue;
        if (row.fill)
            row.fill(*menu);
        else
            menu->addAction(actions_[i]);
        if (row.checked) actions_[i]->setChecked(row.checked());
        if (row.kind != Action::Kind::Menu) continue;
        refresh(row.id);
        actions_[i]->setEnabled(!actions_[i]->menu()->isEmpty());
    }
}

QStringList ActionRegistry::pathOf(std::string_view id) const {
    if (id.empty()) return {};
    const Action& row = table_[indexOf(id)];
    return pathOf(row.menu) << withoutMenuMarks(row.text);
}

std::vector<ActionRegistry::KeyHelp> ActionRegistry::keyHelp() const {
    std::vector<KeyHelp> out;
    for (const Action& row : table_) {
        const QString keys = row.keysText();
        if (keys.isEmpty()) continue;
        const QStringList path = pathOf(row.menu);
        out.push_back({path.value(0), keys, joinMenuPath(path.mid(1) << row.text)});
    }
    return out;
}

std::vector<Findable> ActionRegistry::findables() const {
    std::vector<Findable> out;
    for (std::size_t i = 0; i < table_.size(); ++i) {
        const Action& row = table_[i];
        const QStringList path = pathOf(row.menu).mid(1);
        if (row.fill) {
            const auto provided = std::make_shared<QMenu>();
            row.fill(*provided);
            addProvided(*provided, path, provided, out);
        } else if (QAction* command = actions_[i]; row.run && command->isEnabled()) {
            QStringList detail{joinMenuPath(path), row.keysText()};
            detail.removeAll(QString());
            out.push_back({row.text, detail.join(QStringLiteral(" · ")),
                           [command] { command->trigger(); }, QLatin1String(row.keywords)});
        }
    }
    return out;
}

} // namespace maqueta::app
