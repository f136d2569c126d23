// The window's recovery copy (app/storage/recovery_copy.h); and, at its start, the copies that
// other runs left behind, of the window or of `maqueta serve`.
#pragma once

#include "app/storage/recovery_copy.h"

#include <QDateTime>
#include <QString>

#include <memory>
#include <vector>

namespace maqueta::app {

// Work that a run left behind.
struct KeptWork {
    QString copy;            // the file that holds it
    QString document;        // the path that it was opened from or saved to; empty = none yet
    QDateTime time;          // when the copy was written
    QString last;            // what was done last, in words; empty = nothing
    bool savedLater = false; // the document was written after the copy
    std::shared_ptr<CopyLock> lock = {}; // no other window offers it meanwhile
};

class Autosave {
public:
    explicit Autosave(const QString& folder);

    // Of this run.
    QString path() const { return QString::fromStdString(own_.path()); }
    // The path of what is open, for whoever finds the copy; empty = it has none yet. Of work that
    // was brought back it is the path that it had.
    void setDocument(const QString& path);
    const QString& document() const { return document_; }

    // The newest first.
    const std::vector<KeptWork>& kept() const { return kept_; }
    // Another name for work that is put aside; keptAside() takes it up once it is written.
    QString nameAside() const;
    void keptAside(const QString& copy);
    void throwAway(const QString& copy);
    // Notes that this run has adopted the copy as its own.
    void takenOver(const QString& copy);

private:
    std::string folder_;
    RecoveryCopy own_;
    QString document_;
    std::vector<KeptWork> kept_;
};

} // namespace maqueta::app
