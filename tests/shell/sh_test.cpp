// The shell runs scripts as ash, dash and bash do, lives in simulated time, and talks to a person.
#include "shell/lone_pod.h"
#include "test_program.h"

using namespace maqueta;

class ShTest : public QObject {
    Q_OBJECT

    struct Row {
        const char* shell;
        const char* script;
        const char* printed; // Its errors follow its output.
        int status = 0;
    };

    static std::vector<Row> rows() {
        return {
            {"sh", "nothing; cd /nowhere",
             "sh: nothing: not found\nsh: cd: line 0: can't cd to /nowhere: No such file or "
             "directory\n",
             2},
            {"sh", "echo early\nif then", "early\nsh: syntax error: unexpected \"then\"\n", 2},
            {"sh", "echo 'open", "sh: syntax error: unterminated quoted string\n", 2},
            {"sh", "/etc/passwd", "sh: /etc/passwd: Permission denied\n", 126},
            {"sh", "set -u; echo $a; echo on", "sh: a: parameter not set\n", 2},
            {"sh", "set -x; a='1 2' echo b 2>/dev/null", "b\n+ a='1 2' echo b\n"},
            {"sh", "echo ~ ~root/a '~'; cd; pwd; cd -", "/root /root/a ~\n/root\n/\n"},
            {"sh", "echo 'echo $0 $1' >/tmp/s; sh /tmp/s a", "/tmp/s a\n"},
            {"sh", "a=1 sh -c 'echo $a'; b=2; sh -c 'echo $a$b.'", "1\n.\n"},
            {"sh", "[ $$ = $(exec sh -c 'echo $PPID') ] && [ $RANDOM -lt 32768 ]", ""},
            {"sh", "while :; do echo y; done | { read a; echo $a; }", "y\n"},
            {"sh", "sleep 9 & kill $!; wait $!", "", 143},
            {"sh", "for i in $(seq 500); do true & done; wait; echo $i", "500\n"},
            {"sh", "echo 'x\\:' | { IFS=: read a b; echo $a; }", "x\n"},
            {"dash", "echo 'x\\:' | { IFS=: read a b; echo $a; }", "x:\n"},
            {"sh", "sleep 9 | read -t 1 a; echo $?", "1\n"},
            {"sh", "trap 'echo got' USR1; kill -USR1 $$; echo on", "got\non\n"},
            {"sh", "trap 'echo $?; exit 4' EXIT; set -e; false; echo on", "1\n", 4},
            {"sh", "f() { cat $1 $2 | cat; }; f <(echo a) <(echo b)", "a\nb\n"},
            {"sh", "sleep 9 & kill $(jobs -p); wait %1", "", 143},
            {"sh", "umask 027; umask -S; /bin/echo -n a; /bin/[ a = b ]", "u=rwx,g=rx,o=\na", 1},
            {"sh", "f() { f; }; f", "sh: maximum nesting level exceeded\n", 2},
            {"sh", "a=x; while :; do a=$a$a; done", "sh: out of memory\n", 2},
            {"sh", "set a; while :; do set \"$@\" \"$@\"; done", "sh: out of memory\n", 2},
            {"sh", "a=a; echo $((a))", "sh: expression recursion loop detected\n", 2},
            {"sh", "while :; do sleep 9 & done",
             "sh: can't fork: Resource temporarily unavailable\n", 2},
            {"dash", "echo -e 'a\\tb'; [[ a ]]", "-e a\tb\ndash: 1: [[: not found\n", 127},
            {"sh", "sleep 9 & trap '' TERM; kill 0; wait $!", "", 143},
            {"bash", "time sleep 61.5", "\nreal\t1m1.500s\nuser\t0m0.000s\nsys\t0m0.000s\n"},
            {"dash", "set -o pipefail", "dash: 1: set: Illegal option -o pipefail\n", 2},
            {"dash", "a=(1)", "dash: 1: Syntax error: \"(\" unexpected\n", 2},
            {"bash", "\nnothing", "bash: line 2: nothing: command not found\n", 127},
            {"bash", "a=1 b=2; declare -p b c a",
             "declare -- b=\"2\"\ndeclare -- a=\"1\"\nbash: line 1: declare: c: not found\n", 1},
            {"bash", "fi", "bash: -c: line 1: syntax error near unexpected token `fi'\n", 2},
            {"bash", "echo {1..3} a{b,c{d,e}} {09..10} {c..a} {x}",
             "1 2 3 ab acd ace 09 10 c b a {x}\n"},
            {"bash", "for ((i = 0; i < 4; i++)); do ((i % 2)) && continue; echo $i; done",
             "0\n2\n"},
            {"bash",
             "a=(x 'y z'); a+=(w); a[5]=v; printf '<%s>' \"${a[@]}\" ${#a[@]} ${!a[@]} ${a[-1]}",
             "<x><y z><w><v><4><0><1><2><5><v>"},
            {"bash", "a='x y'; [[ $a == x* && ! ($a == 'x*' || 2 -lt 1) ]] && echo ${a^^}",
             "X Y\n"},
            {"bash", "[[ v1.25 =~ ^v([0-9]+)\\.(.*)$ ]] && echo ${BASH_REMATCH[2]}", "25\n"},
            {"bash", "IFS=, read -ra a <<<'1,2'; b=a; echo ${a[1]} ${!b}; nothing &>/dev/null",
             "2 1\n", 127},
            {"bash", "false | true; echo ${PIPESTATUS[@]}; sleep 3; echo $SECONDS", "1 0\n3\n"},
            {"bash", "set -Eeuo pipefail; trap 'echo at $LINENO' ERR\nfalse | true; echo on",
             "at 2\n", 1},
        };
    }

