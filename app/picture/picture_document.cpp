#include "app/picture/picture_document.h"

#include "document/secrets.h"

namespace maqueta::app {

void putDocument(views::ExportSource& source, const document::Document& kept) {
    source.document = document::toText(kept);
    if (const auto without = document::withoutSecretValues(kept))
        source.withoutSecrets = document::toText(*without);
}

} // namespace maqueta::app
