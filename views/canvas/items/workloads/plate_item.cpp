#include "views/canvas/items/workloads/plate_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/workloads/plate_line.h"
#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/items/workloads/plate_words.h"
#include "views/canvas/items/workloads/pod_painter.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace {

using diagram::Fold;
namespace plate_em = diagram::plate_em;

// Draws a workload's box. All measures are multiples of the small font size.
class PlatePainter {
public:
    PlatePainter(Drawing& d, const CanvasScene& scene, const diagram::WorkloadPlate& plate,
                 const PlateWords& says)
        : d_(d)
        , scene_(scene)
        , now_(scene.picture())
        , plate_(plate)
        , says_(says)
        , box_(toQt(plate.box))
        , versions_(diagram::versionsOn(now_, plate))
        , hue_(scene.hueOf(plate.ns, plate.name))
        , em_(std::max(scene.layout().fit.words, d.look().px(12)))
        , margin_(plate_em::margin(plate.fold) * scene.layout().fit.words)
        , zoomedOut_(em_ > 1.04 * scene.layout().fit.words)
        , bold_(boldWords(d))
        , plain_{.px = 12, .ink = d(Tone::Ink)}
        , soft_(softWords(d)) {}

    void draw() {
        // Words that have outgrown the layout get as many lines as the box still holds.
        if (zoomedOut_) return box_.height() >= 3 * em_ ? drawLow() : drawOneLine();
        if (!plate_.rows.empty()) return drawOpen();
        if (plate_.fold == Fold::None) return drawFull();
        plate_.fold == Fold::Low ? drawLow() : drawOneLine();
    }

private:
    bool troubled() const { return !says_.word.isEmpty(); }
    PlateLine lineAt(double y) const {
        return {d_, box_.left() + margin_, box_.right() - margin_, y};
    }
    Words title() const {
        Words words = bold_;
        if (plate_.fold == Fold::None && !zoomedOut_) words.px = 15;
        return words;
    }
    double headMiddle() const { return box_.top() + 0.53 * plate_em::head(plate_.fold) * em_; }

    // Returns what the hexagon and the handle leave of the first line.
    PlateLine headAt(double y) {
        PlateLine line = lineAt(y);
        const double radius = std::min(0.68 * em_, 0.4 * box_.height());
        const QPointF mark(line.left + 0.87 * radius, y);
        // A workload gets its colour with its first pod.
        const auto& cast = scene_.frame().cast;
        if (plate_.pods.empty() && cast && !cast->placeOf(plate_.ns, plate_.name))
            d_.strokeAt(mark, hexagon({}, 0.9 * radius), d_(Tone::InkFaint), 0.12 * em_);
        else
            paintPlainPod(d_, mark, radius, {.hue = hue_});
        line.left += plate_em::mark * em_;
        if (plate_.handle.empty() || zoomedOut_ || !d_.look().controls) return line;
        drawHandle(d_, {plate_.handle.centre().x, y}, plate_.handle.w, !plate_.rows.empty(),
                   plate_.heldOpen);
        line.right -= plate_em::handle * em_;
        return line;
    }

    void putName(PlateLine& line, double spared = 0) {
        // A short name stays whole, whatever else wants room.
        line.putCut(toQString(plate_.name), title(),
                    std::clamp(line.room() - 6 * em_, 0.0, spared));
    }

    QString podsText(const diagram::VersionCount& version) const {
        return QStringLiteral("×%1").arg(version.pods);
    }
    double versionsWidth(const PlateLine& line) const {
        double width = 0;
        for (const diagram::VersionCount& version : versions_)
            width += 1.6 * em_ + line.takes(podsText(version), plain_);
        return width;
    }
    // Where not all fit, the newest stay.
    void putVersions(PlateLine& line) {
        double over = versionsWidth(line) - 0.55 * em_ - line.room();
        for (const diagram::VersionCount& version : versions_) {
            if (over > 0) {
                over -= 1.6 * em_ + line.takes(podsText(version), plain_);
                continue;
            }
            paintPlainPod(
                d_, {line.left + 0.72 * em_, line.middle}, 0.82 * em_,
                {.hue = hue_, .version = version.revision, .old = &version != &versions_.back()});
            line.left += 1.6 * em_;
            line.put({podsText(version)}, plain_);
        }
    }

