#include "views/export/report/report.h"

#include "diagram/fleet/what_if_marks.h"
#include "document/origin.h"
#include "views/canvas/canvas_scene.h"
#include "views/export/report/report_pages.h"
#include "views/export/screen_sheet.h"
#include "views/export/sheets.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"
#include "whatif/weak_spots/weak_spots.h"
#include "whatif/words.h"

#include <QCoreApplication>

#include <algorithm>
#include <map>

namespace maqueta::views {
namespace {

class ReportWriter {
    Q_DECLARE_TR_FUNCTIONS(ReportWriter)
    using Cell = ReportPages::Cell;
    using Row = ReportPages::Row;

public:
    explicit ReportWriter(const Report& report) : report_(report) {}

    QByteArray pdf() {
        const QString title = report_.answer ? titleOf(report_.answer->question) : tr("Weak spots");
        writeOpening(title);
        writeBoard();
        if (const whatif::Answer* answer = report_.answer) {
            writeBlocked(*answer);
            writeOutages(*answer);
            writeFates(*answer);
            writeUnplaced(*answer);
            writeStranded(*answer);
            if (answer->fit) writeFit(*answer->fit, answer->condition);
        }
        if (report_.weakSpots) writeWeakSpots(*report_.weakSpots);
        const int assumptions = writeAssumptions();
        if (report_.answer) writeMoves(report_.answer->moves);
        const QString head = plainText(title + dot() + source());
        const QString foot =
            tr("A model ran on a copy of the cluster. Page %1 says what it assumes and leaves out.")
                .arg(assumptions);
        return Sheets(head, pages_.finish(head, foot)).pdf({});
    }

private:
    static constexpr std::size_t mostRows = 300;
    static constexpr std::size_t mostSingleMoves = 60;

    static QString dot() { return QStringLiteral(" · "); }
    static QString number(auto count) { return QString::number(qlonglong(count)); }
    static QString counted(auto count, const QString& one, const QString& many) {
        return count == 1 ? one : many.arg(number(count));
    }
    static QString nodesText(auto count) { return counted(count, tr("1 node"), tr("%1 nodes")); }
    static Cell cellOf(const whatif::Workload& workload) {
        return {toQString(workload.name), toQString(workload.ns) + dot() + toQString(workload.kind),
                true};
    }
    static Tone toneOf(whatif::Fate fate) {
        constexpr Tone tones[] = {Tone::Running, Tone::Pending, Tone::Failed, Tone::InkFaint,
                                  Tone::NotReady};
        return tones[static_cast<std::size_t>(fate)];
    }

    QString source() const {
        return report_.origin && !report_.origin->source.empty() ? toQString(report_.origin->source)
                                                                 : report_.name;
    }

    // A question that begins with a remedy is named after it.
    QString titleOf(whatif::Question question) const {
        const whatif::WeakSpots none;
        const whatif::WeakSpots& spots = report_.weakSpots ? *report_.weakSpots : none;
        for (const whatif::WeakSpot& spot : spots.ranked) {
            if (!spot.remedy) continue;
            const auto [missing, rest] =
                std::ranges::mismatch(spot.remedy->changes, question.changes);
            if (missing != spot.remedy->changes.end()) continue;
            question.changes.erase(question.changes.begin(), rest);
            const QString remedy =
                tr("A fix for %1: %2")
                    .arg(toQString(spot.workload.name), sentenceText(spot.remedy->title));
            return question.changes.empty() ? remedy : remedy + dot() + titleOf(question);
        }
        return tr("What if: %1").arg(sentenceText(sentenceOf(question)));
    }

    template <class Items>
    void writeTable(const std::vector<ReportPages::Column>& columns, const Items& items,
                    const auto& rowOf) {
        std::vector<Row> rows;
        for (const auto& item : items)
            if (rows.size() < mostRows) rows.push_back(rowOf(item));
        pages_.table(columns, rows);
        if (items.size() > mostRows)
            pages_.paragraph(
                tr("The table has %1 of %2 rows. maqueta whatif --format json lists all.")
                    .arg(number(mostRows), number(items.size())),
                13, regular, Tone::InkSoft);
    }

