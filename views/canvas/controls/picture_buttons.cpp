#include "views/canvas/controls/picture_buttons.h"

#include "diagram/application/worker_line.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/control_plane/band_items.h"
#include "views/canvas/controls/invisible_button.h"
#include "views/canvas/legend/signs_seen.h"
#include "views/chrome/chrome.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <QAbstractButton>
#include <QMouseEvent>

namespace maqueta::views {
namespace {

QPainterPath plusGlyph() {
    return polylines({{{-5, 0}, {5, 0}}, {{0, -5}, {0, 5}}});
}

QPainterPath fitGlyph() {
    QPainterPath path;
    for (const double x : {-1, 1})
        for (const double y : {-1, 1})
            path.addPolygon(QPolygonF({{2 * x, 5 * y}, {5 * x, 5 * y}, {5 * x, 2 * y}}));
    return path;
}

QPainterPath legendGlyph() {
    QPainterPath path;
    for (const double y : {-4, 0, 4}) {
        path.moveTo(-5, y);
        path.lineTo(-4.6, y);
        path.moveTo(-1.5, y);
        path.lineTo(5, y);
    }
    return path;
}

constexpr double beforeCornerText = 24; // pixels, for the glyph

void drawCornerButton(Drawing& d, const QAbstractButton& button, const QPainterPath& glyph) {
    const QRectF box = button.geometry();
    const bool lit = button.underMouse() || button.isChecked();
    const QColor ink = d(lit ? Tone::Ink : Tone::InkSoft);
    d.box(box, 6, d(lit ? Tone::Line : Tone::Canvas));
    d.strokeAt({box.x() + 13, box.center().y()}, glyph, ink, 1.5);
    d.label({box.x() + beforeCornerText, box.center().y()}, button.accessibleName(),
            {.px = 12, .ink = ink, .above = true});
}

// The ring stays whole around a control that touches the edge of the view.
void drawRingAround(Drawing& d, const QRectF& control, const QRectF& view) {
    constexpr double gap = 4;
    constexpr double pen = 2.5;
    QRectF ring = control.adjusted(-gap, -gap, gap, gap);
    if (view.contains(control)) ring &= view.adjusted(pen / 2, pen / 2, -pen / 2, -pen / 2);
    d.box(ring, std::min(14.0, ring.height() / 2), {}, d(Tone::Leader), pen);
}

} // namespace

PictureButtons::PictureButtons(CanvasView& canvas) : CanvasTool(canvas), lastInTabOrder_(&canvas) {
    scene().leaveRoomForButtons();
    add_ = newButton("addWorkerButton");
    connect(add_, &QAbstractButton::clicked, this, &PictureButtons::addWorkerWanted);
    snapshot_ = newButton("snapshotButton");
    connect(snapshot_, &QAbstractButton::clicked, this, &PictureButtons::snapshotWanted);
    restore_ = newButton("restoreButton");
    connect(restore_, &QAbstractButton::clicked, this, [this] {
        Q_EMIT restoreWanted(shownSnapshot(), restore_->mapToGlobal(restore_->rect().bottomLeft()));
    });
    legend_ = newButton("legendButton");
    legend_->setCheckable(true);
    connect(legend_, &QAbstractButton::toggled, this, [this] {
        if (!scene().empty()) follow();
        scene().update();
    });
    fit_ = newButton("fitButton");
    connect(fit_, &QAbstractButton::clicked, &canvas, &CanvasView::fit);
    retranslate();
    onLanguageChange(canvas.viewport(), [this] { retranslate(); });
}

void PictureButtons::retranslate() {
    add_->setToolTip(tr("Adds a machine for pods"));
    snapshot_->setToolTip(tr("Saves all that etcd stores"));
    restore_->setToolTip(tr("Brings the cluster back to this snapshot"));
    legend_->setToolTip(tr("Explains what is on the diagram"));
    fit_->setToolTip(tr("Shows the whole diagram (Ctrl+0)"));
    if (!scene().empty()) follow();
}

QAbstractButton* PictureButtons::newButton(const char* name) {
    auto* button = new InvisibleButton(view(), name);
    QWidget::setTabOrder(std::exchange(lastInTabOrder_, button), button);
    return button;
}

void PictureButtons::outline(Control control) {
    if (std::exchange(outline_, control) != control) scene().update();
}

void PictureButtons::setLegendShown(bool shown) {
    legend_->setChecked(shown);
}

bool PictureButtons::legendShown() const {
    return legend_->isChecked();
}

// What the legend covers cannot be clicked.
bool PictureButtons::press(const QMouseEvent& event) {
    return legendShown() && legendBox_.contains(event.position());
}

const diagram::ControlPlaneLayout* PictureButtons::plane() const {
    return scene().layout().as<diagram::ControlPlaneLayout>();
}

quint32 PictureButtons::shownSnapshot() const {
    const auto& all = scene().picture().snapshots;
    return (plane() ? all[plane()->snapshot] : all.back()).number;
}

std::span<const diagram::RecordCard> PictureButtons::recordCards() const {
    if (plane()) return plane()->records.cards;
    if (const diagram::WorkloadsLayout* grid = scene().layout().grid()) return grid->scalable;
    if (const auto* store = scene().layout().as<diagram::StoreLayout>()) return store->scalable;
    return {};
}

void PictureButtons::addScaleButton() {
    const std::size_t card = scales_.size() / 2;
    const bool adds = scales_.size() % 2 == 1;
    QAbstractButton* button = scales_.emplace_back(newButton(adds ? "moreButton" : "fewerButton"));
    button->setFocusPolicy(Qt::NoFocus); // The keyboard has "Scale…" in the card's menu.

    connect(button, &QAbstractButton::clicked, this, [this, card, adds] {
        if (card >= recordCards().size()) return;
        const diagram::RecordCard& its = recordCards()[card];
        Q_EMIT scaleWanted(objectPart(its.kind, its.workload.ns, its.workload.name), adds ? 1 : -1);
    });
}

void PictureButtons::placeScales() {
    while (scales_.size() < 2 * recordCards().size()) addScaleButton();

    for (std::size_t i = 0; i < scales_.size(); ++i) {
        if (i / 2 >= recordCards().size()) {
            scales_.at(i)->hide();
            continue;
        }
        const diagram::RecordCard& card = recordCards()[i / 2];
        const QString name = i % 2 == 0 ? tr("One pod fewer of %1") : tr("One more pod of %1");
        placeButton(*scales_.at(i), inView(i % 2 == 0 ? card.fewer : card.more),
                    name.arg(QString::fromStdString(card.workload.name)));
        scales_.at(i)->setToolTip(tr("Changes the desired number of pods"));
    }
}

void PictureButtons::placeSnapshotButtons() {
    diagram::Box camera, restore;
    if (const auto* store = scene().layout().as<diagram::StoreLayout>())
        std::tie(camera, restore) = std::pair(store->camera, store->restore);
    else if (plane() && scene().frame().machines)
        std::tie(camera, restore) = std::pair(plane()->camera, plane()->restore);

    placeButton(*snapshot_, inView(camera), tr("Take a snapshot"));
    placeButton(*restore_, inView(restore),
                restore.empty() ? tr("Restore…") : tr("Restore snapshot %1…").arg(shownSnapshot()));
}

// Layouts leave a line of their own small text for the buttons, so these grow no larger than that.
Look PictureButtons::lookOfCorner() const {
    Look look = scene().look();
    const diagram::Fit& fit = scene().layout().fit;
    if (!scene().board())
        look.letters =
            std::min(look.letters, fit.words * fit.scale * look.slide / look.smallestText());
    look.scale = 1;
    return look;
}

void PictureButtons::follow() {
    placeSnapshotButtons();
    placeScales();

    const Look look = lookOfCorner();
    const bool low = !scene().layout().fit.legend; // A folded picture keeps no row free.
    const int height = qRound(look.px(12)) + (low ? 4 : 10);
    const int foot = scene().board() ? scaled(int(diagram::WorkerLine::height)) - 4 : low ? 0 : 2;
    QPoint corner(view().viewport()->width() - 12, view().viewport()->height() - foot - height);
    const auto placeInCorner = [&](QAbstractButton& button, const QString& name) {
        const int width = qRound(beforeCornerText + textWidth(look, name, {.px = 12})) + 8;
        corner.rx() -= width + 2;
        placeButton(button, {corner, QSize(width, height)}, name);
    };
    // Each of these two appears once there is something to take back.
    corner_ = corner;
    view().isFitted() ? fit_->hide() : placeInCorner(*fit_, tr("Fit"));
    legendShown() ? placeInCorner(*legend_, tr("Legend")) : legend_->hide();
    // Tiles, folded cards and cards that were moved leave no place in the row.
    const diagram::Box& card = scene().layout().addWorker;
    const bool isOneWorker = scene().layout().as<diagram::WorkerLayout>() != nullptr;
    if (card.empty() && scene().room().addWorker && !scene().board() && !isOneWorker)
        placeInCorner(*add_, tr("Add a worker"));
    else
        placeButton(*add_, inView(card), tr("Add a worker"));

    scene().setCornerButtons(
        view().mapToScene(QRect(corner, corner_ + QPoint(0, height))).boundingRect());
}

void PictureButtons::drawAddCard(Drawing& d) const {
    const QRectF box = toQt(scene().layout().addWorker);
    d.box(box, 12, d(add_->underMouse() ? Tone::Hover : Tone::Canvas), d(Tone::InkSoft), 1.5,
          Qt::CustomDashLine);
    const bool hasWords = box.width() > 5 * d.look().px(12);
    const QPointF plus = box.center() - QPointF(0, hasWords ? 16 : 0);
    d.dot(plus, hasWords ? 16 : 12, d(Tone::Ink));
    d.strokeAt(plus, plusGlyph(), d(Tone::Canvas), 1.6, 1.3);
    if (!hasWords) return;

    const Words words{.px = 13, .weight = semiBold, .ink = d(Tone::Ink), .align = Qt::AlignHCenter};
    const QString name = add_->accessibleName();
    const qsizetype space = name.lastIndexOf(' ');
    const double room = box.width() - 10;
    QPointF at = plus + QPointF(0, 20);
    for (const QString& line : d.fits(name, words, room)
                                   ? QStringList{name}
                                   : QStringList{name.left(space), name.mid(space + 1)}) {
        at.ry() += 1.25 * d.look().px(13);
        if (d.fits(line, words, room)) d.text(at, line, words);
    }
}

void PictureButtons::drawScene(Drawing& full) const {
    Drawing d = full.dimmedTo(scene().spotlight().lit.isEmpty() ? 1 : paleStrength);
    if (!scene().layout().addWorker.empty()) drawAddCard(d);
    if (!plane() || !scene().frame().machines) return;
    drawCamera(d, toQt(plane()->camera), snapshot_->accessibleName(),
               d(snapshot_->underMouse() ? Tone::Ink : Tone::Border));
    const Words words = boldWords(d, Qt::AlignHCenter);
    const QRectF box = toQt(plane()->restore);
    if (box.isEmpty()) return;
    d.box(box, 7, d(Tone::Hover), d(restore_->underMouse() ? Tone::Ink : Tone::Border));
    d.label(box.center(), d.firstThatFits({tr("Restore…")}, words, box.width() - 4), words);
}

// Above its button, in as many columns as the height asks for and the width allows.
void PictureButtons::drawLegend(Drawing& d) const {
    constexpr double margin = 12;
    const std::vector<CanvasSign> signs = signsSeen(scene(), d.look());
    const Words words{.px = 12, .ink = d(Tone::Ink), .above = true};
    const QString help = CanvasText::tr("Help › All symbols");
    const double half = legendSignHalf(d.look()), pitch = 2 * half + 6;
    double lead = 0, text = d.width(help, words);
    for (const CanvasSign& sign : signs) {
        lead = std::max(lead, 2 * half * sign.wide + 8);
        text = std::max(text, d.width(sign.brief, words));
    }
    const QPointF corner = corner_ - QPoint(0, 4);
    const double column = lead + text + margin;
    const int all = int(signs.size()) + 1;
    const int rows = std::clamp(int((corner.y() - 3 * margin) / pitch), 1, all);
    const int columns = std::max(1, std::min((all + rows - 1) / rows, int(corner.x() / column)));
    const QPointF size(columns * column + margin, rows * pitch + margin);
    legendBox_ = QRectF(corner - size, corner);
    d.box(legendBox_, 10, d(Tone::Panel), d(Tone::Border));
    const int shown = std::min(all, rows * columns);
    for (int i = 0; i < shown; ++i) {
        const int across = i / rows;
        const QPointF at = legendBox_.topLeft() +
                           QPointF(margin + across * column, margin / 2 + (i % rows + 0.5) * pitch);
        const CanvasSign* sign = i + 1 < shown ? &signs[std::size_t(i)] : nullptr;
        if (sign) sign->paint(d, at + QPointF(lead / 2 - 4, 0), half);
        d.label(at + QPointF(lead, 0), sign ? sign->brief : help, words);
    }
}

QRect PictureButtons::outlined() const {
    const auto boxOf = [](const QWidget* button) {
        return button->isHidden() ? QRect() : button->geometry();
    };
    if (outline_ == Control::AddWorker) return boxOf(add_);
    if (outline_ == Control::TakeSnapshot) return boxOf(snapshot_);
    if (outline_ == Control::Restore) return boxOf(restore_);
    const cluster::Picture& picture = scene().picture();
    if (outline_ != Control::LeaderSwitch || picture.etcdLeader < 0) return {};
    const auto* card =
        scene().layout().controlPlane(picture.processes[std::size_t(picture.etcdLeader)].machine);
    return card ? inView(card->power).adjusted(4, 4, -4, -4) : QRect();
}

void PictureButtons::drawView(Drawing& d) const {
    const Look look = lookOfCorner();
    Drawing corner(d.painter(), look);
    if (!fit_->isHidden()) drawCornerButton(corner, *fit_, fitGlyph());
    if (!legend_->isHidden()) drawCornerButton(corner, *legend_, legendGlyph());
    if (!add_->isHidden() && scene().layout().addWorker.empty())
        drawCornerButton(corner, *add_, plusGlyph());
    if (const QRectF box = outlined(); !box.isEmpty())
        drawRingAround(d, box, view().viewport()->rect());
    if (legendShown()) drawLegend(d);
}

} // namespace maqueta::views
