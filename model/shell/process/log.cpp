#include "shell/process/log.h"
#include "base/strings.h"

#include <cstring>

namespace maqueta::shell {
namespace {

// A block is a row of records. Each has this head, and then its bytes.
struct [[gnu::packed]] RecordHead {
    std::int64_t at;
    std::uint16_t size;
    Channel channel;
};
constexpr std::size_t logBlockBytes = 2048;
constexpr std::size_t longestRecord = 16 << 10;

void readBlock(std::string_view block, Log::Offset& offset, Log::Offset from,
               std::vector<Printed>& into) {
    if (offset + block.size() <= from) {
        offset += block.size();
        return;
    }
    while (!block.empty()) {
        RecordHead head{};
        std::memcpy(&head, block.data(), sizeof head);
        if (offset >= from)
            into.push_back(
                {{head.at}, head.channel, std::string(block.substr(sizeof head, head.size))});
        block.remove_prefix(sizeof head + head.size);
        offset += sizeof head + head.size;
    }
}

} // namespace

void Log::add(sim::Time at, Channel channel, std::string_view bytes, std::size_t limit) {
    while (!bytes.empty()) {
        const std::string_view part = bytes.substr(0, longestRecord);
        bytes.remove_prefix(part.size());
        const RecordHead head{at.ns, static_cast<std::uint16_t>(part.size()), channel};
        open_.append(reinterpret_cast<const char*>(&head), sizeof head).append(part);
        if (open_.size() < logBlockBytes) continue;
        std::vector<base::Text>& sealed = sealed_.write();
        sealed.emplace_back(open_);
        sealedBytes_ += open_.size();
        open_.clear();
        auto kept = sealed.begin();
        for (; sealedBytes_ > limit && kept + 1 != sealed.end(); ++kept) {
            sealedBytes_ -= kept->size();
            dropped_ += kept->size();
        }
        sealed.erase(sealed.begin(), kept);
    }
}

std::vector<Printed> Log::since(Offset from) const {
    std::vector<Printed> printed;
    if (from >= end()) return printed;
    Offset offset = dropped_;
    for (const base::Text& block : *sealed_) readBlock(block, offset, from, printed);
    readBlock(open_, offset, from, printed);
    return printed;
}

std::string Log::text() const {
    return base::joined(since(), "", &Printed::bytes);
}

} // namespace maqueta::shell
