// "One request": the four questions that a followed request meets, with their answers, below the
// picture. A press on one goes back to the moment of its answer.
#pragma once

#include "picture/picture.h"

#include <QAbstractButton>
#include <QHBoxLayout>
#include <QLabel>
#include <QToolButton>
#include <QVector>

#include <array>

namespace maqueta::views {

// One of the four: its number, the question, and what was answered.
class QuestionStep final : public QAbstractButton {
    Q_OBJECT

public:
    explicit QuestionStep(int number, QWidget* parent = nullptr);
    struct State {
        QString question;
        QString says;
        bool answered = false;
        bool good = true;
        bool now = false; // the one that was answered last
        bool last = false;
        friend bool operator==(const State&, const State&) = default;
    };
    void setState(const State& state);
    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    int number_;
    State state_;
};

class RequestPanel final : public QWidget {
    Q_OBJECT

public:
    explicit RequestPanel(QWidget* parent = nullptr);
    // Hides itself while there is nothing to follow.
    void setPicture(const cluster::Picture& picture);

Q_SIGNALS:
    void momentWanted(sim::Time at);
    void closeWanted();

private:
    void showLegs(const cluster::Picture& picture, std::size_t now);
    void showSteps(const cluster::Picture& picture, const cluster::RequestLeg& leg);
    void retranslate();

    QLabel* title_;
    QHBoxLayout* legs_;
    QHBoxLayout* questions_;
    QLabel* time_;
    QToolButton* close_;
    std::array<QuestionStep*, cluster::questionCount> steps_;
    QVector<QToolButton*> tabs_;
    std::array<sim::Time, cluster::questionCount> answered_; // when each was answered
};

} // namespace maqueta::views
