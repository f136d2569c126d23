#include "history/log_bytes.h"

#include "api/object.h"

#include <algorithm>

namespace maqueta::history {
namespace {

// Measured on a day at rest, with CronJobs, and with Jobs of thousands of pods.
constexpr std::size_t bytesPerEntry = 640; // with a small object, such as a Lease
constexpr std::size_t bytesPerPod = 2048;
constexpr std::size_t bytesPerJsonValue = 128;
constexpr store::Index mostSamples = 64;

std::size_t treeBytes(const base::Json& json) {
    std::size_t bytes = bytesPerJsonValue;
    if (json.is_string()) bytes += json.get_ref<const std::string&>().size();
    if (json.is_structured())
        for (const base::Json& each : json) bytes += treeBytes(each);
    return bytes;
}

std::size_t bytesOfEntry(const store::Entry& entry) {
    std::size_t bytes = bytesPerEntry;
    if (!entry.request || entry.request->type() != store::RequestType::Txn) return bytes;
    for (const store::Op& op : entry.request->as<store::TxnRequest>().success) {
        const auto* object = static_cast<const api::Object*>(op.value.get());
        if (object && object->kind == api::Kind::Pod) bytes += bytesPerPod;
        if (object && object->rest) bytes += treeBytes(object->rest->value);
    }
    return bytes;
}

} // namespace

double meanEntryBytes(const store::RaftLog& log, store::Index known, double knownMean) {
    const store::Index last = log.lastIndex();
    const store::Index first = std::max(known + 1, log.firstIndex());
    if (last < first) return knownMean;
    const store::Index stride = (last - first) / mostSamples + 1;
    std::size_t bytes = 0;
    std::size_t samples = 0;
    for (store::Index i = first; i <= last; i += stride, ++samples)
        bytes += bytesOfEntry(*log.at(i));
    const std::size_t added = (last - known) * bytes / samples;
    return (static_cast<double>(known) * knownMean + static_cast<double>(added)) /
           static_cast<double>(last);
}

} // namespace maqueta::history
