#include "app/server/forward/spdy.h"

#include <zlib.h>

namespace maqueta::app {
namespace {

constexpr std::size_t frameHeadBytes = 8, mostHeaderBytes = 16 << 10;
constexpr std::uint32_t controlMark = 0x8003'0000; // The frame's type is added to it.
constexpr std::uint32_t synStream = 1, synReply = 2, rstStream = 3, pingFrame = 6;
constexpr std::uint32_t lastFlag = 1 << 24, lengthBits = lastFlag - 1;

std::string fourBytesOf(std::size_t number) {
    return {static_cast<char>(number >> 24), static_cast<char>(number >> 16),
            static_cast<char>(number >> 8), static_cast<char>(number)};
}

std::uint32_t takeFourBytes(std::string_view& bytes) {
    std::uint32_t number = 0;
    for (int i = 0; i < 4 && !bytes.empty(); ++i, bytes.remove_prefix(1))
        number = number << 8 | static_cast<unsigned char>(bytes.front());
    return number;
}

// The protocol fixes these bytes (SPDY draft 3, section 2.6.10.1). Each word follows its length.
std::string spdyDictionary() {
    std::string_view words =
        "options,head,post,put,delete,trace,accept,accept-charset,accept-encoding,accept-language"
        ",accept-ranges,age,allow,authorization,cache-control,connection,content-base,content-enc"
        "oding,content-language,content-length,content-location,content-md5,content-range,content"
        "-type,date,etag,expect,expires,from,host,if-match,if-modified-since,if-none-match,if-ran"
        "ge,if-unmodified-since,last-modified,location,max-forwards,pragma,proxy-authenticate,pro"
        "xy-authorization,range,referer,retry-after,server,te,trailer,transfer-encoding,upgrade,u"
        "ser-agent,vary,via,warning,www-authenticate,method,get,status,200 OK,version,HTTP/1.1,ur"
        "l,public,set-cookie,keep-alive,origin,";
    std::string all;
    for (std::size_t end = 0; (end = words.find(',')) != words.npos; words.remove_prefix(end + 1))
        all.append(fourBytesOf(end)).append(words.substr(0, end));
    return all.append(
        "1001012012022052063003023033043053063074024054064074084094104114124134144154164175025045"
        "05203 Non-Authoritative Information204 No Content301 Moved Permanently400 Bad Request401"
        " Unauthorized403 Forbidden404 Not Found500 Internal Server Error501 Not Implemented503 S"
        "ervice UnavailableJan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 Mon, Tue, We"
        "d, Thu, Fri, Sat, Sun, GMTchunked,text/html,image/png,image/jpg,image/gif,application/xm"
        "l,application/xhtml+xml,text/plain,text/javascript,publicprivatemax-age=gzip,deflate,sdc"
        "hcharset=utf-8charset=iso-8859-1,utf-,*,enq=0.");
}

} // namespace

Spdy::Spdy()
    : unpacker_(new z_stream{}, [](z_stream* stream) {
        inflateEnd(stream);
        delete stream;
    }) {
    inflateInit(unpacker_.get());
}

std::optional<Headers> Spdy::readHeaders(std::string_view packed) {
    std::string input(packed), block(mostHeaderBytes, '\0');
    z_stream& zlib = *unpacker_;
    zlib.next_in = reinterpret_cast<Bytef*>(input.data());
    zlib.avail_in = static_cast<uInt>(input.size());
    zlib.next_out = reinterpret_cast<Bytef*>(block.data());
    zlib.avail_out = static_cast<uInt>(block.size());
    int result = inflate(&zlib, Z_SYNC_FLUSH);
    if (result == Z_NEED_DICT) {
        const std::string words = spdyDictionary();
        inflateSetDictionary(&zlib, reinterpret_cast<const Bytef*>(words.data()),
                             static_cast<uInt>(words.size()));
        result = inflate(&zlib, Z_SYNC_FLUSH);
    }
    if (result != Z_OK || zlib.avail_in > 0) return std::nullopt;
    std::string_view rest(block.data(), block.size() - zlib.avail_out);
    const auto takeText = [&] {
        const std::size_t size = takeFourBytes(rest);
        std::string text(rest.substr(0, size));
        rest.remove_prefix(text.size());
        return text;
    };
    Headers headers;
    for (std::uint32_t count = takeFourBytes(rest); count > 0 && !rest.empty(); --count) {
        std::string name = takeText();
        headers.emplace_back(std::move(name), takeText());
    }
    return headers;
}

std::optional<std::vector<Spdy::Frame>> Spdy::read(std::string_view bytes) {
    unread_ += bytes;
    std::vector<Frame> frames;
    std::string_view rest = unread_;
    while (rest.size() >= frameHeadBytes) {
        std::string_view body = rest;
        const std::uint32_t first = takeFourBytes(body), second = takeFourBytes(body);
        if (body.size() < (second & lengthBits)) break;
        body = body.substr(0, second & lengthBits);
        const std::string_view whole = rest.substr(0, frameHeadBytes + body.size());
        rest.remove_prefix(whole.size());
        const bool last = (second & lastFlag) != 0;
        if (first >> 31 == 0) {
            frames.push_back({Frame::Kind::Data, first, {}, std::string(body), last});
        } else if (first == controlMark + synStream) {
            constexpr std::size_t unused = 6; // Associated stream id and priority.
            const std::uint32_t stream = takeFourBytes(body);
            auto headers = readHeaders(body.substr(std::min(unused, body.size())));
            if (!headers) return std::nullopt;
            frames.push_back({Frame::Kind::Open, stream, *std::move(headers)});
        } else if (first == controlMark + rstStream) {
            frames.push_back({Frame::Kind::Reset, takeFourBytes(body)});
        } else if (first == controlMark + pingFrame) {
            frames.push_back({Frame::Kind::Ping, 0, {}, std::string(whole)});
        }
    }
    unread_.erase(0, unread_.size() - rest.size());
    return frames;
}

// The reply has no headers, so the zlib stream is written by hand: a stored block of four zeros,
// and a flush.
std::string Spdy::acceptance(std::uint32_t stream) {
    using namespace std::string_literals;
    const std::string body = fourBytesOf(stream) +
                             (std::exchange(wroteHeaders_, true) ? "" : "\x78\x01") +
                             "\0\x04\0\xfb\xff\0\0\0\0"s + "\0\0\0\xff\xff"s;
    return fourBytesOf(controlMark + synReply) + fourBytesOf(body.size()) + body;
}

std::string Spdy::data(std::uint32_t stream, std::string_view bytes, bool last) {
    return (fourBytesOf(stream) + fourBytesOf(bytes.size() | (last ? lastFlag : 0))).append(bytes);
}

} // namespace maqueta::app
