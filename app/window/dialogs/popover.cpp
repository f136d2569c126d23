#include "app/window/dialogs/popover.h"

#include "views/chrome/caption_strip.h"
#include "views/chrome/widgets.h"
#include "views/style/announce.h"
#include "views/style/system_keys.h"

#include <QApplication>
#include <QKeyEvent>
#include <QScreen>
#include <QScrollBar>
#include <QTextDocumentFragment>

namespace maqueta::app {

Popover::Popover(const QString& title, const QString& doIt, QWidget* parent)
    : QFrame(parent, Qt::Popup | Qt::FramelessWindowHint)
    , heading_(views::wrappingLabel("title", title, this))
    , scroll_(new QScrollArea(this))
    , form_(new QFormLayout)
    , buttons_(new QHBoxLayout)
    , wrong_(views::plainLabel("wrong", this, true)) {
    views::setPanelName(this, "popover");
    setAttribute(Qt::WA_DeleteOnClose);
    auto* body = new QWidget;
    body->setLayout(form_);
    form_->setContentsMargins(0, 0, 0, 0);
    scroll_->setWidget(body);
    views::scrollVertically(scroll_);
    scroll_->setFrameShape(QFrame::NoFrame);
    scroll_->setFocusPolicy(Qt::NoFocus);
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget*, QWidget* now) {
        if (now && scroll_->widget()->isAncestorOf(now)) scroll_->ensureWidgetVisible(now);
    });
    wrong_->hide();
    auto* button = new QPushButton(doIt, this);
    button->setDefault(true);
    connect(button, &QPushButton::clicked, this, &Popover::finish);
    auto* cancel = new QPushButton(tr("Cancel"), this); // for those who look for one
    connect(cancel, &QPushButton::clicked, this, &Popover::close);
    views::addItems(buttons_, {views::Stretch{}, cancel, button});
    views::newColumn(this, {16, 14, 16, 14}, 10, {heading_, {scroll_, 1}, wrong_, buttons_});
}

QLabel* Popover::addWords(const QString& text, const char* style) {
    QLabel* words = views::wrappingLabel(style, text, this);
    words->setMinimumWidth(340);
    form_->addRow(words);
    return words;
}

QPushButton* Popover::addSideButton(const QString& text) {
    auto* button = new QPushButton(text, this);
    button->setFocusPolicy(Qt::TabFocus);
    buttons_->insertWidget(0, button);
    return button;
}

void Popover::onAccept(const std::function<void()>& accept) {
    onDone([accept] {
        accept();
        return QString();
    });
}

QSpinBox* Popover::addNumber(const QString& label, int least, int most, int value,
                             const QString& suffix) {
    QSpinBox* box = number(least, most, value, suffix);
    form_->addRow(label, box);
    return box;
}

QSpinBox* Popover::number(int least, int most, int value, const QString& suffix) {
    auto* box = new QSpinBox(this);
    box->setRange(least, most);
    box->setValue(value);
    box->setSuffix(suffix);
    return box;
}

// As large as what it holds, which Qt's own adjustSize() would squeeze into two thirds of the
// screen. Where the screen has no room for it what is asked for is scrolled; title and buttons
// stay.
void Popover::fitForm() {
    constexpr int leastPopover = 268;
    ensurePolished();
    for (QWidget* child : findChildren<QWidget*>()) child->ensurePolished();
    const QWidget* body = scroll_->widget();
    const QMargins around = layout()->contentsMargins() + contentsMargins(); // and its border
    const int width =
        std::max({leastPopover, body->sizeHint().width(), buttons_->sizeHint().width()});
    const auto heightOf = [&](const QWidget* widget) {
        return widget->hasHeightForWidth() ? widget->heightForWidth(width)
                                           : widget->sizeHint().height();
    };
    int height = heightOf(heading_) + heightOf(body) + buttons_->sizeHint().height() +
                 2 * layout()->spacing();
    if (!wrong_->isHidden()) height += heightOf(wrong_) + layout()->spacing();
    QSize size(width + around.left() + around.right(), height + around.top() + around.bottom());
    if (size.height() > room_.height() && room_.isValid())
        size.rwidth() += scroll_->verticalScrollBar()->sizeHint().width();
    if (room_.isValid()) size = size.boundedTo(room_.size());
    resize(size);
    if (!room_.isValid()) return;
    move(std::clamp(x(), room_.left(), std::max(room_.left(), room_.right() + 1 - size.width())),
         std::clamp(y(), room_.top(), std::max(room_.top(), room_.bottom() + 1 - size.height())));
}

