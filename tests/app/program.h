// The program that was built, run in a folder of its own.
#pragma once

#include "test_program.h"

#include <QFile>
#include <QObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

namespace maqueta::tests {

struct Ending {
    int status = -1; // -2: it crashed; -1: it hung
    QString out;
    QString errors;
};

class ProgramTest : public QObject {
protected:
    Ending start(const QStringList& words, const QByteArray& input = {}) const {
        QProcess process;
        process.setWorkingDirectory(folder_.path());
        process.start(program_, words);
        process.write(input);
        process.closeWriteChannel();
        if (!process.waitForFinished(60'000)) {
            process.kill();
            process.waitForFinished(waitMs);
            return {};
        }
        return {process.exitStatus() == QProcess::NormalExit ? process.exitCode() : -2,
                QString::fromUtf8(process.readAllStandardOutput()),
                QString::fromUtf8(process.readAllStandardError())};
    }
    QByteArray read(const QString& name) const {
        QFile file(folder_.filePath(name));
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    void write(const QString& name, const QByteArray& text) const {
        QFile file(folder_.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        QCOMPARE(file.write(text), text.size());
    }

    QTemporaryDir folder_;
    QString program_ = binaryPath("maqueta");
};

} // namespace maqueta::tests
