#include "dump/read/etcd_file.h"

#include "base/bytes/digest.h"
#include "base/bytes/wire.h"

#include <map>
#include <set>
#include <utility>

namespace maqueta::dump::reading {
namespace {

constexpr std::size_t boltHeader = 16; // A page's header is as long as an element and a bucket's.

std::string_view bytesFrom(std::string_view bytes, std::uint64_t at) {
    return at < bytes.size() ? bytes.substr(static_cast<std::size_t>(at)) : std::string_view();
}

// What lies behind the end counts as zeros.
std::uint64_t littleEndian(std::string_view bytes, std::size_t at, std::size_t size) {
    return base::littleEndian(bytesFrom(bytes, at).substr(0, size));
}

// The message is etcd's mvccpb.KeyValue.
EtcdKey readKeyValue(std::string_view message) {
    EtcdKey entry;
    base::Wire wire(message);
    for (base::WireField field; wire.next(field);) {
        if (field.number == 1) entry.key = field.bytes;
        if (field.number == 3) entry.revision = field.value;
        if (field.number == 5) entry.value = field.bytes;
    }
    return wire.broken() ? EtcdKey() : entry;
}

// A meta page ends in the FNV-1a of what it says.
bool isSoundMeta(std::string_view page) {
    std::uint64_t sum = 0xcbf29ce484222325;
    for (const char c : bytesFrom(page, boltHeader).substr(0, 56))
        sum = (sum ^ static_cast<unsigned char>(c)) * 0x100000001b3;
    return isEtcdFile(page) && sum == littleEndian(page, 72, 8);
}

class BoltReader {
public:
    explicit BoltReader(std::string_view file)
        : file_(file), pageSize_(littleEndian(file, 24, 4)), budget_(2 * file.size()) {}

    EtcdFile read() && {
        std::string_view meta;
        for (const std::string_view each : {file_, bytesFrom(file_, pageSize_)})
            if (isSoundMeta(each) &&
                (meta.empty() || littleEndian(each, 64, 8) > littleEndian(meta, 64, 8)))
                meta = each;
        if (meta.empty() || pageSize_ < 512) return {.isDamaged = true};
        std::string_view history;
        walk(page(littleEndian(meta, 32, 8)), [&](std::string_view name, std::string_view bucket) {
            if (name == "key") history = bucket;
            if (name != "members") return;
            const std::uint64_t top = littleEndian(bucket, 0, 8);
            walk(top == 0 ? bytesFrom(bucket, boltHeader) : page(top),
                 [&](std::string_view, std::string_view json) { out_.members.emplace_back(json); });
        });
        // A small bucket lies inside its value.
        const std::uint64_t root = littleEndian(history, 0, 8);
        std::map<std::string_view, EtcdKey> living;
        // The entries stand in the order of their revisions, and a deletion has one byte more.
        walk(root == 0 ? bytesFrom(history, boltHeader) : page(root),
             [&](std::string_view revision, std::string_view message) {
                 const EtcdKey entry = readKeyValue(message);
                 out_.revision = 0;
                 for (const char c : revision.substr(0, 8))
                     out_.revision = out_.revision << 8 | static_cast<unsigned char>(c);
                 if (entry.key.empty())
                     out_.isDamaged = true;
                 else if (revision.size() > 17)
                     living.erase(entry.key);
                 else
                     living[entry.key] = entry;
             });
        for (const auto& [key, entry] : living) out_.keys.push_back(entry);
        // A snapshot has a digest behind its pages; the file of a member has none.
        constexpr std::size_t digest = 32;
        const std::size_t pages = file_.size() - digest;
        if (file_.size() % 512 != 0 && base::sha256(file_.substr(0, pages)) != file_.substr(pages))
            out_.isDamaged = true;
        return std::move(out_);
    }

private:
    // Returns each page only once, so that a cycle cannot trap a walk.
    std::string_view page(std::uint64_t id) {
        if (id < 2 || id > file_.size() / pageSize_ || !seen_.insert(id).second) return {};
        return bytesFrom(file_, id * pageSize_);
    }

    // Parts of a sound file do not overlap, so together they are no longer than the file.
    bool spend(std::uint64_t bytes) {
        if (bytes > budget_) return false;
        budget_ -= bytes;
        return true;
    }

    template <class F>
    void walk(std::string_view root, const F& f) {
        for (std::vector<std::string_view> open{root}; !open.empty();) {
            const std::string_view at = open.back();
            open.pop_back();
            const std::uint64_t flags = littleEndian(at, 8, 2);
            const std::uint64_t count = littleEndian(at, 10, 2);
            const std::uint64_t size = boltHeader * (count + 1);
            if ((flags != 1 && flags != 2) || size > at.size() || !spend(size)) {
                out_.isDamaged = true;
                continue;
            }
            for (std::uint64_t i = 0; i < count; ++i) {
                if (flags == 1) // The first child of a branch is to come off the stack first.
                    open.push_back(
                        page(littleEndian(bytesFrom(at, boltHeader * (count - i)), 8, 8)));
                else
                    readLeaf(bytesFrom(at, boltHeader * (i + 1)), f);
            }
        }
    }

    template <class F>
    void readLeaf(std::string_view element, const F& f) {
        const std::string_view both = bytesFrom(element, littleEndian(element, 4, 4));
        const std::uint64_t key = littleEndian(element, 8, 4);
        const std::uint64_t value = littleEndian(element, 12, 4);
        if (key + value > both.size() || !spend(key + value))
            out_.isDamaged = true;
        else
            f(both.substr(0, static_cast<std::size_t>(key)),
              bytesFrom(both, key).substr(0, static_cast<std::size_t>(value)));
    }

    std::string_view file_;
    std::uint64_t pageSize_;
    std::uint64_t budget_;
    std::set<std::uint64_t> seen_;
    EtcdFile out_;
};

} // namespace

std::optional<EtcdFile> readEtcdFile(std::string_view bytes) {
    if (!isEtcdFile(bytes)) return {};
    return BoltReader(bytes).read();
}

} // namespace maqueta::dump::reading
