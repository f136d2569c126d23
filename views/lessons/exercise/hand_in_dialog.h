// The dialog asks for the student's name, and says how the work stands and what the file holds.
#pragma once

#include "views/lessons/exercise/exercise_state.h"

#include <QDialog>

class QLabel;
class QLineEdit;

namespace maqueta::views {

class HandInDialog final : public QDialog {
    Q_OBJECT

public:
    HandInDialog(const QString& name, QWidget* parent);

    void setState(const ExerciseState& state); // A trial may end while the dialog is open.
    QString name() const;

private:
    QLabel* standing_;
    QLabel* holds_;
    QLineEdit* name_;
};

} // namespace maqueta::views
