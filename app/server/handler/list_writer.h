// Writes lists as JSON, and keeps the text of each object for the next list: clients ask for the
// same list again and again, and few of its objects change in between.
//
// The cache holds up to 32 MiB. A text is written again when its version, its definition or one of
// its dates would look different.
#pragma once

#include "api/http/answer.h"

#include <map>
#include <string>
#include <tuple>
#include <unordered_map>

namespace maqueta::app {

class ListWriter {
public:
    // Gives the text of api::http::answerBody() for a list that has succeeded.
    std::string write(const api::Response& response, const api::Request& request,
                      const api::http::Resource& resource, api::http::AnswerStyle style);

private:
    struct Written {
        api::ObjectRef object; // Held so that no other object gets its address.
        std::int64_t version = 0;
        base::JsonRef definition;
        api::http::ShownDates dates;
        std::string text;
    };
    using Shelf = std::unordered_map<const api::Object*, Written>;

    const std::string& textOf(const api::Versioned& item, const api::http::Resource& resource,
                              api::http::AnswerStyle& style, Shelf& shelf);

    // One cache for each apiVersion, form and `includeObject`.
    std::map<std::tuple<std::string, api::http::Accepted::Form, std::string>, Shelf> shelves_;
    std::size_t bytes_ = 0;
    Written unkept_;
};

} // namespace maqueta::app
