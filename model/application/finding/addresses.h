// These functions find what looks like the address of a server in a text that a program reads: the
// value of a variable, an argument, a script or a file of settings.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::application::finding {

struct Address {
    std::string host = {};
    std::int32_t port = 0;    // It is 0 when the text names none.
    bool portImplied = false; // The scheme gave the port.
    // The text can mean nothing else, so it is a problem when nobody answers there. What only may
    // be an address counts when a Service has this name and this port.
    bool sure = false;
};

enum class TextSort : std::uint8_t { Value, Command, File };

// `key` is the name of the variable whose value the text is, or empty.
std::vector<Address> addressesIn(std::string_view text, std::string_view key, TextSort sort);

// Returns 0 for what is no port's number.
std::int32_t portNumberOf(std::string_view text);

} // namespace maqueta::application::finding
