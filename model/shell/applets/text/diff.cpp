// diff and cmp compare two files.
#include "base/sentence.h"
#include "shell/applets/tools.h"
#include "shell/limits.h"

namespace maqueta::shell::tools {
namespace {

constexpr int compareTrouble = 2;

struct Edit {
    char mark = ' '; // ' ', '-' or '+'.
    std::string_view line;
    std::size_t left = 0, right = 0; // So many lines of each file precede it.
};

std::vector<Edit> editsBetween(const Pieces& a, const Pieces& b) {
    // Each cell tells how many lines the two files have in common from there on.
    std::vector<std::uint16_t> table((a.size() + 1) * (b.size() + 1));
    const auto common = [&](std::size_t i, std::size_t j) -> auto& {
        return table[i * (b.size() + 1) + j];
    };
    for (std::size_t i = a.size(); i-- > 0;)
        for (std::size_t j = b.size(); j-- > 0;)
            common(i, j) = a[i] == b[j] ? static_cast<std::uint16_t>(common(i + 1, j + 1) + 1)
                                        : std::max(common(i + 1, j), common(i, j + 1));
    std::vector<Edit> edits;
    for (std::size_t i = 0, j = 0; i < a.size() || j < b.size();) {
        const bool both = i < a.size() && j < b.size();
        const char mark = both && a[i] == b[j]                                           ? ' '
                          : (both ? common(i + 1, j) >= common(i, j + 1) : i < a.size()) ? '-'
                                                                                         : '+';
        edits.push_back({mark, mark == '+' ? b[j] : a[i], i, j});
        i += mark != '+';
        j += mark != '-';
    }
    return edits;
}

std::string hunkOf(std::span<const Edit> edits, bool unified) {
    const auto range = [&](std::size_t before, std::size_t count) {
        const std::string first = std::to_string(before + (count > 0));
        if (unified ? count == 1 : count <= 1) return first;
        return first + ',' + std::to_string(unified ? count : before + count);
    };
    const std::size_t left =
        edits.size() - static_cast<std::size_t>(std::ranges::count(edits, '+', &Edit::mark));
    const std::size_t right =
        edits.size() - static_cast<std::size_t>(std::ranges::count(edits, '-', &Edit::mark));
    const std::string from = range(edits[0].left, left), to = range(edits[0].right, right);
    std::string out = unified ? concat({"@@ -", from, " +", to, " @@\n"})
                              : concat({from,
                                        left == 0    ? "a"
                                        : right == 0 ? "d"
                                                     : "c",
                                        to, "\n"});
    char before = 0;
    for (const Edit& edit : edits) {
        if (!unified && std::exchange(before, edit.mark) == '-' && edit.mark == '+') out += "---\n";
        out.append(unified ? std::string{edit.mark} : edit.mark == '-' ? "< " : "> ") += edit.line;
        if (!edit.line.ends_with('\n')) out += "\n\\ No newline at end of file\n";
    }
    return out;
}

int showDifferences(System& system, const Options& options, const Sources& files) {
    constexpr std::size_t mostCells = 4 << 20;
    if (options.operands.size() != 2) return missingOperand(system), compareTrouble;
    for (const std::string& name : options.operands)
        if (isFolder(system.files(), name))
            return system.unknown(MAQUETA_TEXT("Remarks", "diff of folders"));
    if (files.size() != 2) return compareTrouble;
    if (files[0].bytes == files[1].bytes) return 0;
    if (options.has("q")) {
        system.out(concat({"Files ", files[0].name, " and ", files[1].name, " differ\n"}));
        return 1;
    }
    const Pieces a = linesWithFeeds(files[0].bytes), b = linesWithFeeds(files[1].bytes);
    if (a.size() * b.size() > mostCells || a.size() * files[1].bytes.size() > 256 * mostCells)
        return system.unknown(MAQUETA_TEXT("Remarks", "so long a diff"));
    system.charge(std::ssize(a) * std::ssize(b) / limits::bytesPerStep);
    const std::vector<Edit> edits = editsBetween(a, b);
    const bool unified = options.has("u") || !isGnu(system);
    const std::size_t context = unified ? 3 : 0;
    std::string out = unified ? concat({"--- ", files[0].name, "\n+++ ", files[1].name, "\n"}) : "";
    for (std::size_t first = 0; first < edits.size(); ++first) {
        if (edits[first].mark == ' ') continue;
        std::size_t last = first;
        for (std::size_t i = first; i < edits.size() && i <= last + 2 * context + 1; ++i)
            if (edits[i].mark != ' ') last = i;
        const std::size_t from = first - std::min(first, context);
        const std::size_t to = std::min(last + context + 1, edits.size());
        out += hunkOf(std::span(edits).subspan(from, to - from), unified);
        first = last;
    }
    system.out(out);
    return 1;
}

int compareBytes(System& system, const Options& options, const Sources& files) {
    if (options.operands.size() != 2)
        return system.unknown(MAQUETA_TEXT("Remarks", "cmp without two files"));
    if (files.size() != 2) return compareTrouble;
    const std::string &a = files[0].bytes, &b = files[1].bytes;
    if (a == b || options.has("s")) return a == b ? 0 : 1;
    const auto [inA, inB] = std::ranges::mismatch(a, b);
    if (inA == a.end() || inB == b.end())
        return system.fail("EOF on " + files[inA == a.end() ? 0 : 1].name);
    system.out(concat({files[0].name, " ", files[1].name, " differ: char ",
                       std::to_string(inA - a.begin() + 1), ", line ",
                       std::to_string(std::count(a.begin(), inA, '\n') + 1), "\n"}));
    return 1;
}

} // namespace

Started diff() {
    return gathering("u q|brief", showDifferences, {"can't stat '%'", "%"}, compareTrouble);
}
Started cmp() {
    return gathering("s|silent|quiet", compareBytes, {}, compareTrouble);
}

} // namespace maqueta::shell::tools
