#include "app/window/editing/editor_connections.h"

#include "app/window/actions/object_acts.h"
#include "app/window/editing/subject_caption.h"
#include "app/window/editing/traffic_offer.h"
#include "app/window/files/document_files.h"
#include "app/window/frame/selection.h"
#include "app/window/frame/view_commands.h"
#include "app/window/panels/dock_pages.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/controls/board_controls.h"
#include "views/canvas/fleet/fleet_tool.h"
#include "views/canvas/notes/note_tool.h"
#include "views/canvas/object_ids.h"
#include "views/chrome/caption_strip.h"
#include "views/editor/form/form.h"
#include "views/editor/yaml/yaml_editor.h"
#include "views/inspector/inspector.h"
#include "views/style/as_is.h"

#include <QApplication>

#include <QMenu>

namespace maqueta::app {

using cluster::Subject;
using views::CanvasView;

EditorConnections::EditorConnections(Workspace& workspace, ObjectActs& objects)
    : ActFeature(workspace)
    , objects_(objects)
    , controls_(new views::BoardControls(workspace.canvas->viewport()))
    , notes_(new views::NoteTool(*workspace.canvas)) {
    openSoon_.setSingleShot(true);
    connect(&openSoon_, &QTimer::timeout, this, &EditorConnections::openPanel);
    connect(workspace.inspector, &views::Inspector::shown, this, &EditorConnections::light);
    connect(workspace.inspector, &views::Inspector::lit, this, [this](const QVector<Part>& parts) {
        ofChip_ = parts;
        light();
    });
    connect(workspace.dock->editor(), &views::EditorPanel::partWanted, workspace.selection,
            &Selection::goTo);
    connect(workspace.selection, &Selection::changed, this, &EditorConnections::setPart);
    connect(workspace.selection, &Selection::menuOpens, &openSoon_, &QTimer::stop);
    connect(workspace.selection, &Selection::factsKnown, this, &EditorConnections::setFacts);
    connect(notes_, &views::NoteTool::notesWanted, &session(),
            session().slot(&DocumentEditor::setNotes));
    connectEdits();
    connectBoard();
    connectTyping();
}

void EditorConnections::connectTyping() {
    TypedInput& typed = workspace_.files->typed();

    // A name or a note on the diagram is entered when its field loses the focus.
    typed.add({.enter = [canvas = workspace_.canvas] {
        const QWidget* focus = canvas->window()->focusWidget();
        const bool onDiagram = focus && focus->testAttribute(Qt::WA_InputMethodEnabled) &&
                               focus != canvas && canvas->isAncestorOf(focus);
        if (onDiagram) canvas->setFocus();
        return onDiagram;
    }});

    views::EditorPanel* panel = workspace_.dock->editor();
    const auto setTexts = [this, panel](const document::TypedTexts& texts) {
        panel->yaml().setTypedTexts(texts);
        QStringList names;
        for (const document::TypedText& draft : panel->yaml().typedTexts())
            names << QString::fromStdString(draft.object.kind + ' ' + draft.object.name);
        if (!names.isEmpty())
            notify(tr("Your YAML for %1 is not applied yet. Edit YAML shows it.")
                       .arg(names.join(", ")));
    };
    typed.add({.enter = [panel] { return panel->applyTyped(); },
               .texts = [panel] { return panel->yaml().typedTexts(); },
               .setTexts = setTexts});
}

void EditorConnections::connectEdits() {
    CanvasView* canvas = workspace_.canvas;
    const auto send = [this](const cluster::EditObjects& act, bool isBuiltIn) {
        notify({}); // Clears the message about the previous edit.
        session().edit(act, isBuiltIn);
    };
    connect(canvas, &CanvasView::editWanted, this,
            [send](const cluster::EditObjects& act) { send(act, /*isBuiltIn=*/true); });
    connect(workspace_.dock->editor(), &views::EditorPanel::editWanted, canvas,
            &CanvasView::settlePlaces);
    connect(workspace_.dock->editor(), &views::EditorPanel::editWanted, this,
            [send](const cluster::EditObjects& act) { send(act, /*isBuiltIn=*/false); });
    connect(&session(), &Session::editAnswered, this, &EditorConnections::showAnswer);
    connect(canvas, &CanvasView::editPreviewed, workspace_.dock->editor(),
            &views::EditorPanel::setPreview);
    connect(canvas, &CanvasView::fieldWanted, this, &EditorConnections::edit);
    connect(canvas, &CanvasView::activated, this, [this](const Part& part) {
        onBoard() && !part.object.kind.isEmpty() ? edit(part)
                                                 : workspace_.selection->showDetails(part);
    });
}

void EditorConnections::connectBoard() {
    CanvasView* canvas = workspace_.canvas;
    auto* fleet = new views::FleetTool(*canvas);
    connect(fleet, &views::FleetTool::labelsChosen, &session(),
            session().slot(&DocumentEditor::setFleetLabels));
    controls_->hide();
    connect(canvas, &CanvasView::placesSettled, &session(),
            session().slot(&DocumentEditor::keepPlaces));
    connect(controls_, &views::BoardControls::tidyWanted, canvas, &CanvasView::tidyUp);
    connect(controls_, &views::BoardControls::namespaceChosen, workspace_.view,
            &ViewCommands::setNamespace);
    connect(controls_, &views::BoardControls::groupByChosen, this, [this](const QString& label) {
        session().change(&DocumentEditor::setGroupBy, label.toStdString());
    });
    connect(workspace_.caption, &views::CaptionStrip::problemWanted, canvas,
            &CanvasView::showProblem);
}

void EditorConnections::takeOffer() {

    const views::Frame frame = workspace_.canvas->currentFrame();
    workspace_.canvas->setFocus();
    if (frame.picture->services.empty()) {
        if (hasWorkloads(frame))
            return objects_.askExpose({}, workspace_.caption->mapToGlobal(QPoint()));
        return objects_.create("Service");
    }

    if (const application::Wire fix = fixOfBlockedRequest(frame))
        session().edit(fix.act, /*isBuiltIn=*/true);
    else
        sendRequest();
}

void EditorConnections::sendRequest() {
    const views::Frame frame = workspace_.canvas->currentFrame();
    if (!frame.picture || frame.picture->services.empty())
        return refuse(tr("There is no Service yet."));

    const auto* traffic = static_cast<const views::CanvasScene*>(workspace_.canvas->scene())
                              ->layout()
                              .as<diagram::TrafficLayout>();
    const api::ObjectId open = traffic ? traffic->open : views::idOf(selected().object);
    const auto send = [this](const cluster::SendRequest& request) {
        session().act(cluster::builtIn(request));
        session().play();
    };
    const auto rules = requestsThrough(open, *frame.picture);
    if (rules.size() < 2) return send(firstRequestTo(open, frame));

    auto* menu = new QMenu(workspace_.window);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const auto& rule : rules)
        menu->addAction(views::menuAsIs(rule.first), this, [=] { send(rule.second); });
    const QSize size = menu->sizeHint();
    menu->popup(workspace_.caption->mapToGlobal(
        QPoint(workspace_.caption->width() - size.width(), -size.height())));
}

