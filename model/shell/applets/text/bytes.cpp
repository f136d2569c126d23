// Tools that encode, checksum, dump and copy bytes.
#include "base/bytes/base64.h"
#include "base/bytes/digest.h"
#include "base/sentence.h"
#include "shell/applets/tools.h"
#include "shell/limits.h"

namespace maqueta::shell::tools {
namespace {

int codeBase64(System& system, const Options& options, const Sources& sources) {
    const std::int64_t width = wholeNumber(options.value("w", "76")).value_or(-1);
    if (width < 0) return invalidNumber(system, options.value("w"));
    if (sources.empty()) return 1;
    if (options.has("d")) {
        const std::optional<std::string> plain = base::decodeBase64(sources[0].bytes);
        // The real ones pass over some characters, and go on behind padding.
        if (!plain && !std::ranges::all_of(sources[0].bytes, [](char c) {
                return base::isLetter(c) || isDigit(c) || isAmong(c, "+/\n");
            }))
            return system.unknown(MAQUETA_TEXT("Remarks", "such input of base64"));
        if (!plain) return complain(system, {"truncated input", "invalid input"});
        system.out(*plain);
        return 0;
    }
    const std::string code = base::encodeBase64(sources[0].bytes);
    std::string lines;
    for (std::size_t from = 0; width > 0 && from < code.size();
         from += static_cast<std::size_t>(width))
        lines.append(code, from, static_cast<std::size_t>(width)) += '\n';
    system.out(width > 0 ? lines : code);
    return 0;
}

int printSums(System& system, const Options& /*options*/, const Sources& sources) {
    const bool md5 = system.name() == "md5sum";
    for (const Source& one : sources) {
        std::string hex;
        for (const char c : md5 ? base::md5(one.bytes) : base::sha256(one.bytes))
            hex += inRadix(c & 0xff, 16, 2);
        system.out(concat({hex, "  ", one.name, "\n"}));
    }
    return 0;
}

// Prints rows of 16 bytes, and a star for those that repeat.
int dump(System& system, const Options& options, const Sources& sources,
         const std::function<std::string(std::size_t, std::string_view)>& rowOf) {
    constexpr std::size_t perRow = 16;
    const std::string bytes = base::joined(sources, "", &Source::bytes);
    std::string out;
    if (bytes.size() > limits::textBytes / 8)
        return system.unknown(MAQUETA_TEXT("Remarks", "so long a dump"));
    bool starred = false;
    for (std::size_t from = 0; from < bytes.size(); from += perRow) {
        const std::string row = bytes.substr(from, perRow);
        const bool repeats =
            from > 0 && !options.has("v") && row == bytes.substr(from - perRow, perRow);
        if (!repeats || !starred) out += (repeats ? "*" : rowOf(from, row)) + '\n';
        starred = repeats;
    }
    const std::string end = rowOf(bytes.size(), {});
    system.out(out + end + (end.empty() ? "" : "\n"));
    return 0;
}

int dumpAsOd(System& system, const Options& options, const Sources& sources) {
    const std::string type = options.value("t", options.has("c") ? "c" : "");
    if ((type != "c" && type != "x1") || options.value("A", "n") != "n")
        return system.unknown(joined(system.args()));
    return dump(system, options, sources, [&](std::size_t offset, std::string_view bytes) {
        constexpr std::string_view named("\0\a\b\f\n\r\t\v", 8);
        std::string row = options.has("A") ? "" : inRadix(offset, 8, 7);
        for (const char c : bytes)
            row += type == "x1"
                       ? ' ' + inRadix(c & 0xff, 16, 2)
                       : padLeft(isAmong(c, named) ? std::string{'\\', "0abfnrtv"[named.find(c)]}
                                 : c >= ' ' && c <= '~' ? std::string{c}
                                                        : inRadix(c & 0xff, 8, 3),
                                 4);
        return row;
    });
}

int dumpAsHex(System& system, const Options& options, const Sources& sources) {
    if (!options.has("C")) return system.unknown(MAQUETA_TEXT("Remarks", "hexdump without -C"));
    return dump(system, options, sources, [](std::size_t offset, std::string_view bytes) {
        std::string row = inRadix(offset, 16, 8), plain;
        if (bytes.empty()) return offset > 0 ? row : "";
        for (const char c : bytes) {
            row += (plain.size() % 8 == 0 ? "  " : " ") + inRadix(c & 0xff, 16, 2);
            plain += c >= ' ' && c <= '~' ? c : '.';
        }
        return concat({padRight(row, 60), "|", plain, "|"});
    });
}

class Dd final : public Cloned<Dd, Tool> {
public:
    Dd() : Cloned("") {}

private:
    // Returns false for an operand that is invalid or not supported.
    bool readOperand(const std::string& word) {
        constexpr std::string_view ignored[] = {"conv=fsync", "oflag=direct", "oflag=dsync",
                                                "iflag=fullblock"};
        const std::size_t equals = word.find('=');
        if (equals == std::string::npos) return false;

        const std::string key = word.substr(0, equals);
        const std::string value = word.substr(equals + 1);
        const std::optional<std::int64_t> size = sizeInBytes(value);

        if (key == "if")
            source_ = value;
        else if (key == "of")
            target_ = value;
        else if (size > 0 && key == "bs")
            block_ = *size;
        else if (size && key == "count")
            blocksToCopy_ = size;
        else if (size && key == "skip")
            blocksToSkip_ = *size;
        else if (word == "status=none")
            quiet_ = true;
        else
            return key == "status" || base::isAmong(word, ignored);
        return true;
    }

