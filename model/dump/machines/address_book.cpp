#include "dump/machines/address_book.h"

#include "node/imported.h"

#include <algorithm>
#include <bit>

namespace maqueta::dump {
namespace {

constexpr int blockShift = 32 - node::Imported::spareBits;
// The network, its bridge and its broadcast have an address each.
constexpr std::int64_t addressesOfNoPod = 3;

std::uint32_t hostMaskOf(const network::IpRange& range) {
    return range.bits >= 32 ? 0 : UINT32_MAX >> std::max(range.bits, 0);
}

} // namespace

void AddressBook::note(network::Ip address, std::size_t node) {
    if (!address.valid()) return;
    usedBlocks_.insert(address.value >> blockShift);
    const auto [user, first] = users_.emplace(address.value, node);
    if (!first && user->second != node) user->second = noNode;
}

void AddressBook::note(const network::IpRange& range) {
    const std::uint32_t last = (range.first.value | hostMaskOf(range)) >> blockShift;
    for (std::uint32_t block = (range.first.value & ~hostMaskOf(range)) >> blockShift;
         block <= last; ++block)
        usedBlocks_.insert(block);
}

network::Ip AddressBook::takeBlock() {
    using network::ip;
    // The model takes none of these for an address of the internet.
    static constexpr network::IpRange pools[] = {{ip(10, 128, 0, 0), 9},
                                                 {ip(10, 0, 0, 0), 10},
                                                 {ip(100, 64, 0, 0), 10},
                                                 {ip(172, 16, 0, 0), 12},
                                                 {ip(240, 0, 0, 0), 5}};
    for (const network::IpRange& pool : pools)
        for (std::uint32_t block = (pool.first.value | hostMaskOf(pool)) >> blockShift;
             block >= pool.first.value >> blockShift; --block)
            if (usedBlocks_.insert(block).second) return {block << blockShift};
    return ip(248, 0, 0, 0);
}

bool AddressBook::claim(const network::IpRange& range, std::size_t node, std::int64_t pods) {
    const std::uint32_t first = range.first.value & ~hostMaskOf(range);
    const std::uint32_t last = first | hostMaskOf(range);
    if (range.bits < 1 ||
        std::int64_t{last - first} + 1 - addressesOfNoPod < std::max<std::int64_t>(pods, 1))
        return false;
    if (const auto after = claimed_.upper_bound(last);
        after != claimed_.begin() && std::prev(after)->second >= first)
        return false;
    if (std::any_of(users_.lower_bound(first), users_.upper_bound(last),
                    [&](const auto& user) { return user.second != node; }))
        return false;
    claimed_.emplace(first, last);
    return true;
}

network::IpRange AddressBook::takeRange(std::int64_t pods) {
    constexpr std::int64_t smallest = 256, largest = 8192;
    const std::uint32_t size = std::bit_ceil(static_cast<std::uint32_t>(
        std::clamp(pods, smallest - addressesOfNoPod, largest - addressesOfNoPod) +
        addressesOfNoPod));
    next_ = (next_ + size - 1) / size * size;
    if (next_ >= end_) {
        next_ = takeBlock().value;
        end_ = next_ + (1U << blockShift);
    }
    next_ += size;
    return {{next_ - size}, 32 - std::countr_zero(size)};
}

} // namespace maqueta::dump