std::vector<Action> EditorConnections::actions() {
    using enum diagram::Note::Kind;
    constexpr auto ctrlShift = Qt::CTRL | Qt::SHIFT;
    return {
        {"sendRequest", tr("Send a request"), {}, [this] { sendRequest(); }},
        {"editObject", tr("Edit in a form…"), {Qt::CTRL | Qt::Key_J}, [this] { edit(selected()); }},
        {"editYaml", tr("Edit YAML…"), {ctrlShift | Qt::Key_Y}, [this] { editYaml(selected()); }},
        {"editLabels", tr("Edit labels…"), {}, [this] { edit(selected(), "/metadata/labels"); }},
        {"editTaints", tr("Edit taints…"), {}, [this] { editTaints(selected()); }},
        {"addNote", tr("Add a note"), {ctrlShift | Qt::Key_T}, [this] { addNote(Text); }},
        {"addArrow", tr("Add an arrow"), {ctrlShift | Qt::Key_A}, [this] { addNote(Arrow); }},
        {"addFrame", tr("Add a frame"), {ctrlShift | Qt::Key_F}, [this] { addNote(Frame); }},
    };
}

void EditorConnections::fillPartMenu(QMenu& menu, const Part& part, QPoint) {
    using enum Part::Kind;
    const auto now = picture();
    const auto* machine =
        now && part.kind == Machine ? now->machine(part.machine.toStdString()) : nullptr;
    const bool line = part.kind == Edge || part.kind == Problem;
    if (!line && part.kind != Pod && part.kind != Object && !(machine && machine->registered))
        return;
    const QString text = line ? tr("Edit %1…").arg(views::menuAsIs(part.object.name))
                              : kubectl(tr("Edit…"), std::nullopt);
    menu.addAction(text, this, [=, this] { edit(line ? views::objectPart(part.object) : part); })
        ->setObjectName(views::ActionRow::editEntry);
}

