// Writes small repositories, and exports their figures with the real program.
#pragma once

#include "app/program.h"
#include "base/json.h"

#include <QDir>

namespace maqueta::tests {

class RepositoryTest : public ProgramTest {
protected:
    Ending run(const QString& words) const { return start(("export " + words).split(' ')); }
    Ending draw(const QString& words) const { return run("--subject application " + words); }

    static QByteArray workload(const QByteArray& name, const QByteArray& image = {},
                               const QByteArray& container = {}, const QByteArray& pod = {}) {
        return QByteArray(R"(---
{apiVersion: v1, kind: Service, metadata: {name: NAME},
 spec: {selector: {app: NAME}, ports: [{port: 80}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME},
 spec: {selector: {matchLabels: {app: NAME}}, template: {metadata: {labels: {app: NAME}},
 spec: {POD containers: [{CONTAINER name: c, image: IMAGE}]}}}}
)")
            .replace("POD", pod)
            .replace("CONTAINER", container)
            .replace("IMAGE", image.isEmpty() ? "example/" + name + ":1" : image)
            .replace("NAME,", name + ',')
            .replace("NAME}", name + '}');
    }
    static QByteArray variable(const QByteArray& name, const QByteArray& value) {
        return "env: [{name: " + name + ", value: '" + value + "'}],";
    }
    void writeIn(const QString& path, const QByteArray& text) const {
        QVERIFY(QDir(folder_.path()).mkpath(path.section('/', 0, -2)));
        write(path, text);
    }

    // Returns each call as "web>db", with "?" behind a guess and with the place of a find.
    QString callsIn(const QString& file) const {
        QStringList calls;
        const base::Json figure = base::Json::parse(read(file).toStdString());
        for (const base::Json& edge : figure["edges"]) {
            const auto nameOf = [&](const char* end) {
                return QString::fromStdString(edge[end].get<std::string>()).section('/', -1);
            };
            if (edge["type"] != "calls" && edge["type"] != "may-call") continue;

            calls << nameOf("from") + '>' + nameOf("to") + (edge.contains("guessed") ? "?" : "");
            if (edge.contains("file"))
                calls.last() += QString::fromStdString('@' + edge["file"].get<std::string>() + ':' +
                                                       edge["line"].dump());
        }
        return calls.join(' ');
    }

    static QByteArray settings(const QByteArray& data) {
        return "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: all}, data: {" + data +
               "}}\n";
    }
};

} // namespace maqueta::tests
