// Edits the parts of a document that are not simulated: the diagram's layout and notes, and a
// teacher's recording. Also owns the undo list, and tracks unsaved changes.
#pragma once

#include "app/playback/edits/edit_list.h"
#include "document/document.h"

namespace maqueta::app {

// A figure's corrections, and whether the steps that undo and redo would take change them.
struct FigureSteps {
    application::SideFile figure;
    bool canUndo = false, canRedo = false;
};

class DocumentEditor {
public:
    DocumentEditor(document::Document document, EditList edits);

    // For the current journal and cursor use the history, and for the recording use recording().
    const document::Document& document() const { return document_; }
    const std::shared_ptr<const diagram::LayoutOptions>& layout() const { return layout_; }
    EditList& edits() { return edits_; }

    // Moves the cards as one undo step. A card without a position returns to the automatic layout.
    void moveCards(const std::vector<CardPlace>& cards);
    // Stores positions that the automatic layout chose. Adds no undo step, and leaves changed() as
    // it is.
    void keepPlaces(const std::map<std::string, diagram::Point>& places);
    Reply setNotes(std::vector<diagram::Note> notes, const QString& what);
    void setGroupBy(std::string label); // Also resets the units' positions.
    // Each call is one undo step, but the letters of a title share one.
    void setFigure(application::SideFile figure);
    FigureSteps figureSteps() const;
    void setFleetLabels(diagram::FleetLabels labels);
    Edit changeCanvas(const CanvasChange& change); // Returns what really changed.

    void setTypedTexts(document::TypedTexts texts); // Adds no undo step: editors have their own.
    void setRecording(base::Json recording);        // Null removes it.
    const std::shared_ptr<const base::Json>& recording() const { return recording_; }

    void saved() { changed_ = false; }
    void setChanged() {
        changed_ = true;
        ++changes_;
    }
    bool changed() const { return changed_; }
    // A counter that increases with each change to the document.
    std::uint64_t changes() const { return changes_; }
    // Whether the cluster differs from the default one of a first start.
    bool touched() const { return touched_; }
    void touch() { touched_ = true; }

private:
    void showCanvas();
    bool continuesTitle(const application::SideFile& figure) const;
    void editCanvas(const CanvasChange& change, QString what = {});

    document::Document document_;
    EditList edits_;
    std::shared_ptr<const diagram::LayoutOptions> layout_;
    std::shared_ptr<const base::Json> recording_; // Moments share it, and it may be null.
    bool touched_ = false;
    bool changed_ = false;
    std::uint64_t changes_ = 0;
};

} // namespace maqueta::app