    // Kubernetes' word stands on a tint, so that it is found at a glance.
    void putWord(PlateLine& line) {
        const double pad = 0.25 * em_;
        const double width = std::min(d_.width(says_.word, bold_) + 2 * pad, line.room());
        if (width < 4 * em_) return;
        d_.box({line.left, line.middle - 0.63 * em_, width, 1.26 * em_}, 0.3 * em_,
               d_.look()(says_.mild ? Tone::Pending : Tone::Failed, 0.18));
        line.left += pad;
        line.putCut(says_.word, bold_, pad);
    }

    // The plain words begin on `line`, and go on below it down to `bottom`.
    void putPlain(PlateLine line, double left, double bottom) {
        QString rest = says_.plain;
        for (; line.middle + 1.5 * plate_em::line * em_ <= bottom + 1; line.left = left) {
            rest = line.putWords(rest, plain_);
            line.middle += plate_em::line * em_;
        }
        line.putCut(rest, plain_);
    }

    void drawOneLine() {
        PlateLine line = headAt(box_.center().y());
        if (box_.height() < 1.2 * em_) return;
        if (line.room() > line.takes(says_.count, bold_) + 3 * em_)
            line.putRight({says_.count}, bold_);
        const double word = troubled() ? line.takes(says_.word, bold_) + 0.5 * em_ : 0;
        const double versions = versionsWidth(line);
        putName(line, word + versions);
        putVersions(line);
        if (!troubled()) return;
        putWord(line);
        if (!line.put({says_.plain, says_.plain.section(':', 0, 0)}, plain_) &&
            line.room() > 8 * em_)
            line.putCut(says_.plain, plain_);
    }

    void drawLow() {
        const double apart = 0.73 * em_;
        PlateLine head = headAt(box_.center().y() - apart);
        PlateLine below = lineAt(box_.center().y() + apart);
        if (head.room() > head.takes(says_.count, bold_) + 3 * em_)
            head.putRight({says_.count}, bold_);
        putName(head, troubled() ? versionsWidth(head) : 0);
        putVersions(troubled() ? head : below);
        if (troubled()) {
            head.put(says_.kinds, soft_);
            putWord(below);
            return below.putCut(says_.plain, plain_);
        }
        below.put(says_.kinds, soft_);
        if (versions_.empty()) below.putRight(says_.details, soft_);
    }

    void drawFull() {
        PlateLine head = headAt(headMiddle());
        putName(head);
        const bool hasKind = head.putRight(says_.kinds, soft_);
        const double pitch = plate_em::line * em_;
        PlateLine line = lineAt(box_.top() + (plate_em::head(Fold::None) + 2.2) * em_);
        const double count = line.takes(says_.count, bold_);
        double words = std::max(count, versionsWidth(line));
        if (troubled())
            words = std::max(count + line.takes(says_.word, bold_) + 0.5 * em_,
                             line.takes(says_.plain, plain_) / 1.7);
        else // The figure keeps half of the line, unless even the briefest words need more.
            words = std::max({words, line.takes(says_.details.last(), soft_),
                              hasKind ? 0 : line.takes(says_.kinds.last(), soft_),
                              std::min(line.takes(says_.details.first(), soft_), line.room() / 2)});
        const QRectF figure(line.left, line.middle - 2.1 * em_, line.room() - words - 0.2 * em_,
                            4.2 * em_);
        if (figure.width() >= (troubled() ? 5.5 : 3) * em_)
            if (const double used = drawFigure(figure); used > 0)
                line.left += used + plate_em::space * em_;
        const auto shifted = [&](double lines) {
            return PlateLine(d_, line.left, line.right, line.middle + lines * pitch);
        };
        if (troubled()) {
            const double lower = d_.fits(says_.plain, plain_, line.room()) ? 0.45 : 0;
            PlateLine first = shifted(lower - 1.05);
            first.put({says_.count}, bold_);
            putWord(first);
            putVersions(first);
            return putPlain(shifted(lower + 0.1), line.left, line.middle + 1.6 * pitch);
        }
        const double lower = hasKind ? 0 : 0.5;
        if (!hasKind) shifted(-1).put(says_.kinds, soft_);
        // Its one hexagon says "1 of 1" on paper.
        if (!d_.look().paper || says_.count != readyText(1, 1))
            shifted(lower - 0.5).put({says_.count}, bold_);
        PlateLine last = shifted(lower + (versions_.empty() ? 0.5 : 0.7));
        if (!versions_.empty()) return putVersions(last);
        last.put(says_.details, soft_);
    }

