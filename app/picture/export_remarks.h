// What `maqueta export` says on standard error about a picture, and what it checks before drawing.
#pragma once

#include "app/picture/export_options.h"
#include "views/canvas/frame.h"

namespace maqueta::app {

void tellLines(const QString& lines); // Nothing, if there are none.
base::Status checkNamespaces(const views::Frame& frame, const views::PictureOptions& options);
void tellOfPicture(const views::Frame& frame, const ExportWish& wish);
void tellOfOwnText(views::Embedding embedding);

} // namespace maqueta::app
