// nlohmann parses. This adds what its own tree lacks: the place of each part, a limit of depth, and
// a message for a key that stands twice.
#include "base/json_stream.h"
#include "base/strings.h"
#include <utility>

namespace maqueta::base {
namespace {

// nlohmann does not tell how far it has read, so it reads through this. It is spared the
// indentation, which is half of a dump. No string has any, because none holds a line break.
struct ReadPosition {
    using iterator_category = std::input_iterator_tag;
    using value_type = char;
    using difference_type = std::ptrdiff_t;
    using pointer = const char*;
    using reference = const char&;

    const char** at;
    const char* last = nullptr; // The text's last character.
    std::size_t* spared = nullptr;
    bool beginsLine = false;

    reference operator*() const {
        const char* next = *at;
        if (!beginsLine) return *next;

        while (next < last && *next == ' ') ++next;
        *spared += static_cast<std::size_t>(next - std::exchange(*at, next));
        return *next;
    }
    ReadPosition& operator++() {
        beginsLine = *(*at)++ == '\n';
        return *this;
    }
    bool operator==(const ReadPosition& other) const { return *at == *other.at; }
};

// Its methods in snake case are nlohmann's SAX interface.
class TreeReader {
public:
    TreeReader(std::string_view text, const std::string& file, int mostDepth, Warnings* warnings)
        : text_(text), file_(file), mostDepth_(mostDepth), warnings_(warnings) {}

    // Reads the next value. Unless it `isLast`, more may follow.
    Status read(Json& out, Places* lines, bool isLast) {
        root_ = &out;
        places_.reset();
        if (lines) places_.emplace();

        const char* end = text_.data() + text_.size();
        unseen_ = offsetOf(at_);
        if (!Json::sax_parse(ReadPosition{&at_, end - 1, &unseen_}, ReadPosition{&end}, this,
                             Json::input_format_t::json, isLast))
            return error_;

        if (lines) *lines = std::move(*places_).finish();
        return {};
    }
    bool isAtEnd() const { return text_.find_first_not_of(" \t\r\n", offsetOf(at_)) == text_.npos; }

    // NOLINTBEGIN(readability-identifier-naming)
    bool null() { return add(nullptr); }
    bool boolean(bool value) { return add(value); }
    bool number_integer(std::int64_t value) { return add(value); }
    // Trees are compared and digested with their types, and the model's numbers are signed.
    bool number_unsigned(std::uint64_t value) {
        return std::in_range<std::int64_t>(value) ? add(static_cast<std::int64_t>(value))
                                                  : add(value);
    }
    bool number_float(double value, const std::string&) { return add(value); }
    bool string(const std::string& value) { return add(value); }
    static bool binary(const Json::binary_t&) { return false; }

    bool start_object(std::size_t) { return add(Json::object()); }
    bool start_array(std::size_t) { return add(Json::array()); }
    bool end_object() { return close(); }
    bool end_array() { return close(); }

    bool key(const std::string& name) {
        auto& members = open_.back().tree->get_ref<Json::object_t&>();
        const std::size_t before = members.size();
        member_ = &*members.emplace_hint(members.end(), name, nullptr);
        const bool isSecond = members.size() == before;
        if (places_ || isSecond) keyPlace_ = placeOfToken();
        tokensEnd_ = at_;
        if (!isSecond) return true;

        if (!warnings_)
            return fail(
                {MAQUETA_TEXT("Refusals", "duplicate key \"{key}\""), {{"key", excerpt(name)}}},
                keyPlace_);
        warn(*warnings_, refusal(duplicateKey(name), file_, keyPlace_.line, keyPlace_.column));
        return true;
    }

    bool parse_error(std::size_t read, const std::string& token, const Json::exception& error) {
        // Before the reason stand the error's number and place. The token may be of any length.
        std::string why = replaced(error.what(), "; last read: '" + token + "'", "");
        why.erase(0, why.find(error.id == numberOverflow ? "] " : "- ") + 2);
        why = replaced(why, "'" + token + "'", "'" + excerpt(token) + "'");
        // nlohmann names only the bracket, although most often a comma is missing.
        why = replaced(replaced(why, "; expected '}'", "; expected ',' or '}'"), "; expected ']'",
                       "; expected ',' or ']'");
        return fail({MAQUETA_TEXT("Refusals", "not valid JSON: {why}"), {{"why", why}}},
                    placeAt(text_, std::min(unseen_ + read - 1, text_.size())));
    }
    // NOLINTEND(readability-identifier-naming)

private:
    static constexpr int numberOverflow = 406;

