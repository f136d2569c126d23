// Parts of kubectl.cpp: the words of a line, which objects it names, and what is read.
#pragma once

#include "app/kubectl/kubectl.h"
#include "cluster/world.h"

#include <QMap>
#include <QStringList>

#include <optional>
#include <vector>

namespace maqueta::app {

// A line taken apart as a shell does it: what stands alone, and flags with their values ("" of one
// that has none).
struct KubectlWords {
    QStringList plain;
    QMap<QString, QStringList> flags;
    QString wrong; // what kubectl, or its shell, would say of the line; or what this model lacks

    QString verb() const { return plain.value(0); }
    bool has(const char* flag) const { return flags.contains(QString::fromLatin1(flag)); }
    QStringList values(const char* flag) const { return flags.value(QString::fromLatin1(flag)); }
    QString value(const char* flag) const {
        const QStringList all = values(flag);
        return all.isEmpty() ? QString() : all.last();
    }
    std::optional<std::int64_t> number(const char* flag) const;
    std::string ns() const;
};
KubectlWords readKubectl(const QString& line);

// What kubectl can do and this model cannot, with what to do instead; empty when `verb`, with the
// word after it, is something else.
QString kubectlLacks(const QString& verb, const QString& next);
// "\"label\" is not in this model yet: ..."
QString notInThisModel(const QString& what, const QString& instead);

// TYPE NAME..., TYPE,TYPE or TYPE/NAME..., from the word at that place on.
struct KubectlTarget {
    api::Kind kind = api::Kind::Other;
    std::vector<std::string> names; // none = all that there are
};
std::vector<KubectlTarget> kubectlTargets(const KubectlWords& words, qsizetype at, QString& wrong);

// The same as single objects: those that are named, whether there are such or not; without names
// those that --selector takes, or all with --all.
struct KubectlObject {
    api::Kind kind = api::Kind::Other;
    std::string ns;
    std::string name;
};
std::vector<KubectlObject> kubectlObjects(const KubectlWords& words, qsizetype at,
                                          const cluster::World& world, QString& wrong);

KubectlAnswer kubectlExec(const QString& line, const cluster::World& world);
QString kubectlGet(const KubectlWords& words, const cluster::World& world);
QString kubectlDescribe(const KubectlWords& words, const cluster::World& world);
// "Error from server (AlreadyExists): ..." when there is one; empty when there is none.
QString kubectlExists(api::Kind kind, const std::string& ns, const std::string& name,
                      const cluster::World& world);

} // namespace maqueta::app