    // Leaves `descriptor` as it is if no file is named. Returns false after printing an error.
    static bool openIfNamed(System& system, const std::string& name, OpenMode mode,
                            int& descriptor) {
        if (name.empty()) return true;

        const Expected<int> file = system.open(name, mode);
        if (complain(system, {"can't open '%'", "failed to open '%'"}, name, file.error))
            return false;
        descriptor = *file;
        return true;
    }

    Early begin(System& system) override {
        for (const std::string& word : options_.operands)
            if (!readOperand(word)) return system.unknown("dd " + word);

        const auto inBytes = [&](std::int64_t blocks) {
            return std::min(blocks, INT64_MAX / block_) * block_;
        };
        wanted_ = blocksToCopy_ ? inBytes(*blocksToCopy_) : INT64_MAX;
        toSkip_ = inBytes(blocksToSkip_);

        if (!openIfNamed(system, source_, OpenMode::Read, from_)) return 1;
        if (!openIfNamed(system, target_, OpenMode::Truncate, to_)) return 1;

        began_ = system.now();
        if (Early done = fillDisk(system)) return done;

        // A large block counts as memory in use, because courses run dd to exceed a memory limit.
        if (block_ > 1 << 20) system.use(0, block_);
        if (blocksToCopy_ && source_ == "/dev/zero" && target_ == "/dev/null") copied_ = wanted_;
        return {};
    }

    // Returns nothing unless a large file of nothing in particular goes to a machine's disk.
    Early fillDisk(System& system) {
        const bool isEndless = base::isListed(source_, "/dev/zero /dev/urandom /dev/random");
        if (!isEndless || target_.empty() || wanted_ < limits::allocatedBytes) return {};

        const Errno why = system.files().allocate(target_, wanted_);
        if (why == Errno::Invalid) return {};

        copied_ = system.files().stat(target_)->size;
        const int status =
            complain(system, {"error writing '%'", "error writing '%'"}, target_, why) ? 1 : 0;
        report(system, status);
        return status;
    }

    Next work(System& system) override {
        if (copied_ == wanted_) return report(system, 0);
        const auto most = static_cast<std::size_t>(
            std::min<std::int64_t>(toSkip_ > 0 ? toSkip_ : wanted_ - copied_, limits::pipeBytes));
        const Input input =
            source_ == "/dev/zero" ? Input{std::string(most, '\0')} : system.read(from_, most);
        if (input.waits()) return Next::wait();
        if (complain(system, {"%", "error reading '%'"}, source_, input.error))
            return report(system, 1);
        if (toSkip_ > 0) {
            toSkip_ -= std::ssize(input.bytes);
            system.chargeFor(input.bytes);
        } else {
            const Errno why = system.write(to_, input.bytes);
            if (why == Errno::BrokenPipe) return Next::exit(1);
            if (complain(system, {"error writing '%'", "error writing '%'"}, target_, why))
                return report(system, 1);
            copied_ += std::ssize(input.bytes);
        }
        return input.ended ? report(system, 0) : Next::go();
    }

    Next report(System& system, int status) const {
        if (quiet_) return Next::exit(status);
        // The model's disks take no time, so the figures are those of a fast disk.
        const std::int64_t micros = (system.now() - began_).ns / 1000 + copied_ / 1000 + 50;
        const std::string records =
            std::to_string(copied_ / block_) + (copied_ % block_ ? "+1" : "+0");
        const std::string rate = humanSize(system, copied_ / micros * 1'000'000);
        system.err(
            concat({records, " records in\n", records, " records out\n", std::to_string(copied_),
                    " bytes (", humanSize(system, copied_), "B) copied, ", withPoint(micros, 6),
                    isGnu(system) ? " s, " : " seconds, ", rate, "B/s\n"}));
        return Next::exit(status);
    }

    std::string source_, target_;
    int from_ = 0, to_ = 1;
    std::int64_t block_ = 512, wanted_ = 0, toSkip_ = 0, copied_ = 0;
    std::optional<std::int64_t> blocksToCopy_;
    std::int64_t blocksToSkip_ = 0;
    bool quiet_ = false;
    sim::Time began_;
};

} // namespace

Started base64() {
    return gathering("d|decode w|wrap:", codeBase64);
}
Started checksum() {
    return gathering("", printSums, {"can't open '%'", "%"});
}
Started od() {
    return gathering("A: c t: v", dumpAsOd);
}
Started hexdump() {
    return gathering("C v", dumpAsHex);
}
Started dd() {
    return started<Dd>();
}

} // namespace maqueta::shell::tools
