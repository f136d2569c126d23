// Reads and writes a document (document/document.h) as a file.
#pragma once

#include "document/document.h"

#include <string>

namespace maqueta::app {

// Reads a .maqueta file, or a picture that holds a document.
base::Result<document::Document> loadDocument(const std::string& path);
// A document that would not open again is refused, and the old file stays.
base::Status saveDocument(const document::Document& document, const std::string& path);
// Returns whether a file on a disk begins as a PNG or an SVG does.
bool isPictureFile(const std::string& path);

} // namespace maqueta::app
