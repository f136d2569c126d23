// These are the commands of the window itself: finding, copying, preferences and lessons.
#include "app/course/course.h"
#include "app/course/lesson_file.h"
#include "app/window/course/browser/course_connections.h"
#include "app/window/dialogs/clients_box.h"
#include "app/window/dialogs/find_action.h"
#include "app/window/dialogs/find_in_cluster.h"
#include "app/window/dialogs/glossary_box.h"
#include "app/window/main_window.h"
#include "app/window/panels/panels.h"
#include "app/window/preferences/preferences_dialog.h"
#include "application/graph.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/words.h"
#include "views/lessons/lesson_words.h"
#include "views/palette/palette_entries.h"
#include "views/terminal/shell_view.h"

#include <QApplication>
#include <QClipboard>

namespace maqueta::app {

// The panel is open from the start, so that the board keeps its size while one builds.
void MainWindow::openEmpty() {
    session_.openEmpty();
    showSubject(cluster::Subject::Application);
    dock_->showPage(DockPages::Page::Edit);
    canvas_->setFocus();
}

Action::Run MainWindow::withBoard(Action::Run run) {
    return [this, run = std::move(run)] {
        layout_->showBoard();
        run();
    };
}

void MainWindow::findAction() {
    std::vector<Findable> all = registry_->findables();
    for (Findable& lesson : course_->findables()) all.push_back(std::move(lesson));
    const auto actions = std::ssize(all);
    for (const views::PaletteGroup& group : views::paletteGroups())
        for (const views::PaletteEntry& entry : group.entries) {
            const bool object =
                std::holds_alternative<views::NewObject>(views::itemNamed(entry.item));
            const auto use = [this, object, item = entry.item] {
                canvas_->setFocus();
                object || selected() ? useOnSelection(item) : palette_->arm(item);
            };
            // The menu "Create" has the kinds, too, but does not join them to the selection.
            const auto twin = std::ranges::find(all, entry.name, &Findable::name);
            const Findable line{entry.name, tr("in the palette"), use, entry.keywords};
            if (object && twin != all.end())
                *twin = {line.name, line.detail, withBoard(use), line.keywords};
            else
                all.push_back(line);
        }
    // A Service and its workload often have one name, so the kind is said and searched, too.
    QSet<QString> listed;
    const auto add = [&](const views::Part& part, const QString& where, Action::Run run) {
        listed.insert(findKeyOf(part));
        const QString& kind = part.object.kind;
        all.push_back({views::partName(part), kind.isEmpty() ? where : kind + " · " + where,
                       std::move(run), kind});
    };
    const auto show = [this](const QVector<views::Part>& parts) {
        layout_->showBoard();
        canvas_->setFocus();
        if (parts.size() != 1) return canvas_->select(parts);
        const views::Part& part = parts.first();
        goToPart(part);
        if (canvas_->boxOf(part).isNull())
            inspector_->show();
        else
            canvas_->setFocusedPart(part);
    };
    constexpr qsizetype mostParts = 300; // The source finds the nodes and pods of a larger picture.
    QVector<views::Part> parts = canvas_->parts();
    if (parts.size() > mostParts)
        parts.removeIf([](const views::Part& part) {
            return part.kind == views::Part::Kind::Machine || part.kind == views::Part::Kind::Pod;
        });
    for (const views::Part& part : std::as_const(parts))
        add(part, tr("on the canvas"), [show, part] { show({part}); });
    if (const auto graph = canvas_->currentFrame().application)
        for (const application::Node& node : graph->nodes)
            if (const views::Part part = views::partOf(node.id); !listed.contains(findKeyOf(part)))
                add(part, tr("in the cluster"), [this, part] { goToPart(part); });
    const auto openGlossary = [this] {
        showGlossary();
        return findChildren<GlossaryBox*>().last();
    };
    for (Findable& word : GlossaryBox::findables(openGlossary)) all.push_back(std::move(word));
    for (auto line = all.begin() + actions; line != all.end(); ++line)
        line->run = withBoard(std::move(line->run));
    auto* search = new FindAction(std::move(all), this);
    search->setPrompt(tr("Find an action, a name, or a label such as app=web"));
    search->setSource([this, listed, show](const QString& text) {
        const auto picture = canvas_->currentFrame().picture;
        return picture ? findInCluster(*picture, text, listed, show) : std::vector<Findable>();
    });
    search->openOver(this);
}

void MainWindow::focusPanel(bool next) {
    const QList<QWidget*> own{top_,       lessons_,  recovery_, palette_,  canvas_, compare_,
                              inspector_, question_, running_,  timeline_, dock_};
    focusNextPanel(own + layout_->addedPanels() << status_, focusWidget(), next);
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
    connect(dialog, &PreferencesDialog::themeChosen, this, &MainWindow::applyTheme);
    connect(dialog, &PreferencesDialog::textSizeChosen, this, &MainWindow::applyTextSize);
    connect(dialog, &PreferencesDialog::motionChosen, this, &MainWindow::applyMotion);
    connect(dialog, &PreferencesDialog::memoryBudgetChosen, this,
            [this] { session_.setMemoryBudget(std::size_t(preferences_.memoryBudget()) << 20); });
    const auto showUse = [this, dialog] {
        if (const auto moment = session_.latest()) dialog->setMemoryUsed(moment->memoryUsed);
    };
    connect(&session_, &Session::changed, dialog, showUse);
    showUse();
    dialog->show();
}

void MainWindow::setSubject(cluster::Subject subject) {
    canvas_->setSubject(subject);
    subjects_->setSubject(subject);
    session_.setBuilding(subject == cluster::Subject::Application);
    layout_->setBuilding(subject == cluster::Subject::Application);
    // The panel was opened for building, and would only say that nothing is selected.
    if (subject != cluster::Subject::Application && dock_->isOpen(DockPages::Page::Edit) &&
        !selected())
        dock_->close();
}

void MainWindow::showSubject(cluster::Subject subject) {
    setSubject(subject);
    showMoment();
    canvas_->setFocus();
}

// Somebody who types commands looks at another subject, and types on.
void MainWindow::showSubjectByKey(cluster::Subject subject) {
    const bool types =
        dock_->isOpen(DockPages::Page::Terminal) || qobject_cast<views::ShellView*>(focusWidget());
    QWidget* typing = types && dock_->isAncestorOf(focusWidget()) ? focusWidget() : nullptr;
    showSubject(subject);
    if (typing) typing->setFocus();
}

// Whatever was chosen for one cluster holds for the next one, too; of a namespace only as long as
// the program runs.
void MainWindow::showScope() {
    preferences_.settings().setValue("systemPods", scope_.system);
    session_.setScope(scope_);
}

void MainWindow::letClientsIn() {
    auto* box = findChild<ClientsBox*>();
    if (!box) box = new ClientsBox(session_, this);
    box->show();
    box->raise();
    box->activateWindow();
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

void MainWindow::makeLessonCards() {
    QVector<views::LessonCard> cards;
    for (const std::string& id : welcomeLessons())
        if (const auto lesson = loadLesson(id))
            cards.append({QString::fromStdString(id), views::inLanguage(lesson->title),
                          views::inLanguage(lesson->subtitle)});
    lessons_->setCards(cards);
}

} // namespace maqueta::app
