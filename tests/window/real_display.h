// A test of a real window runs on an X display of its own, where xdotool moves the pointer.
#pragma once

#include "test_program.h"

#include <QApplication>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

namespace maqueta::tests {

// Without Xvfb or xdotool the test runs on the usual platform, and should skip itself.
inline bool displayRuns = false;

namespace hand {

// The window goes on while the tool works.
inline void xdotool(const QStringList& words) {
    QProcess tool;
    tool.start(QStringLiteral("xdotool"), words);
    QTRY_COMPARE_WITH_TIMEOUT(tool.state(), QProcess::NotRunning, waitMs);
    QCOMPARE(tool.exitCode(), 0);
}

inline void pointTo(QPoint global) {
    xdotool({"mousemove", QString::number(global.x()), QString::number(global.y())});
}

inline void click(QPoint global) {
    pointTo(global);
    xdotool({"click", "1"});
}

// A drag keeps this thread in a loop of its own, so a timer moves the hand. It takes each step
// only when the window is back in a loop, so that no steps come at once.
inline void drag(QPoint from, QPoint to) {
    constexpr int dragSteps = 12, stepMs = 50;
    const auto at = [](QPoint p) {
        return QStringList{"mousemove", QString::number(p.x()), QString::number(p.y())};
    };
    QList<QStringList> steps{at(from), {"mousedown", "1"}};
    for (int i = 1; i <= dragSteps; ++i) steps << at(from + (to - from) * i / dragSteps);
    steps << QStringList{"mouseup", "1"};
    QTimer hand;
    hand.setSingleShot(true);
    hand.callOnTimeout([&] {
        QCOMPARE(QProcess::execute("xdotool", steps.takeFirst()), 0);
        if (!steps.isEmpty()) hand.start();
    });
    hand.start(stepMs);
    QTRY_VERIFY_WITH_TIMEOUT(steps.isEmpty(), waitMs);
}

} // namespace hand

template <class Test>
int runOnADisplay(int argc, char** argv) {
    QTemporaryDir config;
    qputenv("XDG_CONFIG_HOME", config.path().toUtf8());
    QProcess server;
    if (!QStandardPaths::findExecutable("Xvfb").isEmpty() &&
        !QStandardPaths::findExecutable("xdotool").isEmpty()) {
        server.start("Xvfb",
                     {"-displayfd", "1", "-screen", "0", "1366x768x24", "-nolisten", "tcp"});
        if (server.waitForStarted() && server.waitForReadyRead(waitMs)) {
            displayRuns = true;
            qputenv("DISPLAY", ":" + server.readLine().trimmed());
            qputenv("QT_QPA_PLATFORM", "xcb");
        }
    }
    int result = 1;
    {
        QApplication application(argc, argv);
        Test test;
        result = QTest::qExec(&test, argc, argv);
    }
    server.terminate();
    server.waitForFinished(waitMs);
    return result;
}

} // namespace maqueta::tests
