// A node of PersistentMap. Its next version costs one copy of bytes.
//
// Counting sixteen keys and values up for a copy, and down again when the old version goes, would
// read memory all over the process. So the versions of a node form a chain, and two neighbours hold
// an entry that they have in common with one count between them. A version that goes releases only
// what no neighbour has, so it keeps nothing alive that a plain copy would not.
#pragma once

#include "base/ref.h"

#include <cassert>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <type_traits>
#include <utility>

namespace maqueta::sim {

// A type that can be copied bytewise. A struct says `relocatable = true` when all its members are
// plain numbers or counted pointers. Never say it of a struct with a std::string or a std::map,
// which point into themselves, or with a `mutable` member that owns something.
template <class T>
concept Relocatable = std::is_trivially_copyable_v<T> || T::relocatable;

// The common part of leaves and inner nodes.
template <class K>
class MapNode : public base::RefCounted {
public:
    static constexpr std::size_t capacity = 16;

    explicit MapNode(bool isLeaf) : leaf(isLeaf) {}
    MapNode(const MapNode&) = delete;
    MapNode& operator=(const MapNode&) = delete;
    virtual ~MapNode() {} // NOLINT(modernize-use-equals-default): the union would delete it

    std::uint32_t total = 0; // Entries of the map below this node.
    std::uint8_t count = 0;  // Keys in use.
    const bool leaf;

protected:
    // One bit for each entry. Shared entries keep their order, so the nth set bit here and the nth
    // set bit in the neighbour mean the same entry.
    using Entries = std::uint16_t;

    // Returns those of a neighbour's entries `theirs` whose partners among `ours` are in `kept`.
    static Entries partners(unsigned theirs, unsigned ours, unsigned kept) {
        if (theirs == ours) return static_cast<Entries>(ours & kept);
        unsigned found = 0;
        for (; ours != 0; ours &= ours - 1, theirs &= theirs - 1)
            if (ours & (0U - ours) & kept) found |= theirs & (0U - theirs);
        return static_cast<Entries>(found);
    }
    // Says whether the entry was shared. The older version alone has its count from now on.
    bool leaveToOlder(std::size_t at) {
        const unsigned bit = 1U << at;
        if (!(withOlder_ & bit)) return false;
        older_->withNewer_ = partners(older_->withNewer_, withOlder_, ~bit);
        withOlder_ = static_cast<Entries>(withOlder_ & ~bit);
        return true;
    }
    // Removes this version from the chain. Returns the entries whose counts its neighbours keep.
    unsigned unlink() {
        if (older_) {
            older_->withNewer_ = partners(older_->withNewer_, withOlder_, withNewer_);
            older_->newer_ = newer_;
        }
        if (newer_) {
            newer_->withOlder_ = partners(newer_->withOlder_, withNewer_, withOlder_);
            newer_->older_ = older_;
        }
        const unsigned shared = withOlder_ | withNewer_;
        older_ = newer_ = nullptr;
        withOlder_ = withNewer_ = 0;
        return shared;
    }

    Entries withOlder_ = 0, withNewer_ = 0;
    MapNode* older_ = nullptr;
    MapNode* newer_ = nullptr;

public:
    union {
        K keys[capacity]; // An inner node has the least key below each child.
    };
};

// An Item is a value in a leaf, and a child in an inner node.
template <class K, class Item>
class MapNodeOf final : public MapNode<K> {
    using Base = MapNode<K>;
    static constexpr bool relocatable = Relocatable<K> && Relocatable<Item>;

public:
    using Base::capacity;
    using Base::count;
    using Base::keys;

    explicit MapNodeOf(bool isLeaf) : Base(isLeaf) {}
    ~MapNodeOf() override {
        const unsigned shared = this->unlink();
        for (std::size_t at = 0; at < count; ++at)
            if (!(shared >> at & 1U)) destroy(at);
    }

    // Makes `ref` the only owner of a node with these entries, which the functions below may edit.
    static MapNodeOf& own(base::Ref<Base>& ref) {
        auto* node = static_cast<MapNodeOf*>(ref.get());
        if (!ref.unique())
            ref = node->nextVersion();
        else if (node->newer_)
            node->leaveChain();
        return static_cast<MapNodeOf&>(*ref);
    }

    // The item and its key may be assigned to afterwards.
    Item& edit(std::size_t at) {
        if (this->leaveToOlder(at)) countAgain(at);
        return items[at];
    }
    Item& insert(std::size_t at, K key, Item item) {
        assert(count < capacity && at <= count);
        const unsigned before = this->withOlder_ & ((1U << at) - 1);
        this->withOlder_ = entries(before | (this->withOlder_ ^ before) << 1);
        for (std::size_t i = count++; i > at; --i) relocate(i - 1, *this, i);
        std::construct_at(keys + at, std::move(key));
        return *std::construct_at(items + at, std::move(item));
    }
    void erase(std::size_t at) {
        if (!this->leaveToOlder(at)) destroy(at);
        const unsigned before = this->withOlder_ & ((1U << at) - 1);
        this->withOlder_ = entries(before | (this->withOlder_ ^ before) >> 1);
        for (std::size_t i = at + 1; i < count; ++i) relocate(i, *this, i - 1);
        --count;
    }
    // Gives the entries from `first` on to a node that has none.
    void handOver(std::size_t first, MapNodeOf& empty) {
        for (std::size_t i = first; i < count; ++i) {
            edit(i);
            relocate(i, empty, empty.count++);
        }
        count = static_cast<std::uint8_t>(first);
    }

    union {
        Item items[capacity];
    };

private:
    static auto entries(unsigned bits) { return static_cast<typename Base::Entries>(bits); }

    base::Ref<Base> nextVersion() {
        auto* next = new MapNodeOf(this->leaf);
        base::Ref<Base> ref(next);
        next->total = this->total;
        // A chain has no forks, so a branch of an older version begins one of its own.
        if (!relocatable || this->newer_) {
            for (std::size_t at = 0; at < count; ++at) next->insert(at, keys[at], items[at]);
            return ref;
        }
        std::memcpy(static_cast<void*>(next->keys), keys, count * sizeof(K));
        std::memcpy(static_cast<void*>(next->items), items, count * sizeof(Item));
        next->count = count;
        next->older_ = this;
        this->newer_ = next;
        next->withOlder_ = this->withNewer_ = entries((1U << count) - 1);
        return ref;
    }
    void leaveChain() {
        const unsigned shared = this->unlink();
        for (std::size_t at = 0; at < count; ++at)
            if (shared >> at & 1U) countAgain(at);
    }
    // Puts a true copy in the place of borrowed bytes, which are not destroyed.
    void countAgain(std::size_t at) {
        if constexpr (relocatable) {
            K key = keys[at];
            Item item = items[at];
            std::construct_at(keys + at, std::move(key));
            std::construct_at(items + at, std::move(item));
        }
    }
    void relocate(std::size_t from, MapNodeOf& node, std::size_t to) {
        if constexpr (relocatable) {
            std::memcpy(static_cast<void*>(node.keys + to), keys + from, sizeof(K));
            std::memcpy(static_cast<void*>(node.items + to), items + from, sizeof(Item));
        } else {
            std::construct_at(node.keys + to, std::move(keys[from]));
            std::construct_at(node.items + to, std::move(items[from]));
            destroy(from);
        }
    }
    void destroy(std::size_t at) {
        std::destroy_at(keys + at);
        std::destroy_at(items + at);
    }
};

} // namespace maqueta::sim
