// This class drives a headless Chromium through the DevTools protocol. It talks over a pipe, and
// the browser can resolve no name, so nothing here touches a network.
#pragma once

#include "test_program.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QUrl>

namespace maqueta::tests {

class Chromium {
public:
    static bool isInstalled() { return !QStandardPaths::findExecutable("chromium").isEmpty(); }

    Chromium() {
        // Chromium reads descriptor 3 and writes to 4. Its sandbox does not start in a container.
        process_.start("sh", {"-c", R"(exec chromium "$@" 3<&0 4>&1 >/dev/null 2>&1)", "sh",
                              "--headless", "--no-sandbox", "--disable-gpu", "--no-first-run",
                              "--disable-dev-shm-usage", "--remote-debugging-pipe",
                              "--disable-background-networking", "--disable-component-update",
                              "--host-resolver-rules=MAP * ~NOTFOUND",
                              "--user-data-dir=" + profile_.path(), "about:blank"});
        const QJsonValue tab = call("Target.createTarget", {{"url", "about:blank"}})["targetId"];
        session_ =
            call("Target.attachToTarget", {{"targetId", tab}, {"flatten", true}})["sessionId"]
                .toString();
        for (const char* domain : {"Page", "Runtime", "Log", "Network"})
            call(domain + QStringLiteral(".enable"));
    }
    ~Chromium() {
        session_.clear();
        call("Browser.close");
        process_.waitForFinished(waitMs);
    }
    Q_DISABLE_COPY_MOVE(Chromium)

    // Returns an empty object when the browser does not answer.
    QJsonObject call(const QString& method, const QJsonObject& parameters = {}) {
        QJsonObject message{{"id", ++calls_}, {"method", method}, {"params", parameters}};
        if (!session_.isEmpty()) message["sessionId"] = session_;
        process_.write(QJsonDocument(message).toJson(QJsonDocument::Compact) + '\0');
        for (message = next(); !message.isEmpty(); message = next())
            if (message["id"] == calls_) break;
        return message["result"].toObject();
    }

    void open(const QString& file) {
        loaded_ = false;
        requests.clear();
        call("Page.navigate", {{"url", QUrl::fromLocalFile(file).toString()}});
        while (!loaded_ && !next().isEmpty()) {
        }
    }

    QJsonValue value(const QString& expression) {
        const QJsonObject answer =
            call("Runtime.evaluate", {{"expression", expression}, {"returnByValue", true}});
        return answer["result"]["value"];
    }

    void press(const QString& key) {
        for (const char* type : {"keyDown", "keyUp"})
            call("Input.dispatchKeyEvent", {{"type", type}, {"key", key}});
    }

    QStringList requests;   // The open page has asked for these addresses.
    QStringList complaints; // These are exceptions, and what the page's policy has refused.

private:
    QJsonObject next() {
        while (!unread_.contains('\0')) {
            if (process_.bytesAvailable() == 0 && !process_.waitForReadyRead(60'000)) return {};
            unread_ += process_.readAll();
        }
        const qsizetype end = unread_.indexOf('\0');
        const QJsonDocument message = QJsonDocument::fromJson(unread_.left(end));
        unread_.remove(0, end + 1);
        const QString event = message["method"].toString();
        loaded_ = loaded_ || event == "Page.loadEventFired";
        if (event == "Network.requestWillBeSent")
            requests << message["params"]["request"]["url"].toString();
        if (event == "Runtime.exceptionThrown" || event == "Log.entryAdded")
            complaints << QString::fromUtf8(message.toJson());
        return message.object();
    }

    QTemporaryDir profile_;
    QProcess process_;
    QByteArray unread_;
    QString session_;
    int calls_ = 0;
    bool loaded_ = false;
};

} // namespace maqueta::tests
