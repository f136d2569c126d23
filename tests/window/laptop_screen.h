// Runs a test without a display, on the screen of a laptop. Dialogs and menus size themselves by
// the screen, and Qt's own is 800 pixels square.
#pragma once

#include "test_program.h"

#include <QTemporaryFile>

namespace maqueta::tests {

template <class Test>
int runOnALaptop(int argc, char** argv) {
    QTemporaryFile screens;
    if (!screens.open()) qFatal("no temporary file can be written");
    screens.write(R"({"screens": [{"name": "laptop", "width": 1366, "height": 768}]})");
    screens.close();

    qputenv("QT_QPA_PLATFORM", "offscreen:configfile=" + screens.fileName().toLocal8Bit());
    return runClass<Test>(argc, argv);
}

} // namespace maqueta::tests
