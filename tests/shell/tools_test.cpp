// The tools of a container say and do what those of BusyBox and GNU do.
#include "shell/applets/table.h"
#include "shell/lone_pod.h"
#include "test_program.h"

#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <random>

using namespace maqueta;

namespace {

struct ToolCase {
    std::string script;
    std::string out;
    std::string err = {};
    int status = 0;
};

const std::vector<ToolCase> everywhere = {
    {"date; sleep 1m 0.5 0.5; date +%T; date -d @86399 -Iseconds",
     "Thu Jan  1 00:00:00 UTC 2026\n00:01:01\n1970-01-01T23:59:59+00:00\n"},
    {"env -i A=1 B=2 env; printenv NONE", "A=1\nB=2\n", "", 1},
    {"hostname; hostname -i; whoami; id -u; uname", "lone\n10.244.1.2\nroot\n0\nLinux\n"},
    {"mkdir -p a/b; touch a/.h a/c; ln -s c a/l; ls -AF a; ls -R a",
     ".h\nb/\nc\nl@\na:\nb\nc\nl\n\na/b:\n"},
    {"touch a; sleep 1; touch b; ls -t; chmod +x,go= a; chmod -w a; chown 7:8 a; stat -c '%a %u "
     "%g' a",
     "b\na\n500 7 8\n"},
    {"mkdir a; echo 1 >a/f; cp -r a b; mv b/f b/g; cp a/. b -r; rm -r a; find . -type f",
     "./b/f\n./b/g\n"},
    {"mkdir -p a/b; echo 1 >a/x.log; find a -name '*.log' -exec cat {} \\; -delete; du a",
     "1\n4\ta/b\n8\ta\n"},
    {"yes | head -2; seq 9 | tail -n +8; seq -w 9 10 | tac", "y\ny\n8\n9\n10\n09\n"},
    {"echo a >f; (sleep 5; echo b >>f; echo a2 >>f) & timeout 9 tail -f f | grep a", "a\na2\n"},
    {"printf 'a=1\\nb=2\\n' >f; sed -i 's/^a=.*/a=3/;$d' f; cat f", "a=3\n"},
    {"echo a b c | xargs -n2 echo -; expr 2 '*' 3 + 1", "- a b\n- c\n7\n"},
    {"printf abc | md5sum; printf abc | base64 | base64 -d",
     "900150983cd24fb0d6963f7d28e17f72  -\nabc"},
    {"printf abc | sha256sum | cut -c-16", "ba7816bf8f01cfea\n"},
    {"dd if=/dev/zero of=f bs=1M count=2 2>/dev/null; wc -c <f", "2097152\n"},
    {"n=$(seq -s x 60); mkdir a b; echo 1 >a/$n; tar czf - a | tar -xzmf - -C b; cat b/a/$n",
     "1\n"},
    // The header of gzip names Unix on every host.
    {"touch a; tar czf - a | head -c 10 | tail -c 1 | base64", "Aw==\n"},
    {"printf 'a 1\\nb 2\\na 4\\n' | awk '{n[$1] += $2} END {for (k in n) print k, n[k]}'",
     "a 5\nb 2\n"},
};

const std::vector<ToolCase> inBusybox = {
    {"cat x", "", "cat: can't open 'x': No such file or directory\n", 1},
    {"ls x", "", "ls: x: No such file or directory\n", 1},
    {"mkdir a; rm a", "", "rm: 'a' is a directory\n", 1},
    {"echo hi >f; ls -l", "total 4\n-rw-r--r--    1 root     root             3 Jan  1 00:00 f\n"},
    {"tail -f x", "", "tail: can't open 'x': No such file or directory\ntail: no files\n", 1},
    {"timeout 1 sleep 5", "", "", 143},
    {"echo a >a; echo b >b; diff a b", "--- a\n+++ b\n@@ -1 +1 @@\n-a\n+b\n", "", 1},
    {"tar cf - /etc/passwd | tar tf -", "etc/passwd\n",
     "tar: removing leading '/' from member names\n"},
    {"sleep 99 & sleep 1; ps -o user,args | grep 99$; pkill sleep; sleep 1; pidof sleep",
     "root     sleep 99\n", "", 1},
};

const std::vector<ToolCase> inGnu = {
    {"cat x", "", "cat: x: No such file or directory\n", 1},
    {"ls x", "", "ls: cannot access 'x': No such file or directory\n", 2},
    {"mkdir a; rm a", "", "rm: cannot remove 'a': Is a directory\n", 1},
    {"echo hi >f; ls -l", "total 4\n-rw-r--r-- 1 root root 3 Jan  1 00:00 f\n"},
    {"timeout 1 sleep 5", "", "", 124},
    {"echo a >a; echo b >b; diff a b", "1c1\n< a\n---\n> b\n", "", 1},
};

const shell::Words stages = {"cat -n",
                             "head -n 3",
                             "head -c 17",
                             "tail -n 4",
                             "tail -n +2",
                             "sort",
                             "sort -r",
                             "sort -k2n",
                             "sort -t: -k2,2",
                             "uniq -c",
                             "uniq -d",
                             "rev",
                             "wc",
                             "tr a-c X",
                             "tr -ds b ' '",
                             "cut -c2-5",
                             "cut -d: -f2",
                             "grep -n 'a\\+b'",
                             "grep -vw a",
                             "grep -oE '[0-9]+|ab?'",
                             "grep -ic B",
                             "sed 's/\\(a*\\)b/<\\1>/g'",
                             "sed -n '2,/b/p'",
                             "sed '$!N;s/\\n/+/'",
                             "sed -E '/^a|7$/d'",
                             "awk '{print NF, $2}'",
                             "awk -F: '$1 ~ /a/ {n++} END {print n + 0}'",
                             "base64",
                             "md5sum",
                             "xargs -n3",
                             "od -cv",
                             "hexdump -Cv"};

} // namespace

