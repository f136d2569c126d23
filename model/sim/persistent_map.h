// An ordered map whose copies share their content: a B+ tree with nodes that are copied when
// written, and edited in place while only one map holds them.
//
// Copying a map costs one count. Looking up, inserting and erasing cost O(log n), plus a new
// version of the path (about four nodes for 150,000 entries) when the path is shared with another
// copy. That is cheapest where K and V are Relocatable (map_node.h). V is default-constructible;
// Less orders K totally and may be transparent.
#pragma once

#include "sim/map_node.h"

#include <algorithm>
#include <array>
#include <functional>

namespace maqueta::sim {

template <class K, class V, class Less = std::less<>>
class PersistentMap {
    using Node = MapNode<K>;
    using NodeRef = base::Ref<Node>;
    using Leaf = MapNodeOf<K, V>;
    using Inner = MapNodeOf<K, NodeRef>;
    static constexpr std::size_t capacity = Node::capacity;

    static const Node* childOf(const Node* inner, std::size_t at) {
        return static_cast<const Inner*>(inner)->items[at].get();
    }

public:
    static constexpr bool relocatable = true;

    // Walks entries in order. Valid while no copy of this map that it came from is modified.
    class Iterator {
    public:
        const K& key() const { return leaf()->keys[at_[depth_ - 1]]; }
        const V& value() const { return leaf()->items[at_[depth_ - 1]]; }
        bool atEnd() const { return depth_ == 0; }
        [[gnu::always_inline]] Iterator& operator++() {
            if (++at_[depth_ - 1] >= node_[depth_ - 1]->count) settle();
            return *this;
        }
        std::pair<const K&, const V&> operator*() const { return {key(), value()}; }
        [[gnu::always_inline]] friend bool operator==(const Iterator& a, const Iterator& b) {
            if (a.atEnd() || b.atEnd()) return a.atEnd() == b.atEnd();
            return a.node_[a.depth_ - 1] == b.node_[b.depth_ - 1] &&
                   a.at_[a.depth_ - 1] == b.at_[b.depth_ - 1];
        }
        // It returns true when both iterators stand at the same entry of a shared leaf. It then
        // moves both behind the largest shared subtree that holds that leaf.
        friend bool passShared(Iterator& a, Iterator& b) {
            if (a.atEnd() || !(a == b)) return false;
            while (a.depth_ > 0 && b.depth_ > 0 && a.node_[a.depth_ - 1] == b.node_[b.depth_ - 1]) {
                --a.depth_;
                --b.depth_;
            }
            // The subtrees that follow are mostly shared as well, and are not entered.
            do {
                if (!a.atEnd()) ++a.at_[a.depth_ - 1];
                if (!b.atEnd()) ++b.at_[b.depth_ - 1];
            } while (a.subtree() && a.subtree() == b.subtree());
            a.settle();
            b.settle();
            return true;
        }

    private:
        friend class PersistentMap;
        static constexpr std::size_t maxDepth = 20;
        const Leaf* leaf() const { return static_cast<const Leaf*>(node_[depth_ - 1]); }
        void push(const Node* n, std::size_t at) {
            assert(depth_ < maxDepth);
            node_[depth_] = n;
            at_[depth_++] = static_cast<std::uint8_t>(at);
        }
        const Node* subtree() const {
            if (atEnd() || at_[depth_ - 1] >= node_[depth_ - 1]->count) return nullptr;
            return childOf(node_[depth_ - 1], at_[depth_ - 1]);
        }
        // Goes from a position that may lie behind a node's last entry to the next real entry.
        void settle() {
            while (depth_ > 0 && at_[depth_ - 1] >= node_[depth_ - 1]->count) {
                --depth_;
                if (depth_ > 0) ++at_[depth_ - 1];
            }
            while (depth_ > 0 && !node_[depth_ - 1]->leaf) push(subtree(), 0);
        }
        std::array<const Node*, maxDepth> node_{};
        std::array<std::uint8_t, maxDepth> at_{};
        std::size_t depth_ = 0;
    };

