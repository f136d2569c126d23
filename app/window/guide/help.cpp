#include "app/window/guide/help.h"

#include "app/window/dialogs/glossary_box.h"
#include "app/window/dialogs/keys_sheet.h"
#include "app/window/dialogs/signs_sheet.h"
#include "app/window/guide/manual_box.h"
#include "app/window/panels/window_layout.h"
#include "app/window/preferences/preferences.h"
#include "views/canvas/canvas_view.h"

#include <QMessageBox>

namespace maqueta::app {

std::vector<Action> Help::actions() {
    const Workspace* w = &workspace_;
    return {
        {"manual", tr("Manual"), {}, [=] { new ManualBox(w->preferences->language(), w->window); }},
        {"keys",
         tr("Keyboard shortcuts"),
         {QKeySequence::HelpContents},
         [=] { (new KeysSheet(*w->registry, w->window))->show(); }},
        {"signs",
         tr("All symbols"),
         {},
         [=] { (new SignsSheet(w->canvas->theme(), w->window))->show(); }},
        {"glossary",
         tr("Glossary"),
         {},
         [this] { showGlossary(); },
         {},
         [this] { return bool(session().latest()); }},
        {"about", tr("About Maqueta"), {}, [this] { showAbout(); }},
    };
}

std::vector<Findable> Help::findables() {
    if (!session().latest()) return {};
    return GlossaryBox::findables([this] { return showGlossary(); });
}

GlossaryBox* Help::showGlossary() {
    views::CanvasView* canvas = workspace_.canvas;
    workspace_.layout->showBoard();
    auto* box = new GlossaryBox(*session().latest()->frame.picture, workspace_.window);
    connect(box, &GlossaryBox::lit, canvas, &views::CanvasView::light);
    // At the edge, so that it hides little of what it lights.
    box->move(canvas->mapToGlobal(QPoint(canvas->width() - box->width(), 0)));
    box->show();
    box->activateWindow();
    return box;
}

void Help::showAbout() {
    QMessageBox::about(workspace_.window, tr("About Maqueta"),
                       tr("Maqueta %1\nA visual simulator of a Kubernetes cluster.\n"
                          "GPL-3.0-or-later")
                           .arg(QStringLiteral(MAQUETA_VERSION)));
}

} // namespace maqueta::app
