// A line of the prompt, taken apart into words and flags as a shell and kubectl would do it.
//
// POSIX rules apply on every system, so the commands of lessons work everywhere. The exception is
// the path after -f, whose backslashes separate folders on Windows.
#pragma once

#include <QMap>
#include <QStringList>

#include <optional>

namespace maqueta::app::kubectl {

struct CommandLine {
    explicit CommandLine(const QString& line);

    bool has(const char* flag) const { return flags.contains(flag); }
    QString value(const char* flag) const { return has(flag) ? flags[flag].last() : QString(); }
    // Each returns nothing for a flag that is absent. A malformed value has set `error`.
    std::optional<std::int64_t> number(const char* flag) const;
    // A duration of 0 counts as absent.
    std::optional<std::int64_t> seconds(const char* flag) const;
    QString ns() const { return value("namespace").isEmpty() ? "default" : value("namespace"); }

    QStringList args;                 // A command gets them without its own name.
    QMap<QString, QStringList> flags; // By long name.
    QStringList switchedOff;          // Flags given as --flag=false.
    QString error;                    // The error that kubectl or the shell would print.
};

} // namespace maqueta::app::kubectl
