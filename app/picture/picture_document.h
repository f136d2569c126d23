// The document that goes into a picture, for the command line and the window alike.
#pragma once

#include "document/document.h"
#include "views/export/picture_export.h"

namespace maqueta::app {

// Gives the source the text of what document::kept() made, whole and as it may be shared.
void putDocument(views::ExportSource& source, document::Document kept);

} // namespace maqueta::app
