// The two families: Inter for words, JetBrains Mono for addresses, YAML and times.
#pragma once

#include <QFont>

#include <algorithm>

namespace maqueta::views {

inline constexpr int regular = 400;
inline constexpr int medium = 500;
inline constexpr int semiBold = 600;

// Sizes in pixels at 100 %. Unhinted, so that words keep their length at every zoom.
QFont textFont(double px, int weight = regular);
QFont monoFont(double px, int weight = regular);

// The family alone: as large and as heavy as what stands around it.
QFont monoLetters();

// The size of all texts of panels: what the person chose, and more while presenting. 1 = as
// designed. The picture has its own (Look::letters), and exports none.
void setPanelScale(double scale);
double panelScale();
// No text of a panel has fewer than 12 pixels, whatever was chosen.
inline double panelPixels(double px) {
    return std::max(12.0, px * panelScale());
}
// What holds words grows with them. It never shrinks, because small words do not.
inline double boxScale() {
    return std::max(1.0, panelScale());
}
inline int scaled(int px) {
    return int(px * boxScale() + 0.5);
}
inline QFont panelFont(double px, int weight = regular) {
    return textFont(panelPixels(px), weight);
}
inline QFont panelMono(double px, int weight = regular) {
    return monoFont(panelPixels(px), weight);
}

} // namespace maqueta::views
