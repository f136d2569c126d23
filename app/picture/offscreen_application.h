// A scene needs an application, though no window opens. A command owns one while it draws.
#pragma once

#include <QApplication>
#include <QTranslator>

#include <optional>
#include <string>

namespace maqueta::app {

class OffscreenApplication {
public:
    // Everything is said in this language for as long as the application lives.
    explicit OffscreenApplication(const std::string& language = "en");

private:
    int argc_ = 1;
    char name_[8] = "maqueta";
    char* argv_[2] = {name_, nullptr};
    std::optional<QApplication> application_;
    QTranslator translator_;
};

} // namespace maqueta::app
