#include "app/window/editing/editor_connections.h"

#include "app/window/actions/acts.h"
#include "app/window/editing/subject_caption.h"
#include "app/window/panels/dock_pages.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/controls/board_controls.h"
#include "views/canvas/fleet/fleet_tool.h"
#include "views/canvas/notes/note_tool.h"
#include "views/chrome/caption_strip.h"
#include "views/editor/form/form.h"
#include "views/inspector/inspector.h"
#include "views/whatif/whatif_state.h"

#include <QApplication>

namespace maqueta::app {

using cluster::Subject;
using views::CanvasView;
using views::Part;

namespace {

bool subjectShows(Subject subject, const std::string& kind) {
    const bool sign = kind == "Service" || traffic::isRouterKind(kind);
    return subject == Subject::Application || views::isWorkloadKind(kind) ||
           (sign && subject == Subject::Traffic);
}

} // namespace

EditorConnections::EditorConnections(Session& session, Acts& acts, const Views& views,
                                     QObject* parent)
    : QObject(parent)
    , session_(session)
    , acts_(acts)
    , views_(views)
    , controls_(new views::BoardControls(views.canvas->viewport()))
    , notes_(new views::NoteTool(*views.canvas)) {
    openSoon_.setSingleShot(true);
    connect(&openSoon_, &QTimer::timeout, this, &EditorConnections::openPanel);
    connect(views.inspector, &views::Inspector::shown, this, &EditorConnections::light);
    connect(views.inspector, &views::Inspector::lit, this, [this](const QVector<Part>& parts) {
        ofChip_ = parts;
        light();
    });
    connect(views.dock->editor(), &views::EditorPanel::partWanted, this,
            &EditorConnections::partWanted);
    connect(notes_, &views::NoteTool::notesWanted, &session_, &Session::setNotes);
    connectEdits();
    connectBoard();
}

void EditorConnections::connectEdits() {
    CanvasView* canvas = views_.canvas;
    const auto send = [this](const cluster::EditObjects& act) {
        views_.caption->notify({}, false); // This was said of the edit before.
        session_.edit(act);
    };
    connect(canvas, &CanvasView::editWanted, this, send);
    // The units keep their places, whatever the edit adds.
    connect(&acts_, &Acts::editWanted, canvas, &CanvasView::settlePlaces);
    connect(&acts_, &Acts::editWanted, this, send);
    connect(views_.dock->editor(), &views::EditorPanel::editWanted, canvas,
            &CanvasView::settlePlaces);
    connect(views_.dock->editor(), &views::EditorPanel::editWanted, this, send);
    connect(&session_, &Session::editAnswered, this, &EditorConnections::showAnswer);
    connect(canvas, &CanvasView::editPreviewed, views_.dock->editor(),
            &views::EditorPanel::setPreview);
    connect(canvas, &CanvasView::fieldWanted, this, &EditorConnections::edit);
    connect(&acts_, &Acts::formWanted, this, [this](const Part& part) { edit(part); });
    connect(&acts_, &Acts::creating, this, [this](const QString& kind) {
        if (!subjectShows(views_.canvas->subject(), kind.toStdString()))
            Q_EMIT subjectWanted(Subject::Application);
    });
    connect(&acts_, &Acts::manifestsApplied, this,
            [this] { Q_EMIT subjectWanted(Subject::Application); });
}

void EditorConnections::connectBoard() {
    CanvasView* canvas = views_.canvas;
    auto* fleet = new views::FleetTool(*canvas);
    connect(fleet, &views::FleetTool::powerWanted, &acts_, &Acts::powerAll);
    connect(fleet, &views::FleetTool::labelsChosen, &session_, &Session::setFleetLabels);
    controls_->hide();
    connect(canvas, &CanvasView::placesSettled, &session_, &Session::keepPlaces);
    connect(controls_, &views::BoardControls::tidyWanted, canvas, &CanvasView::tidyUp);
    connect(controls_, &views::BoardControls::namespaceChosen, this,
            &EditorConnections::namespaceWanted);
    connect(controls_, &views::BoardControls::groupByChosen, this,
            [this](const QString& label) { session_.setGroupBy(label.toStdString()); });
    connect(views_.caption, &views::CaptionStrip::problemWanted, canvas, &CanvasView::showProblem);
    connect(views_.caption, &views::CaptionStrip::offerTaken, this, [this] {
        const QPoint at = views_.caption->mapToGlobal(QPoint());
        views_.canvas->setFocus();
        if (hasWorkloads(views_.canvas->currentFrame())) return acts_.askExpose({}, at);
        acts_.create("Service");
    });
}

bool EditorConnections::onBoard() const {
    return views_.canvas->subject() == Subject::Application;
}

void EditorConnections::setPart(const Part& part) {
    part_ = part;
    selects_.clear();
    light();
    if (!part) views_.dock->editor()->setFacts({});
    // The second click of a double click must still find the board as it was.
    // A problem has its remedy on the board, which keeps the room for it.
    if (onBoard() && !part.object.kind.isEmpty() && part.kind != Part::Kind::Problem &&
        !views_.dock->openPage())
        openSoon_.start(QApplication::doubleClickInterval());
    else
        openSoon_.stop();
    if (const auto moment = session_.latest()) showCaption(*moment);
}

void EditorConnections::setFacts(const views::Facts& facts) {
    views_.dock->editor()->setFacts(facts);
    selects_ = facts.selects;
    light();
}

void EditorConnections::light() {
    const QVector<Part>& wanted =
        views_.inspector->isVisible() && !ofChip_.isEmpty() ? ofChip_ : selects_;
    if (std::exchange(lit_, wanted) != wanted) views_.canvas->light(lit_);
}

void EditorConnections::setMoment(const Moment& moment) {
    views_.inspector->setPicture(moment.frame.picture);
    controls_->setVisible(onBoard());
    if (onBoard()) controls_->setState(moment.frame);
    showCaption(moment);
}

// A lesson keeps the caption for itself, and so does an exercise, which gives no advice, and
// the answer to a what-if.
void EditorConnections::showCaption(const Moment& moment) {
    const Subject subject = views_.canvas->subject();
    const bool answers = moment.whatIf && moment.whatIf->speaks;
    const SubjectCaption said = moment.lesson.id.isEmpty() && !moment.exercise && !answers
                                    ? captionOfSubject(subject, moment, part_)
                                    : SubjectCaption{moment.frame.caption};
    views_.caption->setCaption(said.caption, said.counts);
    views_.caption->setOffer(said.offer);
}

// The panel takes room from the picture, which must not move below a hand that drags.
void EditorConnections::openPanel() {
    if (QApplication::mouseButtons() != Qt::NoButton)
        return openSoon_.start(QApplication::doubleClickInterval());
    views_.dock->showPage(DockPages::Page::Edit);
}

bool EditorConnections::bringUp(const Part& part) {
    if (views::form::objectOf(part).kind.isEmpty()) {
        views_.caption->notify(tr("Select an object or a worker first."), true);
        return false;
    }
    if (part != part_) Q_EMIT partWanted(part);
    openSoon_.stop();
    return true;
}

void EditorConnections::edit(const Part& part, const QString& pointer) {
    const Part wanted = part; // `part` may be the member that bringUp() changes.
    if (!bringUp(wanted)) return;
    views_.dock->showPage(DockPages::Page::Edit);
    views_.dock->editor()->focusField(views::form::objectOf(wanted), pointer);
}

void EditorConnections::editYaml(const Part& part) {
    if (!bringUp(part)) return;
    views_.dock->showPage(DockPages::Page::Edit);
    views_.dock->editor()->focusYaml();
}

void EditorConnections::editTaints(const Part& part) {
    if (part.kind == Part::Kind::Machine) return edit(part, QStringLiteral("/spec/taints"));
    views_.caption->notify(tr("Taints belong to a node: select a worker first."), true);
}

void EditorConnections::addNote(diagram::Note::Kind kind) {
    views_.canvas->setFocus();
    notes_->add(kind);
}

void EditorConnections::showAnswer(const views::EditAnswer& answer) {
    views_.canvas->showAnswer(answer);
    if (!answer.ok) return views_.caption->notify(answer.message, true);
    if (!answer.created) return;
    if (subjectShows(views_.canvas->subject(), answer.object.kind.toStdString())) {
        Q_EMIT partWanted(views::objectPart(answer.object));
        if (!views_.dock->openPage()) openSoon_.start(0);
    } else {
        views_.caption->notify(tr("The %1 %2 is made. Application (4) shows it.")
                                   .arg(answer.object.kind, answer.object.name),
                               false);
    }
}

} // namespace maqueta::app
