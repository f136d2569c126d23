// These are the connections of the editor. They carry edits from the canvas and the menus to the
// session, and its answers back to the canvas, the Edit panel and the caption. They also light what
// the selected object selects. The window owns them.
#pragma once

#include "app/session/session.h"
#include "views/canvas/part.h"

#include <QTimer>

namespace maqueta::views {
class BoardControls;
class CanvasView;
class CaptionStrip;
class Inspector;
class NoteTool;
} // namespace maqueta::views

namespace maqueta::app {

class Acts;
class DockPages;

class EditorConnections : public QObject {
    Q_OBJECT

public:
    struct Views {
        views::CanvasView* canvas;
        views::CaptionStrip* caption;
        views::Inspector* inspector;
        DockPages* dock;
    };
    EditorConnections(Session& session, Acts& acts, const Views& views, QObject* parent);

    // It is the one selected part, or none.
    void setPart(const views::Part& part);
    void setFacts(const views::Facts& facts);
    void setMoment(const Moment& moment);
    // Opens the Edit panel on the part, and gives the focus to the field at this JSON pointer. An
    // empty pointer names the first field.
    void edit(const views::Part& part, const QString& pointer = {});
    void editYaml(const views::Part& part);
    void editTaints(const views::Part& part);
    // Draws a note, an arrow or a frame at what is selected.
    void addNote(diagram::Note::Kind kind);

Q_SIGNALS:
    void partWanted(const maqueta::views::Part& part);
    void subjectWanted(maqueta::cluster::Subject subject);
    void namespaceWanted(const QString& ns); // An empty one stands for all.

private:
    void connectEdits();
    void connectBoard();
    bool onBoard() const;
    bool bringUp(const views::Part& part);
    void openPanel();
    void showAnswer(const views::EditAnswer& answer);
    void showCaption(const Moment& moment);
    void light();

    Session& session_;
    Acts& acts_;
    Views views_;
    views::BoardControls* controls_;
    views::NoteTool* notes_;
    QTimer openSoon_; // It runs until the Edit panel opens.
    views::Part part_;
    QVector<views::Part> selects_;
    QVector<views::Part> ofChip_;
    QVector<views::Part> lit_;
};

} // namespace maqueta::app