    void writeOpening(const QString& title) {
        pages_.paragraph(title, 28, semiBold);
        QStringList facts{source()};
        if (const document::Origin* origin = report_.origin) {
            if (!origin->date.empty()) facts << tr("imported on %1").arg(toQString(origin->date));
            if (!origin->version.empty())
                facts << QStringLiteral("Kubernetes ") + toQString(origin->version);
            facts << nodesText(origin->nodes) << counted(origin->pods, tr("1 pod"), tr("%1 pods"))
                  << counted(origin->workloads, tr("1 workload"), tr("%1 workloads"));
        }
        pages_.paragraph(facts.join(dot()), 14, regular, Tone::InkSoft);
        pages_.block(26, [](Drawing& d, const QRectF& box) {
            d.box({box.x(), box.y() + 7, box.width(), 1.4}, 0, d(Tone::Ink));
        });
        if (const whatif::Answer* answer = report_.answer) {
            pages_.paragraph(sentenceText(answer->headline), 21, semiBold);
            pages_.paragraph(sentenceText(answer->rest), 17);
        } else if (const whatif::WeakSpots* spots = report_.weakSpots) {
            pages_.paragraph(sentenceText(spots->headline), 21, semiBold);
            pages_.paragraph(sentenceText(spots->counts), 15);
        }
    }

    void writeBoard() {
        // The canvas lays out for a screen, whose smallest words may be a little smaller on paper.
        constexpr double shrink = 0.9;
        constexpr QSizeF room(ReportPages::width / shrink, 600);
        const Frame& shown = report_.frame;
        if (!shown.picture) return;
        diagram::WhatIfMarks marks = shown.whatIf ? *shown.whatIf : diagram::WhatIfMarks();
        marks.alwaysTiles = true;
        Frame still;
        still.picture = shown.picture;
        still.settled = true;
        still.whatIf = std::make_shared<const diagram::WhatIfMarks>(std::move(marks));
        diagram::LayoutOptions layout =
            screenLayout(shown, {.subject = cluster::Subject::Workloads});
        layout.notes.clear();
        still.layout = std::make_shared<const diagram::LayoutOptions>(std::move(layout));
        const auto scene = std::make_shared<CanvasScene>();
        scene->setFrame(still);
        scene->setLook({});
        scene->fitInto(room, 1);
        const QRectF all = scene->extent();
        if (all.isEmpty()) return;
        const double scale =
            shrink * std::min({1.0, room.width() / all.width(), room.height() / all.height()});
        pages_.space(10);
        pages_.block(all.height() * scale, [=](Drawing& d, const QRectF& box) {
            QPainter& painter = d.painter();
            painter.save();
            painter.translate(box.center().x() - all.width() * scale / 2, box.y());
            painter.scale(scale, scale);
            painter.translate(-all.topLeft());
            scene->paintInto(painter, all, false, {});
            painter.restore();
        });
    }

    void writeBlocked(const whatif::Answer& answer) {
        if (answer.blocked.empty()) return;
        pages_.heading(tr("What blocks the drain"));
        writeTable({{tr("Pod"), 3}, {tr("Node"), 3}, {tr("Why"), 4}}, answer.blocked,
                   [](const whatif::Blocked& blocked) {
                       return Row{{toQString(blocked.pod), {}, true},
                                  {toQString(blocked.node)},
                                  {sentenceText(blocked.reason)}};
                   });
    }

    // A share of 1 runs out in an arrow.
    static Cell barCell(double share) {
        return {.sign = [share](Drawing& d, const QRectF& box) {
            const double tip = share < 1 ? 0 : 8, y = box.center().y();
            const QRectF track(box.x(), y - 3.5, box.width() - tip, 7);
            d.pill(track, d(Tone::Line));
            d.pill({track.topLeft(), QSizeF(std::max(7.0, track.width() * share), 7)},
                   d(Tone::Failed));
            if (tip == 0) return;
            d.fill(
                polyline({{box.right(), y}, {box.right() - 12, y - 7}, {box.right() - 12, y + 7}}),
                d(Tone::Failed));
        }};
    }

    void writeOutages(const whatif::Answer& answer) {
        if (answer.question.changes.empty()) return;
        pages_.heading(tr("What goes down, and for how long"));
        double longest = 1;
        for (const whatif::Outage& outage : answer.down)
            if (outage.length) longest = std::max(longest, outage.length->seconds());
        if (answer.down.empty()) pages_.paragraph(tr("Every workload keeps a ready pod."), 14);
        writeTable({{tr("Workload"), 2.6}, {tr("Down"), 2}, {{}, 1.9}, {tr("Why"), 3.5}},
                   answer.down, [&](const whatif::Outage& outage) {
                       return Row{
                           cellOf(outage.workload),
                           {outage.length ? toQString(whatif::lengthText(*outage.length))
                                          : sentenceText(outage.until),
                            {},
                            true},
                           barCell(outage.length ? 0.8 * outage.length->seconds() / longest : 1),
                           {sentenceText(outage.reason)}};
                   });
        if (answer.hiccup.services.empty()) return;
        pages_.paragraph(
            counted(answer.hiccup.services.size(),
                    tr("1 Service loses some requests for %2, until the dead pods are taken out."),
                    tr("%1 Services lose some requests for %2, until the dead pods are taken out."))
                .arg(toQString(whatif::lengthText(answer.hiccup.length))),
            14);
        QStringList names;
        for (const std::string& name : answer.hiccup.services)
            if (std::cmp_less(names.size(), mostRows)) names << toQString(name);
        if (std::cmp_less(names.size(), answer.hiccup.services.size()))
            names << QStringLiteral("…");
        pages_.paragraph(names.join(", "), 13, regular, Tone::InkSoft);
    }

