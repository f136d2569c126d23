#include "views/editor/fields/field.h"

#include "api/descriptions/descriptions.h"
#include "views/editor/fields/lenses.h"

namespace maqueta::views::form {

Field Field::hint(QString text) && {
    placeholder = std::move(text);
    return std::move(*this);
}

Field Field::offering(Offer options) && {
    offer = std::move(options);
    return std::move(*this);
}

Field Field::offering(Options options) && {
    offer = [options](const Context&) { return options; };
    return std::move(*this);
}

Field Field::when(Condition shown) && {
    condition = std::move(shown);
    return std::move(*this);
}

Field Field::then(std::function<void(Json&)> adjust) && {
    after = std::move(adjust);
    return std::move(*this);
}

Field Field::excluding(std::string other) && {
    after = [own = path, other](Json& scope) {
        if (!valueAt(scope, own).is_null()) writeAt(scope, other, nullptr);
    };
    return std::move(*this);
}

Field Field::needed() && {
    required = true;
    return std::move(*this);
}

Field Field::besidePrevious() && {
    sharesLine = true;
    return std::move(*this);
}

Field Field::wide(int share) && {
    weight = share;
    return std::move(*this);
}

Field Field::startingWith(std::function<Json(const Context&)> row) && {
    newRow = std::move(row);
    return std::move(*this);
}

Field Field::startingWith(const char* json) && {
    newRow = [json](const Context&) { return Json::parse(json); };
    return std::move(*this);
}

Field Field::through(Lens other) && {
    lens = std::move(other);
    return std::move(*this);
}

// The maps around a needed cell stay, because they say what kind of row waits for it.
void Field::write(Json& scope, Json value) const {
    writeAt(scope, path, std::move(value), required ? Parents::Kept : Parents::Removed);
    if (after) after(scope);
}

QString about(std::string_view subject) {
    return QCoreApplication::translate("Fields", api::descriptionOf(subject));
}

Field line(std::string path, Lens lens, QString label, QString help) {
    return {Editor::Line, std::move(path), std::move(lens), std::move(label), std::move(help)};
}

Field line(std::string path, QString label, QString help) {
    return line(std::move(path), trimmedText(), std::move(label), std::move(help));
}

Field number(std::string path, QString label, QString help) {
    return {Editor::Number, std::move(path), wholeNumber(), std::move(label), std::move(help)};
}

Field choice(std::string path, Options options, QString label, QString help) {
    return Field{Editor::Choice, std::move(path), trimmedText(), std::move(label), std::move(help)}
        .offering(std::move(options));
}

Field toggle(std::string path, Json on, QString label, QString help) {
    return {Editor::Switch, std::move(path), switchedTo(std::move(on)), std::move(label),
            std::move(help)};
}

Field chips(std::string path, Lens lens, QString label, QString help) {
    return {Editor::Chips, std::move(path), std::move(lens), std::move(label), std::move(help)};
}

Field rows(std::string path, QString label, QString help, std::vector<Field> cells) {
    for (Field& cell : cells)
        if (cell.help.isEmpty()) cell.help = help;
    Field field{Editor::Rows, std::move(path), listOfMaps(), std::move(label), std::move(help)};
    field.cells = std::move(cells);
    return std::move(field).startingWith("{}");
}

Field keyed(std::string path, QString label, QString help, Field value) {
    return rows(std::move(path), std::move(label), std::move(help),
                {line("/key", FormText::tr("Key")).needed(), std::move(value)})
        .through(keysAndValues());
}

Field links(application::EdgeType edges, QString label, QString help) {
    return {.editor = Editor::Links,
            .label = std::move(label),
            .help = std::move(help),
            .edges = edges};
}

Condition has(std::string path) {
    return isNot(std::move(path), nullptr);
}

Condition lacks(std::string path) {
    return is(std::move(path), nullptr);
}

Condition is(std::string path, Json value) {
    return [path, value](const Json& scope) { return valueAt(scope, path) == value; };
}

Condition isNot(std::string path, Json value) {
    return [path, value](const Json& scope) { return valueAt(scope, path) != value; };
}

} // namespace maqueta::views::form
