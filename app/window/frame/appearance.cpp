#include "app/window/frame/appearance.h"

#include "app/window/frame/selection.h"
#include "app/window/panels/compare_pane.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/panels/panels.h"
#include "app/window/panels/window_layout.h"
#include "app/window/preferences/preferences_dialog.h"
#include "views/canvas/canvas_view.h"
#include "views/inspector/inspector.h"
#include "views/lessons/question_bar.h"
#include "views/style/system_keys.h"
#include "views/timeline/timeline_bar.h"

#include <QEvent>
#include <QScreen>

namespace maqueta::app {

Appearance::Appearance(Workspace& workspace)
    : Feature(workspace)
    , edgeBars_(*workspace.window, *workspace.top, *workspace.timeline, *workspace.layout) {
    workspace.window->installEventFilter(this);
    for (QToolButton* opener : workspace.dock->openers()) workspace.timeline->addOpener(opener);
    workspace.palette->setOpen(
        workspace.preferences->settings().value("paletteNames", true).toBool());
    applyPreferences();
    DesktopTheme::watch(this, [this] { applyTheme(); });
}

std::vector<Action> Appearance::actions() {
    using Id = std::string_view;
    Preferences* preferences = workspace_.preferences;
    const auto theme = [=, this](Id id, const QString& text, ThemeChoice choice) {
        const auto choose = [=, this] {
            preferences->setTheme(choice);
            applyTheme();
        };
        return Action::choice(id, text, choose, [=] { return preferences->theme() == choice; });
    };
    const auto motion = [=, this](Id id, const QString& text, MotionChoice choice) {
        const auto choose = [=, this] {
            preferences->setMotion(choice);
            applyMotion();
        };
        return Action::choice(id, text, choose, [=] { return preferences->motion() == choice; });
    };
    const auto language = [=](Id id, const QString& text, const QString& code) {
        return Action::choice(
            id, text, [=] { preferences->setLanguage(code); },
            [=] { return preferences->language() == code; });
    };

    // macOS takes F11 for the desktop.
    QList<QKeySequence> presentKeys{Qt::Key_F11};
    if (views::onMac) presentKeys.prepend(Qt::CTRL | Qt::META | Qt::Key_F);

    std::vector<Action> rows{
        {"preferences",
         tr("Preferences…"),
         {Qt::CTRL | Qt::Key_Comma},
         [this] { showPreferences(); }},
        {"present", tr("Present"), presentKeys, [this] { setPresenting(!presenting_); },
         [this] { return presenting_; }},
        theme("systemTheme", tr("System default"), ThemeChoice::System),
        theme("lightTheme", tr("Light"), ThemeChoice::Light),
        theme("darkTheme", tr("Dark"), ThemeChoice::Dark),
        motion("systemMotion", tr("System default"), MotionChoice::System),
        motion("fullMotion", tr("Full"), MotionChoice::Full),
        motion("reducedMotion", tr("Reduced: short fades"), MotionChoice::Reduced),
        language("english", "English", "en"),
        language("spanish", "Español", "es"),
    };
    std::ranges::move(panelActions(), std::back_inserter(rows));
    return rows;
}

std::vector<Action> Appearance::panelActions() {
    using Page = DockPages::Page;
    DockPages* dock = workspace_.dock;
    WindowLayout* layout = workspace_.layout;
    views::PaletteView* palette = workspace_.palette;
    const auto page = [=](Page which) { return [=] { dock->togglePage(which); }; };
    const auto moveDock = [=] {
        layout->setDockBeside(!layout->dockWantedBeside());
        if (layout->dockWantedBeside() && !dock->openPage()) dock->showPage(Page::Terminal);
    };

    // macOS takes Command+Shift+Q to log out, and Command+` to change windows.
    const QKeySequence queueKey = views::controlKey | Qt::ShiftModifier | Qt::Key_Q;
    const QKeySequence terminalKey = views::controlKey | Qt::Key_QuoteLeft;

    return {
        {"editPanel", tr("Edit panel"), {}, page(Page::Edit)},
        {"events", tr("Events"), {Qt::CTRL | Qt::SHIFT | Qt::Key_E}, page(Page::Events)},
        {"queue", tr("Scheduling queue"), {queueKey}, page(Page::Queue)},
        {"lesson", tr("Lesson"), {}, page(Page::Lesson)},
        {"charts", tr("Charts"), {}, page(Page::Charts)},
        {"terminal", tr("Terminal"), {terminalKey}, page(Page::Terminal)},
        {"realShell",
         tr("Shell on your real computer"),
         {},
         page(Page::RealShell),
         {},
         [=] { return dock->has(Page::RealShell); }},

        {"dockBeside",
         tr("Panels at the side"),
         {},
         moveDock,
         [=] { return layout->dockWantedBeside(); }},
        {"paletteNames",
         tr("Palette with names"),
         {},
         [=] { palette->setOpen(!palette->isOpen()); },
         [=] { return palette->isOpen(); }},
        {"resetLayout", tr("Reset layout"), {}, [this] { resetLayout(); }},
        {"nextPanel", tr("Next panel"), {Qt::Key_F6}, [this] { focusPanel(true); }},
        {"previousPanel",
         tr("Previous panel"),
         {Qt::SHIFT | Qt::Key_F6},
         [this] { focusPanel(false); }},
    };
}

void Appearance::prepare(const Moment&, Display& display) {
    display.frame.reducedMotion = display.frame.reducedMotion || reducedMotion_;
}

// Every projector shows the same slide, so that text keeps its size on the wall.
double Appearance::slideScale() const {
    constexpr QSizeF slide(1280, 720);
    const QSizeF window = workspace_.window->size();
    return presenting_ ? std::min(window.width() / slide.width(), window.height() / slide.height())
                       : 1;
}

bool Appearance::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::Resize && slideScale() != slide_) applySlide();
    return false;
}

