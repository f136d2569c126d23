// The list shows labels and selectors as chips, in rows with a name. One chip at most is pressed.
#pragma once

#include "views/inspector/facts.h"

#include <QToolButton>
#include <QWidget>

namespace maqueta::views {

class ChipList : public QWidget {
    Q_OBJECT

public:
    explicit ChipList(QWidget* parent = nullptr);

    // The pressed chip stays so for as long as the same part has it.
    void show(const Facts& facts);

    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override { return flow(width, false); }

Q_SIGNALS:
    // These parts belong to the pressed chip. There are none when no chip is pressed.
    void lit(const QVector<maqueta::views::Part>& parts);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeWidgets();
    void press(const QToolButton* chip);
    void tellLit();
    // Returns the height that the chips need at this width.
    int flow(int width, bool place) const;

    Part part_;
    std::vector<ChipRow> rows_;
    QVector<QWidget*> widgets_;   // Each row has a label, and then its chips.
    QVector<QToolButton*> chips_; // They are in the order of rows_.
    QVector<Part> lit_;
};

} // namespace maqueta::views
