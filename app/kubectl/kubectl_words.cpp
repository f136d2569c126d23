// A line at the prompt is taken apart: quotes as in a shell, flags by the one table of those that
// kubectl has. A flag that is not carried out for the verb is refused, never passed over.
#include "app/kubectl/kubectl_words.h"

#include <algorithm>
#include <array>

namespace maqueta::app {
namespace {

struct KnownFlag {
    const char* name;
    const char* shorthand;
    bool hasValue;
    const char* verbs; // for which it is carried out; "" = for none
};
constexpr std::array knownFlags{
    KnownFlag{"namespace", "n", true,
              "get describe create run apply delete scale set rollout cordon uncordon drain"},
    KnownFlag{"output", "o", true, "get"},
    KnownFlag{"selector", "l", true, "get describe delete scale set cordon uncordon drain"},
    KnownFlag{"filename", "f", true, "apply delete"},
    KnownFlag{"all-namespaces", "A", false, "get delete"},
    KnownFlag{"all", "", false, "delete scale set"},
    KnownFlag{"ignore-not-found", "", false, "get"},
    KnownFlag{"no-headers", "", false, "get"},
    KnownFlag{"show-labels", "", false, "get"},
    KnownFlag{"replicas", "", true, "create scale"},
    KnownFlag{"image", "", true, "create run"},
    KnownFlag{"port", "", true, "create run"},
    KnownFlag{"grace-period", "", true, "delete"},
    KnownFlag{"force", "", false, "delete drain"},
    KnownFlag{"now", "", false, "delete"},
    KnownFlag{"to-revision", "", true, "rollout"},
    KnownFlag{"timeout", "", true, "drain"},
    // A drain here is always one with these two.
    KnownFlag{"ignore-daemonsets", "", false, "drain"},
    KnownFlag{"delete-emptydir-data", "", false, "drain"},
    // Known to kubectl.
    KnownFlag{"watch", "w", false, ""},
    KnownFlag{"watch-only", "", false, ""},
    KnownFlag{"field-selector", "", true, ""},
    KnownFlag{"sort-by", "", true, ""},
    KnownFlag{"label-columns", "L", true, ""},
    KnownFlag{"template", "", true, ""},
    KnownFlag{"show-kind", "", false, ""},
    KnownFlag{"show-managed-fields", "", false, ""},
    KnownFlag{"subresource", "", true, ""},
    KnownFlag{"chunk-size", "", true, ""},
    KnownFlag{"raw", "", true, ""},
    KnownFlag{"recursive", "R", false, ""},
    KnownFlag{"kustomize", "k", true, ""},
    KnownFlag{"dry-run", "", false, ""},
    KnownFlag{"cascade", "", false, ""},
    KnownFlag{"wait", "", false, ""},
    KnownFlag{"interactive", "i", false, ""},
    KnownFlag{"context", "", true, ""},
    KnownFlag{"cluster", "", true, ""},
    KnownFlag{"kubeconfig", "", true, ""},
    KnownFlag{"server", "s", true, ""},
    KnownFlag{"user", "", true, ""},
    KnownFlag{"token", "", true, ""},
    KnownFlag{"as", "", true, ""},
    KnownFlag{"request-timeout", "", true, ""},
    KnownFlag{"v", "v", true, ""},
    KnownFlag{"current-replicas", "", true, ""},
    KnownFlag{"resource-version", "", true, ""},
    KnownFlag{"record", "", false, ""},
    KnownFlag{"save-config", "", false, ""},
    KnownFlag{"validate", "", false, ""},
    KnownFlag{"server-side", "", false, ""},
    KnownFlag{"force-conflicts", "", false, ""},
    KnownFlag{"field-manager", "", true, ""},
    KnownFlag{"prune", "", false, ""},
    KnownFlag{"overwrite", "", false, ""},
    KnownFlag{"labels", "", true, ""},
    KnownFlag{"env", "", true, ""},
    KnownFlag{"restart", "", true, ""},
    KnownFlag{"command", "", false, ""},
    KnownFlag{"rm", "", false, ""},
    KnownFlag{"stdin", "", false, ""},
    KnownFlag{"tty", "t", false, ""},
    KnownFlag{"overrides", "", true, ""},
    KnownFlag{"pod-selector", "", true, ""},
    KnownFlag{"disable-eviction", "", false, ""},
    KnownFlag{"skip-wait-for-delete-timeout", "", true, ""},
    KnownFlag{"show-events", "", false, ""},
    KnownFlag{"local", "", false, ""},
};

// The words of a line as a POSIX shell finds them. What only a shell can do ends in `shell`: the
// sign that asks for it.
QStringList shellWords(const QString& line, QString& shell, bool& open) {
    QStringList words;
    QString word;
    bool begun = false;
    QChar quote;
    for (qsizetype i = 0; i < line.size(); ++i) {
        const QChar c = line[i];
        if (c == '\\' && quote != '\'' && i + 1 < line.size()) {
            const QChar next = line[i + 1];
            // Between double quotes it protects a few signs, and else stands for itself.
            if (quote.isNull() || next == '"' || next == '\\' || next == '$' || next == '`') {
                word += next;
                begun = true;
                ++i;
                continue;
            }
        }
        if (!quote.isNull()) {
            if (c == quote)
                quote = QChar();
            else
                word += c;
        } else if (c == '\'' || c == '"') {
            quote = c;
            begun = true;
        } else if (c.isSpace()) {
            if (begun) words.append(std::exchange(word, QString()));
            begun = false;
        } else {
            if (shell.isEmpty() && QStringLiteral("|<>;&`").contains(c)) shell = c;
            if (shell.isEmpty() && c == '$' && i + 1 < line.size()) shell = c;
            word += c;
            begun = true;
        }
    }
    if (begun) words.append(word);
    open = !quote.isNull();
    return words;
}

bool carriesOut(const KnownFlag& flag, const QString& verb) {
    return QString::fromLatin1(flag.verbs).split(' ').contains(verb);
}

} // namespace

std::optional<std::int64_t> KubectlWords::number(const char* flag) const {
    bool ok = false;
    const qlonglong n = value(flag).toLongLong(&ok);
    return ok ? std::optional<std::int64_t>(n) : std::nullopt;
}

std::string KubectlWords::ns() const {
    return value("namespace").isEmpty() ? "default" : value("namespace").toStdString();
}

KubectlWords readKubectl(const QString& line) {
    KubectlWords words;
    QString shell;
    bool open = false;
    QStringList parts = shellWords(line, shell, open);
    if (!parts.isEmpty() &&
        (parts[0] == QLatin1String("kubectl") || parts[0] == QLatin1String("k")))
        parts.removeFirst();
    std::vector<const KnownFlag*> used;
    for (qsizetype i = 0; i < parts.size(); ++i) {
        const QString& part = parts[i];
        if (!part.startsWith('-') || part == QLatin1String("-")) {
            words.plain.append(part);
            continue;
        }
        const bool full = part.startsWith(QLatin1String("--"));
        QString name = full ? part.mid(2) : part.mid(1, 1);
        std::optional<QString> value;
        if (const qsizetype equals = name.indexOf('='); full && equals >= 0) {
            value = name.mid(equals + 1);
            name = name.left(equals);
        }
        if (!full && part.size() > 2) value = part.mid(part[2] == '=' ? 3 : 2);
        const auto known =
            std::find_if(knownFlags.begin(), knownFlags.end(), [&](const KnownFlag& flag) {
                return name == QString::fromLatin1(full ? flag.name : flag.shorthand);
            });
        if (known == knownFlags.end() || name.isEmpty()) {
            if (words.wrong.isEmpty())
                words.wrong =
                    full ? QStringLiteral("unknown flag: --%1").arg(name)
                         : QStringLiteral("unknown shorthand flag: '%1' in %2").arg(name, part);
            continue;
        }
        if (known->hasValue && !value) {
            if (i + 1 == parts.size()) {
                if (words.wrong.isEmpty())
                    words.wrong = QStringLiteral("flag needs an argument: %1").arg(part);
                break;
            }
            value = parts[++i];
        }
        const bool off = !known->hasValue && value == QLatin1String("false");
        if (off && name != QLatin1String("validate")) continue; // as if it were not there
        used.push_back(&*known);
        words.flags[QString::fromLatin1(known->name)].append(value.value_or(QString()));
    }
    for (const KnownFlag* flag : used)
        if (words.wrong.isEmpty() && !carriesOut(*flag, words.verb()))
            words.wrong =
                notInThisModel(QStringLiteral("--") + QString::fromLatin1(flag->name), QString());
    if (open) words.wrong = QStringLiteral("unexpected end of line: a quote is open");
    if (!shell.isEmpty()) words.wrong = kubectlLacks(shell, QString());
    return words;
}

} // namespace maqueta::app
