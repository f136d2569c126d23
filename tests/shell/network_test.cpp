// The programs of the network talk to each other over a pod's loopback.
#include "shell/lone_pod.h"
#include "test_program.h"

#include <QRegularExpression>

using namespace maqueta;

class NetworkTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aScriptPrintsWhatTheRealProgramsDo_data() {
        QTest::addColumn<QString>("script");
        QTest::addColumn<QString>("pattern"); // It covers both outputs, and then the status.
        const auto row = [](const char* script, const char* pattern) {
            QTest::newRow(script) << script << pattern;
        };
        row("wget -qO- localhost", "^home\n0$");
        row("wget localhost && cat index.html",
            "^Connecting to localhost \\(127.0.0.1:80\\)\n.*'index.html' saved\nhome\n0$");
        row("wget -q localhost; wget -q localhost",
            "^wget: can't open 'index.html': File exists\n1$");
        row("wget -q -P /tmp localhost/docs && cat /tmp/docs", "^manual\n0$");
        row("wget -qO- localhost/attic", "server returned error: HTTP/1.1 404 Not Found\n1$");
        row("wget -qS --spider localhost", "^  HTTP/1.1 200 OK\n.*  Content-Length: 5\n.*0$");
        row("wget -q localhost:81",
            "can't connect to remote host \\(127.0.0.1\\): Connection refused\n1$");
        row("wget -q nowhere:81", "^wget: bad address 'nowhere:81'\n1$");
        row("echo '127.0.0.1 old' >> /etc/hosts; wget -qO- old; getent hosts old",
            "^home\n127.0.0.1 +old\n0$");
        row("nc -l -p 9 -e sleep 9 & sleep 1; wget -qT2 localhost:9", "download timed out\n1$");
        row("curl -s localhost localhost/docs/", "^home\nmanual\n0$");
        row("curl localhost", "% Total.*home\n0$");
        row("curl -sI localhost", "^HTTP/1.1 200 OK\r\n.*close\r\n\r\n0$");
        row("curl -so /dev/null -w '%{http_code} ' localhost/docs; curl -sL localhost/docs",
            "^302 manual\n0$");
        row("curl -fsS localhost/attic",
            "^curl: \\(22\\) The requested URL returned error: 404\n22$");
        row("curl -s -w '%{http_code}\\n' localhost:81", "^000\n7$");
        row("curl -sS nowhere", "^curl: \\(6\\) Could not resolve host: nowhere\n6$");
        row("httpd -p 443 -h /www; curl -s https://localhost; echo $?; curl -sk https://localhost",
            "^60\nhome\n0$");
        row("(sleep 2; httpd -p 81 -h /www) & curl -s --retry 3 --retry-connrefused localhost:81",
            "^home\n0$");
        row("nc -l -p 9 -e sleep 9 & sleep 1; curl -sSm 2 --connect-timeout 1 localhost:9",
            "Operation timed out after 2000 milliseconds with 0 bytes received\n28$");
        row("nc -l -p 9 & sleep 1; curl -s -u a:b -H 'Host: shop' -d x=1 localhost:9/p",
            "^POST /p HTTP/1.1\r\nHost: shop\r\n.*Basic YTpi\r\n.*\r\n\r\nx=152$");
        row("echo pong | nc -l -p 9 & sleep 1; echo ping | nc localhost 9", "^ping\npong\n0$");
        row("printf 'GET / HTTP/1.0\\r\\n\\r\\n' | nc localhost 80", "^HTTP/1.1 200 OK.*home\n0$");
        row("nc -zv localhost 80; nc -z localhost 81", "^localhost \\(127.0.0.1:80\\) open\n1$");
        row("httpd -f", "bind: Address (already )?in use\n1$");
        row("netstat -tln; ip a", "0.0.0.0:80 .*LISTEN.*inet 10.244.1.2/24.*0$");
        row("gnu=1; wget localhost 2>/dev/null; wget localhost",
            "localhost\\)\\|127.0.0.1\\|:80... connected.\n.* 200 OK\n.*'index.html.1' saved.*0$");
        row("gnu=1; wget -q localhost/attic; echo $?; wget -q localhost:81", "^8\n4$");
        row("gnu=1; (sleep 2; httpd -p 81 -h /www) & wget -O- --retry-connrefused localhost:81",
            "refused.\nRetrying.*try: 2.*home\n.*0$");
        row("curl --ntlm localhost", "does not know curl --ntlm");
    }
    void aScriptPrintsWhatTheRealProgramsDo() {
        QFETCH(QString, script);
        QFETCH(QString, pattern);
        static const shell::RootImage gnu{images::unknownImage().root->files, shell::Userland::Gnu};
        tests::LonePod pod("unknown.example/tools", {}, [&](shell::ContainerConfig& config) {
            if (script.startsWith("gnu=1")) config.root = &gnu;
        });
        QCOMPARE(pod.sh("mkdir -p /www/docs; echo home > /www/index.html; "
                        "echo manual > /www/docs/index.html; httpd -h /www")
                     .status,
                 0);
        const tests::Outcome outcome = pod.sh("exec 2>&1; " + script.toStdString());
        const std::string all = outcome.out + outcome.err + std::to_string(outcome.status);
        QVERIFY2(QRegularExpression(pattern, QRegularExpression::DotMatchesEverythingOption)
                     .match(QString::fromStdString(all))
                     .hasMatch(),
                 all.c_str());
    }
};

MAQUETA_TEST(NetworkTest)
#include "network_test.moc"
