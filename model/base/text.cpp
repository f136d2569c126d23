#include "base/text.h"

#include <cstring>
#include <memory>
#include <mutex>
#include <new>
#include <set>

namespace maqueta::base {

Text::Text(std::string_view s) {
    if (s.empty()) return;
    void* memory = std::allocator<char>().allocate(sizeof(Rep) + s.size());
    rep_ = new (memory) Rep{1, static_cast<std::uint32_t>(s.size())};
    std::memcpy(rep_ + 1, s.data(), s.size());
}

Text Text::joined(std::initializer_list<std::string_view> parts) {
    std::size_t size = 0;
    for (const std::string_view part : parts) size += part.size();
    Text text;
    if (size == 0) return text;
    char* memory = std::allocator<char>().allocate(sizeof(Rep) + size);
    text.rep_ = new (memory) Rep{1, static_cast<std::uint32_t>(size)};
    memory += sizeof(Rep);
    for (const std::string_view part : parts) memory += part.copy(memory, part.size());
    return text;
}

// Each is stored once, however often it is asked for. The table is never destroyed, because static
// Texts point into it until the program has ended.
Text Text::constant(std::string_view s) {
    static std::mutex mutex;
    static auto* const all = new std::set<Text, std::less<>>;
    const std::lock_guard lock(mutex);
    if (const auto known = all->find(s); known != all->end()) return *known;
    Text text(s);
    if (text.rep_) text.rep_->refs = immortal;
    all->insert(text);
    return text;
}

void Text::destroy(Rep* rep) noexcept {
    std::allocator<char>().deallocate(reinterpret_cast<char*>(rep), sizeof(Rep) + rep->size);
}

} // namespace maqueta::base
