// A Qt for Linux has these functions only for the strings of libstdc++.
#include <QtCore/QString>

QByteArray QByteArray::fromStdString(const std::string& text) {
    return {text.data(), static_cast<qsizetype>(text.size())};
}

std::string QByteArray::toStdString() const {
    return {begin(), end()};
}

std::string QString::toStdString() const {
    return toUtf8().toStdString();
}
