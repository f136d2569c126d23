// A transition leads from one drawing to the next, by the keys of their parts.
#include "test_program.h"
#include "views/canvas/transition.h"

#include <QTest>

using namespace maqueta;

class TransitionTest : public QObject {
    Q_OBJECT

    using Mode = views::Transition::Mode;
    static constexpr double half = views::transitionMs / 2, whole = views::transitionMs;

    // A card with a name and a bar.
    static views::DrawnPart card(const QString& name, QPointF corner, double bar = 20) {
        views::DrawnPart part{name,
                              {.kind = views::Part::Kind::Machine, .machine = name},
                              {corner, QSizeF(100, 60)},
                              {}};
        views::Drawing d(part.primitives, {});
        d.box(part.box, 12, Qt::white, Qt::black);
        d.label(corner + QPointF(10, 15), name, views::boldWords(d));
        d.box({corner + QPointF(10, 40), QSizeF(bar, 10)}, 5, Qt::green);
        return part;
    }

private Q_SLOTS:
    void aPartGlidesAsItIsAndIsHitWhereItIsSeen() {
        views::Transition transition;
        transition.follow({card("a", {0, 0})}, 0, Mode::Moves);
        const views::DrawnPart moved = card("a", {400, 0});
        QCOMPARE(transition.follow({moved}, 0, Mode::Moves).at(0).box.x(), 0);

        const views::DrawnPart halfway = transition.follow({moved}, half, Mode::Cuts).at(0);
        QCOMPARE(halfway.box.x(), 200);
        QCOMPARE(halfway.primitives.size(), 3U);
        QVERIFY(halfway.primitives[1].what == moved.primitives[1].what);
        QCOMPARE(transition.movingPartAt({250, 30}), moved.part);

        QVERIFY(transition.follow({moved}, whole, Mode::Cuts).at(0).primitives == moved.primitives);
        QVERIFY(!transition.isRunning());
    }

    void aPartThatRestsAboveAGlidingOneTakesItsClicks() {
        views::Transition transition;
        const views::DrawnPart above = card("b", {260, 0}), moved = card("a", {400, 0});
        transition.follow({card("a", {0, 0}), above}, 0, Mode::Moves);
        transition.follow({moved, above}, 0, Mode::Moves);
        transition.follow({moved, above}, half, Mode::Cuts);

        QCOMPARE(transition.movingPartAt({250, 30}), moved.part);
        QVERIFY(!transition.movingPartAt({270, 30}));
    }

    void aBarFills() {
        const views::DrawnPart low = card("a", {}, 20), high = card("a", {}, 80);
        const views::DrawnPart halfway = views::blend(&low, &high, 0.5, false);
        QCOMPARE(std::get<views::Primitive::Box>(halfway.primitives.at(2).what).box.width(), 50);
    }

    void whatComesGrowsAndWhatHasGoneIsStillDrawnWhileItShrinks() {
        views::Transition transition;
        transition.follow({card("old", {0, 0})}, 0, Mode::Moves);
        const views::DrawnParts next{card("new", {200, 0})};
        transition.follow(next, 0, Mode::Moves);

        const views::DrawnParts halfway = transition.follow(next, half, Mode::Moves);
        QCOMPARE(halfway.size(), 2U);
        for (const views::DrawnPart& part : halfway) {
            QCOMPARE(part.box.width(), 65.0);
            QCOMPARE(part.primitives.at(0).opacity, 0.5);
        }
        QCOMPARE(transition.follow(next, whole, Mode::Moves).size(), 1U);
    }

    void reducedMotionOnlyFadesAndScrubbingCuts() {
        for (const Mode mode : {Mode::Fades, Mode::Cuts}) {
            views::Transition transition;
            transition.follow({card("a", {0, 0})}, 0, mode);
            transition.follow({card("a", {400, 0})}, 0, mode);

            const views::DrawnPart halfway =
                transition.follow({card("a", {400, 0})}, half, mode).at(0);
            QCOMPARE(halfway.box.x(), 400);
            QCOMPARE(halfway.primitives.size(), mode == Mode::Fades ? 6U : 3U);
        }
    }
};

MAQUETA_TEST(TransitionTest)
#include "transition_test.moc"
