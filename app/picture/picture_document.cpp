#include "app/picture/picture_document.h"

#include "document/secrets.h"

namespace maqueta::app {

void putDocument(views::ExportSource& source, document::Document kept) {
    // A submission or recording holds a whole lesson, perhaps with its solution or Secret values.
    kept.handIn = kept.recording = nullptr;
    source.document = document::toText(kept);
    if (const auto without = document::withoutSecretValues(kept))
        source.withoutSecrets = document::toText(*without);
}

} // namespace maqueta::app
