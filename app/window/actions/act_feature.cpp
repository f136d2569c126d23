#include "app/window/actions/act_feature.h"

#include "app/window/frame/selection.h"
#include "lessons/exercise/tools.h"
#include "views/canvas/drag/drop.h"
#include "views/canvas/words.h"
#include "views/lessons/exercise/exercise_state.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"

#include <QPainter>

namespace maqueta::app {

namespace {

const QString handSign = QStringLiteral("✋  ");
const QString promptSign = QStringLiteral("$  ");
const QString refusedSign = QStringLiteral("⊘");

QIcon iconOf(const QPainterPath& glyph, const QPalette& palette) {
    QPixmap pixmap(36, 36);
    pixmap.setDevicePixelRatio(2);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(views::roundPen(palette.color(QPalette::WindowText), 1.6));
    painter.translate(9, 9);
    painter.drawPath(glyph);
    return QIcon(pixmap);
}

} // namespace

bool ActFeature::refuses(const Like& like) const {
    const auto moment = session().latest();
    if (!like || !moment) return false;
    if (moment->lesson.isExercise) return true; // The student's turn has not come.
    return moment->exercise && !lessons::allowed(*like, moment->exercise->tools);
}

QString ActFeature::hands(const QString& text, const Like& like) const {
    return (refuses(like) ? refusedSign : QString()) + handSign + text;
}

QString ActFeature::kubectl(const QString& text, const Like& like) const {
    return (refuses(like) ? refusedSign : QString()) + promptSign + text;
}

// The signs of the texts become pictures: not every font has them.
void ActFeature::sign(QMenu& menu) {
    for (QAction* action : menu.actions()) {
        if (QMenu* below = action->menu()) sign(*below);
        QString text = action->text();
        if (text.startsWith(refusedSign)) {
            text.remove(0, refusedSign.size());
            action->setEnabled(false);
        }
        const bool hand = text.startsWith(handSign);
        if (!hand && !text.startsWith(promptSign)) continue;
        action->setIcon(iconOf(hand ? views::handGlyph() : views::promptGlyph(), menu.palette()));
        action->setText(text.mid(handSign.size()));
    }
}

std::shared_ptr<const cluster::Picture> ActFeature::picture() const {
    const auto moment = session().latest();
    return moment ? moment->frame.picture : nullptr;
}

Action::Test ActFeature::allowed(const cluster::Intervention& like) const {
    return [this, like = Like(like)] { return !refuses(like); };
}

QString ActFeature::withKey(const QString& text, QKeyCombination key) {
    return text + '\t' + QKeySequence(key).toString(QKeySequence::NativeText);
}

// A custom object may own pods, too.
bool ActFeature::hasPods(const Part& part) {
    return part.kind == Part::Kind::Pod ||
           (part.kind == Part::Kind::Object && !part.object.isRouter() &&
            (views::makesPods(part.object) || part.object.apiKind() == api::Kind::Other));
}

void ActFeature::act(cluster::Intervention what) const {
    notify({}); // Clears the message about the previous action.
    session().act(std::move(what));
}

QAction* ActFeature::addAct(QMenu& menu, const QString& text,
                            const cluster::Intervention& what) const {
    QAction* entry = menu.addAction(text, this, [this, what] { act(what); });
    entry->setData(QVariant::fromValue(what));
    return entry;
}

Part ActFeature::selected() const {
    return workspace_.selection->part();
}

QPoint ActFeature::centre() const {
    return workspace_.selection->centreOfCanvas();
}

} // namespace maqueta::app
