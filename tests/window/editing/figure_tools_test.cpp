// Find calls, Draw as and Arrange anew, as a person uses them in the export dialog.
#include "test_program.h"
#include "window/editing/figure_desk.h"

#include <QTreeWidget>

using namespace maqueta;
using tests::waitMs;

class FigureToolsTest : public QObject {
    Q_OBJECT

    using Form = diagram::Element::Form;

    tests::FigureDesk desk_;

    QStringList drawnCalls() const {
        QStringList calls;
        for (const views::Part& part : desk_.figure().parts())
            if (part.kind == views::Part::Kind::Edge)
                calls << part.object.name + " " + part.to.name;
        calls.sort();
        return calls;
    }
    bool isDrawnAs(const std::string& name, Form form) const {
        return std::ranges::any_of(desk_.board().elements, [&](const diagram::Element& element) {
            return element.id.name == name && element.form == form;
        });
    }
    QRectF boxOf(const char* name) const { return desk_.figure().boxOf(desk_.deployment(name)); }

    void drawAs(const char* name, const QString& role) {
        QTimer look;
        look.callOnTimeout([&] {
            auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
            if (!menu) return;

            look.stop();
            QAction* roles = tests::entryOf(*menu, "Draw as");
            tests::clickEntry(menu, roles);
            QTRY_VERIFY_WITH_TIMEOUT(roles->menu()->isVisible(), waitMs);
            tests::clickEntry(roles->menu(), tests::entryOf(*roles->menu(), role));
        });
        look.start(20);

        QWidget* surface = desk_.figure().viewport();
        const QPoint at = desk_.pixelOfBox(name);
        QContextMenuEvent click(QContextMenuEvent::Mouse, at, surface->mapToGlobal(at));
        QApplication::sendEvent(surface, &click);
        QTRY_VERIFY_WITH_TIMEOUT(!look.isActive(), waitMs);
    }

private Q_SLOTS:
    void init() { desk_.openFigure(); }
    void cleanup() { desk_.close(); }

    void onlyTheTickedCallsOfASourceFolderAreDrawn() {
        QCOMPARE(drawnCalls(), QStringList());
        desk_.findCallsIn(desk_.writeSources());
        auto* rows = desk_.foundCalls()->findChild<QTreeWidget*>();
        QCOMPARE(rows->topLevelItemCount(), 4);
        const auto rowOf = [&](const char* target) {
            return rows->findItems(target, Qt::MatchExactly, 2).value(0);
        };
        QCOMPARE(rowOf("orders")->text(3), "front/config.js:1");
        QCOMPARE(rowOf("orders")->checkState(0), Qt::Checked);
        QCOMPARE(rowOf("mailer")->checkState(0), Qt::Unchecked);

        rowOf("ledger")->setCheckState(0, Qt::Unchecked);
        qobject_cast<QComboBox*>(rows->itemWidget(rowOf("mailer"), 1))->setCurrentText("billing");
        tests::clickButton(*desk_.foundCalls(), "Draw the ticked calls");
        const QStringList ticked{"billing mailer", "front orders", "orders billing"};
        QTRY_COMPARE_WITH_TIMEOUT(drawnCalls(), ticked, waitMs);

        // A second search leaves out the two calls whose files name their caller.
        QTRY_VERIFY_WITH_TIMEOUT(!desk_.foundCalls(), waitMs);
        desk_.findCallsIn(desk_.writeSources());
        QCOMPARE(desk_.foundCalls()->findChild<QTreeWidget*>()->topLevelItemCount(), 2);
        tests::clickButton(*desk_.foundCalls(), "Cancel");
        QCOMPARE(desk_.dialog()->corrections().calls.size(), 3U);
    }

    void eachRoleGivesABoxItsShape() {
        const std::pair<const char*, Form> roles[] = {{"A store", Form::Store},
                                                      {"A queue", Form::Queue},
                                                      {"An entry", Form::Ingress},
                                                      {"A person", Form::Visitors},
                                                      {"A program", Form::Card}};
        for (const auto& role : roles) {
            QVERIFY2(!isDrawnAs("mailer", role.second), role.first);
            drawAs("mailer", role.first);
            QTRY_VERIFY2_WITH_TIMEOUT(isDrawnAs("mailer", role.second), role.first, waitMs);
            QVERIFY(isDrawnAs("orders", Form::Card));
        }
    }

    void arrangingAnewForgetsMovesAndKeepsOtherCorrections() {
        const auto distance = [&] { return boxOf("front").center() - boxOf("orders").center(); };
        const auto corrections = [&] { return desk_.dialog()->corrections(); };
        const QPointF atFirst = distance();
        QVERIFY(!tests::buttonOf(*desk_.dialog(), "Arrange anew")->isEnabled());

        QTest::mouseClick(desk_.figure().viewport(), Qt::LeftButton, {}, desk_.pixelOfBox("front"));
        QTest::keyClick(&desk_.figure(), Qt::Key_Up, Qt::ControlModifier);
        QTRY_VERIFY_WITH_TIMEOUT(distance() != atFirst, waitMs);
        drawAs("mailer", "A program");
        QTRY_COMPARE_WITH_TIMEOUT(corrections().roles.size(), 1U, waitMs);
        const QPointF moved = distance();

        tests::clickButton(*desk_.dialog(), "Arrange anew");
        QTRY_COMPARE_WITH_TIMEOUT(distance(), atFirst, waitMs);
        QCOMPARE(corrections().roles.size(), 1U);

        desk_.settle();
        tests::clickButton(*desk_.dialog(), "Undo");
        QTRY_COMPARE_WITH_TIMEOUT(distance(), moved, waitMs);
    }
};

MAQUETA_TEST(FigureToolsTest)
#include "figure_tools_test.moc"
