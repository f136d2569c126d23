#include "base/json.h"

#include "base/bytes/encoding.h"
#include "base/json_stream.h"
#include "base/strings.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <utility>

namespace maqueta::base {

namespace {

std::string hexByte(char c) {
    constexpr std::string_view digits = "0123456789abcdef";
    const auto byte = static_cast<unsigned char>(c);
    return {'0', 'x', digits[byte >> 4], digits[byte & 15]};
}

Error errorAt(std::string_view text, std::size_t offset, const std::string& file,
              Sentence message) {
    const TextPlace place = placeAt(text, offset);
    return refusal(std::move(message), file, place.line, place.column);
}

// A recursive-descent reader. Its recursion is bounded by maxJsonDepth.
class JsonReader {
public:
    JsonReader(std::string_view text, const std::string& file) : text_(text), file_(file) {}

    // Without: a key that stands twice is refused.
    void setWarnings(Warnings* warnings) { warnings_ = warnings; }
    // Where parts stand is told to `places`. Parts of more than `levels` levels are left closed.
    void setPlaces(Places::Builder* places, int levels = maxJsonDepth) {
        places_ = places;
        levels_ = levels;
    }

    // False when an error was found.
    bool readAll(Json& out) {
        if (!readNext(out)) return false;
        return atEnd() || fail(expected(MAQUETA_TEXT("Refusals", "the end of the text")));
    }
    bool atEnd() {
        skipSpace();
        return at_ == text_.size();
    }
    // One value; more may follow.
    bool readNext(Json& out) {
        skipSpace();
        const std::uint32_t node = places_ ? places_->beginRoot(position_.at(text_, at_)) : 0;
        if (!readValue(out, 0)) return false;
        if (places_) places_->end(node);
        return true;
    }
    // One list or map in the middle of the text, or the member that holds it.
    bool readPart(std::size_t offset, TextPlace place, Json& out) {
        at_ = offset;
        position_ = warnedPosition_ = Position(offset, place);
        if (peek() == '"') {
            std::string key;
            if (!readString(key)) return false;
            skipSpace();
            ++at_; // the colon
        }
        return readNext(out);
    }
    const Error& error() const { return *error_; }

private:
    // Reads the value of a member or an item that `places_` was told of and that begins at `start`.
    bool readPartOf(Json& out, std::uint32_t node, std::size_t start, int depth) {
        const bool isClosed = depth == levels_ && (peek() == '{' || peek() == '[');
        if (!isClosed) {
            if (!readValue(out, depth)) return false;
            places_->end(node);
            return true;
        }
        places_->leaveClosed(node, start);
        Places::Builder* const places = std::exchange(places_, nullptr);
        const bool isRead = readValue(out, depth);
        places_ = places;
        return isRead;
    }

    bool takeSecond(std::size_t keyStart, std::size_t start, const std::string& key) {
        if (!warnings_)
            return failAt(keyStart,
                          {MAQUETA_TEXT("Refusals", "duplicate key \"{key}\" in {container}"),
                           {{"key", excerpt(key)}},
                           {{"container", opened(true, start)}}});
        const TextPlace place = warnedPosition_.at(text_, keyStart);
        warn(*warnings_, refusal(duplicateKey(key), file_, place.line, place.column));
        return true;
    }

    bool failAt(std::size_t offset, Sentence message) {
        error_ = errorAt(text_, offset, file_, std::move(message));
        return false;
    }
    bool fail(Sentence message) { return failAt(at_, std::move(message)); }

    Sentence found() const {
        if (at_ >= text_.size()) return {MAQUETA_TEXT("Refusals", "the end of the text")};
        const char c = text_[at_];
        if (c == '\n' || c == '\r') return {MAQUETA_TEXT("Refusals", "the end of the line")};
        if (static_cast<unsigned char>(c) < 0x20)
            return {MAQUETA_TEXT("Refusals", "the control character {byte}"),
                    {{"byte", hexByte(c)}}};
        std::size_t end = at_ + 1;
        while (end < text_.size() && !beginsCharacter(text_[end])) ++end;
        return verbatim(std::string("'").append(text_.substr(at_, end - at_)).append("'"));
    }
    // What should stand here, and what does.
    Sentence expected(const char* wanted) const {
        return {MAQUETA_TEXT("Refusals", "expected {wanted}, found {found}"),
                {},
                {{"wanted", {wanted}}, {"found", found()}}};
    }
    // What a message about a container that is not closed says.
    Sentence opened(bool object, std::size_t start) const {
        const TextPlace place = placeAt(text_, start);
        return {
            object
                ? MAQUETA_TEXT("Refusals", "the object that begins at line {line}, column {column}")
                : MAQUETA_TEXT("Refusals", "the array that begins at line {line}, column {column}"),
            {{"line", std::to_string(place.line)}, {"column", std::to_string(place.column)}}};
    }
    bool endsInside(bool object, std::size_t start) {
        return fail(
            {MAQUETA_TEXT("Refusals", "the text ends inside {container}: '{close}' is missing"),
             {{"close", object ? "}" : "]"}},
             {{"container", opened(object, start)}}});
    }