    struct Open {
        Json* tree;
        std::uint32_t node;
    };

    bool add(Json value) {
        const bool opens = value.is_structured();
        if (opens && std::ssize(open_) == mostDepth_)
            return fail(tooDeep(mostDepth_), placeOfToken());

        const std::uint32_t node = places_ ? beginNode(opens) : 0;
        Json& place = open_.empty()                   ? *root_
                      : open_.back().tree->is_array() ? open_.back().tree->emplace_back()
                                                      : member_->second;
        place = std::move(value);
        if (opens) open_.push_back({&place, node});
        tokensEnd_ = at_;
        return true;
    }

    bool close() {
        if (places_) places_->end(open_.back().node);
        open_.pop_back();
        tokensEnd_ = at_;
        return true;
    }

    std::uint32_t beginNode(bool opens) {
        if (open_.empty()) return places_->beginRoot(placeOfToken());
        if (open_.back().tree->is_array()) return places_->beginItem(placeOfToken());
        return places_->beginMember(member_->first, opens ? keyPlace_ : placeOfToken());
    }

    // Tokens come in the order of the text, so each byte is counted once.
    TextPlace placeOfToken() {
        const std::size_t begin = text_.find_first_not_of(" \t\r\n,:", offsetOf(tokensEnd_));
        place_ = placeAt(text_.substr(counted_), begin - counted_, place_);
        counted_ = begin;
        return place_;
    }

    std::size_t offsetOf(const char* at) const {
        return static_cast<std::size_t>(at - text_.data());
    }

    bool fail(Sentence message, TextPlace place) {
        error_ = refusal(std::move(message), file_, place.line, place.column);
        return false;
    }

    std::string_view text_;
    const std::string& file_;
    int mostDepth_;
    Warnings* warnings_; // Without them, a key that stands twice is refused.

    const char* at_ = text_.data();
    const char* tokensEnd_ = at_; // The end of the tokens before the present one.
    std::size_t unseen_ = 0;      // The bytes before at_ that nlohmann has not counted.
    std::size_t counted_ = 0;     // The offset of place_.
    TextPlace place_{1, 1};
    TextPlace keyPlace_;

    Json* root_ = nullptr;
    Json::object_t::value_type* member_ = nullptr; // Its key was read last.
    std::vector<Open> open_;
    std::optional<Places::Builder> places_;
    Error error_;
};

Result<Json> parseOne(std::string_view text, const std::string& file, int mostDepth, Places* lines,
                      Warnings* warnings) {
    if (const Status readable = checkText(text, file); !readable) return readable.error();

    Json out;
    const Status read = TreeReader(text, file, mostDepth, warnings).read(out, lines, true);
    if (!read) return read.error();
    return out;
}

} // namespace

Result<Json> parseJson(std::string_view text, const std::string& file, Places* lines) {
    return parseOne(text, file, maxJsonDepth, lines, nullptr);
}

Result<Json> parseSavedJson(std::string_view text, const std::string& file) {
    return parseOne(text, file, maxSavedJsonDepth, nullptr, nullptr);
}

Result<Json> parseLenientJson(std::string_view text, const std::string& file, Warnings& warnings) {
    return parseOne(text, file, maxJsonDepth, nullptr, &warnings);
}

Result<std::vector<JsonDocument>> parseJsonStream(std::string_view text, const std::string& file,
                                                  Warnings& warnings) {
    if (const Status readable = checkText(text, file); !readable) return readable.error();

    TreeReader reader(text, file, maxJsonDepth, &warnings);
    std::vector<JsonDocument> documents;
    do {
        JsonDocument& document = documents.emplace_back();
        if (const Status read = reader.read(document.json, &document.lines, false); !read)
            return read.error();
    } while (!reader.isAtEnd());
    return documents;
}

} // namespace maqueta::base
