// Moves through what `less` has printed, with the keys of less (base/terminal/paging.h).
#pragma once

#include "views/terminal/vt_screen.h"

#include <QCoreApplication>

#include <optional>

namespace maqueta::views {

class Pager {
    Q_DECLARE_TR_FUNCTIONS(Pager)

public:
    // The text begins at the cursor.
    explicit Pager(const VtScreen& screen);

    // A text that fits needs no pages.
    bool isNeeded() const { return first() < screen_.above(); }
    int topRow() const { return first() + offset_; } // Counted as VtScreen::row().
    QString footer() const;
    // Returns false for a key that ends the paging.
    bool press(const QKeyEvent& key);

private:
    int first() const { return std::max(start_ - screen_.dropped(), 0); }
    void moveTo(int offset);
    void editSearch(const QKeyEvent& key);
    void findNext();

    const VtScreen& screen_;
    int start_; // Counts the rows that the screen has dropped, too.
    int offset_ = 0;
    QString sought_;
    bool typesSearch_ = false;
};

} // namespace maqueta::views
