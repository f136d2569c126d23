#include "app/cli/served.h"

#include "acts/aims.h"
#include "app/console/arguments.h"
#include "app/console/output.h"
#include "app/platform/wall_clock.h"
#include "base/strings.h"

#include <algorithm>
#include <cstdio>

namespace maqueta::app {
namespace {

// How often the clock moves on: often enough for the eye that follows a watch, and more often while
// a client waits for the cluster's answer.
constexpr std::chrono::milliseconds tick{50};
constexpr std::chrono::milliseconds tickOfAnswers{5};
// The largest lag that a cluster too slow for its speed tries to catch up on.
constexpr double mostBehindSeconds = 0.25;
// The time allowed for applying manifests before clients can connect.
constexpr sim::Duration longestApply = sim::seconds(60);

std::size_t answersSince(const history::History& history, sim::Time since) {
    const auto& beats = history.beats();
    return static_cast<std::size_t>(
        std::count_if(beats.begin(), beats.end(), [&](const cluster::Beat& beat) {
            return beat.kind == cluster::BeatKind::RequestAnswered && beat.at >= since;
        }));
}

} // namespace

void ServedHistory::tell(const base::Sentence& notice) {
    print(stderr, "%s\n", notice.text().c_str());
}

void ServedHistory::prepare(HeadlessPlan& plan) {
    tellReview(plan.review, history_.world());
    awaitNodes(history_);
    tellOtherCourse(history_);
    if (plan.objects.empty()) return;
    const sim::Time begin = history_.now();
    if (base::Status applied = history_.act(plan.review.act(plan.title)); !applied) {
        complain(applied.error(), workFailed);
        return;
    }
    while (history_.now() < begin + longestApply &&
           answersSince(history_, begin) < plan.objects.size())
        history_.advance(history_.now() + sim::milliseconds(100));
    tellApiWarnings(history_, begin);
    if (base::Status answers = checkAnswers(history_, plan, begin); !answers)
        complain(answers.error(), workFailed);
}

base::Status ServedHistory::openForBrowser(const std::string& target, platform::Wakeup& wakeup) {
    const auto [name, portText] = base::cut(target, ':');
    const auto number = base::wholeNumber<std::uint16_t>(portText);
    const std::string to = number ? std::string(name) : target;
    if (base::Status known = cluster::checkAim(to); !known) return known;
    const std::string session = "browser-" + std::to_string(history_.journal().nextNumber()) + '-' +
                                std::to_string(browserPorts_.size());
    auto port = BrowserPort::open(
        {.to = to, .port = number.value_or(0), .session = session},
        [](const char* english) { return std::string(english); }, [&wakeup] { wakeup.wake(); });
    if (!port) return port.error();
    std::fprintf(stderr, "%s is at http://127.0.0.1:%d/\n", target.c_str(), (*port)->port());
    browserPorts_.push_back(*std::move(port));
    return {};
}

void ServedHistory::run(ApiHandler& handler, RequestQueue& requests, platform::Wakeup& wakeup,
                        const platform::EndSignals& signals, double speed, ServedFile* file) {
    constexpr sim::Time last = sim::Time{} + sim::longestRun;
    const auto length = [speed](double seconds) {
        return sim::nanoseconds(static_cast<std::int64_t>(seconds * speed * 1e9));
    };
    sim::Time due = history_.now();
    WallClock::time_point before = WallClock::now();
    while (!signals.came()) {
        const WallClock::time_point now = WallClock::now();
        due = due + length(std::chrono::duration<double>(now - before).count());
        due = std::min({due, history_.now() + length(mostBehindSeconds), last});
        before = now;
        // A large cluster may need long for its step: a client does not wait until its end.
        history_.advance(due, &wakeup.woken());
        handler.movedOn();
        requests.deliverTo(handler);
        for (const auto& port : browserPorts_) port->attend(*this);
        if (file) file->keepCopy(history_);
        wakeup.wait(handler.waiting() > 0 ? tickOfAnswers : tick);
    }
}

} // namespace maqueta::app
