#include "app/window/actions/action_registry.h"

#include "app/window/actions/menus.h"
#include "views/canvas/words.h"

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
    return titles.join(" › ");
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

QByteArrayList entriesOf(const Action& menu) {
    return QByteArray(menu.entries).split(' ');
}

std::string_view idOf(const QByteArray& entry) {
    return entry.constData();
}

} // namespace

Action Action::menu(std::string_view id, const QString& text, const char* entries) {
    return {.id = id, .text = text, .entries = entries, .kind = Kind::Menu};
}

Action Action::choice(std::string_view id, const QString& text, Run run, Test checked) {
    Action row{id, text, {}, std::move(run), std::move(checked)};
    row.kind = Kind::Choice;
    return row;
}

Action Action::provider(std::string_view id, Fill fill) {
    return {.id = id, .fill = std::move(fill), .kind = Kind::Provider};
}

Action Action::handledByView(const QString& keys, const QString& text, std::string_view group) {
    return {.id = group, .text = text, .viewKeys = keys, .kind = Kind::ViewKeys};
}

QString Action::keysText() const {
    QStringList names{viewKeys};
    for (const QKeySequence& key : keys) names << key.toString(QKeySequence::NativeText);
    names.removeAll(QString());
    return names.join(", ");
}

ActionRegistry::ActionRegistry(std::vector<Action> table, views::TopBar* bar, QWidget* window)
    : QObject(window), table_(std::move(table)) {
    for (const Action& row : table_) {
        QAction* made = nullptr;
        if (row.kind == Action::Kind::Menu) made = makeMenu(row, window);
        if (row.run) window->addAction(made = makeCommand(row));
        actions_.push_back(made);
    }
    for (const QByteArray& entry : entriesOf(*rowOf("bar")))
        bar->addMenu(action(idOf(entry))->menu());
    showTexts();
}

QAction* ActionRegistry::makeMenu(const Action& row, QWidget* window) {
    auto* menu = new QMenu(window);
    menu->setObjectName(views::toQString(row.id));
    new QActionGroup(menu);
    connect(menu, &QMenu::aboutToShow, this, [this, &row] { refresh(row.id); });
    return menu->menuAction();
}

QAction* ActionRegistry::makeCommand(const Action& row) {
    auto* command = new QAction(this);
    command->setObjectName(views::toQString(row.id));
    command->setShortcuts(row.keys);
    command->setCheckable(bool(row.checked));
    command->setChecked(row.checked && row.checked());
    connect(command, &QAction::triggered, this, [command, &row] {
        row.run();
        if (row.checked) command->setChecked(row.checked());
    });
    return command;
}

const Action* ActionRegistry::rowOf(std::string_view id) const {
    const auto row = std::ranges::find(table_, id, &Action::id);
    return row == table_.end() ? nullptr : &*row;
}

QAction* ActionRegistry::action(std::string_view id) const {
    const Action* row = rowOf(id);
    return row ? actions_[std::size_t(row - table_.data())] : nullptr;
}

bool ActionRegistry::isChecked(std::string_view id) const {
    const Action* row = rowOf(id);
    return row && row->checked();
}

void ActionRegistry::retranslate(const std::vector<Action>& table) {
    for (std::size_t i = 0; i < table_.size(); ++i) {
        table_[i].text = table.at(i).text;
        table_[i].viewKeys = table[i].viewKeys;
    }
    showTexts();
}

void ActionRegistry::showTexts() {
    for (std::size_t i = 0; i < table_.size(); ++i)
        if (const Action& row = table_[i]; actions_[i])
            actions_[i]->setText(row.viewKeys.isEmpty() ? row.text
                                                        : row.text + '\t' + row.viewKeys);
}

void ActionRegistry::updateEnabled() {
    for (std::size_t i = 0; i < table_.size(); ++i)
        if (table_[i].enabled) actions_[i]->setEnabled(table_[i].enabled());
}

void ActionRegistry::refresh(std::string_view id) {
    QMenu* menu = action(id)->menu();
    // This deletes only what providers made: the actions and menus of the table have other owners.
    menu->clear();
    qDeleteAll(menu->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    fill(*menu, id);
}

// A submenu without entries is disabled, and one that does not apply is left out.
void ActionRegistry::fill(QMenu& menu, std::string_view id) {
    for (const QByteArray& name : entriesOf(*rowOf(id))) {
        if (name == "-") menu.addSeparator();
        const Action* row = rowOf(idOf(name));
        if (row && row->fill) row->fill(menu);
        QAction* entry = action(idOf(name));
        if (!entry) continue;
        const bool applies = !row->enabled || row->enabled();
        if (row->kind == Action::Kind::Menu && !applies) continue;

        menu.addAction(entry);
        if (row->kind == Action::Kind::Choice)
            entry->setActionGroup(action(id)->menu()->findChild<QActionGroup*>());
        if (row->checked) entry->setChecked(row->checked());
        if (row->kind != Action::Kind::Menu) continue;
        refresh(row->id);
        entry->setEnabled(!entry->menu()->isEmpty());
    }
}

QStringList ActionRegistry::pathOf(std::string_view id) const {
    const QByteArray name(id.data(), qsizetype(id.size()));
    for (const Action& menu : table_)
        if (menu.kind == Action::Kind::Menu && !menu.text.isEmpty() &&
            entriesOf(menu).contains(name))
            return pathOf(menu.id) << withoutMenuMarks(menu.text);
    return {};
}

std::vector<ActionRegistry::KeyHelp> ActionRegistry::keyHelp() const {
    std::vector<KeyHelp> out;
    for (const Action& row : table_)
        if (const QString keys = row.keysText(); !keys.isEmpty())
            out.push_back({pathOf(row.id).value(0), keys, row.text});
    QStringList titles;
    for (const QByteArray& entry : entriesOf(*rowOf("bar")))
        titles << withoutMenuMarks(rowOf(idOf(entry))->text);
    titles << QString();
    std::ranges::stable_sort(out, {},
                             [&](const KeyHelp& line) { return titles.indexOf(line.menu); });
    return out;
}

std::vector<Findable> ActionRegistry::findables() const {
    std::vector<Findable> out;
    for (std::size_t i = 0; i < table_.size(); ++i) {
        const Action& row = table_[i];
        if (row.fill) {
            const auto provided = std::make_shared<QMenu>();
            row.fill(*provided);
            addProvided(*provided, pathOf(row.id), provided, out);
        } else if (QAction* command = actions_[i]; row.run && command->isEnabled()) {
            QStringList detail{joinMenuPath(pathOf(row.id)), row.keysText()};
            detail.removeAll(QString());
            out.push_back({row.text, detail.join(" · "), [command] { command->trigger(); },
                           keywordsOf(row.id)});
        }
    }
    return out;
}

} // namespace maqueta::app