    void writeFates(const whatif::Answer& answer) {
        if (answer.lostPods == 0) return;
        pages_.heading(counted(answer.lostPods, tr("What becomes of the pod"),
                               tr("What becomes of the %1 pods")));
        pages_.block(24, [&answer](Drawing& d, const QRectF& box) {
            constexpr double gap = 3, least = 6;
            const double fixed = (gap + least) * double(answer.fates.size()) - gap;
            double x = box.x();
            for (const whatif::FateCount& count : answer.fates) {
                const double length =
                    least + (box.width() - fixed) * double(count.pods) / double(answer.lostPods);
                d.box({x, box.y() + 4, length, 14}, 3, d(toneOf(count.fate)));
                x += length + gap;
            }
        });
        writeTable(
            {{{}, 0.3}, {{}, 0.8}, {{}, 9}}, answer.fates, [](const whatif::FateCount& count) {
                const auto swatch = [tone = toneOf(count.fate)](Drawing& d, const QRectF& box) {
                    d.box({box.x(), box.center().y() - 6, 12, 12}, 3, d(tone));
                };
                return Row{
                    {.sign = swatch}, {number(count.pods), {}, true}, {sentenceText(count.says)}};
            });
    }

    void writeUnplaced(const whatif::Answer& answer) {
        if (answer.unplaced.empty()) return;
        std::map<whatif::Workload, std::vector<const whatif::Unplaced*>> waiting;
        for (const whatif::Unplaced& pod : answer.unplaced) waiting[pod.workload].push_back(&pod);
        pages_.heading(tr("Pods that find no node"));
        writeTable(
            {{tr("Workload"), 2.6}, {tr("Pods"), 0.8}, {tr("Why"), 6.6}}, waiting,
            [&](const auto& entry) {
                const auto shortage =
                    std::ranges::find(answer.shortages, entry.first, &whatif::Shortage::workload);
                return Row{
                    cellOf(entry.first),
                    {number(entry.second.size())},
                    {shortage == answer.shortages.end() ? QString() : sentenceText(shortage->rest),
                     toQString(entry.second.front()->reason)}};
            });
    }

    void writeStranded(const whatif::Answer& answer) {
        if (answer.stranded.empty()) return;
        pages_.heading(tr("What does not run again"));
        writeTable({{tr("Pod"), 3.4}, {tr("Why"), 6.6}}, answer.stranded,
                   [](const whatif::Stranded& each) {
                       return Row{{toQString(each.pod), {}, true}, {sentenceText(each.reason)}};
                   });
    }

    void writeFit(const whatif::Fit& fit, const base::Sentence& condition) {
        const auto rowOf = [](const QString& when, const whatif::Room& room) {
            return Row{{when},
                       {number(room.fits), {}, true},
                       {sentenceText(whatif::inARow({room.says, preemptionSentence(room)})),
                        toQString(room.message)}};
        };
        std::vector<Row> rows{rowOf(tr("Today"), fit.today)};
        if (fit.afterwards) rows.push_back(rowOf(sentenceText(condition), *fit.afterwards));
        pages_.heading(tr("How many more pods of %1 fit")
                           .arg(toQString(fit.workload.ns + "/" + fit.workload.name)));
        if (!fit.doubts.empty())
            pages_.paragraph(sentenceText(fit.doubts.around({})), 14, semiBold);
        pages_.table({{tr("When"), 2.6}, {tr("Pods"), 0.8}, {tr("What runs out"), 6.6}}, rows);
    }