void Popover::openAt(QPoint global) {
    fitForm();
    if (const QWidget* window = parentWidget() ? parentWidget()->window() : nullptr)
        global.setX(window->mapToGlobal(QPoint(std::max(0, window->width() - width() - 8), 0)).x());
    showAt(global);
}

// A screen reader says only the control that has the focus, and that may be just "Restore".
void Popover::announceQuestion() {
    QStringList sentences;
    for (const QLabel* label : findChildren<QLabel*>()) {
        if (!label->isVisible() || label->buddy() || label->text().isEmpty()) continue;

        const bool isRich =
            label->textFormat() == Qt::RichText ||
            (label->textFormat() == Qt::AutoText && Qt::mightBeRichText(label->text()));
        sentences << (isRich ? QTextDocumentFragment::fromHtml(label->text()).toPlainText()
                             : label->text());
    }
    QMetaObject::invokeMethod(
        this, [this, sentences] { views::announce(*this, sentences.join('\n')); },
        Qt::QueuedConnection);
}

void Popover::showAt(QPoint global) {
    const QScreen* screen = QGuiApplication::screenAt(global);
    if (!screen) screen = QGuiApplication::primaryScreen();
    room_ = screen->availableGeometry().adjusted(8, 8, -8, -8);
    move(global);
    fitForm();
    const QWidget* window = parentWidget() ? parentWidget()->window() : nullptr;
    const auto* sentence = window ? window->findChild<views::CaptionStrip*>() : nullptr;
    if (sentence && sentence->isVisible()) {
        const int foot = sentence->mapToGlobal(QPoint()).y() - 8;
        if (room_.top() + height() <= foot && foot < room_.bottom()) room_.setBottom(foot);
        fitForm();
    }
    show();
    announceQuestion();
    // A row that only says something takes no focus. Nor does a button, which would take Enter.
    for (int row = 0; row < form_->rowCount(); ++row) {
        const QLayoutItem* item = form_->itemAt(row, QFormLayout::FieldRole);
        QWidget* field = item ? item->widget() : nullptr;
        if (field && field->isVisible() && !qobject_cast<QLabel*>(field) &&
            !qobject_cast<QPushButton*>(field))
            return field->setFocus(Qt::TabFocusReason);
    }
    for (QPushButton* button : findChildren<QPushButton*>())
        if (button->isDefault()) button->setFocus();
}

void Popover::openClearOf(QPoint global, const QList<QRect>& boxes) {
    showAt(global + QPoint(-24, 24));
    const auto covered = [&](QPoint corner) {
        int area = 0;
        for (const QRect& box : boxes) {
            const QRect both = box & QRect(corner, size());
            area += both.width() * both.height();
        }
        return area;
    };

    constexpr int step = 40;
    const QRect room = room_ & parentWidget()->window()->geometry();
    const QPoint wanted = pos();
    const auto cost = [&](QPoint corner) {
        return std::pair(covered(corner), (corner - wanted).manhattanLength());
    };
    QPoint best = wanted;
    for (int x = room.right() - width(); x >= room.left(); x -= step)
        for (int y = room.bottom() - height(); y >= room.top(); y -= step)
            if (cost({x, y}) < cost(best)) best = {x, y};
    move(best);
}

void Popover::openOver(const QWidget& window) {
    fitForm();
    showAt(window.mapToGlobal(window.rect().center()) - rect().center());
}

void Popover::finish() {
    const QString wrong = done_ ? done_() : QString();
    if (wrong.isEmpty()) {
        close();
        return;
    }
    wrong_->setText(wrong);
    wrong_->show();
    fitForm();
    views::announce(*this, wrong);
}

void Popover::keyPressEvent(QKeyEvent* event) {
    if (views::isEnterKey(event->key())) {
        // On a button that has the focus it means that one: it may be Cancel.
        if (auto* button = qobject_cast<QPushButton*>(focusWidget())) return button->click();
        return finish();
    }
    QFrame::keyPressEvent(event);
}

} // namespace maqueta::app
