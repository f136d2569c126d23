// The bar stands in the place of the timeline while a teacher records: the player's buttons, the
// lane with its pins, and a card for each pin.
//
// When room is short the last line of the cards gives way. Then the cards become one line each, as
// many as it takes, except the chosen one. Then their row scrolls.
#pragma once

#include "views/lessons/recording/pin_card.h"
#include "views/lessons/recording/pin_lane.h"
#include "views/timeline/transport.h"

class QScrollArea;

namespace maqueta::views {

class RecordingBar final : public QWidget {
    Q_OBJECT

public:
    explicit RecordingBar(QWidget* parent);

    Transport* transport() const { return transport_; }
    PinLane* lane() const { return lane_; }
    PinCard* card(const QString& id) const; // Returns null when there is none.

    void setTime(const TimelineState& time);
    // The cards stand in this order.
    void setCards(const QVector<PinFacts>& cards, lessons::Language language,
                  const QString& chosen);
    // The bar takes no more of the height than this, unless the chosen card needs it.
    void setRoom(int height);
    void setHasTurn(bool has);

    QSize sizeHint() const override;

Q_SIGNALS:
    void cardMade(maqueta::views::PinCard* card);
    void addWanted(maqueta::views::PinSign sign);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void retranslate();
    void place();
    void placeAdding(bool oneLine);
    void placeCards(int height, bool oneLine, bool withFoot);
    // `more` goes from 0, where each card has its least width, to 1.
    QVector<QRect> boxesOf(const QVector<bool>& folded, int height, double more) const;
    void chainFocus();

    Transport* transport_;
    PinLane* lane_;
    QScrollArea* scroll_;
    QVector<PinCard*> cards_;
    QFrame* adding_;
    QLabel* addTitle_;
    QVector<AddPinButton*> addButtons_;
    int room_ = QWIDGETSIZE_MAX;
    bool hasTurn_ = false;
};

} // namespace maqueta::views
