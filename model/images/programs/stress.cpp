// The two programs called stress. Their CPU and memory use is only simulated.
#include "base/quantity.h"
#include "base/sentence.h"
#include "images/programs/programs.h"
#include "images/programs/server.h"
#include "images/words.h"
#include "shell/applets/words.h"

namespace maqueta::images {
namespace {

constexpr std::int64_t mostHogs = 1024;
constexpr std::int64_t mostHogBytes = 1LL << 40;

std::int64_t hogsIn(std::string_view text) {
    return std::min(numberIn(text).value_or(0), mostHogs);
}

class Stress final : public shell::Copyable<Stress> {
public:
    Next step(System& system) override {
        if (!until_) return begin(system);
        if (system.now() < *until_) return Next::wait(*until_);
        inform(system, "successful run completed in " +
                           std::to_string((*until_ - startedAt_).wholeSeconds()) + 's');
        return Next::exit(0);
    }

private:
    Next begin(System& system) {
        const shell::Options options(system,
                                     "c|cpu: i|io: m|vm: d|hdd: t|timeout: vm-bytes: vm-hang: "
                                     "vm-keep vm-stride: hdd-bytes: backoff: v|verbose q|quiet");
        if (!options) return Next::exit(options.status);
        const std::int64_t cpu = hogsIn(options.value("c")), io = hogsIn(options.value("i")),
                           vm = hogsIn(options.value("m")), disk = hogsIn(options.value("d"));
        const std::string size = options.value("vm-bytes", "256M");
        const auto bytes = shell::tools::sizeInBytes(size);
        const auto timeout = shell::lengthOfTime(options.value("t", "infinity"));
        if (!bytes || !timeout || !options.operands.empty() || cpu + io + vm + disk == 0)
            return Next::exit(system.unknown(MAQUETA_TEXT("Remarks", "these arguments of stress")));
        quiet_ = options.has("q");
        inform(system, "dispatching hogs: " + std::to_string(cpu) + " cpu, " + std::to_string(io) +
                           " io, " + std::to_string(vm) + " vm, " + std::to_string(disk) + " hdd");
        // A hog that pauses between its rounds does little, and one that hangs for ever does
        // nothing.
        const std::int64_t ofVm = !options.has("vm-hang")           ? 1000
                                  : options.value("vm-hang") == "0" ? 0
                                                                    : 50;
        system.use(static_cast<std::int32_t>(cpu * 1000 + vm * ofVm + (io + disk) * 300),
                   vm * std::min(*bytes, mostHogBytes) + mebibyte / 2);
        startedAt_ = system.now();
        until_ = startedAt_ + *timeout;
        return Next::go();
    }

    void inform(System& system, const std::string& what) const {
        if (!quiet_) system.out(filledIn(system, "stress: info: [{pid}] ") + what + '\n');
    }

    sim::Time startedAt_;
    std::optional<sim::Time> until_;
    bool quiet_ = false;
};

// Allocates memory gradually, so it runs for a while before it exceeds a limit.
class GradualStress final : public shell::Copyable<GradualStress> {
public:
    Next step(System& system) override {
        if (stops_) return Next::exit(2);
        if (piece_ == 0)
            if (const int status = begin(system)) return Next::exit(status);
        if (held_ == total_) return Next::wait();
        const std::int64_t pieces =
            std::min((system.now() - startedAt_).ns / pause_.ns, total_ / piece_) + 1;
        held_ = std::min(pieces * piece_, total_);
        system.use(cpuMilli_, held_ + mebibyte);
        if (held_ < total_) return Next::wait(system.now() + std::max(pause_, sim::seconds(1)));
        tell(system, "Allocated \"" + base::Quantity::fromBytes(total_).text() + "\" memory");
        return Next::wait();
    }
    bool catches(Signal signal) override {
        stops_ = stops_ || signal == Signal::Term || signal == Signal::Int;
        return stops_;
    }

private:
    int begin(System& system) {
        const shell::Options flags =
            goFlags(system, "cpus: mem-total: mem-alloc-size: mem-alloc-sleep: logtostderr?",
                    system.args());
        if (!flags) return flags.status;
        const std::string total = flags.value("mem-total", "0"),
                          piece = flags.value("mem-alloc-size", "4Ki"),
                          pause = flags.value("mem-alloc-sleep", "1ms");
        const auto totalBytes = base::Quantity::parse(total),
                   pieceBytes = base::Quantity::parse(piece);
        const bool inMillis = pause.ends_with("ms");
        const auto length =
            shell::lengthOfTime(inMillis ? pause.substr(0, pause.size() - 2) : pause);
        if (!totalBytes || !pieceBytes || !length)
            return system.unknown(MAQUETA_TEXT("Remarks", "these arguments of stress"));
        total_ = std::clamp<std::int64_t>(totalBytes->value(), 0, mostHogBytes);
        piece_ = std::clamp<std::int64_t>(pieceBytes->value(), 1, mostHogBytes);
        pause_ = std::max(*length / (inMillis ? 1000 : 1), sim::microseconds(1));
        cpuMilli_ = static_cast<std::int32_t>(hogsIn(flags.value("cpus")) * 1000);
        startedAt_ = system.now();
        tell(system, "Allocating \"" + total + "\" memory, in \"" + piece + "\" chunks, with a " +
                         pause + " sleep between allocations");
        for (int thread = 0; thread < cpuMilli_ / 1000; ++thread)
            tell(system, "Spawning a thread to consume CPU");
        return 0;
    }

    static void tell(System& system, const std::string& what) {
        system.err(filledIn(system, "I%m%d %H:%M:%S.%6N       {pid} main.go:26] ") + what + '\n');
    }

    std::int64_t total_ = 0;
    std::int64_t piece_ = 0;
    std::int64_t held_ = -1;
    std::int32_t cpuMilli_ = 0;
    sim::Duration pause_;
    sim::Time startedAt_;
    bool stops_ = false;
};

} // namespace

std::vector<shell::Applet> stressPrograms() {
    return {{"stress", shell::started<Stress>}, {"vish-stress", shell::started<GradualStress>}};
}

} // namespace maqueta::images
