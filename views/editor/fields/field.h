// A field is one row of a form's table. It says where a value stands in the manifest, which editor
// shows it, and what it is for.
#pragma once

#include "application/graph.h"
#include "picture/picture.h"
#include "views/editor/fields/paths.h"
#include "views/inspector/facts.h"

#include <QCoreApplication>

#include <functional>

namespace maqueta::views::form {

struct FormText {
    Q_DECLARE_TR_FUNCTIONS(FormText)
};

// What a field may know besides its own value.
struct Context {
    application::ObjectId id;
    Json manifest;
    std::string container; // Path of the chosen container.
    std::shared_ptr<const application::Graph> graph = std::make_shared<application::Graph>();
    std::shared_ptr<const cluster::Picture> picture; // May be null.
    cluster::EditObjects preview;
    std::vector<std::pair<QString, QString>> facts;
    QStringList schedulers;
};

// The result of reading an entry: a value, a complaint, or an action on something else.
struct Reading {
    Json value = nullptr; // Null removes the field.
    QString complaint = {};
    std::optional<cluster::Intervention> act = {};
};

// A lens turns a value of the manifest into what an editor shows, and back. An editor shows a text,
// a truth value, a list of texts (chips), or a list of maps (rows). A value that an editor could
// not return unchanged is shown as "in the YAML", and is never written. Showing a part of it would
// lose the rest at the next Enter.
struct Lens {
    // Returns null when only the YAML can express the value.
    std::function<Json(const Json& value, const Context&)> show;
    std::function<Reading(const Json& entered, const Json& old, const Context&)> read;
};

struct Option {
    QString value = {};
    QString words = {}; // Shown instead of the value in a choice, and beside it in a suggestion.
};
using Options = std::vector<Option>;
using Offer = std::function<Options(const Context&)>;

// The scope of a field is the manifest, and that of a cell is its row. Paths start at the scope.
using Condition = std::function<bool(const Json& scope)>;

enum class Editor : std::uint8_t {
    Line,
    Number,
    Text, // Takes several lines.
    HiddenText,
    Choice,
    Switch,
    Chips,
    Rows,
    Links, // Shows edges of the graph.
    Facts
};

struct Field {
    Editor editor = Editor::Line;
    std::string path = {};
    Lens lens = {};
    QString label = {};
    QString help = {}; // A cell that has none shares that of its list.

    QString placeholder = {};
    Offer offer = {};
    Condition condition = {};
    std::function<void(Json& scope)> after = {};
    bool required = false;
    bool sharesLine = false;
    int weight = 2;
    std::vector<Field> cells = {};
    std::function<Json(const Context&)> newRow = {};
    application::EdgeType edges = application::EdgeType::Uses;

    // Builders: each returns the field with one more property.
    Field hint(QString text) &&; // Placeholder of an empty editor.
    Field offering(Offer options) &&;
    Field offering(Options options) &&;
    Field when(Condition shown) &&;
    // Adjusts dependent fields after a change.
    Field then(std::function<void(Json& scope)> adjust) &&;
    Field excluding(std::string other) &&; // Setting this field removes `other`.
    Field needed() &&;                     // Required: its row is a draft without it.
    Field besidePrevious() &&;
    Field wide(int share) &&; // The usual share of a line is 2.
    Field startingWith(std::function<Json(const Context&)> row) &&;
    Field startingWith(const char* json) &&;
    Field through(Lens other) &&;

    bool isShownIn(const Json& scope) const { return !condition || condition(scope); }
    void write(Json& scope, Json value) const;
};

// Returns the sentence that `kubectl explain` has for a field such as "PodSpec.nodeName", in the
// language that is shown.
QString about(std::string_view subject);

Field line(std::string path, Lens lens, QString label, QString help = {});
Field line(std::string path, QString label, QString help = {});
Field number(std::string path, QString label, QString help = {});
// The first option is what an absent value means.
Field choice(std::string path, Options options, QString label, QString help = {});
// The switch is on when the manifest has that value.
Field toggle(std::string path, Json on, QString label, QString help = {});
Field chips(std::string path, Lens lens, QString label, QString help);
Field rows(std::string path, QString label, QString help, std::vector<Field> cells);
// The cell `value` edits "/value", which is the value of each key.
Field keyed(std::string path, QString label, QString help, Field value);
Field links(application::EdgeType edges, QString label, QString help);

Condition has(std::string path);
Condition lacks(std::string path);
Condition is(std::string path, Json value);
Condition isNot(std::string path, Json value);

struct Column {
    int weight = 1;
    std::vector<Field> fields = {};
};
struct Page {
    QString title = {};
    std::vector<Column> columns = {};
};

} // namespace maqueta::views::form
