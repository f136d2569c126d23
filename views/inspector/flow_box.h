// Lays out small widgets in lines, like words. A label takes a line of its own.
#pragma once

#include <QWidget>

namespace maqueta::views {

class FlowBox : public QWidget {
public:
    explicit FlowBox(QWidget* parent = nullptr);

    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override { return flow(width, false); }

protected:
    // The widgets become children of the box, and replace the old ones.
    void setWidgets(const QVector<QWidget*>& widgets);
    bool event(QEvent* event) override;

private:
    // Returns the height that the widgets need at this width.
    int flow(int width, bool place) const;

    QVector<QWidget*> widgets_;
};

} // namespace maqueta::views
