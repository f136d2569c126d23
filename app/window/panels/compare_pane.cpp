#include "app/window/panels/compare_pane.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/differences.h"
#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"

#include <QEvent>

namespace maqueta::app {

ComparePane::ComparePane(views::CanvasView* shown, QWidget* parent)
    : QWidget(parent)
    , shown_(shown)
    , canvas_(new views::CanvasView(this))
    , here_(new QLabel(shown))
    , words_(new QLabel(this))
    , close_(new QToolButton(this)) {
    views::setPanelName(this, "side");
    views::newColumn(this, {1, 0, 0, 0}, views::usualSpacing, {canvas_});
    for (QLabel* label : {here_, words_}) label->setContentsMargins(16, 6, 16, 6);
    here_->setAttribute(Qt::WA_TransparentForMouseEvents);
    here_->hide();
    canvas_->setFrameShape(QFrame::NoFrame);
    canvas_->setAttribute(Qt::WA_TransparentForMouseEvents);
    canvas_->setFocusPolicy(Qt::NoFocus);
    // It has no buttons, but equal rooms give both sides one layout.
    static_cast<views::CanvasScene*>(canvas_->scene())->leaveRoomForButtons();
    close_->setText(QStringLiteral("✕"));
    connect(close_, &QToolButton::clicked, this, &ComparePane::closeWanted);
    retranslate();
    hide();
    views::onLanguageChange(this, [this] { retranslate(); });
}

// The words lie in a margin of each canvas, so that both pictures stand at one height.
void ComparePane::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const QSize close = close_->sizeHint();
    close_->setGeometry(width() - close.width() - 8, 4, close.width(), close.height());
    words_->setGeometry(1, 4, width() - close.width() - 12, words_->sizeHint().height());
    words_->raise();
    close_->raise();
}

void ComparePane::retranslate() {
    canvas_->setAccessibleName(tr("The cluster on the other branch"));
    close_->setToolTip(tr("Stop comparing"));
    close_->setAccessibleName(close_->toolTip());
}

void ComparePane::setMoment(const Moment& moment) {
    if (!moment.comparison) {
        if (isHidden()) return;
        shown_->setDifferences({});
        shown_->setViewportMargins({});
        here_->hide();
        hide();
        return;
    }
    const cluster::Picture& here = *moment.frame.picture;
    const cluster::Picture& there = *moment.comparison->frame.picture;
    views::Frame frame = moment.comparison->frame;
    frame.reducedMotion = frame.reducedMotion || shown_->currentFrame().reducedMotion;
    canvas_->setSubject(shown_->subject());
    canvas_->setFrame(frame);
    canvas_->select(shown_->selection()); // Traffic opens the selected record.
    shown_->setDifferences(views::differences(here, there));
    const auto marked = views::differences(there, here);
    canvas_->setDifferences(marked);
    differences_ = int(marked.size());
    const auto say = [](const QString& branch, const QString& what) {
        return QStringLiteral("<b>%1</b> &nbsp; %2").arg(branch.toHtmlEscaped(), what);
    };
    if (const QString words = say(moment.branch, tr("the branch you are on"));
        words != here_->text()) {
        here_->setText(words);
        here_->move(0, 4);
        here_->adjustSize();
    }
    if (here_->isHidden()) {
        shown_->setViewportMargins(0, here_->height(), layout()->contentsMargins().left(), 0);
        canvas_->setViewportMargins(0, here_->height(), 0, 0);
    }
    here_->show();
    words_->setText(say(moment.comparison->name, differences_ == 0
                                                     ? tr("no differences")
                                                     : tr("differences: %1").arg(differences_)));
    show();
}

} // namespace maqueta::app
