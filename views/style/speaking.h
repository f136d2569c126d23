// The model's sentences are said in the language that is shown, unless a caller asks for another.
#pragma once

#include <QTranslator>

#include <string>

namespace maqueta::views {

std::string translatedPattern(const char* context, const char* pattern);

// While it lives, translatedPattern() speaks this language on this thread: "en" or "es".
class Speaking {
public:
    explicit Speaking(const QString& language);
    ~Speaking();
    Speaking(const Speaking&) = delete;
    Speaking& operator=(const Speaking&) = delete;

private:
    QTranslator translator_;
    const QTranslator* before_;
};

} // namespace maqueta::views