    char peek() const { return at_ < text_.size() ? text_[at_] : '\0'; }
    void skipSpace() {
        while (at_ < text_.size() && (text_[at_] == ' ' || text_[at_] == '\n' ||
                                      text_[at_] == '\r' || text_[at_] == '\t'))
            ++at_;
    }

    bool readValue(Json& out, int depth) {
        switch (peek()) {
        case '{':
        case '[':
            if (depth == maxJsonDepth) return fail(tooDeep());
            return peek() == '{' ? readObject(out, depth + 1) : readArray(out, depth + 1);
        case '"': {
            std::string s;
            if (!readString(s)) return false;
            out = std::move(s);
            return true;
        }
        case 't': return readWord("true", out, true);
        case 'f': return readWord("false", out, false);
        case 'n': return readWord("null", out, nullptr);
        default:
            if (peek() == '-' || isDigit(peek())) return readNumber(out);
            return fail(expected(MAQUETA_TEXT("Refusals", "a JSON value")));
        }
    }

    bool readWord(std::string_view word, Json& out, Json value) {
        if (text_.substr(at_, word.size()) != word)
            return fail({MAQUETA_TEXT("Refusals", "expected '{word}' here"),
                         {{"word", std::string(word)}}});
        at_ += word.size();
        out = std::move(value);
        return true;
    }

    // After a value inside a container: true on a comma; `closed` tells that it ended.
    bool readSeparator(bool object, std::size_t start, bool& closed) {
        const char close = object ? '}' : ']';
        skipSpace();
        closed = peek() == close;
        if (closed || peek() == ',') {
            ++at_;
            return true;
        }
        if (at_ == text_.size()) return endsInside(object, start);
        return fail(
            {MAQUETA_TEXT("Refusals", "expected ',' or '{close}' in {container}, found {found}"),
             {{"close", std::string(1, close)}},
             {{"container", opened(object, start)}, {"found", found()}}});
    }

    bool readObject(Json& out, int depth) {
        const std::size_t start = at_++;
        out = Json::object();
        auto& members = out.get_ref<Json::object_t&>();
        skipSpace();
        if (peek() == '}') return ++at_, true;
        for (bool closed = false; !closed;) {
            skipSpace();
            const std::size_t keyStart = at_;
            std::string key;
            if (at_ == text_.size()) return endsInside(true, start);
            if (peek() != '"')
                return fail(expected(MAQUETA_TEXT("Refusals", "a key in double quotes")));
            const TextPlace keyPlace = places_ ? position_.at(text_, at_) : TextPlace{};
            if (!readString(key)) return false;
            skipSpace();
            if (peek() != ':')
                return fail({MAQUETA_TEXT("Refusals",
                                          "expected ':' after the key \"{key}\", found {found}"),
                             {{"key", excerpt(key)}},
                             {{"found", found()}}});
            ++at_;
            skipSpace();
            const bool container = peek() == '{' || peek() == '[';
            const TextPlace place = places_ && !container ? position_.at(text_, at_) : keyPlace;
            const std::uint32_t node = places_ ? places_->beginMember(key, place) : 0;
            const auto hint = members.end();
            const std::size_t before = members.size();
            const auto member = members.emplace_hint(hint, std::move(key), nullptr);
            if (members.size() == before && !takeSecond(keyStart, start, member->first))
                return false;
            if (places_ ? !readPartOf(member->second, node, keyStart, depth)
                        : !readValue(member->second, depth))
                return false;
            if (!readSeparator(true, start, closed)) return false;
        }
        return true;
    }

    bool readArray(Json& out, int depth) {
        const std::size_t start = at_++;
        out = Json::array();
        auto& items = out.get_ref<Json::array_t&>();
        skipSpace();
        if (peek() == ']') return ++at_, true;
        for (bool closed = false; !closed;) {
            skipSpace();
            if (at_ == text_.size()) return endsInside(false, start);
            const std::uint32_t node = places_ ? places_->beginItem(position_.at(text_, at_)) : 0;
            Json& item = items.emplace_back();
            if (places_ ? !readPartOf(item, node, at_, depth) : !readValue(item, depth))
                return false;
            if (!readSeparator(false, start, closed)) return false;
        }
        return true;
    }

