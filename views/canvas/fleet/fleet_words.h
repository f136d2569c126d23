// These functions name zones and pools, and say what they count.
#pragma once

#include "diagram/layout/fleet/census.h"

#include <QStringList>

namespace maqueta::views {

// These return the ways to say it, from the longest on.
QStringList namesOfZone(const diagram::Fleet& fleet, std::size_t zone);
QStringList countsOfZone(const diagram::FleetCount& count);
QStringList troubleOfZone(const diagram::FleetCount& count); // It is empty when there is none.
QStringList namesOfResource(diagram::NodeResource resource);

QString nameOfPool(const diagram::Fleet& fleet, std::size_t pool);
QString nodesText(std::size_t nodes);
QString podsText(std::size_t pods);
QString percentText(double part);
// Returns "CPU 58 % · Memory 31 %".
QString loadText(double cpu, double memory);
// Returns all that is counted, for a tip.
QString countText(const diagram::FleetCount& count);

} // namespace maqueta::views
