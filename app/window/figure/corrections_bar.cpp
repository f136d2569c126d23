#include "app/window/figure/corrections_bar.h"

#include "app/picture/design.h"
#include "app/window/dialogs/common.h"
#include "app/window/figure/suggested_calls.h"
#include "application/figure/corrections.h"
#include "application/figure/figure_graph.h"
#include "document/side_file_text.h"
#include "views/canvas/wiring/moved_places.h"
#include "views/style/as_is.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QFileDialog>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QShortcut>

namespace maqueta::app {
namespace {

using application::SideFile;

// Removing a call that only a person had drawn leaves nothing to hide.
SideFile withoutIdleHiding(SideFile side, const SideFile& before, const application::Graph& graph) {
    const auto isNewHiding = [&](const SideFile::Call& call) {
        return call.hide && std::ranges::count(before.calls, call) == 0;
    };
    SideFile unhidden = side;
    if (std::erase_if(unhidden.calls, isNewHiding) == 0) return side;

    const application::Graph whole =
        application::figureGraph(graph, application::Detail::Normal, true, unhidden);
    std::erase_if(side.calls, [&](const SideFile::Call& call) {
        return isNewHiding(call) && application::hidesNothing(call, whole);
    });
    return side;
}

} // namespace

CorrectionsBar::CorrectionsBar(const views::Frame& frame, Session& session,
                               views::FigureCanvas& canvas, QWidget* parent)
    : QWidget(parent)
    , graph_(frame.figureApplication() ? frame.figureApplication()
                                       : std::make_shared<const application::Graph>())
    , session_(session)
    , canvas_(canvas)
    , hasArrangement_(views::hasMovedUnits(frame)) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(2);
    const auto undo = [this] { step(&Actions::undoFigure); };
    const auto redo = [this] { step(&Actions::redoFigure); };
    undo_ = addButton(tr("Undo"), undo);
    redo_ = addButton(tr("Redo"), redo);
    connect(new QShortcut(QKeySequence::Undo, this), &QShortcut::activated, this, undo);
    connect(new QShortcut(QKeySequence::Redo, this), &QShortcut::activated, this, redo);

    addButton(tr("Find calls…"),
              [this] { searchIn(askFolder(this, tr("Folder with settings or sources"))); });
    const bool hasFinds = std::ranges::any_of(graph_->foundCalls,
                                              [](const auto& call) { return !call.file.empty(); });
    addMenu(tr("Found calls"), &CorrectionsBar::fillFound)->setVisible(hasFinds);
    add_ = addButton(tr("Add a box…"), [this] { canvas_.commands().addExternal(); });
    hidden_ = addMenu(tr("Hidden"), &CorrectionsBar::fillHidden);
    arrange_ = addButton(tr("Arrange anew"), [this] {
        change([this](SideFile& side) {
            side.layout = {};
            side.usesArrangement = !hasArrangement_;
        });
    });
    row->addStretch();
    addMenu(tr("Side file"), &CorrectionsBar::fillSideFile);

    add_->setEnabled(false);
    canvas.installEventFilter(this);
    connect(&canvas.edits(), &views::FigureEdits::corrected, this,
            [this](const SideFile& side) { take(withoutIdleHiding(side, sideFile(), *graph_)); });
    showFigure(frame.options().sideFile ? *frame.options().sideFile : SideFile());
    askDocument();
}

bool CorrectionsBar::eventFilter(QObject* watched, QEvent* event) {
    if (watched != &canvas_) {
        if (event->type() != QEvent::ShortcutOverride || !isVisible()) return false;
        const auto* key = static_cast<QKeyEvent*>(event);
        return key->matches(QKeySequence::Undo) || key->matches(QKeySequence::Redo);
    }

    if (event->type() == QEvent::Show || event->type() == QEvent::Hide)
        add_->setEnabled(event->type() == QEvent::Show);
    return false;
}

QToolButton* CorrectionsBar::addButton(const QString& text, const std::function<void()>& does) {
    auto* button = new QToolButton(this);
    button->setText(text);
    if (does) connect(button, &QToolButton::clicked, this, does);
    layout()->addWidget(button);
    return button;
}

QToolButton* CorrectionsBar::addMenu(const QString& text, void (CorrectionsBar::*fill)(QMenu&)) {
    QToolButton* button = addButton(text);
    auto* menu = new QMenu(button);
    button->setMenu(menu);
    button->setPopupMode(QToolButton::InstantPopup);
    connect(menu, &QMenu::aboutToShow, this, [this, menu, fill] {
        menu->clear();
        (this->*fill)(*menu);
    });
    return button;
}