    double drawFigure(const QRectF& room) {
        const QColor hue = workloadHue(hue_, d_.look().theme);
        if (const auto* scaler = now_.autoscalerOf(plate_.kind, plate_.ns, plate_.name))
            return drawDial(d_, room, *scaler);
        const cluster::WorkloadPicture* w = plate_.workload(now_);
        if (w && cluster::runsOnEachNode(w->kind)) return drawFloors(d_, room, *w, hue);
        if (w && cluster::runsOnce(w->kind)) return drawCompletions(d_, room, *w, hue);
        if (w && cluster::runsOnSchedule(w->kind)) return drawClock(d_, room, *w, now_.now);
        return drawPods(plate_.pods, room, em_);
    }

    // Where some pods may find no room, those that are not ready come first.
    double drawPods(std::vector<std::uint32_t> pods, const QRectF& room, double radius) {
        const QSizeF pitch(plate_em::podPitch * radius, 2.08 * radius);
        if (std::ssize(pods) > cellsIn(room, pitch))
            std::stable_partition(pods.begin(), pods.end(), [&](std::uint32_t pod) {
                return now_.pods[pod].look != cluster::PodLook::Ready;
            });
        return drawCells(d_, room, pitch, int(pods.size()), [&](int i, const QRectF& cell) {
            const cluster::PodPicture& pod = now_.pods[pods[std::size_t(i)]];
            drawStillPod(d_, pod, styleOf(scene_, pod, cell.center(), radius));
        });
    }

    void drawOpen() {
        PlateLine head = headAt(headMiddle());
        putName(head, head.takes(says_.count, bold_));
        head.put({says_.count}, bold_);
        head.putRight(says_.kinds, soft_);
        // The rows count ready pods, and one that is ready may not be available yet.
        if (plate_.workload(now_)->ready != plate_.ready)
            head.put({CanvasText::tr("available")}, soft_);
        if (const QRectF room = toQt(plate_.troubleBox); troubled() && !room.isEmpty()) {
            PlateLine line = lineAt(room.top() + 0.4 * plate_em::line * em_);
            putWord(line);
            putPlain(line, room.left(), room.bottom());
        }
        const auto& sets = plate_.workload(now_)->replicaSets;
        SetColumns columns;
        for (const diagram::ReplicaSetRow& row : plate_.rows) {
            const cluster::ReplicaSetPicture& set = sets[row.set];
            columns.version =
                std::max(columns.version, head.takes(versionText(set.revision), bold_));
            columns.image = std::max(columns.image, head.takes(imageOf(set), plain_));
            columns.count = std::max(columns.count, head.takes(countText(set), bold_));
            columns.name = std::max(columns.name, head.takes(toQString(set.name), soft_));
            if (set.formerly > 0) columns.note = head.takes(formerlyText(set), soft_);
        }
        for (const diagram::ReplicaSetRow& row : plate_.rows)
            drawSet(sets[row.set], toQt(row.box), columns, row.set == 0);
        if (!plate_.olderBox.empty())
            lineAt(plate_.olderBox.centre().y)
                .put({CanvasText::tr("Older ones: %1").arg(sets.size() - plate_.rows.size())},
                     soft_);
    }

    // The rows of a plate keep to columns of these widths.
    struct SetColumns {
        double version = 0, name = 0, image = 0, note = 0, count = 0;
    };
    static QString formerlyText(const cluster::ReplicaSetPicture& set) {
        return CanvasText::tr("was %1").arg(versionText(set.formerly));
    }
    static QString imageOf(const cluster::ReplicaSetPicture& set) {
        return toQString(diagram::shortImage(set.image));
    }

