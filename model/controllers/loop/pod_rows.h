// A cache of what a controller has read from the pods of a Service or a PodDisruptionBudget. When
// one of thousands of pods changes, only that one is read again. The rows always match the
// reconcile's own table. An index that follows the informer's events would not, because a restore
// of etcd can change a table without an event.
#pragma once

#include "controllers/loop/object_lists.h"
#include "controllers/loop/sync.h"

#include <optional>
#include <utility>

namespace maqueta::controllers {

using PodRef = base::Ref<const api::Pod>;

// A Row has the member `PodRef pod`. Holding it keeps another version from getting its address.
template <class Row>
class PodRows {
public:
    // `read(pod)` gives the row or nothing, and is asked only about pods that may have all of
    // `labels`. `basis` is a digest of all else that it looks at. The rows are in order of name,
    // and valid until the next call for that key.
    template <class Read>
    const std::vector<Row>& follow(const Sync& sync, ObjectLists& pods,
                                   const api::StringMap& labels, std::uint64_t basis, Read&& read) {
        if (const auto* same = sync.repeats() ? kept_.find(sync.key()) : nullptr)
            return (*same)->rows;
        Kept& kept = kept_.write(sync.key()).write();
        if (kept.basis != basis) kept = {.basis = basis};
        Sweep<Row> rows(kept.rows);
        Sweep<Passed> passed(kept.passed);
        const std::uint64_t bits = api::labelBits(labels);
        for (const auto& [object, mark] :
             pods.in(sync.seen().tableOf(api::Kind::Pod), sync.key().ns)) {
            if (!api::mayMatch(bits, mark) || rows.keep(*object) || passed.keep(*object)) continue;
            if (rows.reach(*object) || passed.reach(*object)) continue;
            const auto& pod = api::objectAs<api::Pod>(*object);
            if (std::optional<Row> row = read(pod))
                rows.add(*std::move(row));
            else
                passed.add({PodRef(&pod)});
        }
        rows.finish();
        passed.finish();
        return kept.rows;
    }
    void forget(const Key& key) { kept_.erase(key); }

private:
    struct Passed {
        PodRef pod;
    };
    struct Kept {
        std::uint64_t basis = 0;
        std::vector<Row> rows = {};
        std::vector<Passed> passed = {}; // pods that were read and have no row
    };

    // Walks a list in order of name and edits it in place, because most of it stays.
    template <class T>
    class Sweep {
    public:
        explicit Sweep(std::vector<T>& list) : list_(list) {}
        // Keeps the next entry if it is of that pod.
        bool keep(const api::Object& pod) {
            if (next_ == list_.size() || list_[next_].pod.get() != &pod) return false;
            if (filled_ != next_) list_[filled_] = std::move(list_[next_]);
            ++filled_;
            ++next_;
            return true;
        }
        // Drops the entries before the pod and any other version of it, and then acts as keep().
        bool reach(const api::Object& pod) {
            for (; next_ < list_.size() && list_[next_].pod->meta.name <= pod.meta.name; ++next_)
                if (keep(pod)) return true;
            return false;
        }
        void add(T entry) {
            if (filled_ < next_)
                list_[filled_++] = std::move(entry);
            else
                waiting_.emplace_back(filled_, std::move(entry));
        }
        void finish() {
            list_.resize(filled_ + waiting_.size());
            for (std::size_t to = list_.size(); !waiting_.empty(); waiting_.pop_back()) {
                while (filled_ > waiting_.back().first) list_[--to] = std::move(list_[--filled_]);
                list_[--to] = std::move(waiting_.back().second);
            }
        }

    private:
        std::vector<T>& list_;
        std::size_t filled_ = 0, next_ = 0;
        std::vector<std::pair<std::size_t, T>> waiting_; // for finish() to insert, by position
    };

    KeyMap<sim::Cow<Kept>> kept_;
};

} // namespace maqueta::controllers
