// A list whose copies share what neither of them changed: element by element, and in between in
// chunks of pointers. So one moment's list costs little more than what is new since the last one,
// and two moments are compared by address: &now[i] == &before[i] says that nothing changed there.
//
// Unlike sim::CowVector its copies may live on different threads. Reading is free; whoever writes
// through a copy gets elements of its own.
#pragma once

#include "base/check.h"

#include <algorithm>
#include <array>
#include <compare>
#include <cstddef>
#include <initializer_list>
#include <iterator>
#include <memory>
#include <utility>
#include <vector>

namespace maqueta::cluster {

template <class T>
class SharedList {
    static constexpr std::size_t chunkSize = 64;
    using Chunk = std::array<std::shared_ptr<T>, chunkSize>;

    class Place {
    public:
        using iterator_category = std::forward_iterator_tag;
        using value_type = T;
        using difference_type = std::ptrdiff_t;
        using reference = const T&;
        using pointer = const T*;

        Place() = default;
        Place(const SharedList* list, std::size_t at) : list_(list), at_(at) {}

        reference operator*() const { return (*list_)[at_]; }
        pointer operator->() const { return &(*list_)[at_]; }
        Place& operator++() {
            ++at_;
            return *this;
        }
        Place operator++(int) { return {list_, at_++}; }
        friend bool operator==(const Place& a, const Place& b) { return a.at_ == b.at_; }

    private:
        const SharedList* list_ = nullptr;
        std::size_t at_ = 0;
    };

public:
    using value_type = T;
    using Element = std::shared_ptr<T>;
    using const_iterator = Place;

    SharedList() = default;
    SharedList(std::initializer_list<T> elements) {
        for (const T& element : elements) push_back(element);
    }
    // Of `size` elements, at(i) being the one at i; chunks of `before` that hold the same ones are
    // taken from there.
    template <class At>
    SharedList(std::size_t size, const At& at, const SharedList& before) : size_(size) {
        chunks_.reserve((size_ + chunkSize - 1) / chunkSize);
        for (std::size_t from = 0; from < size_; from += chunkSize) {
            const std::size_t end = std::min(size_, from + chunkSize);
            if (std::min(before.size_, from + chunkSize) == end) {
                const std::shared_ptr<Chunk>& old = before.chunks_[from / chunkSize];
                std::size_t i = from;
                while (i < end && (*old)[i - from] == at(i)) ++i;
                if (i == end) {
                    chunks_.push_back(old);
                    continue;
                }
            }
            auto chunk = std::make_shared<Chunk>();
            for (std::size_t i = from; i < end; ++i) (*chunk)[i - from] = at(i);
            chunks_.push_back(std::move(chunk));
        }
    }

    std::size_t size() const { return size_; }
    bool empty() const { return size_ == 0; }

    const T& operator[](std::size_t i) const {
        MAQUETA_CHECK(i < size_);
        return *(*chunks_[i / chunkSize])[i % chunkSize];
    }
    const T& front() const { return (*this)[0]; }
    const T& back() const { return (*this)[size_ - 1]; }
    const_iterator begin() const { return {this, 0}; }
    const_iterator end() const { return {this, size_}; }

    // The element is this list's own from then on, so a PodTable no longer describes the list.
    T& edit(std::size_t i) {
        MAQUETA_CHECK(i < size_);
        Element& element = own(i);
        if (element.use_count() > 1) element = std::make_shared<T>(*element);
        return *element;
    }

    void push_back(T element) {
        if (size_ % chunkSize == 0) chunks_.push_back(std::make_shared<Chunk>());
        own(size_++) = std::make_shared<T>(std::move(element));
    }
    void resize(std::size_t size, const T& filling = T{}) {
        for (; size_ > size; --size_) own(size_ - 1) = nullptr;
        chunks_.resize((size_ + chunkSize - 1) / chunkSize);
        while (size_ < size) push_back(filling);
    }

    // Returns whether one is a copy of the other, through which nobody has written.
    bool shares(const SharedList& other) const {
        return size_ == other.size_ && chunks_ == other.chunks_;
    }
    // Calls f(i) for each place where the two differ, as far as both go; false when they are not of
    // one length.
    template <class F>
    bool compare(const SharedList& other, F&& f) const {
        const std::size_t both = std::min(size_, other.size_);
        for (std::size_t i = 0; i < both; ++i) {
            if (chunks_[i / chunkSize] == other.chunks_[i / chunkSize])
                i += chunkSize - 1; // all of them
            else if (&(*this)[i] != &other[i])
                f(i);
        }
        return size_ == other.size_;
    }

private:
    Element& own(std::size_t i) {
        std::shared_ptr<Chunk>& chunk = chunks_[i / chunkSize];
        if (chunk.use_count() > 1) chunk = std::make_shared<Chunk>(*chunk);
        return (*chunk)[i % chunkSize];
    }

    std::vector<std::shared_ptr<Chunk>> chunks_;
    std::size_t size_ = 0;
};

} // namespace maqueta::cluster