    std::size_t size() const { return root_ ? root_->total : 0; }
    bool empty() const { return size() == 0; }
    // True when both are copies of one map that neither changed since.
    bool shares(const PersistentMap& other) const { return root_ == other.root_; }
    void clear() { root_ = nullptr; }

    template <class Q>
    const V* find(const Q& key) const {
        const Node* n = root_.get();
        if (!n) return nullptr;
        while (!n->leaf) n = childOf(n, childFor(*n, key));
        const std::size_t at = lowerIn(*n, key);
        if (at == n->count || less(key, n->keys[at])) return nullptr;
        return &static_cast<const Leaf*>(n)->items[at];
    }
    // The key as it stands in the map, which must contain it: where keys share their content, the
    // copy to keep.
    template <class Q>
    const K& keyOf(const Q& key) const {
        const auto it = lowerBound(key);
        assert(!it.atEnd() && !less(key, it.key()));
        return it.key();
    }
    template <class Q>
    bool contains(const Q& key) const {
        return find(key) != nullptr;
    }

    // The value of the key for editing; a default value is inserted when there is none.
    // Valid until the map is copied or changed.
    V& write(const K& key) {
        if (!root_) root_ = NodeRef(new Leaf(true));
        Insertion insertion;
        V& value = insertInto(root_, key, insertion);
        if (insertion.right) {
            auto* inner = new Inner(false);
            inner->total = root_->total + insertion.right->total;
            adopt(*inner, 0, std::exchange(root_, NodeRef(inner)));
            adopt(*inner, 1, std::move(insertion.right));
        }
        return value;
    }
    void set(const K& key, V value) { write(key) = std::move(value); }

    template <class Q>
    bool erase(const Q& key) {
        if (!contains(key)) return false;
        eraseFrom(root_, key);
        while (root_ && !root_->leaf && root_->count == 1) {
            NodeRef only = static_cast<Inner*>(root_.get())->items[0];
            root_ = std::move(only);
        }
        if (root_ && root_->count == 0) root_ = nullptr;
        return true;
    }

    Iterator begin() const {
        Iterator it;
        if (root_) {
            it.push(root_.get(), 0);
            it.settle();
        }
        return it;
    }
    Iterator end() const { return {}; }
    // The first entry whose key is not less than the given one.
    template <class Q>
    Iterator lowerBound(const Q& key) const {
        Iterator it;
        const Node* n = root_.get();
        if (!n) return it;
        while (!n->leaf) {
            const std::size_t at = childFor(*n, key);
            it.push(n, at);
            n = childOf(n, at);
        }
        it.push(n, lowerIn(*n, key));
        it.settle();
        return it;
    }
    // How many entries have a key less than the given one: O(log n).
    template <class Q>
    std::size_t rank(const Q& key) const {
        std::size_t before = 0;
        const Node* n = root_.get();
        if (!n) return 0;
        while (!n->leaf) {
            const std::size_t at = childFor(*n, key);
            for (std::size_t i = 0; i < at; ++i) before += childOf(n, i)->total;
            n = childOf(n, at);
        }
        return before + lowerIn(*n, key);
    }

private:
    template <class A, class B>
    static bool less(const A& a, const B& b) {
        return Less{}(a, b);
    }
    // Returns the first place from `low` on whose key is not `passed`.
    template <class F>
    static std::size_t partition(const Node& n, std::size_t low, F passed) {
        std::size_t high = n.count;
        if constexpr (std::is_arithmetic_v<K>) {
            // Counting needs no jump that the processor would have to guess.
            for (std::size_t i = low; i < high; ++i) low += passed(n.keys[i]) ? 1U : 0U;
        } else {
            while (low < high) {
                const std::size_t mid = (low + high) / 2;
                if (passed(n.keys[mid]))
                    low = mid + 1;
                else
                    high = mid;
            }
        }
        return low;
    }
    template <class Q>
    static std::size_t lowerIn(const Node& n, const Q& key) {
        return partition(n, 0, [&](const K& each) { return less(each, key); });
    }
    // The child whose range holds the key; the first one also takes keys below its least.
    template <class Q>
    static std::size_t childFor(const Node& n, const Q& key) {
        return partition(n, 1, [&](const K& each) { return !less(key, each); }) - 1;
    }

