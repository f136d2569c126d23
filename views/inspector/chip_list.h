// The list shows labels and selectors as chips, in rows with a name. One chip at most is pressed.
#pragma once

#include "picture/picture.h"
#include "views/inspector/facts.h"
#include "views/inspector/flow_box.h"

#include <QToolButton>

namespace maqueta::views {

class ChipList : public FlowBox {
    Q_OBJECT

public:
    using FlowBox::FlowBox;

    // The pressed chip stays so for as long as the same part has it.
    void show(const Facts& facts);
    void setPicture(std::shared_ptr<const cluster::Picture> picture) {
        picture_ = std::move(picture);
    }

Q_SIGNALS:
    // The parts that match the pressed chip. Empty when none is pressed.
    void lit(const QVector<maqueta::views::Part>& parts);

private:
    void makeWidgets();
    void press(const QToolButton* chip);
    QVector<Part> partsOf(const Chip& chip) const;
    void tellLit();

    std::shared_ptr<const cluster::Picture> picture_;
    Part part_;
    std::vector<ChipRow> rows_;
    QVector<QToolButton*> chips_; // In the order of rows_.
    QVector<Part> lit_;
};

} // namespace maqueta::views
