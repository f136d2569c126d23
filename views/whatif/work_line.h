// This line tells of work that runs, with its progress and Cancel. While none runs it may say why
// there is no result, and offer to begin.
#pragma once

#include <QWidget>

#include <optional>

class QLabel;
class QProgressBar;
class QPushButton;

namespace maqueta::views {

class WorkLine final : public QWidget {
    Q_OBJECT

public:
    explicit WorkLine(const char* name);

    void showWork(const QString& words, int hundredths);
    // Without an offer it has no button, and without words it hides.
    void showRest(const QString& words, const QString& offer = {});

Q_SIGNALS:
    void cancelled();
    void offerTaken();

private:
    void fill(const QString& words, const QString& button, std::optional<int> hundredths);

    QLabel* words_;
    QProgressBar* bar_;
    QPushButton* button_;
};

} // namespace maqueta::views
