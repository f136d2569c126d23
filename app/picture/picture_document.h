// What the command line and the window alike put into the source of a picture.
#pragma once

#include "document/document.h"
#include "views/export/picture_export.h"

namespace maqueta::app {

// Gives the source the text of what document::kept() made.
void putDocument(views::ExportSource& source, document::Document kept);
// Gives it what a figure of the application needs. Its frame must have a picture.
void putApplication(views::ExportSource& source, const history::History& history);

} // namespace maqueta::app
