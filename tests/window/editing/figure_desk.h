// The export dialog with the figure of an application whose manifests name no call.
#pragma once

#include "app/window/dialogs/export_dialog.h"
#include "app/window/figure/suggested_calls.h"
#include "window/buttons.h"
#include "window/shape/small_shop.h"

#include <QFileDialog>
#include <QLineEdit>

namespace maqueta::tests {

class FigureDesk : public SmallShop {
public:
    static views::Part deployment(const char* name) {
        return views::objectPart("Deployment", "default", name);
    }

    void openFigure() {
        openWith(objectsOf({"front", "orders", "billing", "mailer", "ledger"}, 2), 3);
        show(Qt::Key_4);
        key(Qt::Key_E, Qt::ControlModifier);
        QTRY_VERIFY_WITH_TIMEOUT(dialog() && dialog()->isVisible(), waitMs);
        choiceOf(*dialog(), "What")->setCurrentText("Print layout");
        QTRY_VERIFY_WITH_TIMEOUT(!figure().boxOf(deployment("front")).isNull(), waitMs);
    }

    app::ExportDialog* dialog() const { return window().findChild<app::ExportDialog*>(); }
    views::FigureCanvas& figure() const { return *dialog()->findChild<views::FigureCanvas*>(); }
    const diagram::Board& board() const {
        return *static_cast<const views::CanvasScene*>(figure().scene())->board();
    }
    QPoint pixelOfBox(const char* name) const {
        return figure().mapFromScene(figure().boxOf(deployment(name)).center());
    }

    // Three calls have a caller by their folder, and one has none.
    QString writeSources() const {
        const QString root = folder() + "/sources";
        const std::pair<const char*, const char*> files[] = {
            {"front/config.js", "const orders = \"http://orders:80/api\";\n"},
            {"orders/application.properties", "billing.url=http://billing/charge\n"},
            {"billing/settings.py", "LEDGER = \"postgres://ledger:80/books\"\n"},
            {"tools/notify.sh", "curl http://mailer/send\n"}};
        for (const auto& [name, text] : files) {
            QFile file(root + '/' + name);
            QDir().mkpath(QFileInfo(file).path());
            if (!file.open(QIODevice::WriteOnly) || file.write(text) < 0)
                qFatal("cannot write %s", name);
        }
        return root;
    }

    app::SuggestedCalls* foundCalls() const { return dialog()->findChild<app::SuggestedCalls*>(); }

    void findCallsIn(const QString& path) {
        // The export dialog is modal too, so the other is looked for by its type.
        QTimer look;
        look.callOnTimeout([&] {
            auto* files = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
            auto* field = files ? files->findChild<QLineEdit*>() : nullptr;
            if (!field || !field->hasFocus()) return;

            look.stop();
            QTest::keyClicks(field, path);
            QTest::keyClick(field, Qt::Key_Return);
        });
        look.start(20);
        clickButton(*dialog(), "Find calls…");

        QVERIFY(foundCalls());
        QVERIFY2(foundCalls()->windowTitle().endsWith("sources"),
                 qPrintable(foundCalls()->windowTitle()));
        QTRY_VERIFY_WITH_TIMEOUT(foundCalls()->findChild<QProgressBar*>()->isHidden(), waitMs);
    }
};

} // namespace maqueta::tests
