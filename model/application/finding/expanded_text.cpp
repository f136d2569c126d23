#include "application/finding/expanded_text.h"

namespace maqueta::application::finding {

ExpandedText ExpandedText::substr(std::size_t offset, std::size_t size) const {
    ExpandedText part;
    part.text_ = text_.substr(offset, size);
    for (const TextRange& range : ranges_) {
        const std::size_t skipped = std::min(offset, range.size);
        const std::size_t taken = std::min(size, range.size - skipped);
        if (taken > 0)
            part.ranges_.push_back({range.holder, range.pointer, range.offset + skipped, taken});
        offset -= skipped;
        size -= taken;
    }
    return part;
}

void ExpandedText::append(const ExpandedText& more) {
    text_ += more.text_;
    ranges_.insert(ranges_.end(), more.ranges_.begin(), more.ranges_.end());
}

void replaceRanges(std::map<ObjectId, base::Json>& manifests, const std::set<TextRange>& ranges,
                   const std::string& text) {
    // From the back, so that the earlier offsets stay true.
    for (auto range = ranges.rbegin(); range != ranges.rend(); ++range)
        manifests.at(range->holder)
            .at(base::Json::json_pointer(range->pointer))
            .get_ref<std::string&>()
            .replace(range->offset, range->size, text);
}

} // namespace maqueta::application::finding
