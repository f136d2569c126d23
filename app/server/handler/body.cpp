#include "app/server/handler/body.h"

#include "api/codec/parts.h"
#include "api/schema/protobuf.h"
#include "api/serving/failures.h"
#include "api/validation/checks.h"
#include "base/utf8.h"
#include "yaml/yaml.h"

#include <set>

namespace maqueta::app {
namespace {

using base::Json;

// apiserver/pkg/endpoints/handlers/rest.go, summarizeData
std::string summaryOf(std::string_view data) {
    constexpr std::size_t most = 30;
    constexpr char digits[] = "0123456789abcdef";
    if (data.empty()) return "<empty>";
    const std::string_view begin = base::utf8Prefix(data, most);
    std::string text;
    if (data.front() == '{')
        text = begin;
    else
        for (const char c : begin) {
            text += digits[static_cast<unsigned char>(c) >> 4];
            text += digits[static_cast<unsigned char>(c) & 15];
        }
    return data.size() > most ? text + " ..." : text;
}

// Goes through a text before a tree is built of it. It finds what is wrong with the text, and the
// members that stand twice: JSON's own reader takes the last one and says nothing.
class JsonScan final : public nlohmann::json_sax<Json> {
public:
    explicit JsonScan(std::string_view text) : text_(text) {}

    bool null() override { return beginValue(); }
    bool boolean(bool) override { return beginValue(); }
    bool number_integer(number_integer_t) override { return beginValue(); }
    bool number_unsigned(number_unsigned_t) override { return beginValue(); }
    bool number_float(number_float_t, const string_t&) override { return beginValue(); }
    bool string(string_t&) override { return beginValue(); }
    bool binary(binary_t&) override { return beginValue(); }
    bool start_object(std::size_t) override { return open(false); }
    bool start_array(std::size_t) override { return open(true); }
    bool end_object() override { return close(); }
    bool end_array() override { return close(); }
    bool key(string_t& name) override {
        constexpr std::size_t mostTold = 100; // sigs.k8s.io/json
        Place& place = places_.back();
        place.key = name;
        if (!place.seen.insert(name).second && duplicates.size() < mostTold)
            duplicates.push_back("duplicate field \"" + path() + "\"");
        return true;
    }
    bool parse_error(std::size_t at, const std::string& token,
                     const Json::exception& why) override {
        constexpr int numberOverflow = 406;
        if (why.id == numberOverflow) {
            error = "json: cannot unmarshal number " + base::excerpt(token);
        } else if (at == 0 || at > text_.size()) {
            error = "unexpected end of JSON input";
        } else {
            error = "invalid character '";
            // Go prints the byte as the character of that number.
            base::appendUtf8(error, static_cast<unsigned char>(text_[at - 1]));
            error += "' looking for beginning of value";
        }
        return false;
    }

    std::vector<std::string> duplicates;
    std::string error;

private:
    struct Place {
        bool list = false;
        int count = 0; // of a list, values begun
        std::string key;
        std::set<std::string> seen;
    };
    bool beginValue() {
        if (!places_.empty() && places_.back().list) ++places_.back().count;
        return true;
    }
    bool open(bool list) {
        beginValue();
        places_.push_back({list, 0, {}, {}});
        if (places_.size() > base::maxJsonDepth) error = "exceeded max depth";
        return error.empty();
    }
    bool close() {
        places_.pop_back();
        return true;
    }
    std::string path() const {
        std::string text;
        for (const Place& place : places_) {
            if (place.list)
                text += "[" + std::to_string(place.count - 1) + "]";
            else
                text += (text.empty() ? "" : ".") + place.key;
        }
        return text;
    }

