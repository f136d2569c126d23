#include "views/style/colours.h"

#include <QGuiApplication>
#include <QPalette>

namespace maqueta::views {
namespace {

struct Row {
    QRgb light;
    QRgb dark;
};

constexpr std::array<Row, toneCount> table{{
    {0xFAFBFC, 0x12161C}, // Canvas
    {0xFFFFFF, 0x191F27}, // Panel
    {0xE1E5EA, 0x2A323D}, // Line
    {0x8B929A, 0x5B6B7D}, // Border
    {0x12161C, 0xE8ECF1}, // Ink
    {0x4A5563, 0xB4BECA}, // InkSoft
    {0x66707C, 0x8A96A3}, // InkFaint
    {0x0F685C, 0x2AF2DE}, // Running
    {0xC48413, 0xFFE85F}, // Pending
    {0xAC2002, 0xED8E74}, // Failed
    {0x8A8E97, 0x858A8F}, // Terminating
    {0x2695EF, 0x86AEE3}, // Leader
    {0x480818, 0xBB375A}, // NotReady
    {0x7E259A, 0xAA49CA}, // Partitioned
    {0xF1F4F7, 0x222A34}, // Hover
    {0xE8EEF5, 0x1D2631}, // Road
    {0x7F8FA3, 0x5F7085}, // RoadLine
    {0x8592A1, 0x5D6C7E}, // Cable
    {0x4C9B90, 0x1FA99B}, // Bar
    {0xE9ECEF, 0x20252C}, // DarkMachine
    {0xF7F0E1, 0x2A2519}, // Record
    {0xA68A55, 0x94804F}, // RecordLine
}};

// The first five also differ in lightness, so that people with deuteranopia can tell them apart.
constexpr std::array<QRgb, hueCount> hues = {0x0C579D, 0xC16504, 0x896EC1, 0x0D884E,
                                             0xAE3C75, 0x5E7D8A, 0x8C7A1E, 0x0A8F8F};
constexpr std::array<QRgb, hueCount> huesOnDark = {0x3E96F0, 0xEE9139, 0xCBB2FC, 0x55C188,
                                                   0xE775AC, 0x9AB6C3, 0xCDB945, 0x9C9CF0};

} // namespace

QColor colour(Tone tone, Theme theme) {
    const Row& row = table[static_cast<std::size_t>(tone)];
    return QColor::fromRgb(theme == Theme::Light ? row.light : row.dark);
}

QColor mixed(const QColor& from, const QColor& to, double share) {
    const auto mix = [share](int a, int b) { return qRound(a + (b - a) * share); };
    return {mix(from.red(), to.red()), mix(from.green(), to.green()), mix(from.blue(), to.blue()),
            mix(from.alpha(), to.alpha())};
}

Theme panelTheme() {
    const bool dark = QGuiApplication::palette().window().color().lightness() < 128;
    return dark ? Theme::Dark : Theme::Light;
}

QColor panelColour(Tone tone) {
    return colour(tone, panelTheme());
}

QColor workloadHue(int index, Theme theme) {
    const auto& all = theme == Theme::Light ? hues : huesOnDark;
    return QColor::fromRgb(all[static_cast<std::size_t>(index) % all.size()]);
}

int hueOfColumn(int column) {
    constexpr std::array order = {0, 3, 2, 1, 6, 4, 5, 7};
    return order[static_cast<std::size_t>(column) % order.size()];
}

} // namespace maqueta::views
