#include "controllers/node/cidr_table.h"

#include "controllers/loop/step.h"
#include "network/ip_range.h"

namespace maqueta::controllers {
namespace {

using api::Kind;
using api::Node;
using api::Versioned;

std::string cidrText(std::uint32_t address, int mask) {
    return network::Ip{address}.text() + "/" + std::to_string(mask);
}

std::uint32_t networkOf(std::uint32_t address, int mask) {
    return address & (~std::uint32_t{0} << (32 - mask));
}

} // namespace

std::string withMask(std::string_view cidr, int mask) {
    const auto parsed = network::readIpRange(cidr);
    if (!parsed || mask < 1 || mask > 32) return {};
    return cidrText(networkOf(parsed->first.value, mask), mask);
}

int maskOf(std::string_view cidr) {
    const auto parsed = network::readIpRange(cidr);
    return parsed ? parsed->bits : 0;
}

CidrTable::CidrTable(std::string_view cluster, int nodeMaskSize, bool grows)
    : mask_(nodeMaskSize), grows_(grows) {
    const auto parsed = network::readIpRange(cluster);
    if (!parsed || parsed->bits < 1 || parsed->bits > mask_ || mask_ - parsed->bits > 24) return;
    first_ = parsed->first.value >> (32 - mask_);
    count_ = std::uint32_t{1} << (mask_ - parsed->bits);
    next_ = first_;
}

std::string CidrTable::text(std::uint32_t number) const {
    return cidrText(number << (32 - mask_), mask_);
}

bool CidrTable::mayHold(std::uint32_t number) const {
    constexpr std::uint32_t ownHalf = std::uint32_t{10} << 24 | std::uint32_t{128} << 16;
    return networkOf(number << (32 - mask_), widestMask) == ownHalf;
}

// To the range of twice the size, which this one is a half of.
bool CidrTable::grow() {
    const std::uint32_t first = first_ & ~(count_ * 2 - 1);
    if (!grows_ || !mayHold(first) || !mayHold(first + count_ * 2 - 1)) return false;
    next_ = first == first_ ? first_ + count_ : first;
    first_ = first;
    count_ *= 2;
    return true;
}

std::optional<std::string> CidrTable::allocate(const Text& node) {
    if (const std::uint32_t* known = byNode_.find(node)) return text(*known);
    if (taken_.size() >= count_ && !grow()) return std::nullopt;
    for (std::uint32_t i = 0; i < count_; ++i) {
        const std::uint32_t number = first_ + (next_ - first_ + i) % count_;
        if (taken_.contains(number)) continue;
        taken_.set(number, node);
        byNode_.set(node, number);
        next_ = first_ + (number + 1 - first_) % count_;
        return text(number);
    }
    return std::nullopt;
}

void CidrTable::occupy(const Text& node, std::string_view cidr) {
    const auto parsed = network::readIpRange(cidr);
    if (!parsed || parsed->bits != mask_ || byNode_.contains(node)) return;
    const std::uint32_t number = parsed->first.value >> (32 - mask_);
    // A controller manager that was started anew finds what an earlier one had grown to.
    while (!holds(number))
        if (!mayHold(number) || !grow()) return;
    taken_.set(number, node);
    byNode_.set(node, number);
}

void CidrTable::release(const Text& node) {
    const std::uint32_t* number = byNode_.find(node);
    if (!number) return;
    taken_.erase(std::uint32_t(*number));
    byNode_.erase(node);
}

void onChangeForNodeIpam(Step& step, Kind kind, const Versioned& before, const Versioned& now) {
    CidrTable& cidrs = step.state().cidrs;
    if (kind != Kind::Node || !cidrs.enabled()) return;
    if (!now) return cidrs.release(before->meta.name);
    const Node& node = now.as<Node>();
    if (!node.podCidr.empty())
        cidrs.occupy(node.meta.name, node.podCidr);
    else if (!before)
        step.add(Loop::NodeIpam, {{}, node.meta.name});
}

Outcome reconcileNodeIpam(Sync& sync) {
    const Node* node = sync.seen().get<Node>({}, sync.key().name);
    if (!node || !node->podCidr.empty()) return Outcome::Done;
    const auto cidr = sync.step().state().cidrs.allocate(node->meta.name);
    if (!cidr) {
        sync.event(*node, "Normal", "CIDRNotAvailable",
                   "Node " + node->meta.name + " status is now: CIDRNotAvailable");
        return Outcome::Failed;
    }
    const Answer* answer = sync.ask([&] {
        const base::Json spec{{"podCIDR", *cidr}, {"podCIDRs", base::Json::array({*cidr})}};
        return patchRequest(Kind::Node, {}, node->meta.name, api::PatchType::StrategicMerge,
                            {{"spec", spec}});
    });
    if (!answer || !answer->ok()) return doneIfOkOrGone(answer);
    sync.note(NodeCidrAssigned{node->meta.name, *cidr});
    return Outcome::Done;
}

} // namespace maqueta::controllers
