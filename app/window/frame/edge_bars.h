// While presenting, the tabs and the timeline take no room from the slide. Each lies over it when
// the pointer reaches its edge of the screen, until the pointer has left it.
#pragma once

#include <QWidget>

namespace maqueta::app {

class WindowLayout;

class EdgeBars final : public QObject {
public:
    EdgeBars(QWidget& window, QWidget& top, QWidget& timeline, WindowLayout& layout)
        : window_(window), top_(top), timeline_(timeline), layout_(layout) {}

    void setPresenting(bool presenting);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void followPointer(int y);

    QWidget& window_;
    QWidget& top_;
    QWidget& timeline_;
    WindowLayout& layout_;
};

} // namespace maqueta::app
