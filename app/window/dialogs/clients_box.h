// Lets kubectl in: opens the server when it is asked for, and shows the line that leads a shell
// there. The server stays open when the box is closed, until somebody stops it.
#pragma once

#include "app/session/clients/server_service.h"
#include "app/session/session.h"

#include <QComboBox>
#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace maqueta::app {

class ClientsBox : public QDialog {
    Q_OBJECT

public:
    ClientsBox(Session& session, QWidget* parent);

private:
    enum class State { Opening, Open, Closed };

    void retranslate();
    void turn(State state, const QString& why = {});
    void openTerminal();

    ServerService& server_;
    State state_ = State::Opening;
    QString kubeconfig_;
    QLabel* words_;
    QComboBox* shell_; // Shown where shells need different lines.
    QLineEdit* line_;
    QLabel* note_;
    QPushButton* copy_;
    QPushButton* terminal_;
    QPushButton* stop_; // also reopens the server
    QPushButton* close_;
};

} // namespace maqueta::app
