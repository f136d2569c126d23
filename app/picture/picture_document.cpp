#include "app/picture/picture_document.h"

#include "document/application_graph.h"
#include "document/own_text.h"

namespace maqueta::app {

void putDocument(views::ExportSource& source, document::Document kept) {
    // A submission or recording holds a whole lesson, perhaps with its solution or Secret values.
    kept.handIn = kept.recording = nullptr;
    kept.typedTexts.clear();
    source.document = document::toText(kept);
    source.hasOwnText = document::holdsOwnText(kept);
}

void putApplication(views::ExportSource& source, const history::History& history) {
    source.frame.wholeApplication =
        document::applicationGraphOf(history, source.frame.picture->scope);
    source.appliedNames = QString::fromStdString(document::appliedNamesOf(history));
}

} // namespace maqueta::app
