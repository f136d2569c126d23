#include "app/picture/picture_document.h"

#include "document/application_graph.h"
#include "document/secrets.h"

namespace maqueta::app {

void putDocument(views::ExportSource& source, document::Document kept) {
    // A submission or recording holds a whole lesson, perhaps with its solution or Secret values.
    kept.handIn = kept.recording = nullptr;
    kept.typedTexts.clear();
    source.document = document::toText(kept);

    const document::SharedDocument shared = document::forSharing(kept);
    source.hasSecrets = shared.lacksSecrets;
    source.hasTyping = shared.lacksTyping;
    if (source.hasSecrets || source.hasTyping || shared.lacksCustomFields)
        source.withoutSecrets = document::toText(shared.document);
}

void putView(views::ExportSource& source, cluster::Subject view) {
    for (std::string* text : {&source.document, &source.withoutSecrets})
        if (!text->empty()) *text = document::withView(*text, view);
}

void putApplication(views::ExportSource& source, const history::History& history) {
    source.frame.wholeApplication =
        document::applicationGraphOf(history, source.frame.picture->scope);
    source.appliedNames = QString::fromStdString(document::appliedNamesOf(history));
}

} // namespace maqueta::app
