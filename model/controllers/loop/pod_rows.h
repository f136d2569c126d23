// A controller keeps what it has read from the pods of a Service or a budget. It is called whenever
// one of thousands of pods changes, and then reads only that one. This only saves time: the rows
// are those that the reconcile's own table gives.
#pragma once

#include "controllers/loop/seen.h"

#include <optional>
#include <utility>

namespace maqueta::controllers {

using PodRef = base::Ref<const api::Pod>;

// A Row has the member `PodRef pod`. Holding it keeps another version from getting its address.
template <class Row>
class PodRows {
public:
    // `walk(f)` gives f each stored pod that may have a row, in order of name, and `read(pod)`
    // gives the row or nothing. `basis` is a digest of all else that `read` looks at. The rows are
    // valid until the next call for that key.
    template <class Walk, class Read>
    const std::vector<Row>& follow(const Key& key, std::uint64_t basis, Walk&& walk, Read&& read) {
        Kept& kept = kept_.write(key).write();
        std::vector<Row> before = std::exchange(kept.rows, {});
        if (std::exchange(kept.basis, basis) != basis) before.clear();
        kept.rows.reserve(before.size() + 1);
        auto old = before.begin();
        walk([&](const store::Value* stored) {
            const auto isKnown = [&] { return old != before.end() && old->pod.get() == stored; };
            if (!isKnown()) {
                const Text& name = api::objectAs<api::Pod>(stored).meta.name;
                while (old != before.end() && old->pod->meta.name < name) ++old;
            }
            if (isKnown())
                kept.rows.push_back(std::move(*old++));
            else if (std::optional<Row> row = read(api::objectAs<api::Pod>(stored)))
                kept.rows.push_back(*std::move(row));
        });
        return kept.rows;
    }
    void forget(const Key& key) { kept_.erase(key); }

private:
    struct Kept {
        std::uint64_t basis = 0;
        std::vector<Row> rows;
    };
    sim::PersistentMap<Key, sim::Cow<Kept>> kept_;
};

// It keeps the rows of the pods that each object of a kind selects in its namespace.
template <class Row>
class SelectedPods {
public:
    // `read` is asked only about pods that may have all of `labels`.
    template <class Read>
    const std::vector<Row>& follow(const Seen& seen, const Key& key, const api::StringMap& labels,
                                   std::uint64_t basis, Read&& read) {
        const auto stored = [&](auto&& f) {
            api::forEachKey(seen.tableOf(api::Kind::Pod), api::prefixOf(api::Kind::Pod, key.ns),
                            [&](const Text&, const store::KeyValue& kv) { f(kv.value.get()); });
        };
        const auto labelled = [](const api::Pod& pod) {
            return std::optional<Labelled>({PodRef(&pod), api::labelBits(pod.meta.labels)});
        };
        const auto candidates = [&](auto&& f) {
            const std::uint64_t bits = api::labelBits(labels);
            for (const Labelled& each : namespaces_.follow({key.ns, {}}, 0, stored, labelled))
                if (api::mayMatch(bits, each.bits)) f(each.pod.get());
        };
        return selected_.follow(key, basis, candidates, read);
    }
    // Nobody may be left to follow the namespace, so its pods are let go, too.
    void forget(const Key& key) {
        selected_.forget(key);
        namespaces_.forget({key.ns, {}});
    }

private:
    struct Labelled {
        PodRef pod;
        std::uint64_t bits = 0;
    };
    PodRows<Labelled> namespaces_;
    PodRows<Row> selected_;
};

} // namespace maqueta::controllers
