// The page shows what `kubectl logs` gives for a container of a pod, and that command.
#pragma once

#include "views/inspector/facts.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QPlainTextEdit>

namespace maqueta::views {

class LogsPage : public QWidget {
    Q_OBJECT

public:
    explicit LogsPage(QWidget* parent = nullptr);
    // The choice of container and run stays for as long as the pod is the same.
    void show(const Facts& facts);

private:
    void showChosen();
    void showLines(const QStringList& lines);

    Part part_;
    std::vector<ContainerFacts> containers_;
    QStringList shown_;
    QComboBox* container_;
    QCheckBox* previous_;
    QPlainTextEdit* lines_;
    QLabel* command_;
};

} // namespace maqueta::views
