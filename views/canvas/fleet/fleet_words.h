// The names of zones and pools, and the texts of their counts.
#pragma once

#include "diagram/fleet/census.h"

#include <QStringList>

namespace maqueta::views {

// The functions that return a list give alternative wordings, longest first.
QStringList namesOfZone(const diagram::Fleet& fleet, std::size_t zone);
// `today` is null outside a what-if.
QStringList countsOfZone(const diagram::FleetCount& count,
                         const diagram::FleetCount* today = nullptr);
// Returns an empty list if nothing is wrong with the zone.
QStringList troubleOfZone(const diagram::FleetCount& count, const diagram::FleetCount* today);
QStringList namesOfResource(diagram::NodeResource resource);
// Returns "58 % → 87 %" and "87 %".
QStringList loadsOf(const diagram::FleetCount& count, const diagram::FleetCount* today,
                    diagram::NodeResource resource);
QStringList shortageTexts(const diagram::Shortage& shortage);

QString nameOfPool(const diagram::Fleet& fleet, std::size_t pool);
QString nodesText(std::size_t nodes);
QString podsText(std::size_t pods);
QString percentText(double part);
// Returns "CPU 58 % · Memory 31 %".
QString loadText(double cpu, double memory);
// Returns all counts as the text of a tooltip.
QString countText(const diagram::FleetCount& count);

} // namespace maqueta::views