    struct Insertion {
        bool added = false; // The key is new.
        NodeRef right;      // The node had to split, and this is its new sibling.
    };
    static V& insertInto(NodeRef& ref, const K& key, Insertion& insertion) {
        if (ref->leaf) {
            Leaf& leaf = Leaf::own(ref);
            std::size_t at = lowerIn(leaf, key);
            if (at < leaf.count && !less(key, leaf.keys[at])) return leaf.edit(at);
            K copy = key; // It may lie in this leaf.
            insertion.added = true;
            Leaf& into = withRoom(leaf, at, insertion.right);
            V& value = into.insert(at, std::move(copy), V{});
            leaf.total = leaf.count;
            if (insertion.right) insertion.right->total = insertion.right->count;
            return value;
        }
        Inner& inner = Inner::own(ref);
        std::size_t at = childFor(inner, key);
        V& value = insertInto(inner.edit(at), key, insertion);
        if (!insertion.added) return value;
        ++inner.total;
        if (at == 0) inner.keys[0] = inner.items[0]->keys[0];
        if (NodeRef split = std::exchange(insertion.right, nullptr)) {
            Inner& into = withRoom(inner, ++at, insertion.right);
            adopt(into, at, std::move(split));
            if (Node* right = insertion.right.get()) {
                for (std::size_t i = 0; i < right->count; ++i)
                    right->total += childOf(right, i)->total;
                inner.total -= right->total;
            }
        }
        return value;
    }
    // Splits a full node, and returns the half that takes a new entry. `at` becomes its place
    // there.
    template <class N>
    static N& withRoom(N& node, std::size_t& at, NodeRef& right) {
        if (node.count < capacity) return node;
        auto* sibling = new N(node.leaf);
        right = NodeRef(sibling);
        // Keys that come in order fill their leaves; others split in the middle.
        const std::size_t keep = at == capacity ? capacity : capacity / 2;
        node.handOver(keep, *sibling);
        if (at <= keep && keep < capacity) return node;
        at -= keep;
        return *sibling;
    }
    static void adopt(Inner& inner, std::size_t at, NodeRef child) {
        K least = child->keys[0];
        inner.insert(at, std::move(least), std::move(child));
    }

    template <class Q>
    static void eraseFrom(NodeRef& ref, const Q& key) {
        if (ref->leaf) {
            Leaf& leaf = Leaf::own(ref);
            --leaf.total;
            return leaf.erase(lowerIn(leaf, key));
        }
        Inner& inner = Inner::own(ref);
        --inner.total;
        const std::size_t at = childFor(inner, key);
        NodeRef& child = inner.edit(at);
        eraseFrom(child, key);
        if (child->count == 0) return inner.erase(at);
        inner.keys[at] = child->keys[0];
        if (child->leaf)
            mergeAround<Leaf>(inner, at);
        else
            mergeAround<Inner>(inner, at);
    }
    // Joins a thin child with its right or left neighbour when both fit well into one.
    template <class Child>
    static void mergeAround(Inner& inner, std::size_t at) {
        if (inner.count < 2 || inner.items[at]->count > capacity / 4) return;
        const std::size_t left = at + 1 < inner.count ? at : at - 1;
        const auto& from = static_cast<const Child&>(*inner.items[left + 1]);
        if (std::size_t{inner.items[left]->count} + from.count > capacity * 3 / 4) return;
        Child& into = Child::own(inner.edit(left));
        for (std::size_t i = 0; i < from.count; ++i)
            into.insert(into.count, from.keys[i], from.items[i]);
        into.total += from.total;
        inner.erase(left + 1);
    }

    NodeRef root_;
};

} // namespace maqueta::sim
