#include "app/window/dialogs/signs_sheet.h"

#include "app/window/dialogs/common.h"
#include "app/window/dialogs/find_action.h"

#include <QGridLayout>

namespace maqueta::app {
namespace {

class SignSample : public QWidget {
public:
    SignSample(views::SignPainter paint, views::Theme theme) : paint_(std::move(paint)) {
        look_.theme = theme;
        setFixedSize(
            (QSizeF(views::sheetSignWidth, 2 * views::sheetSignHalf + 12) * views::panelScale())
                .toSize());
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.scale(views::panelScale(), views::panelScale());
        const QRectF box(QPointF(), QSizeF(size()) / views::panelScale());
        views::Drawing d(painter, look_);
        d.box(box.adjusted(1, 1, -1, -1), 8, d(views::Tone::Canvas), d(views::Tone::Line));
        paint_(d, box.center(), views::sheetSignHalf);
    }

private:
    views::SignPainter paint_;
    views::Look look_;
};

QLayout* rowOfSign(const views::CanvasSign& sign, views::Theme theme) {
    auto* words =
        views::newColumn({views::Stretch{}, views::wrappingLabel("heading", sign.name)}, 0);
    if (!sign.meaning.isEmpty()) words->addWidget(views::wrappingLabel("soft", sign.meaning));
    words->addStretch();
    return views::newRow({new SignSample(sign.paint, theme), {words, 1}}, 12);
}

} // namespace

SignsSheet::SignsSheet(views::Theme theme, QWidget* parent)
    : QDialog(parent), theme_(theme), groups_(views::allSigns()), area_(new QScrollArea(this)) {
    setWindowTitle(tr("All symbols"));
    resizeDialog(this, 1080, 660);
    if (width() < views::scaled(860)) columns_ = 1;
    QLineEdit* search = searchField(tr("Search a symbol"), this);
    area_->setWidgetResizable(true);
    area_->setAccessibleName(windowTitle());
    QBoxLayout* rows = setUpDialog(this, "signs", 10, {16, 14, 16, 14});
    views::addItems(rows, {search, {area_, 1}, closeButton(this, false)});
    connect(search, &QLineEdit::textChanged, this, &SignsSheet::showWhatFits);
    showWhatFits({});
    search->setFocus();
}

void SignsSheet::showWhatFits(const QString& letters) {
    auto* page = new QWidget;
    auto* grid = new QGridLayout(page);
    grid->setContentsMargins(0, 0, 10, 0);
    grid->setHorizontalSpacing(20);
    grid->setVerticalSpacing(6);
    int row = 0;
    for (const views::SignGroup& group : groups_) {
        int shown = 0;
        for (const views::CanvasSign& sign : group.signs) {
            if (fitness(letters, QStringList{sign.name, sign.meaning, sign.brief, group.title}.join(
                                     ' ')) < 0)
                continue;
            if (shown == 0) {
                QLabel* title = views::wrappingLabel("sideTitle", group.title);
                title->setContentsMargins(0, row == 0 ? 2 : 14, 0, 2);
                grid->addWidget(title, row++, 0, 1, columns_);
            }
            grid->addLayout(rowOfSign(sign, theme_), row + shown / columns_, shown % columns_);
            ++shown;
        }
        row += (shown + columns_ - 1) / columns_;
    }
    if (row == 0) grid->addWidget(views::wrappingLabel("soft", tr("No symbol matches.")), row++, 0);
    grid->setRowStretch(row, 1);
    for (int column = 0; column < columns_; ++column) grid->setColumnStretch(column, 1);
    area_->setWidget(page);
}

} // namespace maqueta::app
