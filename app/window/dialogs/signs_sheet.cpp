#include "app/window/dialogs/signs_sheet.h"

#include "views/canvas/items/legend_item.h"
#include "views/style/fonts.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QPicture>
#include <QVBoxLayout>

namespace maqueta::app {

SignsSheet::SignsSheet(views::Theme theme, QWidget* parent) : QDialog(parent) {
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("signs"));
    setWindowTitle(tr("All signs"));
    QPicture picture;
    QPainter painter(&picture);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.scale(views::panelScale(), views::panelScale());
    views::Look look;
    look.theme = theme;
    views::Drawing d(painter, look);
    const QSizeF size = views::LegendItem::drawAll(d) * views::panelScale();
    painter.end();
    picture.setBoundingRect(QRect(QPoint(), size.toSize()));
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(24, 16, 24, 16);
    auto* signs = new QLabel(this);
    signs->setPicture(picture);
    signs->setFixedSize(size.toSize());
    signs->setAccessibleName(windowTitle());
    rows->addWidget(signs);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    rows->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::close);
}

} // namespace maqueta::app
