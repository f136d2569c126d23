#include "app/cli/served_file.h"

#include "app/cli/headless.h"
#include "app/console/arguments.h"
#include "app/platform/files.h"
#include "app/platform/folders.h"
#include "app/platform/paths.h"
#include "app/storage/spanish.h"

#include <algorithm>
#include <filesystem>

namespace maqueta::app {
namespace {

// Clients wait while a copy is written, so a very long journal is copied less often.
constexpr int servingPerCopying = 10;

void tellOfFile(const std::string& message) {
    complain({.message = message}, success);
}

} // namespace

ServedFile::ServedFile(std::string path, const std::string& opened, document::Document document)
    : path_(std::move(path)), document_(std::move(document)), copy_(platform::settingsFolder()) {
    std::error_code none;
    const std::string whole = platform::wholePath(path_);
    copy_.setDocument(whole);
    for (const std::shared_ptr<CopyLock>& left : abandonedCopies(platform::settingsFolder())) {
        if (std::filesystem::equivalent(left->copy(), opened, none))
            recovered_ = left;
        else if (platform::wholePath(left->document()) == whole ||
                 std::filesystem::equivalent(left->document(), whole, none))
            complain({.message = "an earlier run left unsaved work for this file. To continue from "
                                 "there, give this as FILE: " +
                                 left->copy(),
                      .file = path_},
                     success);
    }
    if (recovered_ && std::filesystem::equivalent(recovered_->copy(), path_, none))
        recovered_ = nullptr; // the copy is now the output file, so keep it
}

void ServedFile::keepCopy(const history::History& history) {
    const WallClock::time_point began = WallClock::now();
    if (began < due_) return;
    document_.journal = history.journal();
    document_.cursor = history.now();
    const base::Status written = writeRecoveryCopy(copy_.path(), document_);
    if (!written && !copyFails_) tellOfFile("no recovery copy is kept: " + written.error().text());
    copyFails_ = !written;
    due_ = began + std::max<WallClock::duration>(recoveryCopyEvery,
                                                 (WallClock::now() - began) * servingPerCopying);
}

int ServedFile::save(history::History& history) {
    const document::Document document = document::kept(document_, history, spanishPattern);
    const base::Status saved = saveAndWarn(document, path_);
    if (!saved) {
        complain(saved.error(), workFailed);
        saveElsewhere(document);
        return workFailed;
    }
    if (recovered_) {
        std::error_code none;
        std::filesystem::remove(recovered_->copy(), none);
        recovered_->remove();
    }
    return success;
}

// The place of the copy comes first, because the window and the next run look there. The others
// are often on another disk.
void ServedFile::saveElsewhere(const document::Document& document) {
    std::error_code none;
    const std::string text = document::fileText(document);
    std::vector<std::string> places{copy_.path()};
    for (const std::string& folder : platform::spareFolders())
        places.push_back(newCopyPath(folder));
    for (const std::string& place : places) {
        if (!platform::replaceFile(place, text, {.secret = true})) continue;
        if (place == copy_.path()) copy_.keep();
        return tellOfFile("the work is saved in " + place + " instead");
    }
    copy_.keep();
    tellOfFile(std::filesystem::exists(copy_.path(), none)
                   ? "it could not be saved anywhere else either; the last recovery copy is " +
                         copy_.path()
                   : "it could not be saved anywhere else either");
}

} // namespace maqueta::app
