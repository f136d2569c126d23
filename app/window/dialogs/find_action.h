// Ctrl+K: a box that finds any action of the menus and any part of the picture by some letters of
// its name, and does it or goes there. Closes itself when it is left.
#pragma once

#include "app/window/actions/action_registry.h"

#include <QFrame>
#include <QLineEdit>
#include <QListWidget>

#include <vector>

namespace maqueta::app {

// How well the letters fit a name: the smaller the better; -1 = they do not. Words may stand in any
// order; the beginning of a word counts more than its middle.
int fitness(const QString& letters, const QString& name);

class FindAction : public QFrame {
    Q_OBJECT

public:
    // Opens over the window.
    FindAction(std::vector<Findable> all, const QString& prompt, QWidget* window);
    // It is asked at each change of the letters, for what is too much to be listed beforehand.
    using Source = std::function<std::vector<Findable>(const QString& letters)>;
    void setSource(Source source) { source_ = std::move(source); }
    // It is asked when nothing else fits the letters.
    using Fallback = std::function<Findable(const QString& letters)>;
    void setFallback(Fallback fallback) { fallback_ = std::move(fallback); }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void match(const QString& letters);
    void run();

    std::vector<Findable> all_; // Behind the first `listed_` it has what the source gave last.
    std::size_t listed_;
    Source source_;
    Fallback fallback_;
    QLineEdit* letters_;
    QListWidget* list_;
};

} // namespace maqueta::app
