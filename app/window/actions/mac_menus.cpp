#include "app/window/actions/mac_menus.h"

#include "views/chrome/chrome.h"

#include <QGuiApplication>
#include <QMenuBar>

namespace maqueta::app {
namespace {

// A bar without a parent serves every window of the program.
class MacMenuBar final : public QMenuBar {
    Q_DECLARE_TR_FUNCTIONS(MacMenuBar)

public:
    MacMenuBar(const ActionRegistry& registry, QWidget* window)
        : menu_(addMenu(QString()))
        , minimize_(menu_->addAction(QString(), window, &QWidget::showMinimized)) {
        // Without a role, Qt would guess one from the text.
        minimize_->setMenuRole(QAction::NoRole);
        minimize_->setShortcut(Qt::CTRL | Qt::Key_M);
        registry.action("about")->setMenuRole(QAction::AboutRole);
        registry.action("preferences")->setMenuRole(QAction::PreferencesRole);
        menu_->addActions({registry.action("about"), registry.action("preferences")});
        showTexts();
        views::onLanguageChange(this, [this] { showTexts(); });
    }

private:
    void showTexts() {
        menu_->setTitle(tr("Window"));
        minimize_->setText(tr("Minimize"));
    }

    QMenu* menu_;
    QAction* minimize_;
};

} // namespace

void addMacMenus(const ActionRegistry& registry, QWidget* window) {
    if (QGuiApplication::platformName() != "cocoa") return;
    auto* bar = new MacMenuBar(registry, window);
    QObject::connect(&registry, &QObject::destroyed, [bar] { delete bar; });
}

} // namespace maqueta::app
