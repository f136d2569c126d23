// The page of results has a head, the cards, the table, the panel of the chosen row, and a foot.
// Where the table would get too little room, the panel lies over it, and comes only on request.
#pragma once

#include "views/chrome/message_bar.h"
#include "views/lessons/results/hand_in_panel.h"
#include "views/lessons/results/results_table.h"
#include "views/lessons/results/trouble_card.h"

#include <QDoubleSpinBox>
#include <array>

namespace maqueta::views {

class ResultsPage final : public QWidget {
    Q_OBJECT

public:
    // A message above the table: progress, a failure, or what is missing.
    struct Notice {
        QString text = {};
        QString button = {};
        std::optional<double> progress = {}; // With it, the button is Cancel.
    };

    ResultsPage(QWidget* replay, QWidget* parent);

    ResultsModel& results() const { return *results_; }
    HandInPanel& panel() const { return *panel_; }
    void setPresenting(bool presenting); // Presenting hides the names.
    void setNotice(const Notice& notice);
    // The foot says where the hand-ins and the exercise came from.
    void setSources(const QString& handIns, const QString& exercise);
    void setSolution(std::optional<lessons::Grade> solution);
    // Returns the grade whose run the panel shows, or null.
    const lessons::Grade* shownGrade() const;
    QString shownName() const;
    void chooseFirstRow(); // A row that is chosen stays so.
    void revealReplay();

Q_SIGNALS:
    void runShown(bool sameMoment); // shownGrade() has another run.
    void playWanted();
    void openWanted();
    void boardWanted();
    void addWanted();
    void csvWanted(bool toImport);
    void classWanted();
    void exerciseWanted();
    void noticeAnswered();
    void namesChanged();

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void compose();
    void connectParts();
    void retranslate();
    void showTotals();
    void showChosen(bool sameMoment = false);
    void showLegend();
    void place();

    ResultsModel* results_;
    QWidget* main_;
    QBoxLayout *head_ = nullptr, *titles_ = nullptr;
    QPushButton *board_, *hide_, *add_, *csv_, *import_;
    QDoubleSpinBox* maximum_;
    ElidedLabel *title_, *totals_;
    MessageBar* notice_;
    std::array<TroubleCard*, lessons::mostTroubles> cards_{};
    ResultsTable* table_ = nullptr;
    QWidget* legend_ = nullptr;
    std::array<QLabel*, 3> signs_{}, signNames_{};
    QToolButton* order_ = nullptr;
    HandInPanel* panel_;
    QWidget* foot_;
    ElidedLabel *handIns_ = nullptr, *exercise_ = nullptr, *keys_ = nullptr;
    QToolButton *otherClass_ = nullptr, *otherExercise_ = nullptr;

    std::vector<lessons::Trouble> troubles_; // One for each card.
    std::optional<lessons::Grade> solution_;
    std::shared_ptr<const document::Document> shownRun_;
    QString shownTitle_;
    int chosen_ = -1;
    bool presenting_ = false;
    bool hiddenBefore_ = false; // The names were hidden before presenting began.
    bool overlay_ = false;
    bool revealed_ = false;
};

} // namespace maqueta::views
