// Carries edits from the canvas and the Edit panel to the session, and its answers back. It also
// lights what the selected object selects.
//
// The panel opens only while no button is held, and after the double-click time, because the
// diagram must not move under the pointer.
#pragma once

#include "app/window/actions/act_feature.h"
#include "views/inspector/facts.h"

#include <QTimer>

namespace maqueta::views {
class BoardControls;
class NoteTool;
} // namespace maqueta::views

namespace maqueta::app {

class ObjectActs;

class EditorConnections final : public ActFeature {
    Q_OBJECT

public:
    EditorConnections(Workspace& workspace, ObjectActs& objects);

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;
    void prepare(const Moment& moment, Display& display) override;
    void setMoment(const Moment& moment) override;

private:
    void connectEdits();
    void connectBoard();
    void connectTyping();
    bool onBoard() const;
    void setPart(const Part& part);
    void setFacts(const views::Facts& facts);
    // Opens the Edit panel on the part, and gives the focus to the field at this JSON pointer. An
    // empty pointer names the first field.
    void edit(const Part& part, const QString& pointer = {});
    void editYaml(const Part& part);
    void editTaints(const Part& part);
    bool bringUp(const Part& part);
    void takeOffer();
    void sendRequest();
    void openPanel();
    void addNote(diagram::Note::Kind kind);
    void showAnswer(const views::EditAnswer& answer);
    void light();

    ObjectActs& objects_;
    views::BoardControls* controls_;
    views::NoteTool* notes_;
    QTimer openSoon_; // Runs until the Edit panel opens.
    Part part_;
    QVector<Part> selects_;
    QVector<Part> ofChip_;
    QVector<Part> lit_;
};

} // namespace maqueta::app