bool EditorConnections::onBoard() const {
    return workspace_.canvas->subject() == Subject::Application;
}

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): Qt owns the queued call.
void EditorConnections::setPart(const Part& part) {
    part_ = part;
    selects_.clear();
    light();
    if (!part) workspace_.dock->editor()->setFacts({});
    // The second click of a double click must still find the board as it was.
    // A problem has its remedy on the board, which keeps the room for it.
    if (onBoard() && !part.object.kind.isEmpty() && part.kind != Part::Kind::Problem &&
        !workspace_.dock->openPage())
        openSoon_.start(QApplication::doubleClickInterval());
    else
        openSoon_.stop();
    // The caption tells the selected problem. The canvas is in the middle of an event.
    if (onBoard()) QMetaObject::invokeMethod(this, workspace_.refresh, Qt::QueuedConnection);
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

void EditorConnections::setFacts(const views::Facts& facts) {
    workspace_.dock->editor()->setFacts(facts);
    selects_ = facts.selects;
    light();
}

void EditorConnections::light() {
    const QVector<Part>& wanted =
        workspace_.inspector->isVisible() && !ofChip_.isEmpty() ? ofChip_ : selects_;
    if (std::exchange(lit_, wanted) != wanted) workspace_.canvas->light(lit_);
}

void EditorConnections::setMoment(const Moment& moment) {
    const bool showsFigure = workspace_.canvas->currentFrame().options().liveFigure != nullptr;
    controls_->setVisible(onBoard() && !moment.frame.teaches && !showsFigure);
    if (onBoard()) controls_->setState(moment.frame);
}

// A lesson keeps the caption for itself, and so do a comparison and an exercise.
void EditorConnections::prepare(const Moment& moment, Display& display) {
    const bool captionIsFree = moment.lesson.id.isEmpty() && !moment.exercise && !moment.comparison;
    if (captionIsFree) tellOfSubject(workspace_.canvas->subject(), moment, part_, display);
    display.takeOffer = [this] { takeOffer(); };
}

// The panel takes room from the picture, which must not move below a hand that drags.
void EditorConnections::openPanel() {
    if (QApplication::mouseButtons() != Qt::NoButton)
        return openSoon_.start(QApplication::doubleClickInterval());
    workspace_.dock->showPage(DockPages::Page::Edit);
}

bool EditorConnections::bringUp(const Part& part) {
    if (views::form::objectOf(part).kind.isEmpty()) {
        refuse(tr("Select an object or a worker first."));
        return false;
    }
    if (part != part_) workspace_.selection->goTo(part);
    openSoon_.stop();
    return true;
}

void EditorConnections::edit(const Part& part, const QString& pointer) {
    const Part wanted = part; // `part` may be the member that bringUp() changes.
    if (!bringUp(wanted)) return;
    workspace_.dock->showPage(DockPages::Page::Edit);
    workspace_.dock->editor()->focusField(views::form::objectOf(wanted), pointer);
}

void EditorConnections::editYaml(const Part& part) {
    if (!bringUp(part)) return;
    workspace_.dock->showPage(DockPages::Page::Edit);
    workspace_.dock->editor()->focusYaml();
}

void EditorConnections::editTaints(const Part& part) {
    if (part.kind == Part::Kind::Machine) return edit(part, QStringLiteral("/spec/taints"));
    refuse(tr("Taints belong to a node: select a worker first."));
}

void EditorConnections::addNote(diagram::Note::Kind kind) {
    workspace_.canvas->setFocus();
    notes_->add(kind);
}

void EditorConnections::showAnswer(const views::EditAnswer& answer) {
    workspace_.canvas->showAnswer(answer);
    if (!answer.ok) return refuse(answer.message);
    if (!answer.created) return;
    if (workspace_.view->draws(answer.object.kind.toStdString())) {
        workspace_.selection->goTo(views::objectPart(answer.object));
        // Elsewhere the picture keeps its size while the scheduling plays.
        workspace_.selection->keepDetailsClosed();
        if (onBoard() && !workspace_.dock->openPage()) openSoon_.start(0);
    } else {
        notify(tr("The %1 %2 is made. Application (4) shows it.")
                   .arg(answer.object.kind, answer.object.name));
    }
}

} // namespace maqueta::app