void Appearance::applySlide() {
    slide_ = slideScale();
    for (views::CanvasView* canvas : {workspace_.canvas, workspace_.compare->canvas()}) {
        canvas->setPresenting(presenting_, slide_);
        canvas->refit();
    }
    applyTheme();
}

void Appearance::applyTheme() {
    const Workspace& w = workspace_;
    DesktopTheme::request(presenting_ ? w.preferences->presentingTheme() : w.preferences->theme());
    const views::Theme theme =
        presenting_ ? w.preferences->presentingThemeNow() : w.preferences->themeNow();
    views::applyPanelLook(theme, slide_ * w.preferences->textSize() / 100.0, presenting_);
    w.canvas->setTheme(theme);
    w.compare->setTheme(theme);
    w.top->fit();
    w.layout->setPresenting(presenting_, slide_);
}

void Appearance::applyMotion() {
    reducedMotion_ = workspace_.preferences->reducedMotion();
    workspace_.palette->setReducedMotion(reducedMotion_);
    workspace_.refresh();
}

void Appearance::applyPreferences() {
    applyMotion();
    workspace_.canvas->setTextScale(workspace_.preferences->textSize() / 100.0);
    workspace_.compare->canvas()->setTextScale(workspace_.preferences->textSize() / 100.0);
    applyTheme();
    session().setMemoryBudget(std::size_t(workspace_.preferences->memoryBudget()) << 20);
}

void Appearance::showPreferences() {
    auto* dialog = new PreferencesDialog(*workspace_.preferences, workspace_.window);
    if (QAction* entry = workspace_.registry->action("menuEntry")) dialog->addSwitch(entry);
    connect(dialog, &PreferencesDialog::changed, this, &Appearance::applyPreferences);
    const auto showUse = [this, dialog] {
        if (const auto moment = session().latest()) dialog->setMemoryUsed(moment->memoryUsed);
    };
    connect(&session(), &Session::changed, dialog, showUse);
    showUse();
    dialog->show();
}

// A projector gets everything larger, in the presenter's own theme, and begins without panels.
void Appearance::setPresenting(bool presenting) {
    const Workspace& w = workspace_;
    presenting_ = presenting;
    edgeBars_.setPresenting(presenting);
    w.top->setPresenting(presenting);
    w.caption->setPresenting(presenting);
    if (presenting) {
        w.selection->closeDetails();
        w.dock->close();
        wasMaximized_ = w.window->isMaximized();
        w.window->showFullScreen();
        notify(tr("Page Down and Page Up go step by step; Escape ends. Tabs and timeline wait at "
                  "the edges."));
    } else if (wasMaximized_) {
        w.window->showMaximized();
    } else {
        w.window->showNormal();
    }
    applySlide();
    if (!w.layout->shownPage()) w.canvas->setFocus();
}

void Appearance::resetLayout() {
    const Workspace& w = workspace_;
    for (const char* key : {"geometry", "paletteNames"})
        w.preferences->settings().remove(QString::fromLatin1(key));
    w.window->showNormal();
    w.window->resize(QSize(1600, 1000).boundedTo(w.window->screen()->availableSize()));
    w.palette->setOpen(true);
    w.selection->closeDetails();
    w.dock->close();
    w.layout->reset();
    w.canvas->fit();
}

void Appearance::focusPanel(bool next) {
    focusNextPanel(QList<QWidget*>{workspace_.top} + workspace_.layout->panels(),
                   workspace_.window->focusWidget(), next);
}

} // namespace maqueta::app
