// Finds submissions by their content, in folders and archives as learning platforms deliver them.
// Nothing is unpacked onto the disk.
#pragma once

#include "lessons/exercise/grade.h"

namespace maqueta::app {

struct HandInFile {
    std::string path; // Continues inside an archive: "class.zip/Ana/work.maqueta".
    std::optional<base::Error> error = {};
    bool isOther = false;                           // No submission, as `error` says.
    std::shared_ptr<const std::string> packed = {}; // Null for a plain file on the disk.
    lessons::Student student = {};
    std::uint64_t content = 0;              // As in a grade.
    std::vector<std::string> archives = {}; // Their paths, from the outermost on.

    base::Result<document::Document> read() const;
};

// Lists every file, except hidden ones that are no submissions. Fails only if there are too many.
base::Result<std::vector<HandInFile>> handInFiles(const std::vector<std::string>& paths,
                                                  lessons::Stop stop = nullptr);
// Counts up to two, and gives up early, because the paths may be a large dump.
int handInsAmong(const std::vector<std::string>& paths, lessons::Stop stop);

} // namespace maqueta::app
