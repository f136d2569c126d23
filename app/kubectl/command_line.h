// A line of the prompt, taken apart into words and flags as a shell and kubectl would do it.
#pragma once

#include <QMap>
#include <QStringList>

#include <optional>

namespace maqueta::app::kubectl {

struct CommandLine {
    explicit CommandLine(const QString& line);

    bool has(const char* flag) const { return flags.contains(flag); }
    QString value(const char* flag) const { return has(flag) ? flags[flag].last() : QString(); }
    // These return nothing for a flag that is absent. A malformed value has set `error`.
    std::optional<std::int64_t> number(const char* flag) const;
    std::optional<std::int64_t> seconds(const char* flag) const; // A time of 0 counts as none.
    QString ns() const { return value("namespace").isEmpty() ? "default" : value("namespace"); }

    QStringList args;                 // A command gets them without its own name.
    QMap<QString, QStringList> flags; // They go by their long names.
    QStringList switchedOff;          // These were given as --flag=false.
    QString error;                    // kubectl or its shell would say this of the line.
};

} // namespace maqueta::app::kubectl
