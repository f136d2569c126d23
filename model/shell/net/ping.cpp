// ping, with the messages of BusyBox or of iputils.
#include "shell/applets/words.h"
#include "shell/net/call.h"
#include "shell/net/programs.h"

namespace maqueta::shell::net {
namespace {

std::string inMilliseconds(sim::Duration length) {
    return tools::withPoint(length.ns / 1000, 3);
}

class Ping final : public Copyable<Ping> {
public:
    Next step(System& system) override {
        if (options_.operands.empty()) return begin(system);
        if (!call_.resolved()) return lookUp(system);
        std::erase_if(echoes_, [&](const Echo& echo) { return hear(system, echo); });
        const sim::Time now = system.now();
        if (interrupted_ || now >= end_ || (sent_ == count_ && echoes_.empty()))
            return sumUp(system);
        if (sent_ != count_ && now >= next_) {
            const sim::Duration patience =
                timeLimit(options_.value("W")).value_or(sim::seconds(10));
            constexpr std::size_t mostEchoes = 32;
            if (echoes_.size() == mostEchoes) echoes_.erase(echoes_.begin());
            echoes_.push_back({system.dial({.kind = Dial::Kind::Ping,
                                            .host = call_.result.address,
                                            .patience = patience}),
                               sent_++, now});
            next_ = now + timeLimit(options_.value("i")).value_or(sim::seconds(1));
        }
        return Next::wait(sent_ == count_ ? end_ : std::min(next_, end_));
    }

    bool catches(Signal signal) override {
        if (signal != Signal::Int || !call_.resolved()) return false;
        return interrupted_ = true;
    }

private:
    struct Echo {
        Ticket ticket = 0;
        std::int64_t number = 0;
        sim::Time sentAt;
    };

    Next begin(System& system) {
        gnu_ = system.userland() == Userland::Gnu;
        options_ = Options(system, "c: W: w: i: q n 4");
        if (!options_) return Next::exit(options_.status);
        if (options_.operands.empty())
            return Next::exit(system.fail("usage error: Destination address required"));
        count_ = wholeNumber(options_.value("c")).value_or(-1);
        if (const auto longest = timeLimit(options_.value("w"))) end_ = system.now() + *longest;
        call_ = Call({Dial::Kind::LookUp, options_.operands[0]});
        return lookUp(system);
    }

    Next lookUp(System& system) {
        if (call_.advance(system) != Call::Progress::Ended) return call_.wait();
        const std::string& host = options_.operands[0];
        if (!call_.resolved())
            return Next::exit(gnu_ ? system.fail(host + ": Name or service not known", 2)
                                   : system.fail("bad address '" + host + "'"));
        system.out("PING " + host + " (" + call_.result.address +
                   (gnu_ ? ") 56(84) bytes of data.\n" : "): 56 data bytes\n"));
        return Next::go();
    }

    // Returns whether the echo is over.
    bool hear(System& system, const Echo& echo) {
        const std::optional<DialResult> result = system.result(echo.ticket);
        if (!result || result->fate != DialResult::Fate::Answered) return result.has_value();
        const sim::Duration took = system.now() - echo.sentAt;
        least_ = heard_++ == 0 ? took : std::min(least_, took);
        most_ = std::max(most_, took);
        sum_ = sum_ + took;
        if (!options_.has("q"))
            system.out("64 bytes from " + call_.result.address + (gnu_ ? ": icmp_seq=" : ": seq=") +
                       std::to_string(echo.number + (gnu_ ? 1 : 0)) +
                       " ttl=63 time=" + inMilliseconds(took) + " ms\n");
        return true;
    }

    Next sumUp(System& system) const {
        system.out("\n--- " + options_.operands[0] + " ping statistics ---\n" +
                   std::to_string(sent_) + " packets transmitted, " + std::to_string(heard_) +
                   (gnu_ ? " received, " : " packets received, ") +
                   std::to_string(sent_ == 0 ? 0 : (sent_ - heard_) * 100 / sent_) +
                   "% packet loss\n");
        if (heard_ == 0) return Next::exit(1);
        system.out((gnu_ ? "rtt min/avg/max = " : "round-trip min/avg/max = ") +
                   inMilliseconds(least_) + '/' + inMilliseconds(sum_ / heard_) + '/' +
                   inMilliseconds(most_) + " ms\n");
        return Next::exit(0);
    }

    Options options_;
    bool gnu_ = false;
    bool interrupted_ = false;
    Call call_;
    std::vector<Echo> echoes_;
    std::int64_t count_ = -1;
    std::int64_t sent_ = 0;
    std::int64_t heard_ = 0;
    sim::Duration least_, most_, sum_;
    sim::Time next_;
    sim::Time end_ = sim::Time::never();
};

} // namespace

std::unique_ptr<Program> ping() {
    return started<Ping>();
}

} // namespace maqueta::shell::net
