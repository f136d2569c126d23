// The one row above everything: the name, the menus, the actions that are always at hand. Whoever
// owns the actions fills it.
#pragma once

#include <QHBoxLayout>
#include <QMenuBar>
#include <QToolButton>
#include <QVector>
#include <QWidget>

namespace maqueta::views {

class TopBar : public QWidget {
    Q_OBJECT

public:
    explicit TopBar(QWidget* parent = nullptr);

    QMenu* addMenu(const QString& name);
    QToolButton* addAction(QAction* action);
    void addSeparator();
    void addStretch();
    // It stands before the stretch. Its owner shows and hides it, and the buttons give way to it.
    void addSign(QWidget* sign);
    // Hides the buttons that have no room. Call it when the texts or their size have changed.
    void fit();

    QSize minimumSizeHint() const override { return {200, 42}; }
    QSize sizeHint() const override { return {600, 42}; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QHBoxLayout* row_;
    QMenuBar* menus_;
    int stretchAt_ = -1;
    QVector<QWidget*> spare_; // hidden where there is no room: the menus have it all
};

} // namespace maqueta::views
