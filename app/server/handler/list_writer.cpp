#include "app/server/handler/list_writer.h"

#include <algorithm>

namespace maqueta::app {
namespace {

// Beyond this no further text is kept, and the next list starts with an empty cache.
constexpr std::size_t mostKeptBytes = std::size_t{32} << 20;
// A kept text may be all that keeps an old version of its object alive.
constexpr std::size_t bytesBesideText = 1024;

bool stillShown(const api::http::ShownDates& dates, const api::http::ClientsClock* clock) {
    return std::all_of(dates.begin(), dates.end(), [clock](const api::http::ShownDate& date) {
        return clock && clock->shown(date.ofCluster, date.isAge) == date.ofClients;
    });
}

} // namespace

const std::string& ListWriter::textOf(const api::Versioned& item,
                                      const api::http::Resource& resource,
                                      api::http::AnswerStyle& style, Shelf& shelf) {
    const std::int64_t version = item.resourceVersion + style.shown.versions;
    const auto found = shelf.find(item.object.get());
    const bool known = found != shelf.end();
    Written& written = known                    ? found->second
                       : bytes_ < mostKeptBytes ? shelf[item.object.get()]
                                                : unkept_;
    if (known && written.version == version && written.definition == resource.definition &&
        stillShown(written.dates, style.shown.clock))
        return written.text;
    api::http::ShownDates dates;
    style.dates = &dates;
    std::string text = base::jsonText(api::http::listedObject(item, resource, style));
    style.dates = nullptr;
    if (!known) bytes_ += text.size() + bytesBesideText;
    written = {item.object, version, resource.definition, std::move(dates), std::move(text)};
    return written.text;
}

std::string ListWriter::write(const api::Response& response, const api::Request& request,
                              const api::http::Resource& resource, api::http::AnswerStyle style) {
    if (bytes_ >= mostKeptBytes) *this = {};
    const bool table = style.accepted.form == api::http::Accepted::Form::Table;
    Shelf& shelf = shelves_[{resource.apiVersion, style.accepted.form, style.includeObject}];
    const std::string frame = base::jsonText(api::http::listFrame(response, resource, style));
    // No text in the frame can look like this, because its quotes would be escaped.
    const std::string_view opening = table ? R"("rows":[)" : R"("items":[)";
    const std::size_t gap = frame.find(opening) + opening.size();
    std::string text = frame.substr(0, gap);
    api::http::forEachListed(response, request, [&](const api::Versioned& item) {
        if (text.size() > gap) text += ',';
        if (table) {
            // The cells have ages, so they are written each time. "object" is the last key.
            text += base::jsonText(api::http::rowWithoutObject(item, resource, style));
            text.back() = ',';
            text += R"("object":)";
        }
        text += textOf(item, resource, style, shelf);
        if (table) text += '}';
    });
    text.append(frame, gap);
    return text;
}

} // namespace maqueta::app
