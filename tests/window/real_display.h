// A test of a real window runs on an X display of its own, where xdotool moves the pointer.
#pragma once

#include "test_program.h"

#include <QApplication>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

namespace maqueta::tests {

// Without Xvfb or xdotool the test runs on the usual platform, and should skip itself.
inline bool displayRuns = false;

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
