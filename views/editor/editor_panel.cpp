#include "views/editor/editor_panel.h"

#include "views/canvas/object_ids.h"
#include "views/chrome/chrome.h"
#include "views/chrome/fresh_tabs.h"
#include "views/chrome/widgets.h"
#include "views/editor/form/controls.h"
#include "views/editor/form/form.h"
#include "views/editor/yaml/yaml_editor.h"
#include "views/style/fonts.h"

#include <QKeyEvent>
#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>

namespace maqueta::views {
namespace {

constexpr int windowWithYamlBeside = 1500;

// The editors keep their children in the order in which they stand on the screen.
void collectTabStops(QWidget* widget, QList<QWidget*>& stops) {
    if ((widget->focusPolicy() & Qt::TabFocus) && !widget->focusProxy()) stops << widget;
    for (QObject* child : widget->children())
        if (auto* inner = qobject_cast<QWidget*>(child);
            inner && !inner->isHidden() && !inner->isWindow())
            collectTabStops(inner, stops);
}

// Such a key belongs to the control that has the focus, and never to a shortcut of the window.
bool isTypingKey(const QKeyEvent& key) {
    const bool function = key.key() >= Qt::Key_F1 && key.key() <= Qt::Key_F35;
    return !function &&
           !(key.modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier));
}

} // namespace

EditorPanel::EditorPanel(QWidget* parent)
    : QWidget(parent)
    , left_(new QWidget(this))
    , glyph_(new QLabel(left_))
    , title_(new ElidedLabel({}, left_, "sideTitle"))
    , subtitle_(new ElidedLabel({}, left_, "soft"))
    , tabs_(new QTabBar(left_))
    , close_(new QToolButton(left_))
    , pages_(new QStackedWidget(left_))
    , nothing_(form::wrappedLabel({}, "plain", pages_))
    , form_(new form::Form(pages_))
    , right_(new QWidget(this))
    , yaml_(new YamlEditor(right_)) {
    compose();
    connectEditors();
    onStyleChange(this, [this] { showHead(); });
}

void EditorPanel::compose() {
    subtitle_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    nothing_->setObjectName("soft");
    nothing_->setAlignment(Qt::AlignCenter);
    tabs_->setObjectName("editTabs");
    tabs_->setDrawBase(false);
    tabs_->setExpanding(false);
    tabs_->setFocusPolicy(Qt::StrongFocus);
    new FreshTabs(tabs_);
    close_->setText("×");
    close_->setFocusPolicy(Qt::TabFocus);
    pages_->addWidget(nothing_);
    pages_->addWidget(form_);
    auto* rule = newNamed<QFrame>("divider", left_);
    rule->setFixedHeight(1);

    auto* head = newRow(nullptr, {18, 0, 8, 0}, 8,
                        {glyph_, title_, {subtitle_, 1}, {tabs_, 0, Qt::AlignBottom}, close_});
    head->addStrut(35);
    newColumn(left_, {}, 0, {head, rule, {pages_, 1}});
    setPanelName(right_, "editBeside");
    newColumn(right_, {1, 0, 0, 0}, usualSpacing, {yaml_});
    auto* both = newRow(this, {}, 0);
    for (QWidget* half : {left_, right_})
        half->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    both->addWidget(left_, 2);
    both->addWidget(right_, 1);
}

bool EditorPanel::applyTyped() {
    form_->leave();
    yaml_->apply();
    return !asked_.empty();
}

void EditorPanel::connectEditors() {
    const auto ask = [this](bool byYaml) {
        return [this, byYaml](const cluster::EditObjects& act) {
            asked_.push_back({act, byYaml});
            Q_EMIT editWanted(act);
        };
    };
    connect(form_, &form::Form::editWanted, this, ask(false));
    connect(yaml_, &YamlEditor::editWanted, this, ask(true));
    connect(form_, &form::Form::actWanted, this, &EditorPanel::actWanted);
    connect(form_, &form::Form::partWanted, this, &EditorPanel::partWanted);
    connect(form_, &form::Form::yamlWanted, this, &EditorPanel::focusYaml);
    connect(form_, &form::Form::pagesChanged, this, &EditorPanel::showTabs);
    connect(close_, &QToolButton::clicked, this, &EditorPanel::closeWanted);
    connect(tabs_, &QTabBar::currentChanged, this, [this](int index) {
        onYamlTab_ = index == form_->titles().size();
        onYamlTab_ ? showContent() : form_->showPage(index);
    });
}

// Each selection comes here, and making its form is slow. So a closed panel waits until it opens.
void EditorPanel::setFacts(const Facts& facts) {
    unshown_ = window()->isVisible() && !isVisible() ? std::optional(facts) : std::nullopt;
    if (unshown_) return;
    const bool other = facts.part != facts_.part || bool(facts.manifest) != bool(facts_.manifest);
    facts_ = facts;
    form_->setObject(facts);
    yaml_->setObject(form::objectOf(facts.part), facts.manifest, facts.source);
    if (other) showHead();
    other ? showTabs() : showContent();
    tryFocus();
}

