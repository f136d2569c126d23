#include "app/kubectl/command_line.h"

#include "app/kubectl/commands.h"
#include "base/terminal/shell_words.h"

#include <QDir>
#include <QRegularExpression>

namespace maqueta::app::kubectl {
namespace {

// The flags that kubectl knows, as NAME[/SHORTHAND]. "=" marks one that takes a text, and
// "#" one that takes a number. commands.cpp says which of them a command carries out.
constexpr const char* knownFlags =
    "all all-containers all-namespaces/A as= attach cascade chunk-size# cluster= cluster-ip= "
    "command "
    "container/c= containers context= current-replicas# delete-emptydir-data disable-eviction "
    "dry-run env= external-ip= field-manager= field-selector= filename/f= follow force "
    "force-conflicts grace-period# ignore-daemonsets ignore-not-found image= help/h "
    "kubeconfig= kustomize/k= label-columns/L= labels= list local name= namespace/n= no-headers "
    "now output/o= overrides= overwrite pod-selector= port# prefix previous/p protocol= prune raw= "
    "record recursive/R replicas# request-timeout= resource-version= restart= revision# rm "
    "save-config selector/l= server/s= server-side session-affinity= show-events show-kind "
    "show-labels show-managed-fields since= since-time= skip-wait-for-delete-timeout# sort-by= "
    "stdin/i subresource= sum tail# target-port= template= timeout= timestamps to-revision# token= "
    "tty/t type= user= v/v# validate wait watch/w watch-only";

// Finds a flag by its name or its shorthand. The captures are its name and its mark.
QRegularExpressionMatch findFlag(const QString& name, bool isLong) {
    const QString pattern = isLong ? "(?:^| )(%1)(?:/\\w)?([=#]?)(?: |$)" : "([\\w-]+)/%1([=#]?)";
    return QRegularExpression(pattern.arg(QRegularExpression::escape(name))).match(knownFlags);
}

// Reads a duration as Go writes it: "90s", "2m", "1h30m".
std::optional<std::int64_t> secondsOf(const QString& text) {
    static const QRegularExpression whole("^(?:(\\d{1,6})h)?(?:(\\d{1,6})m)?(?:(\\d{1,9})s)?$|^0$");
    const QRegularExpressionMatch match = whole.match(text);
    if (text.isEmpty() || !match.hasMatch()) return std::nullopt;
    return match.captured(1).toLongLong() * 3600 + match.captured(2).toLongLong() * 60 +
           match.captured(3).toLongLong();
}

// On Windows the backslashes in the path after -f part its folders, and protect nothing. What
// follows "--" belongs to the container.
QString withSlashesInFiles(QString line) {
    static const QRegularExpression word(R"re((?:[^\s"']++|"[^"]*"|'[^']*')+)re");
    bool isPath = false;
    for (auto words = word.globalMatch(QString(line)); words.hasNext();) {
        const QRegularExpressionMatch next = words.next();
        const QString text = next.captured();
        if (text == "--") break;
        if (isPath || text.startsWith("-f") || text.startsWith("--filename="))
            line.replace(next.capturedStart(), text.size(),
                         QString(text).replace(QDir::separator(), '/'));
        isPath = text == "-f" || text == "--filename";
    }
    return line;
}

} // namespace

CommandLine::CommandLine(const QString& line) {
    const base::ShellWords split = base::splitShellLine(withSlashesInFiles(line).toStdString());
    const auto fail = [this](const QString& why) {
        if (error.isEmpty()) error = why;
    };
    if (split.needsShell) fail(refusalOf({QString(QLatin1Char(split.needsShell))}));
    if (split.openQuote) fail("unexpected end of line: a quote is open");
    QStringList words;
    for (const std::string& word : split.words) words << QString::fromStdString(word);
    if (words.value(0) == "kubectl" || words.value(0) == "k") words.removeFirst();
    while (!words.isEmpty()) {
        QString word = words.takeFirst();
        if (word == "-f" && args.value(0) == "logs") word = "--follow";
        if (word == "--") {
            args << words;
            break;
        }
        if (!word.startsWith('-') || word == "-") {
            args << word;
            continue;
        }
        const bool isLong = word.startsWith("--");
        const QString written = isLong ? word.mid(2).section('=', 0, 0) : word.mid(1, 1);
        const QRegularExpressionMatch flag = findFlag(written, isLong);
        if (!flag.hasMatch()) {
            fail(isLong ? "unknown flag: --" + written
                        : QString("unknown shorthand flag: '%1' in %2").arg(written, word));
            continue;
        }
        const QString name = flag.captured(1), mark = flag.captured(2);
        QString given = word.mid(written.size() + (isLong ? 2 : 1));
        if (!isLong && mark.isEmpty() && !given.isEmpty() && !given.startsWith('='))
            words.prepend('-' + std::exchange(given, {})); // Several stand together in "-it".
        if (given.startsWith('='))
            given.remove(0, 1);
        else if (given.isEmpty() && !mark.isEmpty() && words.isEmpty())
            fail("flag needs an argument: " + word);
        else if (given.isEmpty() && !mark.isEmpty())
            given = words.takeFirst();
        // Objects are always validated, so --validate=false stays among the flags and is refused.
        if (mark.isEmpty() && given == "false" && name != "validate")
            switchedOff << name;
        else
            flags[name] << given;
        const QString invalid = "invalid argument \"%1\" for \"--%2\" flag";
        if (mark == "#" && !number(qPrintable(name))) fail(invalid.arg(given, name));
        if ((name == "timeout" || name == "since") && !secondsOf(given))
            fail(invalid.arg(given, name) + ": time: invalid duration");
    }
}

std::optional<std::int64_t> CommandLine::number(const char* flag) const {
    bool ok = false;
    const qlonglong n = value(flag).toLongLong(&ok);
    return ok ? std::optional<std::int64_t>(n) : std::nullopt;
}

std::optional<std::int64_t> CommandLine::seconds(const char* flag) const {
    const auto given = secondsOf(value(flag));
    return given == 0 ? std::nullopt : given;
}

} // namespace maqueta::app::kubectl
