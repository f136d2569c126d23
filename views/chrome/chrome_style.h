// ChromeStyle gives Qt's own dialogs the program's icons: thin lines in the colours of the theme.
// The style sheet cannot reach the icons of folders and files. Everything else is Fusion's.
#pragma once

#include <QProxyStyle>

namespace maqueta::views {

enum class ButtonIcon : quint8 { Undo, Redo, Search, Export, Present, Events, Charts, Terminal };
QIcon buttonIcon(ButtonIcon which); // In the same thin lines, for the window's own buttons.

class ChromeStyle final : public QProxyStyle {
public:
    ChromeStyle() : QProxyStyle(QStringLiteral("Fusion")) {}

    using QProxyStyle::polish;
    void polish(QWidget* widget) override;
    QIcon standardIcon(StandardPixmap which, const QStyleOption* option,
                       const QWidget* widget) const override;
    int pixelMetric(PixelMetric metric, const QStyleOption* option,
                    const QWidget* widget) const override;
    int styleHint(StyleHint hint, const QStyleOption* option, const QWidget* widget,
                  QStyleHintReturn* data) const override;
};

} // namespace maqueta::views
