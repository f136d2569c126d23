// A change that means to keep the model's behaviour keeps every fingerprint in
// tests/data/fixed_runs.json. One that means to change it raises the number in
// model/cluster/model_number.cpp, so that saved documents know, and writes the fingerprints anew:
// run `history_tests fixed_runs` and `lessons_tests lessons` with UPDATE_GOLDEN=1. A new run, and a
// lesson whose file was edited, get their fingerprint that way without a new number.
#pragma once

#include "base/json.h"
#include "cluster/model_number.h"
#include "test_program.h"

#include <QFile>

namespace maqueta::tests {

class FixedRuns {
protected:
    using Json = base::Json;

    static QString path() { return tests::sourcePath("tests/data/fixed_runs.json"); }
    static std::string contentOf(const QString& path) {
        QFile file(path);
        if (!file.open(QIODevice::ReadOnly)) qFatal("%s cannot be read", qPrintable(path));
        return file.readAll().toStdString();
    }
    static Json all() { return Json::parse(contentOf(path())); }

    // `entry` is a part of `known`, and `number` names the model that made its section. `isNew`
    // says that what was run is not what the entry was made of.
    void compare(Json& known, Json& entry, const std::string& fingerprint, bool isNew,
                 const char* number = "model") {
        QVERIFY2(fingerprint.size() == 32 && fingerprint.find(' ') == std::string::npos,
                 fingerprint.c_str());
        const int model = cluster::modelNumber();
        const bool same = entry["fingerprint"] == fingerprint;
        if (qEnvironmentVariableIsSet("UPDATE_GOLDEN")) {
            raised_ = raised_ || model > known.value(number, model);
            QVERIFY2(same || isNew || raised_,
                     "the model behaves otherwise: raise its number first");
            known[number] = model;
            entry["fingerprint"] = fingerprint;
            QFile file(path());
            QVERIFY(file.open(QIODevice::WriteOnly));
            QVERIFY(file.write(QByteArray::fromStdString(known.dump(1) + "\n")) > 0);
            return;
        }
        QVERIFY2(same, isNew ? "it is new or was edited: see tests/history/fixed_runs.h"
                             : "the model behaves otherwise: see tests/history/fixed_runs.h");
        QCOMPARE(model, known.value(number, model));
    }

private:
    bool raised_ = false; // The number was seen to be higher than the file's.
};

} // namespace maqueta::tests