    void drawSet(const cluster::ReplicaSetPicture& set, const QRectF& row,
                 const SetColumns& columns, bool newest) {
        std::vector<std::uint32_t> pods;
        for (const std::uint32_t pod : plate_.pods)
            if (now_.pods[pod].revision == set.hash) pods.push_back(pod);
        const bool empty = pods.empty() && set.wanted == 0;
        QColor ground = workloadHue(hue_, d_.look().theme);
        ground.setAlphaF(0.12F);
        d_.box(row.adjusted(0, 0.06 * em_, 0, -0.06 * em_), 0.45 * em_, newest ? ground : QColor(),
               newest ? QColor() : d_(empty ? Tone::Border : Tone::Line), 1,
               empty ? Qt::CustomDashLine : Qt::SolidLine);
        const double inside = 0.45 * em_, radius = std::min(0.97 * em_, 0.45 * row.height());
        PlateLine line(d_, row.left() + inside, row.right() - inside, row.center().y());
        const double right = line.right - columns.count, kind = line.left + columns.version;
        line.putRight({countText(set)}, empty ? soft_ : bold_);
        line.right = right;
        line.put({versionText(set.revision)}, bold_);
        line.left = kind;
        line.put({QStringLiteral("ReplicaSet")}, soft_);
        const double pitch = plate_em::podPitch * radius;
        if (line.room() >=
            columns.name + columns.image + columns.note + pitch * (plate_.wanted + 1)) {
            PlateLine(line).put({toQString(set.name)}, soft_);
            line.left += columns.name;
        }
        // Each row leaves the same room, which holds a few pods however long an image is.
        const double forPods = pitch * std::clamp(plate_.wanted + 1, 2, 4);
        const double podsAt = line.left + std::min(columns.image, line.room() - forPods);
        line.putCut(imageOf(set), empty ? soft_ : plain_, line.right - podsAt + 0.5 * em_);
        line.left = podsAt;
        line.left += drawPods(pods, {podsAt, row.top(), line.room(), row.height()}, radius);
        if (set.formerly > 0) line.putRight({formerlyText(set)}, soft_);
    }

    Drawing& d_;
    const CanvasScene& scene_;
    const cluster::Picture& now_;
    const diagram::WorkloadPlate& plate_;
    const PlateWords& says_;
    const QRectF box_;
    const std::vector<diagram::VersionCount> versions_;
    const int hue_;
    const double em_, margin_;
    const bool zoomedOut_;
    const Words bold_, plain_, soft_;
};

} // namespace

const diagram::WorkloadPlate& PlateItem::plate() const {
    return std::get<diagram::WorkloadsLayout>(canvas().layout().subject).plates[plate_];
}

double PlateItem::corner() const {
    return (plate().fold == Fold::None ? 0.8 : 0.5) * canvas().layout().fit.words;
}

QString PlateItem::spoken() const {
    const cluster::Picture& now = canvas().picture();
    const PlateWords says = wordsOf(now, plate());
    QStringList all{
        QStringLiteral("%1 %2: %3, %4")
            .arg(says.kinds.last(), toQString(plate().name), says.count, says.details.first())};
    if (!says.word.isEmpty()) all << says.word + ": " + says.plain;
    for (const diagram::ReplicaSetRow& row : plate().rows)
        all << spokenSet(plate().workload(now)->replicaSets[row.set]);
    return all.join(". ");
}

void PlateItem::draw(Drawing& d) {
    const Look& look = d.look();
    const PlateWords says = wordsOf(canvas().picture(), plate());
    const bool failed = !says.word.isEmpty() && !says.mild;
    const bool lacks = !says.word.isEmpty() ||
                       (plate().ready < plate().wanted && !cluster::runsOnce(plate().kind));
    d.box(box(), corner(), look(Tone::Panel),
          lacks ? look(failed ? Tone::Failed : Tone::Pending) : border(look, Tone::Border),
          look.stroke(lacks ? 1.8 : 1));
    PlatePainter(d, canvas(), plate(), says).draw();
}

} // namespace maqueta::views