// Each entry says where its call was found. Unticking it removes the call from the figure.
void CorrectionsBar::fillFound(QMenu& menu) {
    for (const application::FoundCall& found : graph_->foundCalls) {
        if (found.file.empty()) continue;

        const SideFile::Call hiding{.from = found.from.text(), .to = found.to.text(), .hide = true};
        const std::string text = found.from.name + " → " + found.to.name + "   " + found.file +
                                 ':' + std::to_string(found.line);
        QAction* entry = menu.addAction(
            views::menuAsIs(views::toQString(text)), this, [this, hiding](bool isDrawn) {
                change([&](SideFile& side) {
                    isDrawn ? void(std::erase(side.calls, hiding)) : side.setCall(hiding);
                });
            });
        entry->setCheckable(true);
        entry->setChecked(std::ranges::count(sideFile().calls, hiding) == 0);
    }
}

void CorrectionsBar::fillHidden(QMenu& menu) {
    for (const std::string& name : sideFile().hidden)
        menu.addAction(tr("Show %1").arg(views::menuAsIs(views::toQString(name))), this,
                       [this, name] { change([&](SideFile& side) { side.hidden.erase(name); }); });
}

void CorrectionsBar::fillSideFile(QMenu& menu) {
    menu.addAction(tr("Open…"), this,
                   [this] { open(QFileDialog::getOpenFileName(this, tr("Side file"))); });
    menu.addAction(tr("Save as YAML…"), this, &CorrectionsBar::saveWanted);
    menu.addSeparator();

    if (const auto names = application::unmatchedNames(sideFile(), *graph_); !names.empty())
        menu.addAction(tr("Remove corrections that match nothing"), this,
                       [this, names] { change(std::bind_front(application::forgetNames, names)); });
    menu.addAction(tr("Remove all corrections"), this, [this] { take({}); });
}

void CorrectionsBar::open(const QString& path) {
    if (path.isEmpty()) return;
    const auto side = loadSideFile(path.toStdString());
    if (!side) {
        Q_EMIT refused(views::errorText(side.error()));
        return;
    }

    showFigure(*side);
    Q_EMIT opened();
}

void CorrectionsBar::searchIn(const QString& folder) {
    if (folder.isEmpty()) return;
    auto* box =
        new SuggestedCalls(folder,
                           std::make_shared<const application::Graph>(application::figureGraph(
                               *graph_, application::Detail::Normal, true, sideFile())),
                           this);
    box->setAttribute(Qt::WA_DeleteOnClose);

    connect(box, &QDialog::accepted, this, [this, box] {
        change([calls = box->chosen()](SideFile& side) {
            for (const application::FoundCall& call : calls)
                application::drawCall(call.from, call.to, side);
        });
    });
    box->open();
}

void CorrectionsBar::change(const std::function<void(SideFile&)>& how) {
    SideFile side = sideFile();
    how(side);
    take(side);
}

void CorrectionsBar::take(const SideFile& side) {
    if (side == sideFile()) return;
    // A simulation with corrections that cannot be read would not open.
    if (const auto read = document::sideFileFromJson(document::sideFileToJson(side)); !read) {
        Q_EMIT refused(views::errorText(read.error()));
        return;
    }

    showFigure(side);
    Q_EMIT changed();
}

void CorrectionsBar::keep(const SideFile& figure) {
    session_.change(&DocumentEditor::setFigure, figure);
    awaitsUndo_ = false;
    askDocument();
}

void CorrectionsBar::step(Reply (Actions::*undoOrRedo)()) {
    session_.change(undoOrRedo);
    awaitsUndo_ = true;
    askDocument();
}

void CorrectionsBar::askDocument() {
    const auto takeAnswer = [this, question = ++questions_](FigureSteps steps) {
        if (question != questions_) return;
        undo_->setEnabled(steps.canUndo);
        redo_->setEnabled(steps.canRedo);
        if (!std::exchange(awaitsUndo_, false)) return;

        showFigure(std::move(steps.figure));
        Q_EMIT restored();
    };
    session_.ask([](Player& player) { return player.editor().figureSteps(); }, this, takeAnswer);
}

void CorrectionsBar::showFigure(SideFile side) {
    side_ = std::move(side);
    hidden_->setEnabled(!sideFile().hidden.empty());
    arrange_->setEnabled(!sideFile().layout.empty() ||
                         (hasArrangement_ && sideFile().usesArrangement));
    canvas_.edits().expect(sideFile());
}

} // namespace maqueta::app