    // Returns what the terminal has shown since the last look.
    struct Terminal {
        explicit Terminal(const char* shell) {
            pod.sandbox.exec("t/1", "main", {.args = {shell}, .opensStdin = true, .tty = true},
                             pod.host());
        }
        std::string look() {
            pod.runFor(sim::seconds(1));
            const std::string all = pod.outcomeOf("t/1").out;
            return all.substr(std::exchange(seen, all.size()));
        }
        std::string type(std::string_view line) {
            pod.sandbox.type("t/1", line, pod.now);
            return look().substr(line.size());
        }
        std::string interrupt() {
            pod.sandbox.interrupt("t/1", pod.now);
            return look();
        }

        tests::LonePod pod;
        std::size_t seen = 0;
    };

    static tests::LonePod withAllShells() {
        static const shell::RootImage root{images::unknownImage().root->files};
        return tests::LonePod("example.com/app", {},
                              [](shell::ContainerConfig& config) { config.root = &root; });
    }

    static tests::LonePod running(const char* script) {
        return tests::LonePod("busybox:1.36", {"sh", "-c", script});
    }

private Q_SLOTS:
    void scriptsPrintWhatRealShellsPrint() {
        for (const Row& row : rows()) {
            const tests::Outcome outcome = withAllShells().exec({row.shell, "-c", row.script});
            const std::string seen = outcome.out + outcome.err;
            QVERIFY2(
                seen == row.printed && outcome.status == row.status,
                (row.script + ("\ngave " + std::to_string(outcome.status)) + ": " + seen).c_str());
        }
    }

    void whatOnlyARealShellCanDoIsUnknown() {
        for (const char* script : {"declare -A a", "select a in b; do :; done", "echo ${a@Q}",
                                   "echo >/dev/tcp/db/5432", "ls !(a)", "echo {1..9999999}"})
            QVERIFY2(!withAllShells().exec({"bash", "-c", script}).unknown.empty(), script);
        QVERIFY(!tests::LonePod().sh(std::string(5000, '(')).unknown.empty());
    }

    void commandsFromInputLeaveTheRestOfItToWhatTheyRun() {
        const auto outcome = tests::LonePod().exec(
            {"sh", "-s", "a"}, "read b\nline\nif true\nthen echo $1 $b\nfi\ncat\nrest\n");
        QCOMPARE(outcome.out, "a line\nrest\n");
    }

    void aCopyGoesOnFromItsOwnMoment() {
        tests::LonePod pod =
            running("f() { echo $1$(sleep 1; echo .); }; for i in 1 2 3 4; do f $i; done");
        pod.runFor(sim::milliseconds(1500));
        tests::LonePod copy = pod;
        pod.runFor(sim::seconds(10));
        QCOMPARE(pod.outcomeOf().out, "1.\n2.\n3.\n4.\n");
        QCOMPARE(copy.outcomeOf().out, "1.\n");
        copy.runFor(sim::seconds(10));
        QCOMPARE(copy.outcomeOf().out, pod.outcomeOf().out);
    }

    void processOneHeedsSigtermOnlyWithATrap() {
        const auto secondsToStop = [](const char* script) {
            tests::LonePod pod = running(script);
            pod.sandbox.terminate("main");
            pod.runFor(sim::seconds(30), [&] { return pod.outcomeOf().status == 7; });
            return pod.now.ns / sim::seconds(1).ns;
        };
        QCOMPARE(secondsToStop("while :; do sleep 5; done"), 30);
        QCOMPARE(secondsToStop("trap 'exit 7' TERM; while :; do sleep 5; done"), 5);
        QCOMPARE(secondsToStop("trap 'exit 7' TERM; sleep 5 & wait"), 0);
    }

    void theLastCommandTakesTheShellsPlace() {
        QCOMPARE(running("true; sh -c 'echo $$'").outcomeOf().out, "1\n");
        QCOMPARE(running("sh -c 'echo $$'; true").outcomeOf().out, "2\n");
    }

    void aForkBombAndAnEndlessLoopOnlyKeepThePodBusy() {
        for (const char* script : {"f() { f | f & }; f; sleep 99", "while :; do :; done"}) {
            tests::LonePod pod = running(script);
            pod.runFor(sim::seconds(10));
            QCOMPARE(pod.outcomeOf().status, -1);
        }
    }

    void aPersonTypesInterruptsAndLeaves() {
        Terminal terminal("sh");
        QCOMPARE(terminal.look(), "/ # ");
        QCOMPARE(terminal.type("cd\n"), "~ # ");
        QCOMPARE(terminal.type("for a in 1\n"), "> ");
        QCOMPARE(terminal.type("do echo $a; done\n"), "1\n~ # ");
        QCOMPARE(terminal.type("fi\n"), "sh: syntax error: unexpected \"fi\"\n~ # ");
        for (const char* endless : {"while :; do sleep 9; done\n", "read a\n",
                                    "a=$(sleep 9); echo on\n", "echo 'open\n"}) {
            terminal.type(endless);
            QCOMPARE(terminal.interrupt(), "^C\n~ # ");
        }
        QCOMPARE(terminal.type("echo $?; PS1='$a \\W> '\n"), "130\n1 ~> ");
        terminal.pod.sandbox.endInput("t/1");
        terminal.look();
        QCOMPARE(terminal.pod.outcomeOf("t/1").status, 0);
    }
};

MAQUETA_TEST(ShTest)
#include "sh_test.moc"
