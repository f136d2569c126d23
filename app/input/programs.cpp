#include "app/input/programs.h"

#include "app/console/output.h"
#include "base/strings.h"
#include "base/utf8.h"

namespace maqueta::app {
namespace {

using base::Sentence;

// A program's error output, shortened to one readable line.
std::string inShort(const std::string& said) {
    constexpr std::size_t most = 600;
    std::string out;
    for (const char c : base::validUtf8(base::utf8Prefix(said, most))) {
        const bool isSpace = static_cast<unsigned char>(c) <= ' ';
        if (!isSpace)
            out += c;
        else if (!out.empty() && out.back() != ' ')
            out += ' ';
    }
    while (!out.empty() && out.back() == ' ') out.pop_back();
    return said.size() > most ? out + "..." : out;
}

} // namespace

void printChildErrors(const std::string& said) {
    print(stderr, "%s", base::replaced(said, "\r\n", "\n").c_str());
    std::fflush(stderr);
}

std::optional<Sentence> failureOf(const platform::ChildOutput& child, const std::string& program,
                                  const Sentence& missing, std::chrono::milliseconds longest) {
    switch (child.end) {
    case platform::ChildOutput::End::NotInstalled: return missing;
    case platform::ChildOutput::End::TooLong:
        return Sentence{
            MAQUETA_TEXT("Refusals", "{program} did not end within {seconds} s and was stopped"),
            {{"program", program}, {"seconds", std::to_string(longest.count() / 1000)}}};
    case platform::ChildOutput::End::TooMuch:
        return Sentence{MAQUETA_TEXT("Refusals", "{program} printed more than 256 MiB"),
                        {{"program", program}}};
    case platform::ChildOutput::End::Stopped:
        return Sentence{MAQUETA_TEXT("Refusals", "{program} was stopped"), {{"program", program}}};
    case platform::ChildOutput::End::Ended: break;
    }
    if (child.status == 0) return {};
    const std::string said = inShort(child.errors);
    if (said.empty())
        return Sentence{MAQUETA_TEXT("Refusals", "{program} failed with exit status {status}"),
                        {{"program", program}, {"status", std::to_string(child.status)}}};
    return Sentence{MAQUETA_TEXT("Refusals", "{program} failed: {said}"),
                    {{"program", program}, {"said", said}}};
}

} // namespace maqueta::app
