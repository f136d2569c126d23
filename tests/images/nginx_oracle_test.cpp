// The host's nginx and ours get the same random configurations and requests. Ours must answer the
// same, or say that it does not know. MAQUETA_SEED and MAQUETA_SCRIPTS choose others, and more.
#include "shell/grammar.h"
#include "shell/lone_pod.h"

#include <QProcess>
#include <QRegularExpression>
#include <QStandardPaths>
#include <QTemporaryDir>

using namespace maqueta;

class NginxOracleTest : public QObject {
    Q_OBJECT

    // Leaves out nginx's version, the reason phrase, and headers about dates and the transport.
    static std::string comparable(const std::string& bytes) {
        static const QRegularExpression version("nginx/[0-9.]+( \\(\\w+\\))?");
        auto response = shell::http::readResponse(bytes);
        if (!response) return "no answer";
        std::ranges::sort(response->headers);
        std::string text = std::to_string(response->status) + '\n';
        for (const auto& [name, value] : response->headers)
            if (!base::isListed(name, "Date Expires Last-Modified ETag Accept-Ranges Connection "
                                      "Content-Length Transfer-Encoding Vary"))
                text.append(name).append(": ").append(value) += '\n';
        return QString::fromStdString(text + response->body)
            .replace(version, "nginx/1")
            .toStdString();
    }

    std::string filled(const std::string& config, const std::string& front,
                       const std::string& back) const {
        return base::replaced(base::replaced(base::replaced(config, "FRONT", front), "BACK", back),
                              "HERE", here_);
    }

    // Both return one answer for each request, or none if nginx refuses the configuration.
    shell::Words ofReal(const std::string& config, const shell::Words& requests) const {
        for (const char* old : {"front", "back", "pid"}) QFile::remove(folder_.filePath(old));
        std::ofstream(here_ + "/conf")
            << filled(config, "unix:" + here_ + "/front", "unix:" + here_ + "/back");
        QProcess server, client;
        server.start(nginx_, {"-p", folder_.path(), "-c", "conf", "-e", "log", "-g",
                              "daemon off; master_process off;"});
        for (int waited = 0; !QFile::exists(folder_.filePath("pid")); ++waited)
            if (server.waitForFinished(1) || waited > tests::waitMs) return {};
        QStringList args{"-q"};
        for (const std::string& request : requests)
            args << "-si"
                 << "--path-as-is"
                 << "--noproxy"
                 << "*"
                 << "-HConnection:close"
                 << "-w"
                 << "\f"
                 << "--unix-socket" << folder_.filePath("front")
                 << QProcess::splitCommand(QString::fromStdString(request)) << "--next";
        args.removeLast();
        client.start(curl_, args);
        client.waitForFinished(tests::waitMs);
        server.kill();
        server.waitForFinished(tests::waitMs);
        shell::Words answers;
        for (const QByteArray& bytes : client.readAllStandardOutput().split('\f'))
            answers.push_back(comparable(bytes.toStdString()));
        answers.resize(requests.size());
        return answers;
    }

    // Returns nothing where the model says that it does not know.
    std::optional<shell::Words> ofOurs(const std::string& config,
                                       const shell::Words& requests) const {
        tests::LonePod pod("nginx:1.22.1");
        pod.sh(site() + "; cat >conf", filled(config, "80", "127.0.0.1:81"));
        pod.sandbox.exec("nginx", "main",
                         {.args = {"nginx", "-c", here_ + "/conf", "-g", "daemon off;"}},
                         pod.host());
        pod.runFor(sim::seconds(1));
        shell::Words answers;
        if (pod.outcomeOf("nginx").status < 0)
            for (const std::string& request : requests)
                answers.push_back(comparable(pod.sh("curl -si " + request).out));
        return pod.outcomeOf("nginx").unknown.empty() ? std::optional(answers) : std::nullopt;
    }

    std::string site() const {
        return "set -e; mkdir -p '" + here_ + "'; cd '" + here_ + "'; " + rules_.at("files")[0];
    }

    const QString nginx_ = QStandardPaths::findExecutable("nginx", {"/usr/sbin"});
    const QString curl_ = QStandardPaths::findExecutable("curl");
    const QTemporaryDir folder_;
    const std::string here_ = folder_.path().toStdString();
    const tests::Grammar::Rules rules_ = tests::Grammar::read("nginx.txt");

private Q_SLOTS:
    void nginxAgreesOrSaysThatItDoesNotKnow() {
        if (nginx_.isEmpty() || curl_.isEmpty()) QSKIP("nginx or curl is not installed.");
        QVERIFY(folder_.isValid());
        QCOMPARE(QProcess::execute("sh", {"-c", QString::fromStdString(site())}), 0);
        const int seed = tests::numberFromEnvironment("MAQUETA_SEED", 1);
        const int count =
            tests::numberFromEnvironment("MAQUETA_SCRIPTS", tests::quickOrLong(50, 150));
        qInfo("The seed is %d, and there are %d configurations.", seed, count);
        tests::Grammar grammar(rules_, seed);
        int served = 0, differences = 0;
        for (int i = 0; i < count; ++i) {
            const std::string own = grammar.expand("~(http)");
            const std::string config = grammar.expand("~(opening) ") + own + '}';
            shell::Words requests(12);
            for (std::string& request : requests) request = grammar.expand("~(request)");
            const std::optional<shell::Words> ours = ofOurs(config, requests);
            if (!ours) continue;
            const shell::Words real = ofReal(config, requests);
            served += !real.empty();
            if (real == *ours) continue;
            ++differences;
            const auto [inReal, inOurs] = std::ranges::mismatch(real, *ours);
            qWarning("Configuration:\n%s\ncurl %s\n--- nginx:\n%s\n--- Ours:\n%s", own.c_str(),
                     requests.begin()[inReal - real.begin()].c_str(),
                     real.empty() ? "refused" : inReal->c_str(),
                     ours->empty() ? "refused" : inOurs->c_str());
        }
        qInfo("The answers of %d configurations were compared.", served);
        QCOMPARE(differences, 0);
        QVERIFY2(served > count / 2, "Too many configurations were refused or not known.");
    }
};

MAQUETA_TEST(NginxOracleTest)
#include "nginx_oracle_test.moc"
