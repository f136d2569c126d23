#include "views/style/speaking.h"

#include <QCoreApplication>

#include <utility>

namespace maqueta::views {
namespace {

thread_local const QTranslator* spokenTranslator = nullptr;

} // namespace

std::string translatedPattern(const char* context, const char* pattern) {
    const QString text = spokenTranslator ? spokenTranslator->translate(context, pattern)
                                          : QCoreApplication::translate(context, pattern);
    return text.isEmpty() ? pattern : text.toStdString();
}

Speaking::Speaking(const QString& language)
    : before_(std::exchange(spokenTranslator, &translator_)) {
    // Without a catalogue the patterns stay English.
    static_cast<void>(translator_.load(QStringLiteral(":/i18n/maqueta_%1.qm").arg(language)));
}

Speaking::~Speaking() {
    spokenTranslator = before_;
}

} // namespace maqueta::views
