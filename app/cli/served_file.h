// The document that `maqueta serve --out` leaves behind, however it ends: a recovery copy while it
// runs, the file at the end, and another place when that file cannot be written.
#pragma once

#include "app/platform/wall_clock.h"
#include "app/storage/recovery_copy.h"
#include "history/history.h"

namespace maqueta::app {

class ServedFile {
public:
    // `opened` is the FILE of the command, or empty. Tells of copies that earlier runs left for
    // `path`. `document` is the one that the run began with.
    ServedFile(std::string path, const std::string& opened, document::Document document);

    // Writes the recovery copy when it is due.
    void keepCopy(const history::History& history);
    // Returns the exit status.
    int save(history::History& history);

private:
    void saveElsewhere(const document::Document& document);

    std::string path_;
    document::Document document_;
    RecoveryCopy copy_;
    std::shared_ptr<CopyLock> recovered_; // the copy of an earlier run that this one goes on from
    WallClock::time_point due_;
    bool copyFails_ = false;
};

} // namespace maqueta::app