    bool readString(std::string& out) {
        const std::size_t start = at_++;
        for (;;) {
            std::size_t end = at_;
            while (end < text_.size() && text_[end] != '"' && text_[end] != '\\' &&
                   static_cast<unsigned char>(text_[end]) >= 0x20)
                ++end;
            out.append(text_, at_, end - at_);
            at_ = end;
            if (at_ == text_.size() || peek() == '\n' || peek() == '\r')
                return failAt(
                    start,
                    {MAQUETA_TEXT("Refusals", "the string that begins here is not closed: '\"' "
                                              "is missing")});
            if (peek() == '"') return ++at_, true;
            if (peek() != '\\')
                return fail({MAQUETA_TEXT("Refusals", "a string must not hold {found}"),
                             {},
                             {{"found", found()}}});
            if (!readEscape(out)) return false;
        }
    }

    bool readEscape(std::string& out) {
        constexpr std::string_view names = "\"\\/bfnrt";
        constexpr std::string_view meanings = "\"\\/\b\f\n\r\t";
        const std::size_t start = at_++;
        const char c = peek();
        if (const std::size_t i = names.find(c); i != names.npos && c != '\0') {
            ++at_;
            out += meanings[i];
            return true;
        }
        std::uint32_t code = 0;
        std::uint32_t low = 0;
        if (!readHex(code))
            return failAt(start, {MAQUETA_TEXT("Refusals", "unknown escape in a string; write \\\\ "
                                                           "for a backslash")});
        if (code >= 0xd800 && code < 0xe000) {
            const bool pair = code < 0xdc00 && peek() == '\\' && (++at_, readHex(low)) &&
                              low >= 0xdc00 && low < 0xe000;
            if (!pair)
                return failAt(start,
                              {MAQUETA_TEXT("Refusals", "half a surrogate pair in a string")});
            code = 0x10000 + ((code - 0xd800) << 10) + (low - 0xdc00);
        }
        appendUtf8(out, code);
        return true;
    }

    // Reads the rest of an escape: u and four hexadecimal digits.
    bool readHex(std::uint32_t& code) {
        if (peek() != 'u' || text_.size() - at_ < 5) return false;
        const auto number = wholeNumber<std::uint32_t>(text_.substr(at_ + 1, 4), 16);
        if (!number) return false;
        code = *number;
        at_ += 5;
        return true;
    }

    bool readNumber(Json& out) {
        const std::size_t start = at_;
        const auto digits = [this] {
            const std::size_t first = at_;
            while (isDigit(peek())) ++at_;
            return at_ > first;
        };
        const auto malformed = [this, start] {
            return failAt(start, {MAQUETA_TEXT("Refusals", "malformed number")});
        };
        if (peek() == '-') ++at_;
        const bool leadingZero = peek() == '0';
        const std::size_t whole = at_;
        if (!digits()) return malformed();
        if (leadingZero && at_ - whole > 1)
            return failAt(start, {MAQUETA_TEXT("Refusals", "a number must not begin with 0")});
        bool fraction = false;
        if (peek() == '.') {
            fraction = true;
            ++at_;
            if (!digits()) return malformed();
        }
        if (peek() == 'e' || peek() == 'E') {
            fraction = true;
            ++at_;
            if (peek() == '+' || peek() == '-') ++at_;
            if (!digits()) return malformed();
        }
        const std::string_view number = text_.substr(start, at_ - start);
        const auto readAs = [&](auto value) {
            const auto read = std::from_chars(number.data(), number.data() + number.size(), value);
            if (read.ec != std::errc()) return false;
            out = value;
            return true;
        };
        if (!fraction && (readAs(std::int64_t{}) || readAs(std::uint64_t{}))) return true;
        if (readAs(double{})) return true;
        // Out of a double's range: too small means zero, as in Go.
        const std::size_t e = number.find_first_of("eE");
        const bool tiny = e != number.npos && number[e + 1] == '-';
        if (!tiny) return failAt(start, {MAQUETA_TEXT("Refusals", "the number is out of range")});
        out = 0.0;
        return true;
    }

    // Places asked for in the order of the text, each byte counted once.
    class Position {
    public:
        Position() = default;
        Position(std::size_t offset, TextPlace place) : offset_(offset), place_(place) {}

        TextPlace at(std::string_view text, std::size_t offset) {
            place_ = placeAt(text.substr(offset_), offset - offset_, place_);
            offset_ = offset;
            return place_;
        }

