#include "views/export/report/report_pages.h"

#include "views/export/figure/figure_options.h"
#include "views/export/figure/paragraph.h"
#include "views/style/glyphs.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr QSizeF reportPaper(210 * unitsAMillimetre, 297 * unitsAMillimetre);
constexpr double aboveReportBody = 86;
constexpr double reportBodyHeight = reportPaper.height() - aboveReportBody - 104;
constexpr double reportCellPadding = 5;
constexpr double betweenReportColumns = 12;
constexpr double reportCellLine = 18;
// A longer text could make one row higher than a page.
constexpr qsizetype longestReportText = 900;

ReportPages::Paint reportRule(Tone tone, double thickness) {
    return [=](Drawing& d, const QRectF& box) {
        d.stroke(polyline({box.bottomLeft(), box.bottomRight()}), d(tone), thickness);
    };
}

} // namespace

class ReportPages::PrintedPage final : public Sheet {
public:
    explicit PrintedPage(std::vector<Piece> pieces) : pieces_(std::move(pieces)) {}
    QSizeF size() const override { return reportPaper; }
    bool draw(QPainter& painter, const Progress&) override {
        const Look paper = look();
        painter.translate((reportPaper.width() - width) / 2, aboveReportBody);
        Drawing d(painter, paper);
        for (const Piece& piece : pieces_) piece.paint(d, piece.box);
        return true;
    }

private:
    std::vector<Piece> pieces_;
};

ReportPages::Piece ReportPages::written(const QString& text, const Words& words,
                                        const QRectF& room) {
    const Paragraph lines(
        look(), text.size() > longestReportText ? text.left(longestReportText) + u'…' : text, words,
        room.width());
    return {{room.topLeft(), QSizeF(room.width(), lines.height())},
            [lines](Drawing& d, const QRectF& box) { lines.draw(d, box.topLeft()); }};
}

bool ReportPages::makeRoom(double height) {
    if (y_ + height <= reportBodyHeight || pages_.back().empty()) return false;
    pages_.emplace_back();
    y_ = 0;
    return true;
}

void ReportPages::place(const Line& line) {
    makeRoom(line.height);
    for (const Piece& piece : line.pieces)
        pages_.back().push_back({piece.box.translated(0, y_), piece.paint});
    y_ += line.height;
}

void ReportPages::block(double height, Paint paint) {
    place({{{{0, 0, width, height}, std::move(paint)}}, height});
}

void ReportPages::paragraph(const QString& text, double px, int weight, Tone tone) {
    if (text.isEmpty()) return;
    const Piece piece =
        written(text, {.px = px, .weight = weight, .ink = look()(tone)}, {0, 0, width, 0});
    place({{piece}, piece.box.height() + 4});
}

void ReportPages::heading(const QString& text) {
    constexpr double above = 24, withFirstRows = 190;
    space(above);
    makeRoom(withFirstRows);
    paragraph(text, 18, semiBold);
}

ReportPages::Line ReportPages::lineOf(const std::vector<Column>& columns, const Row& row,
                                      bool isHead) {
    double shares = 0, x = 0;
    for (const Column& column : columns) shares += column.share;
    Line line{.pieces = {}, .height = reportCellPadding + reportCellLine};
    for (std::size_t i = 0; i < row.size(); ++i) {
        const Cell& cell = row[i];
        const double step = (width + betweenReportColumns) * columns[i].share / shares;
        QRectF room(x, reportCellPadding, step - betweenReportColumns, reportCellLine);
        x += step;
        if (cell.sign) line.pieces.push_back({room, cell.sign});
        const Words soft{.ink = look()(Tone::InkSoft)};
        const Words main{.weight = cell.bold ? semiBold : regular, .ink = look()(Tone::Ink)};
        for (const auto& [text, words] :
             {std::pair(cell.text, isHead ? soft : main), std::pair(cell.note, soft)}) {
            if (text.isEmpty()) continue;
            line.pieces.push_back(written(text, words, room));
            room.moveTop(line.pieces.back().box.bottom());
        }
        line.height = std::max(line.height, room.top());
    }
    line.height += reportCellPadding + 1;
    line.pieces.push_back({{0, 0, width, line.height},
                           isHead ? reportRule(Tone::Ink, 0.9) : reportRule(Tone::Line, 0.7)});
    return line;
}

void ReportPages::table(const std::vector<Column>& columns, const std::vector<Row>& rows) {
    Row titles;
    for (const Column& column : columns) titles.push_back({column.title});
    const bool headed = !columns.back().title.isEmpty();
    const Line head = headed ? lineOf(columns, titles, true) : Line();
    for (const Row& row : rows) {
        const Line line = lineOf(columns, row, false);
        const bool first = &row == &rows.front();
        if (makeRoom(line.height + (first ? head.height : 0)) || first) place(head);
        place(line);
    }
    space(reportCellPadding);
}

std::vector<std::unique_ptr<Sheet>> ReportPages::finish(const QString& head, const QString& foot) {
    constexpr double markRoom = 130, footTop = reportBodyHeight + 22;
    const QColor soft = look()(Tone::InkSoft);
    std::vector<std::unique_ptr<Sheet>> sheets;
    for (std::vector<Piece>& pieces : pages_) {
        const bool first = sheets.empty();
        const QString mark =
            QStringLiteral("%1 / %2 · Maqueta").arg(sheets.size() + 1).arg(pages_.size());
        pieces.push_back({{0, 0, width, footTop - 6}, reportRule(Tone::Border, 0.6)});
        pieces.push_back(written(foot, {.ink = soft}, {0, footTop, width - markRoom, 0}));
        pieces.push_back({{}, [=](Drawing& d, const QRectF&) {
                              d.text({width, footTop + 13}, mark,
                                     {.weight = semiBold, .ink = soft, .align = Qt::AlignRight});
                              if (!first) d.text({0, -22}, head, {.ink = soft, .widest = width});
                          }});
        sheets.push_back(std::make_unique<PrintedPage>(std::move(pieces)));
    }
    return sheets;
}

} // namespace maqueta::views
