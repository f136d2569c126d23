// Values that are copied with the world but share their content until one of the copies writes.
#pragma once

#include "base/check.h"
#include "base/ref.h"

#include <array>
#include <cstddef>
#include <memory>
#include <utility>
#include <vector>

namespace maqueta::sim {

// One T behind a shared box. Copying costs a count; the first write of a copy clones the T.
// A default Cow holds a default T without allocating until it is written.
template <class T>
class Cow {
public:
    static constexpr bool relocatable = true;

    Cow() = default;
    explicit Cow(T value) : box_(new Box(std::move(value))) {}

    [[gnu::always_inline]] const T& read() const { return box_ ? box_->value : nothing(); }
    const T& operator*() const { return read(); }
    const T* operator->() const { return &read(); }
    // The T to edit, owned by this copy alone. Valid until this Cow is copied.
    T& write() {
        if (!box_.unique()) detach();
        return box_->value;
    }
    bool shares(const Cow& other) const { return box_ == other.box_; }
    // Tells copies that share from others; nullptr of one that was never written.
    const void* identity() const { return box_.get(); }

private:
    struct Box : base::RefCounted {
        Box() : value() {}
        explicit Box(const T& v) : value(v) {}
        explicit Box(T&& v) : value(std::move(v)) {}
        T value;
    };
    // Both are rare. Kept apart, they leave read() and write() small enough to be inlined.
    [[gnu::noinline]] void detach() {
        box_ = base::Ref<Box>(box_ ? new Box(box_->value) : new Box);
    }
    [[gnu::noinline]] static const T& nothing() {
        thread_local const T empty{};
        return empty;
    }
    base::Ref<Box> box_;
};

// A vector in chunks of ChunkSize, each shared between copies until written. Elements never move
// between chunks; references from write() are valid until the next copy of the vector. The rest of
// the last chunk holds default Ts.
template <class T, std::size_t ChunkSize = 64>
class CowVector {
public:
    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }

    // In a unit of many files g++ stops inlining, and every event comes through here many times.
    [[gnu::always_inline]] const T& operator[](std::size_t i) const {
        MAQUETA_CHECK(i < size_);
        return chunks_[i / ChunkSize].read()[i % ChunkSize];
    }
    const T& back() const { return (*this)[size_ - 1]; }
    T& write(std::size_t i) {
        MAQUETA_CHECK(i < size_);
        return chunks_[i / ChunkSize].write()[i % ChunkSize];
    }
    T& push_back(T value) {
        if (size_ % ChunkSize == 0) chunks_.emplace_back();
        return write(size_++) = std::move(value);
    }
    void pop_back() {
        MAQUETA_CHECK(size_ > 0);
        write(size_ - 1) = T{};
        if (--size_ % ChunkSize == 0) chunks_.pop_back();
    }
    void resize(std::size_t n) {
        while (size_ > n) pop_back();
        while (size_ < n) push_back(T{});
    }
    void clear() {
        chunks_.clear();
        size_ = 0;
    }

private:
    std::vector<Cow<std::array<T, ChunkSize>>> chunks_;
    std::size_t size_ = 0;
};

// Slots that are used again: where messages in flight live. A slot number is valid from put() to
// take().
template <class T, std::size_t ChunkSize = 64>
class Slab {
public:
    std::uint32_t put(T&& value) {
        if (!free_.empty()) {
            const std::uint32_t slot = free_.back();
            free_.pop_back();
            slots_.write(slot) = std::move(value);
            return slot;
        }
        slots_.push_back(std::move(value));
        return static_cast<std::uint32_t>(slots_.size() - 1);
    }
    std::uint32_t put(const T& value) { return put(T(value)); }
    const T& peek(std::uint32_t slot) const { return slots_[slot]; }
    T take(std::uint32_t slot) {
        T value = std::exchange(slots_.write(slot), T{});
        free_.push_back(slot);
        return value;
    }
    std::size_t used() const { return slots_.size() - free_.size(); }

private:
    CowVector<T, ChunkSize> slots_;
    std::vector<std::uint32_t> free_;
};

} // namespace maqueta::sim
