#include "views/guide/first_steps_card.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"
#include "views/style/glyphs.h"

#include <QEvent>
#include <QGuiApplication>
#include <QPainter>

namespace maqueta::views {
namespace {

// A ring with the step's number, or a disc with a tick. It keeps a gap to the words.
QIcon stepIcon(int number, bool done) {
    const QPalette colours = QGuiApplication::palette();
    const QColor ink = colours.color(QPalette::WindowText);
    QPixmap pixmap(96, 80);
    pixmap.fill(Qt::transparent);
    QPainter p(&pixmap);
    p.setRenderHint(QPainter::Antialiasing);
    p.scale(4, 4);
    p.translate(10, 10);
    p.setPen(QPen(ink, 1.3));
    if (done) p.setBrush(ink);
    p.drawEllipse(QPointF(), 9, 9);
    p.setFont(textFont(12, semiBold));
    if (done)
        p.strokePath(tickGlyph(4.5), QPen(colours.color(QPalette::Base), 2));
    else
        p.drawText(QRectF(-9, -9, 18, 18), Qt::AlignCenter, QString::number(number));
    p.end();
    return QIcon(pixmap);
}

} // namespace

FirstStepsCard::FirstStepsCard(QWidget* parent)
    : QFrame(parent)
    , title_(newNamed<QLabel>("heading", this))
    , count_(newNamed<QLabel>("aside", this)) {
    const auto button = [this](const char* name, auto clicked) {
        auto* made = newButton(name, this);
        connect(made, &QToolButton::clicked, this, clicked);
        return made;
    };
    setObjectName("firstSteps");
    close_ = button("cross", &FirstStepsCard::closeWanted);
    close_->setText("×");
    auto* head = newRow(nullptr, {5, 0, 0, 3}, 4, {{title_, 1}, count_, close_});
    auto* column = newColumn(this, {3, 6, 3, 6}, 0, {head});
    for (int step = 0; step < StepCount; ++step) {
        QToolButton* row = button("step", [this, step] { Q_EMIT chosen(step); });
        row->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        row->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        column->addWidget(steps_.at(std::size_t(step)) = row);
    }
    lesson_ = button("underlined", &FirstStepsCard::lessonWanted);
    column->addWidget(lesson_, 0, Qt::AlignHCenter);
    fill();
}

void FirstStepsCard::setDone(Steps done) {
    if (std::exchange(done_, done) != done) fill();
}

void FirstStepsCard::setCompact(bool compact) {
    if (std::exchange(compact_, compact) != compact) fill();
}

FirstStepsCard::Step FirstStepsCard::next() const {
    std::size_t step = 0;
    while (step < StepCount && done_[step]) ++step;
    return Step(step);
}

void FirstStepsCard::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::StyleChange) fill();
    QFrame::changeEvent(event);
}

void FirstStepsCard::fill() {
    const std::pair<QString, QString> texts[] = {
        {tr("Add a worker"), tr("Click the dashed box beside the workers, or click here.")},
        {tr("Deploy an app"),
         tr("Drag Deployment from the palette onto the diagram, or click here.")},
        {tr("Switch off the leader"),
         tr("Click the switch of the machine with etcd's leader, or click here.")},
        {tr("Snapshot and restore"), tr("Take a snapshot, change something, and then restore it.")},
        {tr("Export the picture"), tr("Click Export at the top, or click here.")}};
    setAccessibleName(tr("First steps"));
    title_->setText(accessibleName());
    count_->setText(tr("%1 of %2").arg(done_.count()).arg(done_.size()));
    close_->setAccessibleName(tr("Close"));
    close_->setToolTip(tr("Close. Help › First steps brings it back."));
    lesson_->setText(tr("Or watch a lesson"));
    lesson_->setHidden(compact_);
    for (std::size_t i = 0; i < steps_.size(); ++i) {
        QToolButton* row = steps_.at(i);
        row->setText(texts[i].first);
        row->setToolTip(shownAsIs(texts[i].second));
        row->setAccessibleDescription(done_[i] ? tr("done") : texts[i].second);
        row->setIcon(stepIcon(int(i) + 1, done_[i]));
        row->setIconSize(QSize(scaled(22), scaled(19)));
        setStyleFlag(row, "next", i == next());
    }
    showSteps();
}

// A step that is done passes the focus on before it may be hidden.
void FirstStepsCard::showSteps() {
    QToolButton* following = next() < StepCount ? steps_.at(next()) : close_;
    setFocusProxy(following); // F6 comes to it.
    following->show();
    for (std::size_t i = 0; i < steps_.size(); ++i) {
        QToolButton* row = steps_.at(i);
        const bool hides = compact_ && row != following;
        const bool isLeft = hides || (done_[i] && !passed_[i]);
        if (isLeft && window()->focusWidget() == row) following->setFocus(Qt::TabFocusReason);
        row->setHidden(hides);
    }
    passed_ = done_;
}

} // namespace maqueta::views
