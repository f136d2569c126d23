#include "views/chrome/top_bar.h"

#include "views/chrome/widgets.h"
#include "views/style/fonts.h"
#include "views/style/system_keys.h"

namespace maqueta::views {

TopBar::TopBar(QWidget* parent)
    : QWidget(parent)
    , row_(newRow(this, {6, 0, 12, 1}, 4))
    , menus_(new QMenuBar(this))
    , tabs_(new SubjectTabs(this)) {
    setPanelName(this, "topBar");
    row_->setSizeConstraint(QLayout::SetNoConstraint);
    menus_->setNativeMenuBar(false); // it stands in this row
    menus_->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    row_->addWidget(menus_);
    undo_ = addButton(ButtonIcon::Undo);
    redo_ = addButton(ButtonIcon::Redo);
    row_->addStretch(1);
    row_->addWidget(tabs_);
    row_->addStretch(1);
    search_ = addButton(ButtonIcon::Search);
    export_ = addButton(ButtonIcon::Export);
    present_ = addButton(ButtonIcon::Present);
}

QToolButton* TopBar::addButton(ButtonIcon icon) {
    auto* button = new QToolButton(this);
    button->setFocusPolicy(Qt::TabFocus);
    button->setIcon(buttonIcon(icon));
    row_->addWidget(button);
    return button;
}

void TopBar::setActions(const Actions& actions) {
    const std::pair<QToolButton*, QAction*> pairs[] = {{undo_, actions.undo},
                                                       {redo_, actions.redo},
                                                       {search_, actions.search},
                                                       {export_, actions.exportPicture},
                                                       {present_, actions.present}};
    for (const auto& [button, action] : pairs) {
        action->setIcon(button->icon());
        action->setIconVisibleInMenu(false);
        button->setDefaultAction(action);
        button->setObjectName(action->objectName()); // The style sheet names some buttons.
    }
    fit();
}

void TopBar::addSign(QWidget* sign) {
    sign->hide();
    row_->insertWidget(row_->indexOf(search_), sign, 0, Qt::AlignVCenter);
}

void TopBar::setPresenting(bool presenting) {
    presenting_ = presenting;
    menus_->setHidden(presenting);
    fit();
}

void TopBar::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    fit();
}

// The menus have all that is hidden.
void TopBar::fit() {
    setFixedHeight(tabs_->sizeHint().height() + 10);
    if (!search_->defaultAction()) return;
    search_->defaultAction()->setIconText(tr("Search") +
                                          withSystemKeys(QStringLiteral("  Ctrl+K")));
    export_->defaultAction()->setIconText(tr("Export"));
    present_->defaultAction()->setIconText(presenting_ ? tr("End  Esc") : QString());
    menus_->updateGeometry();
    const auto crowded = [this] { return row_->sizeHint().width() > width(); };
    for (QToolButton* button : {undo_, redo_, search_, export_, present_}) {
        button->setIconSize(QSize(scaled(16), scaled(16)));
        button->setHidden(presenting_ && button != present_);
    }
    for (QToolButton* button : {present_, search_, export_})
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    for (QToolButton* button : {present_, search_, export_})
        if (crowded()) button->setToolButtonStyle(Qt::ToolButtonIconOnly);
    for (QToolButton* button : {redo_, undo_, present_, export_, search_})
        if (crowded()) button->hide();
    // With very large text the views keep their room, and the menus fold into their button.
    menus_->setSizePolicy(crowded() ? QSizePolicy::Preferred : QSizePolicy::Fixed,
                          QSizePolicy::Fixed);
}

} // namespace maqueta::views
