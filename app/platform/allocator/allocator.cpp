// These functions stand between C++ and mimalloc on Linux. ../README.md says why.
#include <mimalloc.h>

#include <array>
#include <cstddef>
#include <cstdint>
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
constexpr std::size_t bytesInBin = 16 * 1024;

// The API's objects have these sizes. Events and old versions go by the hundred thousand, and their
// pages become free only if nothing that stays lies between them. So the code that asks for such a
// block decides its heap, and it never goes through a bin.
constexpr bool isKeptApart(std::size_t size) {
    return size >= 128 && size <= 256;
}
constexpr std::size_t heapsBySize = 16; // Neighbouring sizes get different pages.
constexpr std::size_t heapsByCaller = 61;

struct FreeBlock {
    FreeBlock* next;
};
struct Bin {
    FreeBlock* newest = nullptr;
    std::size_t room = 0; // It takes so many more blocks.
};

// It has no destructor, so that using it costs no test of whether it was made yet.
struct ThreadMemory {
    std::array<Bin, binOf(largestBinned) + 1> bins;
    std::array<mi_heap_t*, heapsBySize + heapsByCaller> heaps = {};
    enum class State : std::uint8_t { Unused, Open, Closed } state = State::Unused;
};
constinit thread_local ThreadMemory memory;

class Opening {
public:
    Opening() {
        memory.state = ThreadMemory::State::Open;
        for (std::size_t bin = 0; bin < memory.bins.size(); ++bin)
            if (!isKeptApart(sizeOfBin(bin))) memory.bins[bin].room = bytesInBin / sizeOfBin(bin);
    }
    // The blocks of a deleted heap stay valid, so other threads may go on using them.
    ~Opening() {
        for (const Bin& bin : memory.bins)
            for (FreeBlock* block = bin.newest; block;) mi_free(std::exchange(block, block->next));
        for (mi_heap_t* heap : memory.heaps)
            if (heap) mi_heap_delete(heap);
        memory = {};
        memory.state = ThreadMemory::State::Closed;
    }
    Opening(const Opening&) = delete;
    Opening& operator=(const Opening&) = delete;
};

[[gnu::noinline]] void* freshBlock(std::size_t number, std::size_t size) {
    if (memory.state == ThreadMemory::State::Unused) {
        thread_local const Opening opening;
    }
    mi_heap_t*& heap = memory.heaps[number];
    if (!heap && memory.state == ThreadMemory::State::Open) heap = mi_heap_new();
    void* block = heap ? mi_heap_malloc(heap, size) : nullptr;
    return block ? block : mi_new(size);
}

// This only reserves addresses, and mimalloc takes them as it needs them. Where addresses are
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
    if (size > largestBinned) return mi_new(size);
    Bin& bin = memory.bins[binOf(size)];
    if (bin.newest) {
        ++bin.room;
        return std::exchange(bin.newest, bin.newest->next);
    }
    const auto caller = reinterpret_cast<std::uintptr_t>(__builtin_return_address(0));
    return freshBlock(isKeptApart(size) ? heapsBySize + caller % heapsByCaller
                                        : binOf(size) % heapsBySize,
                      sizeOfBin(binOf(size)));
}

void operator delete(void* block) noexcept {
    mi_free(block);
}

// The block that was freed last is still in the processor's cache, so it is handed out first.
void operator delete(void* block, std::size_t size) noexcept {
    if (!block || size > largestBinned || memory.bins[binOf(size)].room == 0) return mi_free(block);
    Bin& bin = memory.bins[binOf(size)];
    --bin.room;
    bin.newest = new (block) FreeBlock{bin.newest};
}
