// The one colour table, light and dark. State colours are for outlines, glyphs and tints; text is
// ink, always; no colour stands alone. tests/views/colours_test.cpp keeps the contrasts.
#pragma once

#include "views/style/theme.h"

#include <QColor>

#include <array>

namespace maqueta::views {

enum class Tone : quint8 {
    Canvas,
    Panel,
    Line,
    Border, // of cards
    Ink,
    InkSoft, // second text
    InkFaint,
    Running,
    Pending,
    Failed,
    Terminating,
    Leader,
    NotReady,
    Partitioned,
    Hover,
    Road, // the network's ground
    RoadLine,
    Cable,
    Bar,
    DarkMachine,
    Record, // the ground of etcd and its records
    RecordLine,
};
inline constexpr std::size_t toneCount = 22;

// Those that stand for a state: any two of them can be told apart by everyone.
inline constexpr std::array stateTones = {Tone::Running,     Tone::Pending, Tone::Failed,
                                          Tone::Terminating, Tone::Leader,  Tone::NotReady,
                                          Tone::Partitioned};

QColor colour(Tone tone, Theme theme);
// Returns the colour that lies so far on the way from one to the other, alpha included.
QColor mixed(const QColor& from, const QColor& to, double share);

// The theme of the application's palette, for widgets. Scenes and exports have their own.
Theme panelTheme();
QColor panelColour(Tone tone);

// These fill workloads. The ninth has the first hue again, with the first pattern.
inline constexpr int hueCount = 8;
inline constexpr int workloadLooks = 5 * hueCount; // A hue is plain or has one of four patterns.
QColor workloadHue(int index, Theme theme);
// Of its full colour, for a pod that nobody has to look at now: it keeps a contrast of 3.
constexpr double dimmedPod(Theme theme) {
    return theme == Theme::Light ? 0.86 : 0.66;
}
// Of the parts of a score: neighbours in a bar differ in hue and in lightness.
int hueOfColumn(int column);

} // namespace maqueta::views
