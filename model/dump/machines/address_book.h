// Records the addresses in a dump, and allocates ranges that collide with none of them.
//
// A Node keeps its podCIDR if that is IPv4, is large enough, and holds nobody else's address. Other
// Nodes, and machines added later, get ranges from unused blocks; 2,048 nodes fit. The model has
// only IPv4, so redacted and IPv6-only addresses are replaced.
#pragma once

#include "network/ip_range.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace maqueta::dump {

class AddressBook {
public:
    static constexpr std::size_t noNode = SIZE_MAX;

    // Records an address in use, with the node whose pod has it. Note all before allocating any.
    void note(network::Ip address, std::size_t node = noNode);
    void note(const network::IpRange& range);

    // Returns the beginning of an unused block of node::Imported::spareBits.
    network::Ip takeBlock();
    // Whether the node can give so many pods addresses of the range that nobody else has.
    bool claim(const network::IpRange& range, std::size_t node, std::int64_t pods);
    network::IpRange takeRange(std::int64_t pods);

private:
    std::map<std::uint32_t, std::size_t> users_;
    std::map<std::uint32_t, std::uint32_t> claimed_; // First address to last address.
    std::set<std::uint32_t> usedBlocks_;
    std::uint32_t next_ = 0; // What takeRange() has left of its block, up to `end_`.
    std::uint32_t end_ = 0;
};

} // namespace maqueta::dump