    std::string_view text_;
    std::vector<Place> places_;
};

// Go's reader takes U+FFFD for a byte that is not UTF-8, and for half of a surrogate pair.
std::string asGoReads(std::string_view bytes) {
    std::string text = base::validUtf8(bytes);
    const auto escapes = [&](std::size_t at, std::string_view digits) {
        return at + 6 <= text.size() && text.compare(at, 2, "\\u") == 0 &&
               (text[at + 2] == 'd' || text[at + 2] == 'D') &&
               digits.find(text[at + 3]) != text.npos;
    };
    constexpr std::string_view high = "89abAB", low = "cdefCDEF";
    for (std::size_t at = text.find('\\'); at != text.npos; at = text.find('\\', at + 2)) {
        if (escapes(at, high) && escapes(at + 6, low))
            at += 6;
        else if (escapes(at, high) || escapes(at, low))
            text.replace(at + 2, 4, "fffd");
    }
    return text;
}

api::Failure unrecognized(std::string_view bytes, std::string_view kind, const std::string& why) {
    return api::badRequest("the object provided is unrecognized (must be of type " +
                           std::string(kind) + "): " + why + " (" + summaryOf(bytes) + ")");
}

api::Failure unreadable(std::string_view bytes, std::string_view kind, const std::string& why) {
    return unrecognized(bytes, kind, "couldn't get version/kind; json parse error: " + why);
}

// Kubernetes reads these two members of an object before all others.
std::optional<api::Failure> checkKindAndVersion(const Json& tree, std::string_view bytes,
                                                std::string_view kind) {
    for (const char* field : {"apiVersion", "kind"})
        if (const Json& value = api::codec::at(tree, field); !value.is_null() && !value.is_string())
            return unreadable(bytes, kind,
                              std::string("json: cannot unmarshal ") +
                                  (value.is_boolean() ? "bool" : value.type_name()) +
                                  " into Go struct field ." + field + " of type string");
    const std::string version = api::codec::textAt(tree, "apiVersion").str();
    if (version.find('/') == version.rfind('/')) return std::nullopt;
    return unrecognized(bytes, kind, "unexpected GroupVersion string: " + version);
}

std::variant<Body, api::Failure> readJson(std::string_view bytes, std::string_view contentType,
                                          std::string_view kind) {
    const std::string text = asGoReads(bytes);
    JsonScan scan(text);
    const bool patch = contentType.find("-patch+") != contentType.npos;
    if (!Json::sax_parse(text, &scan)) {
        const std::string syntax = api::validation::jsonErrorOf(text, "");
        const std::string& why = syntax.starts_with("invalid character") ? syntax : scan.error;
        if (!patch) return unreadable(bytes, kind, why);
        if (contentType.find("yaml") != contentType.npos)
            return api::badRequest("error decoding YAML: " + why);
        return api::badRequest(contentType.find("strategic") != contentType.npos
                                   ? why
                                   : "error decoding patch: " + why);
    }
    Json tree = Json::parse(text);
    if (!patch)
        if (auto failure = checkKindAndVersion(tree, bytes, kind)) return *std::move(failure);
    return Body{base::shareJson(std::move(tree)), std::move(scan.duplicates)};
}

std::variant<Body, api::Failure> readYaml(std::string_view bytes, std::string_view kind) {
    const auto documents = manifest::parseYaml(bytes, "");
    if (!documents) return unreadable(bytes, kind, documents.error().message);
    if (documents->size() != 1) return unreadable(bytes, kind, "unexpected end of JSON input");
    return Body{base::shareJson(documents->front().json), {}};
}

} // namespace

std::variant<Body, api::Failure> readBody(std::string_view bytes, std::string_view contentType,
                                          std::string_view kind) {
    // An empty text is a YAML document, but no JSON.
    const bool yaml = contentType.find("yaml") != std::string_view::npos;
    if (bytes.empty() && yaml) return Body{base::shareJson(Json::object()), {}};
    if (bytes.starts_with(api::schema::protobufMark)) {
        auto tree = api::schema::readProtobuf(bytes);
        if (tree) return Body{base::shareJson(*std::move(tree)), {}};
        return api::Failure{415,
                            "UnsupportedMediaType",
                            "the body of the request was in an unknown format - accepted media "
                            "types include: application/json, application/yaml",
                            {}};
    }
    // JSON is YAML, too, and most of what is applied comes as JSON.
    return yaml && bytes.front() != '{' ? readYaml(bytes, kind)
                                        : readJson(bytes, contentType, kind);
}

} // namespace maqueta::app