class ToolsTest : public QObject {
    Q_OBJECT

    static void check(const std::string& image, const std::vector<ToolCase>& cases) {
        for (const ToolCase& one : cases) {
            const tests::Outcome got = tests::LonePod(image).sh("cd /tmp; " + one.script);
            const auto told = [&](const auto& what) {
                return QString::fromStdString(one.script + " | " + what.out + " | " + what.err +
                                              " | " + std::to_string(what.status));
            };
            QCOMPARE(told(got), told(one));
        }
    }

private Q_SLOTS:
    void toolsSpeakAsBusyboxDoes() {
        check("busybox:1.36", everywhere);
        check("busybox:1.36", inBusybox);
    }

    void toolsSpeakAsGnuDoes() {
        check("debian:12", everywhere);
        check("debian:12", inGnu);
    }

    void whatToolsLackIsSaidAndNotGuessed() {
        for (const char* script : {"ls --sort=size", "grep '\\(a\\)\\1'", "sed 'w f'", "dd if",
                                   "find -newer /", "awk '{print > \"f\"}'", "echo | sed ':a;ba'"})
            QVERIFY2(!tests::LonePod().sh(script).unknown.empty(), script);
    }

    void aFollowerOfThePodsOwnFileCostsNoEvents() {
        tests::LonePod pod("busybox:1.36", {"tail", "-f", "/dev/null", "/etc/passwd"});
        QCOMPARE(pod.outcomeOf().status, -1);
        QCOMPARE(pod.sandbox.run(pod.host(), pod.effects), sim::Time::never());
    }

    void oddArgumentsCrashNoTool() {
        const shell::Words odd = {"",      "-",     "--",   "/",           ".",
                                  "..",    "f",     "/etc", "/etc/passwd", "-n",
                                  "-c",    "-f",    "-r",   "-d",          "-s",
                                  "-1",    "+",     "0",    "1",           "9223372036854775807",
                                  "%",     "+%",    "\\",   "[",           "(",
                                  "s/",    "{",     "a-",   "xf",          "-k",
                                  "-exec", "-size", "$",    "\"",          "bs=1",
                                  "1.",    "\xff"};
        const unsigned seed = 30;
        qInfo("The seed is %u.", seed);
        std::mt19937 chance(seed);
        for (const shell::Applet& tool : shell::toolApplets()) {
            for (int round = 0; round < 12; ++round) {
                shell::Words args{std::string(tool.name)};
                for (auto count = chance() % 4; count > 0; --count)
                    args.push_back(odd[chance() % odd.size()]);
                QVERIFY(tests::LonePod("own/image").exec(args, "a b\n\nc", {}).err.size() <
                        1 << 20);
            }
        }
    }

    void textToolsAgreeWithTheRealBusybox() {
        const QString busybox = QStandardPaths::findExecutable("busybox");
        if (busybox.isEmpty()) QSKIP("BusyBox is not installed.");
        const unsigned seed = 1;
        qInfo("The seed is %u.", seed);
        std::mt19937 chance(seed);
        const QTemporaryDir folder;
        for (std::size_t round = 0; round < 2 * stages.size(); ++round) {
            std::string input;
            while (input.size() < 80) input += "aabB 17: \n"[chance() % 10];
            input += '\n';
            // The sed drops the last line, because BusyBox treats one without a line feed oddly.
            const std::string script = "busybox " + stages[chance() % stages.size()] +
                                       " | sed -n '$!p' | busybox " + stages[round % stages.size()];
            QProcess real;
            real.setWorkingDirectory(folder.path());
            real.start(busybox, {"sh", "-c", QString::fromStdString(script)});
            real.write(QByteArray::fromStdString(input));
            real.closeWriteChannel();
            QVERIFY(real.waitForFinished(tests::waitMs));
            const QByteArray asked = QByteArray::fromStdString(script + " gives ");
            QCOMPARE(asked + QByteArray::fromStdString(tests::LonePod().sh(script, input).out),
                     asked + real.readAllStandardOutput());
        }
    }
};

MAQUETA_TEST(ToolsTest)
#include "tools_test.moc"