    private:
        std::size_t offset_ = 0;
        TextPlace place_{1, 1};
    };

    std::string_view text_;
    const std::string& file_;
    Places::Builder* places_ = nullptr;
    int levels_ = maxJsonDepth;
    Warnings* warnings_ = nullptr;
    Position position_;
    Position warnedPosition_;
    std::size_t at_ = 0;
    std::optional<Error> error_;
};

// A list of objects is looked into as far as its objects begin.
constexpr int levelsAtOnce = 2;

Places readPlacesOf(const std::string& text, std::size_t offset, TextPlace place) {
    Places::Builder builder;
    const std::string none;
    JsonReader reader(text, none);
    reader.setPlaces(&builder);
    Warnings seenBefore;
    reader.setWarnings(&seenBefore);
    Json again;
    reader.readPart(offset, place, again); // it was read without an error before
    return std::move(builder).finish();
}

} // namespace

Sentence duplicateKey(std::string_view key) {
    return {MAQUETA_TEXT("Refusals", "duplicate key \"{key}\": the last one counts"),
            {{"key", excerpt(key)}}};
}

void warn(Warnings& warnings, Error what) {
    constexpr std::size_t most = 100;
    if (warnings.size() < most)
        warnings.push_back(std::move(what));
    else if (warnings.size() == most)
        warnings.push_back(refusal({MAQUETA_TEXT("Refusals", "there are more warnings: the first "
                                                             "{most} are shown"),
                                    {{"most", std::to_string(most)}}},
                                   std::move(what.file)));
}

Status checkText(std::string_view text, const std::string& file) {
    if (text.empty()) return refusal({MAQUETA_TEXT("Refusals", "the file is empty")}, file);
    const std::size_t bad = invalidUtf8At(text);
    const std::size_t zero = text.find('\0');
    if (zero != text.npos)
        return errorAt(
            text, zero, file,
            {MAQUETA_TEXT("Refusals", "this is a binary file (it holds a zero byte), not text")});
    if (bad != text.npos)
        return errorAt(text, bad, file,
                       {MAQUETA_TEXT("Refusals", "not UTF-8: byte {byte}; save the file as UTF-8"),
                        {{"byte", hexByte(text[bad])}}});
    return {};
}

std::string jsonText(const Json& tree) {
    return tree.dump(-1, ' ', false, Json::error_handler_t::replace);
}

JsonSize sizeOf(const Json& tree) {
    if (tree.is_string()) return {tree.get_ref<const std::string&>().size() + 2, 0};
    if (!tree.is_structured()) return {2, 0};
    JsonSize size{2, 1};
    for (auto part = tree.begin(); part != tree.end(); ++part) {
        const JsonSize inner = sizeOf(*part);
        size.bytes += inner.bytes + (tree.is_object() ? part.key().size() + 3 : 0);
        size.depth = std::max(size.depth, inner.depth + 1);
    }
    return size;
}

Sentence tooDeep() {
    return {MAQUETA_TEXT("Refusals", "nested more than {most} levels deep"),
            {{"most", std::to_string(maxJsonDepth)}}};
}

std::string excerpt(std::string_view text) {
    constexpr std::size_t most = 40;
    std::string out;
    std::size_t count = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (beginsCharacter(text[i]) && count++ == most) return out + "...";
        out += static_cast<unsigned char>(text[i]) < 0x20 ? ' ' : text[i];
    }
    return out;
}

Result<Json> parseJson(std::string_view text, const std::string& file, Places* lines) {
    std::string storage;
    text = asUtf8(text, storage);
    if (const Status readable = checkText(text, file); !readable) return readable.error();
    Places::Builder builder;
    JsonReader reader(text, file);
    if (lines) reader.setPlaces(&builder);
    Json out;
    if (!reader.readAll(out)) return reader.error();
    if (lines) *lines = std::move(builder).finish();
    return out;
}

Result<std::vector<JsonDocument>> parseJsonStream(std::shared_ptr<const std::string> text,
                                                  const std::string& file, Warnings& warnings) {
    if (const Status readable = checkText(*text, file); !readable) return readable.error();
    JsonReader reader(*text, file);
    reader.setWarnings(&warnings);
    std::vector<JsonDocument> documents;
    do {
        Places::Builder builder;
        reader.setPlaces(&builder, levelsAtOnce);
        JsonDocument& document = documents.emplace_back();
        if (!reader.readNext(document.json)) return reader.error();
        document.lines = std::move(builder).finish(text, readPlacesOf);
    } while (!reader.atEnd());
    return documents;
}

} // namespace maqueta::base
