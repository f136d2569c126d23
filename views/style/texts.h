// Where texts that stand outside of widgets are looked up: one context for each place that a
// translator would ask about.
#pragma once

#include "sim/time.h"

#include <QCoreApplication>
#include <QLocale>

namespace maqueta::views {

struct CanvasText {
    Q_DECLARE_TR_FUNCTIONS(CanvasText)
};
struct DropText {
    Q_DECLARE_TR_FUNCTIONS(DropText)
};
struct ExportText {
    Q_DECLARE_TR_FUNCTIONS(ExportText)
};
struct TimelineText {
    Q_DECLARE_TR_FUNCTIONS(TimelineText)
};

struct LessonText {
    Q_DECLARE_TR_FUNCTIONS(LessonText)
};

inline QString toQString(std::string_view text) {
    return QString::fromUtf8(text.data(), qsizetype(text.size()));
}

// "01:12", or "01:12.318" with three decimals.
inline QString clockLabel(sim::Time at, int decimals = 0) {
    return toQString(sim::clockText(at, decimals));
}

// How the language that is shown writes numbers; for any thread.
inline QLocale shownLocale() {
    QLocale locale(QCoreApplication::translate("Locale", "en", "the code of your language"));
    locale.setNumberOptions(QLocale::OmitGroupSeparator);
    return locale;
}

} // namespace maqueta::views
