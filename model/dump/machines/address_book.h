// The book knows the addresses of a dump, and gives out ranges that collide with none of them.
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

    // A pod of that node has the address, or something else does. Everything is noted first.
    void note(network::Ip address, std::size_t node = noNode);
    void note(const network::IpRange& range);

    // Returns the beginning of an unused block of node::Imported::spareBits.
    network::Ip takeBlock();
    // Whether the node can give so many pods addresses of the range that nobody else has.
    bool claim(const network::IpRange& range, std::size_t node, std::int64_t pods);
    network::IpRange takeRange(std::int64_t pods);

private:
    std::map<std::uint32_t, std::size_t> users_;
    std::map<std::uint32_t, std::uint32_t> claimed_; // It maps first addresses to last ones.
    std::set<std::uint32_t> usedBlocks_;
    std::uint32_t next_ = 0; // takeRange() goes on here, until `end_`.
    std::uint32_t end_ = 0;
};

} // namespace maqueta::dump
