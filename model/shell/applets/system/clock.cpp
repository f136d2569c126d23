// Loops call date and sleep every second, so their plain forms read no options.
#include "base/sentence.h"
#include "shell/applets/tools.h"

namespace maqueta::shell::tools {
namespace {

class Sleep final : public Copyable<Sleep> {
public:
    explicit Sleep(bool inMicroseconds) : inMicroseconds_(inMicroseconds) {}

    Next step(System& system) override {
        if (!until_) {
            const Words& args = system.args();
            if (args.size() < 2) return Next::exit(missingOperand(system));
            sim::Duration sum;
            for (std::size_t i = 1; i < args.size() && sum < sim::longestRun; ++i) {
                const std::optional<sim::Duration> length = lengthOfTime(args[i]);
                if (!length && args[i].starts_with("--"))
                    return Next::exit(system.unknown("sleep " + args[i]));
                if (!length)
                    return Next::exit(complain(
                        system, {"invalid number '%'", "invalid time interval '%'"}, args[i]));
                sum = sum + *length / (inMicroseconds_ ? 1'000'000 : 1);
            }
            until_ = sum < sim::longestRun ? system.now() + sum : sim::Time::never();
        }
        return system.now() < *until_ ? Next::wait(*until_) : Next::exit(0);
    }

private:
    bool inMicroseconds_;
    sim::MaybeTime until_;
};

std::string formatOf(const Options& options, std::string_view usual) {
    if (!options.operands.empty()) return options.operands[0].substr(1);
    if (options.has("R")) return "%a, %d %b %Y %T %z";
    if (options.has("rfc-3339")) return options.value("rfc-3339") == "date" ? "%F" : "%F %T%:z";
    if (!options.has("I")) return std::string(usual);
    switch (options.value("I")[0]) {
    case 'h': return "%FT%H%:z";
    case 'm': return "%FT%R%:z";
    case 's': return "%FT%T%:z";
    case 'n': return "%FT%T,%N%:z";
    default: return "%F";
    }
}

} // namespace

Started sleep() {
    return std::make_unique<Sleep>(false);
}
Started usleep() {
    return std::make_unique<Sleep>(true);
}

int date(System& system) {
    constexpr std::string_view usual = "%a %b %e %H:%M:%S UTC %Y";
    const sim::Time now = system.date();
    std::int64_t seconds = sim::unixSeconds(now);
    // Only the GNU images have the files that tell what a zone's name means.
    const std::string_view zone = system.environment().value("TZ");
    const bool shifted = !zone.empty() && !zone.ends_with("UTC") &&
                         (isGnu(system) || zone.find_first_of("123456789") != nowhere);
    if (system.args().size() == 1 && !shifted) {
        system.out(formatDate(seconds, usual) += '\n');
        return 0;
    }
    const Options options(
        system, "u|utc|universal R|rfc-2822|rfc-email I|iso-8601? rfc-3339: d|date: r: s|set:");
    if (!options) return options.status;
    if (shifted && !options.has("u")) return system.unknown(MAQUETA_TEXT("Remarks", "time zones"));
    if (options.has("s"))
        return complain(system, {"can't set date", "cannot set date"}, {}, Errno::NotPermitted);
    if (!options.operands.empty() && !options.operands[0].starts_with('+'))
        return system.fail("invalid date '" + options.operands[0] + "'");
    std::int64_t nanos = (now - sim::fromUnixSeconds(seconds)).ns;
    if (options.has("d")) {
        const std::optional<std::int64_t> named = readDate(options.value("d"), seconds);
        if (!named)
            return system.unknown(MAQUETA_TEXT("Remarks", "the date ") + options.value("d"));
        seconds = *named, nanos = 0;
    } else if (options.has("r")) {
        const Expected<Stat> file = system.files().stat(options.value("r"));
        if (!file) return cannot(system, "stat", options.value("r"), file.error);
        seconds = sim::unixSeconds(file->modified), nanos = 0;
    }
    system.out(formatDate(seconds, formatOf(options, usual), nanos) += '\n');
    return 0;
}

} // namespace maqueta::shell::tools
