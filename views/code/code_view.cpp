#include "views/code/code_view.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/code/code_painter.h"

#include <QAction>
#include <QApplication>
#include <QClipboard>

namespace maqueta::views {

CodeView::CodeView(Kind kind, QWidget* parent)
    : QWidget(parent), kind_(kind), copy_(new QAction(tr("Copy"), this)) {
    setObjectName(kind == Kind::Manifest ? "manifestPanel" : "commandPanel");
    setFocusPolicy(Qt::TabFocus);
    setContextMenuPolicy(Qt::ActionsContextMenu);
    hide();

    addAction(copy_);
    connect(copy_, &QAction::triggered, this,
            [this] { QApplication::clipboard()->setText(textOf(panel_, kind_ == Kind::Command)); });
    onLanguageChange(this, [this] { copy_->setText(tr("Copy")); });
}

void CodeView::setCode(const code::Code& code, double px) {
    const bool isManifest = kind_ == Kind::Manifest;
    const QMargins margins = marginsFor(code.room, px).toMargins();
    const int length = isManifest ? margins.left() : margins.bottom();
    isManifest ? setFixedWidth(length) : setFixedHeight(length);
    setVisible(length > 0);

    const code::Panel& panel = isManifest ? code.manifest : code.command;
    if (std::exchange(px_, px) == px && panel == panel_) return;

    panel_ = panel;
    setAccessibleName(isManifest ? tr("Manifest") : tr("Command"));
    setAccessibleDescription(textOf(panel_, true));
    update();
}

void CodeView::paintEvent(QPaintEvent*) {
    SmoothPainter painter(this);
    painter.fillRect(rect(), panelColour(Tone::Canvas));

    const Look look{.theme = panelTheme()};
    Drawing d(painter, look);
    (kind_ == Kind::Manifest ? drawManifest : drawCommand)(d, panel_, rect(), px_);
    if (hasFocus()) d.box(QRectF(rect()).adjusted(2, 2, -2, -2), 6, {}, d(Tone::Leader), 2);
}

} // namespace maqueta::views
