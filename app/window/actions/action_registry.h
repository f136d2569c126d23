// The registry turns one table of actions into the window's menus and shortcuts, and tells the
// sheet of keys and the search what there is. The window owns it and writes the table.
#pragma once

#include "views/chrome/top_bar.h"

#include <QAction>
#include <QMenu>

#include <functional>
#include <string_view>
#include <vector>

namespace maqueta::app {

// An Action is one row of the table. A command is written as {id, menu, text, keys, run}; the
// functions below write the other kinds.
struct Action {
    enum class Kind { Command, Choice, Menu, Separator, Provider, ViewKeys };
    using Run = std::function<void()>;
    using Checked = std::function<bool()>;
    using Fill = std::function<void(QMenu&)>;

    std::string_view id = {};   // It is unique, and becomes the object name.
    std::string_view menu = {}; // This is the id of an earlier row, or empty for no menu.
    QString text = {};
    QList<QKeySequence> keys = {}; // The menu shows the first one.
    Run run = {};
    Checked checked = {};      // A command that has this function shows a tick.
    QString buttonText = {};   // The top bar shows it in place of the text.
    QString viewKeys = {};     // A view handles these keys itself, so they are only shown.
    const char* keywords = ""; // The search also finds it by these words of Kubernetes.
    Fill fill = {};
    Kind kind = Kind::Command;

    // A menu without a parent stands in the menu bar.
    static Action submenu(std::string_view id, std::string_view parent, const QString& text);
    static Action separator(std::string_view menu);
    // The choices of one menu exclude each other.
    static Action choice(std::string_view id, std::string_view menu, const QString& text, Run run,
                         Checked checked);
    // A provider adds the entries that change. It is called whenever the menu or the search opens.
    static Action provider(std::string_view menu, Fill fill);
    // The row appears only on the sheet of keys.
    static Action handledByView(const QString& keys, const QString& text);

    QString keysText() const;
};

// A Findable is one line of the search.
struct Findable {
    QString name;
    QString detail; // It says where the thing is, or which key it has.
    std::function<void()> run;
    QString keywords = {};
};

class ActionRegistry : public QObject {
public:
    // A KeyHelp is one line of the sheet of keys.
    struct KeyHelp {
        QString menu; // This is the title in the menu bar, or empty for no menu.
        QString keys;
        QString text;
    };

    // The shortcuts belong to the window, so they also work while the bar is hidden.
    ActionRegistry(std::vector<Action> table, views::TopBar* bar, QWidget* window);

    // Takes the texts from the same table, written in another language.
    void retranslate(const std::vector<Action>& table);

    const std::vector<Action>& table() const { return table_; }
    // The id must be in the table.
    QAction* action(std::string_view id) const { return actions_[indexOf(id)]; }
    std::vector<KeyHelp> keyHelp() const;
    // Returns everything that can be done at this moment, in the order of the menus.
    std::vector<Findable> findables() const;

private:
    std::size_t indexOf(std::string_view id) const;
    QAction* makeCommand(const Action& row, QMenu* menu);
    void showTexts();
    void refresh(std::string_view id);
    // Returns the titles from the menu bar down to this menu.
    QStringList pathOf(std::string_view id) const;

    std::vector<Action> table_;
    std::vector<QAction*> actions_; // Each row has one, but it is null for providers and view keys.
};

} // namespace maqueta::app
