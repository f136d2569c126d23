#include "views/terminal/pager.h"

#include "views/style/system_keys.h"

#include <algorithm>

namespace maqueta::views {

Pager::Pager(const VtScreen& screen)
    : screen_(screen), start_(screen.dropped() + screen.above() + screen.cursor().y()) {}

QString Pager::footer() const {
    if (typesSearch_) return '/' + sought_;
    return topRow() >= screen_.above() ? tr("(END) b: back, /: search, q: quit")
                                       : tr("Space: next page, b: back, /: search, q: quit");
}

void Pager::moveTo(int offset) {
    offset_ = std::clamp(offset, 0, screen_.above() - first());
}

bool Pager::press(const QKeyEvent& key) {
    if (typesSearch_) return editSearch(key), true;

    const int page = screen_.rows() - 1, all = screen_.above();
    switch (key.key()) {
    case Qt::Key_Space:
    case Qt::Key_F:
    case Qt::Key_PageDown: moveTo(offset_ + page); break;
    case Qt::Key_B:
    case Qt::Key_PageUp: moveTo(offset_ - page); break;
    case Qt::Key_Return:
    case Qt::Key_J:
    case Qt::Key_Down: moveTo(offset_ + 1); break;
    case Qt::Key_K:
    case Qt::Key_Up: moveTo(offset_ - 1); break;
    case Qt::Key_Home: moveTo(0); break;
    case Qt::Key_End: moveTo(all); break;
    case Qt::Key_G: moveTo(key.text() == "G" ? all : 0); break;
    case Qt::Key_N: findNext(); break;
    case Qt::Key_Slash: typesSearch_ = true, sought_.clear(); break;
    case Qt::Key_Q:
    case Qt::Key_C:
    case Qt::Key_Escape: return false;
    default: break;
    }
    return true;
}

void Pager::editSearch(const QKeyEvent& key) {
    typesSearch_ = !isEnterKey(key.key()) && key.key() != Qt::Key_Escape;
    if (isEnterKey(key.key()))
        findNext();
    else if (key.key() == Qt::Key_Backspace)
        sought_.chop(1);
    else if (typesSearch_)
        sought_ += key.text();
}

void Pager::findNext() {
    for (int row = topRow() + 1; row < screen_.above() + screen_.rows(); ++row)
        if (screen_.textOf(row, 0, screen_.columns()).contains(sought_))
            return moveTo(row - first());
}

} // namespace maqueta::views
