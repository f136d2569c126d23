// The whole window for a test: with settings of its own, on the default cluster, paused; and the
// hands of a person on it.
#pragma once

#include "app/window/main_window.h"
#include "test_program.h"
#include "tests/views/places.h"
#include "views/canvas/canvas_scene.h"
#include "waiting.h"

#include <QApplication>
#include <QDragEnterEvent>
#include <QMenu>
#include <QMimeData>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

#include <deque>
#include <functional>
#include <memory>
#include <optional>

namespace maqueta::tests {

// Returns when the session has done what it was told, and the window shows the result.
inline void settle(app::Session& session) {
    const auto idle = std::make_shared<bool>(false);
    session.whenIdle([idle] { *idle = true; });
    QVERIFY(waitWhileWorking([&] { return *idle; }));
}

// Returns when the timers that wait for a double click have fired. Qt fires timers in the order of
// their deadlines, however late it comes to them.
inline void outlastDoubleClick() {
    QTimer later;
    later.setSingleShot(true);
    later.start(2 * QApplication::doubleClickInterval());
    QVERIFY(QTest::qWaitFor([&] { return !later.isActive(); }, waitMs));
}

// Moves the pointer onto an entry and clicks it. Qt 6.8 closes a menu when it is clicked before the
// pointer has moved.
inline void clickEntry(QMenu* menu, QAction* entry) {
    const QPoint centre = menu->actionGeometry(entry).center();
    for (int left = 8; left >= 0; --left)
        QTest::mouseMove(menu->windowHandle(), centre - QPoint(left, 0));
    QTest::mouseClick(menu, Qt::LeftButton, {}, centre);
}

class WindowStage {
public:
    struct Options {
        QSize size{1366, 768};
        QString language = QStringLiteral("en");
        app::ThemeChoice theme = app::ThemeChoice::Light;
        std::optional<app::MotionChoice> motion = {}; // none = as the desktop has it
        std::optional<int> textSize = {};
        // On a display without a window manager nobody else gives the window the focus.
        std::function<void(const QWidget&)> activate = {};
        bool isLive =
            false; // As a person gets it: with visitors, and each kind of story told once.
    };

    void open() { open(Options()); }
    void open(const Options& options) {
        qputenv("XDG_CONFIG_HOME", home_.path().toUtf8());
        QApplication::setAttribute(Qt::AA_DontUseNativeDialogs);
        preferences_ = std::make_unique<app::Preferences>();
        preferences_->setLanguage(options.language);
        preferences_->setTheme(options.theme);
        preferences_->setShopHasVisitors(options.isLive);
        preferences_->setExplainsEveryTime(!options.isLive);
        if (options.motion) preferences_->setMotion(*options.motion);
        if (options.textSize) preferences_->setTextSize(*options.textSize);
        window_ = std::make_unique<app::MainWindow>(*preferences_, QString());
        window_->showNormal();
        window_->resize(options.size);
        if (options.activate && QTest::qWaitForWindowExposed(window_.get(), waitMs))
            options.activate(*window_);
        QVERIFY(QTest::qWaitForWindowActive(window_.get(), waitMs));
        QTRY_VERIFY_WITH_TIMEOUT(canvas()->parts().size() > 30, waitMs); // the shop runs
        session().pause();
        QTRY_VERIFY_WITH_TIMEOUT(!now().playing, waitMs);
        canvas()->setFocus();
    }
    void close() { window_.reset(); }

    app::MainWindow& window() const { return *window_; }
    app::Preferences& preferences() const { return *preferences_; }
    QString folder() const { return home_.path(); }
    views::CanvasView* canvas() const { return window_->canvas(); }
    app::Session& session() const { return window_->session(); }
    // The session replaces its moment at any time, so the last ones are held for those who read.
    const app::Moment& now() const {
        auto moment = session().latest();
        if (held_.empty() || held_.back() != moment) held_.push_back(std::move(moment));
        if (held_.size() > 16) held_.pop_front();
        return *held_.back();
    }
    const cluster::Picture& picture() const { return *now().frame.picture; }

    void key(Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        window_->activateWindow(); // a box that was open had it
        QVERIFY(QTest::qWaitForWindowActive(window_.get(), waitMs));
        canvas()->setFocus();
        QTest::keyClick(canvas(), key, modifiers);
    }
    void trigger(std::string_view action) const { window_->registry().action(action)->trigger(); }
    void settle() const {
        tests::settle(session());
        const auto& scene = *static_cast<const views::CanvasScene*>(canvas()->scene());
        QVERIFY(waitWhileWorking([&] { return !scene.isArranging(); }));
    }
    void goTo(sim::Time at) {
        session().seek(at);
        QVERIFY(waitWhileWorking([&] { return picture().now == at; }));
        QTRY_VERIFY_WITH_TIMEOUT(!now().playing, waitMs);
        settle(); // The session has a moment before the window shows it.
    }
    QPoint centreOf(const views::Part& part) const { return uncoveredSpotOf(*canvas(), part); }

    // Whatever opens a menu or a box with a loop of its own; `then` gets it when it is there.
    // False when none came.
    bool withBox(const std::function<void()>& opens, const std::function<void(QWidget*)>& then) {
        bool seen = false;
        QTimer look;
        look.setInterval(20);
        QObject::connect(&look, &QTimer::timeout, &look, [&] {
            QWidget* box = QApplication::activePopupWidget();
            if (!box) box = QApplication::activeModalWidget();
            if (!box || seen) return;
            look.stop();
            seen = true;
            then(box);
        });
        look.start();
        opens();
        return QTest::qWaitFor([&] { return seen; }, waitMs);
    }

    // A drag, event by event: what the drag and drop machinery of a desktop sends. The mime data
    // is kept until it is over. False when the canvas did not take it.
    bool drop(QMimeData& mime, QPoint at, Qt::KeyboardModifiers keys = {}) {
        QWidget* surface = canvas()->viewport();
        QDragEnterEvent enter(at, Qt::CopyAction, &mime, Qt::LeftButton, keys);
        QApplication::sendEvent(surface, &enter);
        QDragMoveEvent move(at, Qt::CopyAction, &mime, Qt::LeftButton, keys);
        QApplication::sendEvent(surface, &move);
        if (!move.isAccepted()) {
            QDragLeaveEvent leave;
            QApplication::sendEvent(surface, &leave);
            return false;
        }
        QDropEvent drop(at, Qt::CopyAction, &mime, Qt::LeftButton, keys);
        QApplication::sendEvent(surface, &drop);
        return drop.isAccepted();
    }

private:
    mutable std::deque<std::shared_ptr<const app::Moment>> held_;
    QTemporaryDir home_;
    std::unique_ptr<app::Preferences> preferences_;
    std::unique_ptr<app::MainWindow> window_;
};

} // namespace maqueta::tests
