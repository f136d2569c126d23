#include "manifest/read_file.h"

#include "base/bytes/archive.h"
#include "base/bytes/encoding.h"
#include "base/strings.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>
#include <memory>

namespace maqueta::manifest {

namespace {

constexpr std::size_t mostBytes = std::size_t{256} << 20;
constexpr const char* tooLarge = MAQUETA_TEXT("Refusals", "larger than 256 MiB");

struct CloseFile {
    void operator()(std::FILE* file) const { std::fclose(file); }
};

base::Status readRest(std::FILE* file, const std::string& name, std::string& out) {
    std::array<char, 65536> chunk;
    while (const std::size_t size = std::fread(chunk.data(), 1, chunk.size(), file)) {
        if (out.size() + size > mostBytes) return base::refusal({tooLarge}, name);
        out.append(chunk.data(), size);
    }
    if (!std::ferror(file)) return {};
    return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot read")}, errno, name);
}

} // namespace

base::Result<std::string> readStandardInput() {
    std::string out;
    if (const base::Status read = readRest(stdin, "-", out); !read) return read.error();
    return out;
}

bool endsIn(const std::filesystem::path& file, std::initializer_list<std::string_view> endings) {
    std::string ending = file.extension().string();
    for (char& c : ending)
        if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    return base::isAmong(ending, endings);
}

base::Result<std::string> readFile(const std::filesystem::path& path) {
    const auto problem = [&](base::Sentence why) {
        return base::refusal(std::move(why), path.string());
    };
    std::error_code ignored;
    if (std::filesystem::is_directory(path, ignored))
        return problem({MAQUETA_TEXT("Refusals", "this is a folder")});
    const std::unique_ptr<std::FILE, CloseFile> file(std::fopen(path.string().c_str(), "rb"));
    if (!file)
        return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot open")}, errno, path.string());
    // A file on a disk tells its size: what is too large is refused before it is read, and the text
    // does not move while it grows. A pipe tells nothing.
    const std::uintmax_t known = std::filesystem::file_size(path, ignored);
    const bool isKnown = !ignored && std::filesystem::is_regular_file(path, ignored);
    if (isKnown && known > mostBytes) return problem({tooLarge});
    std::string out;
    if (isKnown) out.reserve(static_cast<std::size_t>(known));
    if (const base::Status read = readRest(file.get(), path.string(), out); !read)
        return read.error();
    if (!endsIn(path, {".gz"})) return base::toUtf8(std::move(out));
    base::Decompressor stream(out, base::Compression::Gzip);
    std::string unpacked = stream.readUpTo(mostBytes);
    if (unpacked.size() > mostBytes) return problem({tooLarge});
    if (stream.isDamaged() || stream.bytesRead() < out.size())
        return problem({MAQUETA_TEXT("Refusals", "the compressed text is damaged or cut off")});
    return base::toUtf8(std::move(unpacked));
}

} // namespace maqueta::manifest
