// The machines and records of a storyboard have the same places in all of its panels.
#pragma once

#include "diagram/layout/geometry.h"
#include "story/storyboard.h"

namespace maqueta::diagram {

inline constexpr double panelGap = 8, panelCard = 116, panelRow = 26;

// Where each machine stands, from the top left corner of a panel.
struct PanelPlaces {
    std::vector<std::pair<std::string, Box>> cards, rows;
    Box more; // It counts the workers that have no row.
    std::size_t uncounted = 0;
    double height = panelCard;
    std::vector<story::WorkloadId> records;
};

PanelPlaces placesOf(const story::Storyboard& board, double width);

// Tells two looks of a machine apart.
std::string machineLookOf(const cluster::Picture& now, const std::string& name);
bool hasSnapshot(const story::Story& told);

} // namespace maqueta::diagram
