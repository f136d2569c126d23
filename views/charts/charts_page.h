// The page shows how the run went, in one of two sets of charts. One has pods, requests, and what
// etcd's members send one another, or the visitors once there were any. The other has CPU and
// memory of the selection, and its autoscaler.
#pragma once

#include "views/charts/chart_face.h"

#include <QScrollArea>

#include <array>

class QBoxLayout;
class QGridLayout;
class QLabel;
class QToolButton;

namespace maqueta::views {

// One row of figures: of a moment, and of the time since the row before.
struct ChartSample {
    double seconds = 0;
    double waiting = 0;
    double starting = 0;
    double ready = 0;
    double notReady = 0;
    double requestsASecond = 0;
    double watchEventsASecond = 0;
    double replicationASecond = 0;
    double votesASecond = 0;
    double commitMs = 0; // of a write, by etcd
    double visitsASecond = 0;
    double lostASecond = 0; // refused, or not answered in time
    double medianMs = 0;    // of answers to visitors
    double p99Ms = 0;       // but for one in a hundred
    friend bool operator==(const ChartSample&, const ChartSample&) = default;
};

// The values of these two hold until the next row.
struct UsageSample {
    double seconds = 0;
    double cpuRequested = 0, cpuUsed = 0;       // They count thousandths of a core,
    double memoryRequested = 0, memoryUsed = 0; // and these count MiB.
    friend bool operator==(const UsageSample&, const UsageSample&) = default;
};
struct ScalingSample {
    double seconds = 0;
    double current = 0, wanted = 0, least = 0, most = 0;
    double use = 0, aim = 0; // They are percent.
    friend bool operator==(const ScalingSample&, const ScalingSample&) = default;
};

struct SelectionFigures {
    QString kind; // It is empty for the whole cluster.
    QString name;
    bool insteadOfPod = false; // The cluster is too large to follow the selected pod by itself.
    std::vector<UsageSample> usage;
    QString autoscaler; // It is empty when there is none.
    std::vector<ScalingSample> scaling;
    friend bool operator==(const SelectionFigures&, const SelectionFigures&) = default;
};

class ChartsPage final : public QScrollArea {
    Q_OBJECT

public:
    explicit ChartsPage(QWidget* parent = nullptr);

    void setSamples(std::vector<ChartSample> samples);
    // A selection turns the page to its charts, until a person has chosen a set.
    void setSelection(SelectionFigures figures);
    void setBegin(double seconds);
    void setNow(double seconds);

Q_SIGNALS:
    void momentChosen(double seconds);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    std::vector<ChartData> chartsOfRun() const;
    std::vector<ChartData> chartsOfSelection() const;
    void fill();
    void arrange();

    std::vector<ChartSample> samples_;
    SelectionFigures selection_;
    // The set that is shown uses two or four of them, and the others are hidden.
    std::array<ChartFace*, 4> charts_;
    QToolButton* ofRun_;
    QToolButton* ofSelection_;
    QLabel* about_;
    QBoxLayout* buttons_;
    QBoxLayout* all_;
    QGridLayout* grid_;
    bool chosen_ = false;
    int shown_ = 0; // So many charts are in use.
};

} // namespace maqueta::views