void EditorPanel::setCluster(std::shared_ptr<const cluster::Picture> picture,
                             std::shared_ptr<const application::Graph> graph) {
    form_->setCluster(std::move(picture), std::move(graph));
}

void EditorPanel::setPreview(const cluster::EditObjects& act) {
    form_->setPreview(act);
    const auto id = idOf(form::objectOf(facts_.part));
    const base::Json& after = form::resultFor(id, act);
    yaml_->setPreview(after.is_null() ? nullptr : std::make_shared<const base::Json>(after));
}

void EditorPanel::showAnswer(const EditAnswer& answer) {
    if (asked_.empty()) return;
    // The YAML editor may send a text that names no object.
    if (!answer.object.name.isEmpty() && !form::touches(asked_.front().act, idOf(answer.object)))
        return;
    const bool byYaml = asked_.front().byYaml;
    asked_.pop_front();
    byYaml ? yaml_->showAnswer(answer) : form_->showAnswer(answer);
}

void EditorPanel::focusField(const ObjectReference& object, const QString& pointer) {
    wanted_ = {object, pointer};
    tryFocus();
}

void EditorPanel::tryFocus() {
    if (!wanted_ || !facts_.manifest || form::objectOf(facts_.part) != wanted_->object) return;
    const std::string pointer = wanted_->pointer.toStdString();
    if (!form_->hasField(pointer)) return;
    wanted_.reset();
    onYamlTab_ = false;
    showTabs();
    form_->focusField(pointer);
}

void EditorPanel::focusYaml() {
    if (right_->isHidden()) onYamlTab_ = true;
    showTabs();
    yaml_->setFocus();
}

void EditorPanel::setSchedulers(const QStringList& names) {
    form_->setSchedulers(names);
}

void EditorPanel::showHead() {
    const ObjectReference object = form::objectOf(facts_.part);
    const bool known = bool(facts_.manifest);
    glyph_->setVisible(known);
    if (known) glyph_->setPixmap(form::kindPixmap(object.kind.toStdString(), scaled(20)));
    title_->setText(known ? object.name : facts_.part ? facts_.title : tr("Edit"));
    subtitle_->setText(!known                ? QString()
                       : object.ns.isEmpty() ? object.kind
                                             : tr("%1 in %2").arg(object.kind, object.ns));
    nothing_->setText(!facts_.part
                          ? tr("Select an object to edit it, or drag a new one from the palette.")
                          : tr("The API has no such object, so there is nothing to edit."));
    setAccessibleName(tr("Edit"));
    tabs_->setAccessibleName(tr("Pages of the form"));
    close_->setAccessibleName(tr("Close"));
    close_->setToolTip(tr("Close"));
}

void EditorPanel::showTabs() {
    const bool beside = window()->width() >= windowWithYamlBeside;
    if (beside == (yaml_->parentWidget() == pages_)) {
        const bool focused = yaml_->hasFocus();
        if (beside) pages_->removeWidget(yaml_);
        beside ? right_->layout()->addWidget(yaml_) : void(pages_->addWidget(yaml_));
        if (beside) yaml_->show();
        if (focused) onYamlTab_ = true;
    }
    right_->setVisible(beside && facts_.manifest);
    if (beside) onYamlTab_ = false;

    QStringList wanted = form_->titles();
    if (facts_.manifest && !beside) wanted << QStringLiteral("YAML");

    const QSignalBlocker quiet(tabs_);
    while (tabs_->count() > wanted.size()) tabs_->removeTab(tabs_->count() - 1);
    for (int i = 0; i < wanted.size(); ++i) {
        if (i == tabs_->count()) tabs_->addTab({});
        tabs_->setTabText(i, wanted[i]);
    }
    tabs_->setCurrentIndex(onYamlTab_ ? tabs_->count() - 1 : form_->page());
    tabs_->setVisible(!wanted.isEmpty());
    showContent();
}

void EditorPanel::showContent() {
    if (!facts_.manifest) return pages_->setCurrentWidget(nothing_);
    if (onYamlTab_) return pages_->setCurrentWidget(yaml_);
    pages_->setCurrentWidget(form_);
}

bool EditorPanel::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride && isTypingKey(*static_cast<QKeyEvent*>(event))) {
        event->accept();
        return true;
    }
    if (event->type() == QEvent::Show && unshown_) setFacts(Facts(*unshown_));
    if (event->type() == QEvent::LanguageChange) showHead();
    if (event->type() == QEvent::Resize) showTabs();
    return QWidget::event(event);
}

// Qt puts a new row at the end of the window's order, so the order is made when it is needed.
bool EditorPanel::focusNextPrevChild(bool next) {
    QList<QWidget*> stops;
    collectTabStops(this, stops);
    for (qsizetype i = 1; i < stops.size(); ++i) setTabOrder(stops[i - 1], stops[i]);
    return QWidget::focusNextPrevChild(next);
}

} // namespace maqueta::views
