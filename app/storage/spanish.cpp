#include "app/storage/spanish.h"

#include "base/translated_text.h"

#include <QTranslator>

namespace maqueta::app {

std::string spanishPattern(const char* pattern) {
    static QTranslator spanish;
    static const bool isLoaded = spanish.load(QStringLiteral(":/i18n/maqueta_es.qm"));
    if (!isLoaded) return pattern;

    for (const char* context : base::sentenceContexts) {
        std::string text = spanish.translate(context, pattern).toStdString();
        if (!text.empty() && text != pattern) return text;
    }
    return pattern;
}

} // namespace maqueta::app
