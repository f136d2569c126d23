// The symbols of a recording, and the small controls that show them.
#pragma once

#include "lessons/lesson.h"
#include "views/chrome/widgets.h"
#include "views/style/colours.h"

#include <QButtonGroup>
#include <QFrame>
#include <QLabel>
#include <QToolButton>

namespace maqueta::views {

enum class PinSign : quint8 { Begin, Sentence, Question, Turn, Acts, Goals, Hint };

lessons::Language windowLanguage();

QString pinSignName(PinSign sign);
Qt::Key pinSignKey(PinSign sign); // The key that adds such a pin.
void paintPinSign(QPainter& p, PinSign sign, QPointF centre, double size, const QColor& ink);

// A small picture stands in a layout, and grows with the letters.
class SignBox final : public QWidget {
public:
    using Paint = std::function<void(QPainter&, const QRectF&)>;
    SignBox(int size, Paint paint, QWidget* parent);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    int size_;
    Paint paint_;
};

// A button that adds a pin, and shows its symbol and key.
class AddPinButton final : public QToolButton {
public:
    AddPinButton(PinSign sign, QWidget* parent);
    PinSign sign() const { return sign_; }
    void setShort(bool brief); // Hides the name.
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return {sizeHint().width(), 16}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    PinSign sign_;
    bool brief_ = false;
};

// One of a few buttons in a row is chosen.
class SegmentSwitch final : public QFrame {
    Q_OBJECT

public:
    SegmentSwitch(int count, QWidget* parent);
    QAbstractButton* segment(int index) const { return group_.button(index); }
    int current() const { return group_.checkedId(); }

Q_SIGNALS:
    void chosen(int index);

private:
    QButtonGroup group_;
};

// The top bar says with a red dot that the window records.
class RecordingSign final : public QToolButton {
public:
    explicit RecordingSign(QWidget* parent);

protected:
    void paintEvent(QPaintEvent* event) override;
};

} // namespace maqueta::views