    static Cell rankCell(std::ptrdiff_t rank) {
        return {.sign = [text = number(rank)](Drawing& d, const QRectF& box) {
            const Words words{.weight = semiBold, .ink = d(Tone::Panel), .align = Qt::AlignHCenter};
            const QRectF badge(box.x(), box.y(), std::max(20.0, d.width(text, words) + 9), 20);
            d.pill(badge, d(Tone::Ink));
            d.text(badge.center() + QPointF(0, 4.6), text, words);
        }};
    }

    void writeWeakSpots(const whatif::WeakSpots& spots) {
        if (report_.answer) {
            pages_.heading(tr("Weak spots"));
            pages_.paragraph(sentenceText(spots.headline), 14);
            pages_.paragraph(sentenceText(spots.counts), 14, regular, Tone::InkSoft);
        } else if (!spots.ranked.empty()) {
            pages_.heading(tr("The costliest comes first"));
        }
        writeTable(
            {{{}, 0.5},
             {tr("Workload"), 2.1},
             {tr("Weakness"), 2.3},
             {tr("What it costs"), 2.3},
             {tr("Fix"), 2.8}},
            spots.ranked, [&](const whatif::WeakSpot& spot) {
                const QString callers =
                    spot.callers == 0 ? QString()
                                      : counted(spot.callers, tr("1 caller"), tr("%1 callers"));
                return Row{rankCell(&spot - spots.ranked.data() + 1),
                           cellOf(spot.workload),
                           {sentenceText(spot.weakness), callers},
                           {sentenceText(spot.cost), tr("Trial: %1").arg(sentenceText(spot.see))},
                           spot.remedy ? Cell{sentenceText(spot.remedy->title),
                                              sentenceText(spot.remedy->caveat)}
                                       : Cell{{}, tr("The model knows none.")}};
            });
        if (!spots.ranked.empty())
            pages_.paragraph(tr("Each cost was measured in its trial. The fixes are proposals, "
                                "which Maqueta can try and save as YAML."),
                             13, regular, Tone::InkSoft);
    }

    // Returns the page on which they begin.
    int writeAssumptions() {
        const auto writeList = [&](const QStringList& texts) {
            std::vector<Row> rows;
            for (const QString& text : texts) rows.push_back({{text}});
            pages_.table({{}}, rows);
        };
        const document::Origin none;
        const document::Origin& origin = report_.origin ? *report_.origin : none;
        QStringList assumed{tr("A workload is down while it has no ready pod.")};
        if (report_.answer) assumed << sentenceTexts(report_.answer->assumed);
        if (report_.weakSpots) assumed << sentenceTexts(report_.weakSpots->assumed);
        assumed << sentenceTexts(origin.assumed);
        assumed.removeDuplicates();
        pages_.heading(tr("What was assumed"));
        const int page = pages_.pageNumber();
        writeList(assumed);
        if (const QStringList left =
                sentenceTexts(origin.notModelled) + sentenceTexts(origin.skipped);
            !left.isEmpty()) {
            pages_.heading(tr("What is not modelled"));
            writeList(left);
        }
        return page;
    }

    void writeMoves(const std::vector<whatif::Move>& moves) {
        if (moves.empty()) return;
        pages_.heading(tr("Where pods move"));
        if (moves.size() <= mostSingleMoves)
            return writeTable(
                {{tr("Pod"), 4}, {tr("From"), 3}, {tr("To"), 3}}, moves,
                [](const whatif::Move& move) {
                    return Row{{toQString(move.pod)}, {toQString(move.from)}, {toQString(move.to)}};
                });
        // Hundreds of pods' names would fill pages that nobody reads.
        std::map<std::string, std::vector<const whatif::Move*>> ofNamespace;
        for (const whatif::Move& move : moves) ofNamespace[move.workload.ns].push_back(&move);
        writeTable({{tr("Namespace"), 4},
                    {tr("Pods"), 1.5},
                    {tr("Workloads"), 1.5},
                    {tr("From"), 1.5},
                    {tr("To"), 1.5}},
                   ofNamespace, [](const auto& entry) {
                       std::set<std::string> workloads, from, to;
                       for (const whatif::Move* move : entry.second) {
                           workloads.insert(move->workload.text());
                           from.insert(move->from);
                           to.insert(move->to);
                       }
                       return Row{{toQString(entry.first)},
                                  {number(entry.second.size())},
                                  {number(workloads.size())},
                                  {nodesText(from.size())},
                                  {nodesText(to.size())}};
                   });
    }

    const Report& report_;
    ReportPages pages_;
};

} // namespace

ExportOutcome saveReport(const Report& report, const QString& path, FileWriter replace) {
    return writeFile(path, ReportWriter(report).pdf(), replace);
}

} // namespace maqueta::views
