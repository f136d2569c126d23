#include "app/playback/edits/document_editor.h"

#include "document/notes_json.h"

#include <cmath>
#include <utility>

namespace maqueta::app {
namespace {

// The settings of a figure are saved only beside corrections.
application::SideFile asSaved(application::SideFile figure) {
    return figure.empty() ? application::SideFile() : std::move(figure);
}

bool differOnlyInTitle(application::SideFile one, application::SideFile other) {
    one.title = other.title = {};
    return asSaved(std::move(one)) == asSaved(std::move(other));
}

} // namespace

DocumentEditor::DocumentEditor(document::Document document, EditList edits)
    : document_(std::move(document)), edits_(std::move(edits)) {
    showCanvas();
    if (!document_.recording.is_null())
        recording_ = std::make_shared<const base::Json>(std::exchange(document_.recording, {}));
}

void DocumentEditor::setRecording(base::Json recording) {
    if (recording_ ? *recording_ == recording : recording.is_null()) return;
    recording_ =
        recording.is_null() ? nullptr : std::make_shared<const base::Json>(std::move(recording));
    setChanged();
}

void DocumentEditor::setTypedTexts(document::TypedTexts texts) {
    if (texts == document_.typedTexts) return;
    document_.typedTexts = std::move(texts);
    setChanged();
}

void DocumentEditor::showCanvas() {
    diagram::LayoutOptions layout;
    for (const auto& [key, at] : document_.layout) layout.positions[key] = {at.first, at.second};
    layout.notes = document_.notes;
    layout.groupBy = document_.groupBy;
    if (document_.hasFigure())
        layout.sideFile = std::make_shared<const application::SideFile>(document_.figure);
    layout.fleet = document_.fleet;
    layout_ = std::make_shared<const diagram::LayoutOptions>(std::move(layout));
}

Edit DocumentEditor::changeCanvas(const CanvasChange& change) {
    Edit edit;
    for (const CardPlace& card : change.places) {
        CardPlace old{.key = card.key, .at = {}};
        if (const auto at = document_.layout.find(card.key); at != document_.layout.end())
            old.at = at->second;
        // JSON has no way to write what is not a number, so the document would not open.
        if (old.at == card.at || (card.at && !std::isfinite(card.at->first + card.at->second)))
            continue;
        if (card.at)
            document_.layout[card.key] = *card.at;
        else
            document_.layout.erase(card.key);
        edit.before.places.push_back(std::move(old));
        edit.after.places.push_back(card);
    }
    if (change.notes && *change.notes != document_.notes) {
        edit.before.notes = std::exchange(document_.notes, *change.notes);
        edit.after.notes = change.notes;
    }
    if (change.groupBy && *change.groupBy != document_.groupBy) {
        edit.before.groupBy = std::exchange(document_.groupBy, *change.groupBy);
        edit.after.groupBy = change.groupBy;
    }
    if (change.fleet && *change.fleet != document_.fleet) {
        edit.before.fleet = std::exchange(document_.fleet, *change.fleet);
        edit.after.fleet = change.fleet;
    }
    if (change.figure && *change.figure != document_.figure) {
        edit.before.figure = std::exchange(document_.figure, *change.figure);
        edit.after.figure = change.figure;
    }
    if (!edit.after.empty()) showCanvas();
    return edit;
}

void DocumentEditor::editCanvas(const CanvasChange& change, QString what) {
    Edit edit = changeCanvas(change);
    if (edit.after.empty()) return;
    edit.what = std::move(what);
    edits_.add(std::move(edit));
    setChanged();
}

void DocumentEditor::moveCards(const std::vector<CardPlace>& cards) {
    editCanvas({.places = cards});
}

void DocumentEditor::keepPlaces(const std::map<std::string, diagram::Point>& places) {
    CanvasChange change;
    for (const auto& [key, at] : places) change.places.push_back({key, std::pair{at.x, at.y}});
    changeCanvas(change);
}

Reply DocumentEditor::setNotes(std::vector<diagram::Note> notes, const QString& what) {
    if (const auto read = document::notesFromJson(document::notesToJson(notes)); !read)
        return Reply::refusal(read.error());
    editCanvas({.notes = std::move(notes)}, what);
    return {};
}

void DocumentEditor::setFigure(application::SideFile figure) {
    if (!document_.keepsFigureSettings) figure = asSaved(std::move(figure));
    if (figure == document_.figure) return;

    if (continuesTitle(figure)) {
        changeCanvas(edits_.done().back().before);
        edits_.undid();
        setChanged();
    }
    editCanvas({.figure = std::move(figure)});
}

bool DocumentEditor::continuesTitle(const application::SideFile& figure) const {
    if (!figureSteps().canUndo) return false;
    return differOnlyInTitle(*edits_.done().back().before.figure, document_.figure) &&
           differOnlyInTitle(document_.figure, figure);
}

FigureSteps DocumentEditor::figureSteps() const {
    const auto endsWithFigure = [](const std::vector<Edit>& stack) {
        return !stack.empty() && stack.back().after.figure && stack.back().act == 0;
    };
    return {document_.figure, endsWithFigure(edits_.done()), endsWithFigure(edits_.undone())};
}

void DocumentEditor::setFleetLabels(diagram::FleetLabels labels) {
    editCanvas({.fleet = std::move(labels)});
}

void DocumentEditor::setGroupBy(std::string label) {
    if (label == document_.groupBy) return;
    CanvasChange change{.groupBy = std::move(label)};
    // The places of the units fit the old frames.
    for (const auto& [key, at] : document_.layout)
        if (isUnitKey(key)) change.places.push_back({key, {}});
    editCanvas(change);
}

} // namespace maqueta::app
