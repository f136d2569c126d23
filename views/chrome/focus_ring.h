// One ring around whichever standard control has the keyboard, in every window of the program.
// A style sheet cannot promise that: each rule that gives a control a border hides its ring.
#pragma once

#include <QPointer>
#include <QWidget>

namespace maqueta::views {

class FocusRing final : public QObject {
public:
    FocusRing();
    ~FocusRing() override;

private:
    void follow(QWidget* control);

    QPointer<QWidget> ring_; // a child of the control
};

} // namespace maqueta::views
