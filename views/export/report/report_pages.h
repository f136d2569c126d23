// Report pages let headings, paragraphs and tables flow over sheets of A4. All text is drawn as it
// is, and is broken into lines anywhere rather than cut.
#pragma once

#include "views/export/sheet.h"
#include "views/style/drawing.h"

#include <functional>
#include <memory>

namespace maqueta::views {

class ReportPages {
public:
    // Draws into a box of a page.
    using Paint = std::function<void(Drawing&, const QRectF&)>;
    struct Column {
        QString title;
        double share = 1; // The shares of a table divide its width.
    };
    struct Cell {
        QString text = {};
        QString note = {}; // Below the text, in a softer colour.
        bool bold = false;
        Paint sign = {}; // Drawn in the cell's first line instead of a text.
    };
    using Row = std::vector<Cell>;

    static constexpr double width = 796;
    static Look look() { return {.paper = true}; }

    void space(double height) { y_ += height; }
    void paragraph(const QString& text, double px, int weight = regular, Tone tone = Tone::Ink);
    // A heading is never left alone at the foot of a page.
    void heading(const QString& text);
    void block(double height, Paint paint);
    // Its head is repeated on every page. A table without titles has no head.
    void table(const std::vector<Column>& columns, const std::vector<Row>& rows);

    int pageNumber() const { return int(pages_.size()); }
    // Every page gets this foot and its number, and all but the first get this head.
    std::vector<std::unique_ptr<Sheet>> finish(const QString& head, const QString& foot);

private:
    struct Piece {
        QRectF box;
        Paint paint;
    };
    class PrintedPage;
    // The pieces of a line stand side by side, and are never parted.
    struct Line {
        std::vector<Piece> pieces;
        double height = 0;
    };
    static Piece written(const QString& text, const Words& words, const QRectF& room);
    static Line lineOf(const std::vector<Column>& columns, const Row& row, bool isHead);
    // Returns true when it had to start a page.
    bool makeRoom(double height);
    void place(const Line& line);

    std::vector<std::vector<Piece>> pages_{1};
    double y_ = 0;
};

} // namespace maqueta::views
