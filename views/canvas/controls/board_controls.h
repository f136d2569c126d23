// The controls at the lower right of the Application view: Group by, Show and Tidy up. They only
// emit requests; the next frame sets their state.
#pragma once

#include "views/canvas/frame.h"

#include <QWidget>

class QComboBox;
class QLabel;
class QPushButton;

namespace maqueta::views {

class BoardControls final : public QWidget {
    Q_OBJECT

public:
    // Keeps itself in the lower right corner of its parent.
    explicit BoardControls(QWidget* parent);
    void setState(const Frame& frame);

Q_SIGNALS:
    void groupByChosen(const QString& label); // Empty for namespaces.
    void namespaceChosen(const QString& ns);  // Empty for all.
    void tidyWanted();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void retranslate();
    void keepInCorner();

    QLabel* groupLabel_;
    QComboBox* group_;
    QLabel* showLabel_;
    QComboBox* show_;
    QPushButton* tidy_;
    std::shared_ptr<const application::Graph> graph_;
    QStringList labels_; // The labels of that graph's workloads.
};

} // namespace maqueta::views
