// The buttons of a player: to the beginning, a step back, play, a step forward, and the speed.
// Each is a button of its own, so that keys and assistive tools reach it.
#pragma once

#include "diagram/motion/film.h"

#include <QAbstractButton>
#include <QMenu>

namespace maqueta::views {

class TransportButton : public QAbstractButton {
    Q_OBJECT

public:
    enum class Role { Begin, Back, Play, Forward, Speed };
    TransportButton(Role role, QWidget* parent);
    void setPlaying(bool playing);
    void enlarge(double factor);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    void paintText(QPainter& p) const;

    Role role_;
    bool playing_ = false;
    double factor_ = 1;
};

class Transport : public QWidget {
    Q_OBJECT

public:
    explicit Transport(QWidget* parent = nullptr);

    void setState(bool playing, diagram::Pacing pacing, double rate);
    void setShape(int height);
    QRect playButton() const { return play_->geometry(); }

public Q_SLOTS:
    void chooseSpeed();

Q_SIGNALS:
    void playToggled();
    void stepForward();
    void stepBack();
    void toBegin();
    void speedMenuOpens(QMenu* menu); // Others may add entries.
    void speedChosen(maqueta::diagram::Pacing pacing, double rate);

private:
    void retranslate();
    void place();

    TransportButton* begin_;
    TransportButton* back_;
    TransportButton* play_;
    TransportButton* forward_;
    TransportButton* speed_;
    int height_ = 52;
    bool playing_ = false;
    diagram::Pacing pacing_ = diagram::Pacing::Story;
    double rate_ = 1;
};

} // namespace maqueta::views
