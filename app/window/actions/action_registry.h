// The registry turns the features' actions and the table of menus into the window's menus and
// shortcuts, and tells the sheet of keys and the search what there is.
//
// Each window owns its registry, because the windows of one test program would share a global one.
// A menu reads its check marks when it opens, so a changed preference needs no signal.
#pragma once

#include "views/chrome/top_bar.h"

#include <QAction>
#include <QMenu>

#include <functional>
#include <string_view>
#include <vector>

namespace maqueta::app {

// A command is written as {id, text, keys, run}; the functions below write the other kinds.
struct Action {
    enum class Kind { Command, Choice, Menu, Provider, ViewKeys };
    using Run = std::function<void()>;
    using Test = std::function<bool()>;
    using Fill = std::function<void(QMenu&)>;

    std::string_view id = {}; // Unique, and the object name of the QAction.
    QString text = {};
    QList<QKeySequence> keys = {}; // The menu shows the first one.
    Run run = {};
    Test checked = {};     // A command that has this function shows a tick.
    Test enabled = {};     // Asked at each moment.
    QString viewKeys = {}; // A view handles these keys itself, so they are only shown.
    Fill fill = {};
    const char* entries = ""; // Of a menu: ids, with "-" for a separator.
    Kind kind = Kind::Command;

    static Action menu(std::string_view id, const QString& text, const char* entries);
    // The choices of one menu exclude each other.
    static Action choice(std::string_view id, const QString& text, Run run, Test checked);
    // A provider adds the entries that change. It is called whenever the menu or the search opens.
    // The search passes a QMenu that is never shown, so there is only one way to describe a menu.
    static Action provider(std::string_view id, Fill fill);
    // The row appears only on the sheet of keys, under the menu that lists `group`.
    static Action handledByView(const QString& keys, const QString& text,
                                std::string_view group = {});

    QString keysText() const;
};

// One line of the search.
struct Findable {
    QString name;
    QString detail; // Where the thing is, or which key it has.
    std::function<void()> run;
    QString keywords = {};
};

class ActionRegistry : public QObject {
public:
    // One line of the sheet of keys.
    struct KeyHelp {
        QString menu; // The title in the menu bar, or empty for no menu.
        QString keys;
        QString text;
    };

    // The menu "bar" fills the menu bar. Entries for which the table has no row are left out. The
    // shortcuts belong to the window, so they also work while the bar is hidden.
    ActionRegistry(std::vector<Action> table, views::TopBar* bar, QWidget* window);

    // Takes the texts from the same table, written in another language.
    void retranslate(const std::vector<Action>& table);
    void updateEnabled();
    // Adds the entries of that menu, as they are at this moment.
    void fill(QMenu& menu, std::string_view id);

    const std::vector<Action>& table() const { return table_; }
    QAction* action(std::string_view id) const; // Null when the table has no such row.
    bool isChecked(std::string_view id) const;
    std::vector<KeyHelp> keyHelp() const;
    // Everything that can be done at this moment.
    std::vector<Findable> findables() const;

private:
    const Action* rowOf(std::string_view id) const;
    QAction* makeCommand(const Action& row);
    QAction* makeMenu(const Action& row, QWidget* window);
    void showTexts();
    void refresh(std::string_view id);
    // The titles of the menus above this entry, from the menu bar down.
    QStringList pathOf(std::string_view id) const;

    std::vector<Action> table_;
    std::vector<QAction*> actions_; // One for each row; null for providers and view keys.
};

} // namespace maqueta::app
