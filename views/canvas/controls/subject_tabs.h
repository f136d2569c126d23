// The tabs that switch between the four views. The tab of a hidden view has a warning dot when
// something is wrong there. Its tool tip says what.
#pragma once

#include "views/canvas/frame.h"

#include <QTabBar>

#include <array>

namespace maqueta::views {

class SubjectTabs final : public QTabBar {
    Q_OBJECT

public:
    // The status line of a view.
    struct Line {
        QString says;
        bool news = false;
        friend bool operator==(const Line&, const Line&) = default;
    };

    explicit SubjectTabs(QWidget* parent = nullptr);
    void setFrame(const Frame& frame);
    void setSubject(cluster::Subject subject);

Q_SIGNALS:
    void chosen(maqueta::cluster::Subject subject);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    QSize tabSizeHint(int index) const override;
    QSize minimumTabSizeHint(int index) const override { return tabSizeHint(index); }

private:
    void retranslate();
    QString tipOf(int index) const;

    std::shared_ptr<const cluster::Picture> picture_;
    std::array<Line, 4> lines_;
};

} // namespace maqueta::views
