// Commands of the window itself: finding, copying, preferences, keys.
#include "app/window/dialogs/find_action.h"
#include "app/window/dialogs/glossary_box.h"
#include "app/window/main_window.h"
#include "app/window/panels/panels.h"
#include "app/window/preferences/preferences_dialog.h"
#include "views/canvas/words.h"
#include "views/style/as_is.h"

#include <QApplication>
#include <QClipboard>
#include <QScreen>

namespace maqueta::app {
namespace {

QString plain(const QString& text) {
    QString out = text.section('\t', 0, 0);
    return out.remove('&');
}

// Every entry of a menu and of those below it.
void collect(const QMenu* menu, const QString& where, std::vector<Findable>& out) {
    for (QAction* action : menu->actions()) {
        const QString name = plain(action->text());
        if (const QMenu* below = action->menu()) {
            collect(below, where.isEmpty() ? name : where + " › " + name, out);
        } else if (!action->isSeparator() && action->isEnabled() && !name.isEmpty()) {
            const QString key = action->shortcut().toString(QKeySequence::NativeText);
            out.push_back({name, key.isEmpty() ? where : where + " · " + key,
                           [action] { action->trigger(); }});
        }
    }
}

} // namespace

void MainWindow::findAction() {
    std::vector<Findable> all;
    for (const QMenu* menu : top_->findChildren<QMenu*>(QString(), Qt::FindChildrenRecursively)) {
        if (qobject_cast<QMenu*>(menu->parent())) continue; // comes with the one above it
        Q_EMIT const_cast<QMenu*>(menu)->aboutToShow();     // some are filled when they open
        collect(menu, {}, all);
    }
    for (const views::Part& part : canvas_->parts()) {
        const QString name = views::partName(part);
        all.push_back({name, tr("on the canvas"), [this, part] {
                           canvas_->setFocus();
                           canvas_->select({part});
                           canvas_->setFocusedPart(part);
                       }});
    }
    for (const auto& named : views::PaletteView::namedItems())
        all.push_back({named.second, tr("in the palette"), [this, item = named.first] {
                           canvas_->setFocus();
                           if (selected())
                               acts_->use(views::itemNamed(item), selected(), centreOfCanvas());
                           else
                               palette_->arm(item);
                       }});
    (new FindAction(std::move(all), this))->openOver(this);
}

void MainWindow::focusPanel(bool next) {
    focusNextPanel({top_, lessons_, recovery_, palette_, canvas_, compare_, inspector_, question_,
                    running_, timeline_, dock_, status_},
                   focusWidget(), next);
}

void MainWindow::copySelected() {
    if (!inspectedYaml_.isEmpty()) {
        QApplication::clipboard()->setText(inspectedYaml_);
        caption_->notify(tr("Copied as YAML"), false);
        return;
    }
    QStringList names;
    for (const views::Part& part : canvas_->selection()) names << canvas_->spoken(part);
    if (names.isEmpty()) return;
    QApplication::clipboard()->setText(names.join('\n'));
    caption_->notify(tr("Copied: %1").arg(names.join("; ")), false);
}

void MainWindow::showPreferences() {
    auto* dialog = new PreferencesDialog(preferences_, this);
    connect(dialog, &PreferencesDialog::themeChosen, this, [this] {
        applyTheme();
        makeMenus();
    });
    connect(dialog, &PreferencesDialog::textSizeChosen, this, [this] {
        applyTextSize();
        makeMenus();
    });
    connect(dialog, &PreferencesDialog::memoryBudgetChosen, this,
            [this] { session_.setMemoryBudget(std::size_t(preferences_.memoryBudget()) << 20); });
    const auto showUse = [this, dialog] {
        if (const auto moment = session_.latest()) dialog->setMemoryUsed(moment->memoryUsed);
    };
    connect(&session_, &Session::changed, dialog, showUse);
    showUse();
    connect(dialog, &PreferencesDialog::motionChosen, this, [this] {
        applyMotion();
        makeMenus();
    });
    dialog->show();
}

void MainWindow::applyMotion() {
    reducedMotion_ = preferences_.reducedMotion();
    palette_->setReducedMotion(reducedMotion_);
    showMoment();
}

void MainWindow::applyTextSize() {
    const double scale = preferences_.textSize() / 100.0;
    views::setPanelScale(scale);
    canvas_->setTextScale(scale);
    qApp->setFont(views::panelFont(13));
    applyTheme();
    dock_->fitInto(height());
    showLessons();
}

void MainWindow::showSubject(diagram::Subject subject) {
    canvas_->setSubject(subject);
    subjects_->setSubject(subject);
    showMoment();
    canvas_->setFocus();
}

// Whatever was chosen for one cluster holds for the next one, too; of a namespace only as long as
// the program runs.
void MainWindow::showScope() {
    preferences_.settings().setValue("systemPods", scope_.system);
    session_.setScope(scope_);
}

void MainWindow::fillNamespaceMenu(QMenu* menu) {
    menu->clear();
    const auto entry = [&](const QString& text, const std::string& ns) {
        QAction* action = menu->addAction(text, this, [this, ns] {
            scope_.ns = ns;
            showScope();
        });
        action->setCheckable(true);
        action->setChecked(scope_.ns == ns);
    };
    entry(tr("All"), {});
    menu->addSeparator();
    if (const auto moment = session_.latest())
        for (const std::string& ns : moment->frame.picture->namespaces)
            entry(views::menuAsIs(QString::fromStdString(ns)), ns);
}

void MainWindow::showGlossary() {
    const auto moment = session_.latest();
    if (!moment) return;
    auto* box = new GlossaryBox(*moment->frame.picture, this);
    connect(box, &GlossaryBox::lit, canvas_, &views::CanvasView::light);
    // At the edge, so that it hides little of what it lights.
    box->move(canvas_->mapToGlobal(QPoint(canvas_->width() - box->width(), 0)));
    box->show();
    box->activateWindow();
}

void MainWindow::resetLayout() {
    dock_->setWantedHeight(0);
    for (const char* key : {"geometry", "palette", "docks", "dockHeight"})
        preferences_.settings().remove(QString::fromLatin1(key));
    showNormal();
    resize(QSize(1600, 1000).boundedTo(screen()->availableSize()));
    palette_->setOpen(width() >= roomyWidth);
    inspectorShown_->setChecked(false);
    inspector_->hide();
    dock_->close();
    canvas_->fit();
}

} // namespace maqueta::app
