// operator new and delete on Linux: per-thread bins of free blocks in front of mimalloc. They save
// time and memory, and change no result.
#include <mimalloc.h>

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <new>
#include <utility>

#include <sys/mman.h>
#include <sys/resource.h>

namespace {

// Each size has a bin: byte by byte where texts are, and in words where structs are.
constexpr std::size_t longestExact = 128;
constexpr std::size_t largestBinned = 2048;
constexpr std::size_t word = sizeof(void*);
constexpr std::size_t binOf(std::size_t size) {
    return size <= longestExact ? size : longestExact + (size - longestExact + word - 1) / word;
}
constexpr std::size_t sizeOfBin(std::size_t bin) {
    if (bin > longestExact) return longestExact + (bin - longestExact) * word;
    return bin < word ? word : bin;
}
constexpr std::size_t bytesInBin = 64 * 1024;
constexpr std::uint32_t betweenEmptyings = 1U << 18; // in blocks that came from mimalloc
constexpr std::size_t cacheLine = 64;

// The API's objects have these sizes. Events and old versions go by the hundred thousand, and their
// pages become free only if nothing that stays lies between them. So the code that asks for such a
// block decides its heap, and each heap has bins of its own.
constexpr std::size_t leastApart = 128, mostApart = 256;
constexpr bool isKeptApart(std::size_t size) {
    return size >= leastApart && size <= mostApart;
}
constexpr std::size_t heapsBySize = 16; // Neighbouring sizes get different pages.
constexpr std::size_t heapsByCaller = 61;
constexpr std::size_t sizesApart = binOf(mostApart) - binOf(leastApart) + 1;
constexpr std::size_t blocksInBinApart = 64;

// mimalloc's pages of small blocks have 64 KiB. Two that get one number only share their bins.
constexpr std::size_t pages = 32 * 1024;
std::size_t pageOf(const void* block) {
    return (reinterpret_cast<std::uintptr_t>(block) >> 16) % pages;
}

struct FreeBlock {
    FreeBlock* next;
};
struct Bin {
    FreeBlock* newest = nullptr;
    std::size_t room = 0; // How many more blocks the bin can take.
};

// No destructor, so that access needs no check whether it has been initialised.
struct ThreadMemory {
    std::array<Bin, binOf(largestBinned) + 1> bins;
    std::array<std::array<Bin, sizesApart>, heapsByCaller> binsApart;
    std::array<std::uint8_t, pages> callerOfPage = {};
    std::array<mi_heap_t*, heapsBySize + heapsByCaller> heaps = {};
    std::uint32_t freshBlocks = 0;
    enum class State : std::uint8_t { Unused, Open, Closed } state = State::Unused;
};
constinit thread_local ThreadMemory memory;

Bin& binFor(std::size_t size, std::size_t caller) {
    return isKeptApart(size) ? memory.binsApart[caller][binOf(size) - binOf(leastApart)]
                             : memory.bins[binOf(size)];
}

void emptyBins() {
    const auto empty = [](Bin& bin) {
        for (; bin.newest; ++bin.room) mi_free(std::exchange(bin.newest, bin.newest->next));
    };
    for (Bin& bin : memory.bins) empty(bin);
    for (auto& bins : memory.binsApart)
        for (Bin& bin : bins) empty(bin);
}

// mimalloc gives free memory back after 25 ms. A run soon needs it again, and then gets it cleared
// and in small pages. But with a longer delay some never goes back, which only a small process can
// afford. Other versions have other names for this option.
void chooseHowLongFreeMemoryStays() {
#if MI_MALLOC_VERSION == 209
    constexpr long smallKib = 512L * 1024;
    static const long usual = mi_option_get(mi_option_decommit_delay);
    rusage usage{};
    const bool small = ::getrusage(RUSAGE_SELF, &usage) == 0 && usage.ru_maxrss < smallKib;
    static std::atomic<long> chosen = usual;
    if (const long delay = small ? 1000 : usual; chosen.exchange(delay) != delay)
        mi_option_set(mi_option_decommit_delay, delay);
#endif
}

class Opening {
public:
    Opening() {
        memory.state = ThreadMemory::State::Open;
        for (std::size_t bin = 0; bin < memory.bins.size(); ++bin)
            memory.bins[bin].room = bytesInBin / sizeOfBin(bin);
        for (auto& bins : memory.binsApart)
            for (Bin& bin : bins) bin.room = blocksInBinApart;
    }
    // The blocks of a deleted heap stay valid, so other threads may go on using them.
    ~Opening() {
        emptyBins();
        for (mi_heap_t* heap : memory.heaps)
            if (heap) mi_heap_delete(heap);
        memory = {};
        memory.state = ThreadMemory::State::Closed;
    }
    Opening(const Opening&) = delete;
    Opening& operator=(const Opening&) = delete;
};

// mi_new() aborts where mimalloc was compiled as C.
[[gnu::noinline]] void* plainBlock(std::size_t size) {
    if (void* block = mi_malloc(size)) return block;
    throw std::bad_alloc();
}

[[gnu::noinline]] void* freshBlock(std::size_t size, std::size_t caller) {
    if (memory.state == ThreadMemory::State::Unused) {
        thread_local const Opening opening;
    }
    if (++memory.freshBlocks % betweenEmptyings == 0) {
        emptyBins(); // A block at the bottom of a bin would keep its page from ever becoming free.
        chooseHowLongFreeMemoryStays();
    }
    mi_heap_t*& heap =
        memory.heaps[isKeptApart(size) ? heapsBySize + caller : binOf(size) % heapsBySize];
    if (!heap && memory.state == ThreadMemory::State::Open) heap = mi_heap_new();
    void* block = heap ? mi_heap_malloc(heap, size) : nullptr;
    if (!block) return plainBlock(size);
    if (isKeptApart(size)) memory.callerOfPage[pageOf(block)] = static_cast<std::uint8_t>(caller);
    // mimalloc leaves the address of the page's next free block in the first word. That block is
    // on its way when it is asked for. A wrong address does no harm.
    const char* next = nullptr;
    std::memcpy(static_cast<void*>(&next), block, sizeof next);
    for (std::size_t at = 0; next && at < size; at += cacheLine) __builtin_prefetch(next + at);
    return block;
}

// Only reserves addresses, which mimalloc takes as it needs them. Where addresses are
// limited, or the system has no huge pages, everything works as it does without it.
[[gnu::constructor]] void offerHugePages() {
    constexpr auto bytes = static_cast<std::size_t>(std::uint64_t{16} << 30);
    constexpr std::size_t alignment = std::size_t{64} << 20; // mimalloc's segments need it.
    rlimit limit{};
    if (word < 8 || ::getrlimit(RLIMIT_AS, &limit) != 0 || limit.rlim_cur != RLIM_INFINITY) return;
    std::size_t reserved = bytes + alignment;
    void* begin =
        ::mmap(nullptr, reserved, PROT_NONE, MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
    if (begin == MAP_FAILED) return;
    std::align(alignment, bytes, begin, reserved);
    ::madvise(begin, bytes, MADV_HUGEPAGE);
    mi_manage_os_memory(begin, bytes, /*is_committed=*/false, /*is_large=*/false, /*is_zero=*/true,
                        -1);
}

} // namespace

void* operator new(std::size_t size) {
    if (size > largestBinned) return plainBlock(size);
    const auto address = reinterpret_cast<std::uintptr_t>(__builtin_return_address(0));
    const std::size_t caller = address % heapsByCaller;
    Bin& bin = binFor(size, caller);
    if (!bin.newest) return freshBlock(sizeOfBin(binOf(size)), caller);
    ++bin.room;
    __builtin_prefetch(bin.newest->next);
    return std::exchange(bin.newest, bin.newest->next);
}

// NOLINTNEXTLINE(misc-new-delete-overloads): mimalloc has the matching operator delete[].
void* operator new[](std::size_t size) {
    return plainBlock(size);
}

void operator delete(void* block) noexcept {
    mi_free(block);
}

// The block that was freed last is still in the processor's cache, so it is handed out first.
void operator delete(void* block, std::size_t size) noexcept {
    if (!block || size > largestBinned) return mi_free(block);
    Bin& bin = binFor(size, isKeptApart(size) ? memory.callerOfPage[pageOf(block)] : 0);
    if (bin.room == 0) return mi_free(block);
    --bin.room;
    bin.newest = new (block) FreeBlock{bin.newest};
}
