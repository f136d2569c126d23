// Guesses an object's role in an application, so that a figure can order and shape its boxes.
#pragma once

#include "application/graph.h"

namespace maqueta::application {

// The order in which a figure is read.
enum class Tier : std::uint8_t { Entry, FrontEnd, Backend, Storage, Rest };

// Looks only at the object itself: its kind, image, schemes and ports.
Tier tierOf(const Node& node);

// Returns whether the node is a database, a cache or a message broker.
bool isKnownStore(const Node& node);
bool isImageOfStore(const std::string& image);
bool isQueue(const Node& node);
// Returns whether the node is a tool for metrics, logs or traces.
bool isMonitor(const Node& node);
// Returns whether the node tells programs their settings, or where the others are.
bool isRegistry(const Node& node);
bool namesMonitor(std::string_view name); // Such as "jaeger-agent".

// Says what a server is, by the scheme or the port of its address, or else by the words of its key.
Outside outsideServerAt(std::string_view scheme, std::int32_t port, std::string_view key);

// Returns "postgres" for PG_HOST and for a workload of postgis, or nothing for an unknown product.
std::string_view productIn(std::string_view name);
// Returns "mongodb" for a line that names mongoose, or another client of it.
std::string_view productOfLibrary(std::string_view line);
bool isDatabase(std::string_view product); // A cache or a queue is none.
std::string_view productOf(const Node& store);

// Returns the image without registry, tag and digest.
std::string imageNameOf(std::string_view image);
std::string imageNameOf(const Workload& workload);

} // namespace maqueta::application
