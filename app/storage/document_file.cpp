#include "app/storage/document_file.h"

#include "app/platform/files.h"
#include "document/picture_file.h"
#include "manifest/read_file.h"

#include <filesystem>
#include <fstream>

namespace maqueta::app {

base::Result<document::Document> loadDocument(const std::string& path) {
    const bool picture = manifest::endsIn(path, {".svg", ".png"}) || isPictureFile(path);
    const auto content = picture ? platform::readPlainFile(path, document::largestPictureFile)
                                 : platform::readFile(path, document::largestDocument);
    if (!content) return content.error();
    return document::fromFileContent(*content, path);
}

base::Status saveDocument(const document::Document& document, const std::string& path) {
    const auto text = document::checkedFileText(document, path);
    if (!text) return text.error();
    return platform::replaceFile(path, *text);
}

bool isPictureFile(const std::string& path) {
    // Opening a pipe would wait for who writes, and take away what was written.
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(path, ignored)) return false;
    std::string bytes(document::pictureBeginning, '\0');
    std::ifstream file(path, std::ios::binary);
    bytes.resize(static_cast<std::size_t>(file.read(bytes.data(), std::ssize(bytes)).gcount()));
    return document::looksLikePicture(bytes);
}

} // namespace maqueta::app
