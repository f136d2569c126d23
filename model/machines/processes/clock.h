// The clock of one machine: what it shows as a function of the true time. It never jumps and never
// goes backwards, because the timers of the machine's processes hang on it; healing it makes it
// approach the true time, as chrony slews a clock.
#pragma once

#include "sim/time.h"

#include <algorithm>

namespace maqueta::cluster {

class Clock {
public:
    // All that it consists of.
    struct Course {
        sim::Time since;
        sim::Duration ahead; // then
        int percent = 100;   // of the true speed, from then on
        bool slewing = false;
    };
    Clock() = default;
    explicit Clock(const Course& course) : course_(course) {}
    const Course& course() const { return course_; }

    sim::Time at(sim::Time truth) const { return truth + aheadAt(truth); }
    // When this clock will show `local`; a moment that it has shown already is `now`.
    sim::Time truthOf(sim::Time local, sim::Time now) const {
        if (local >= sim::Time::never()) return local;
        const sim::Duration left = local - at(now);
        if (left.ns <= 0) return now;
        sim::Time running{now.ns + left.ns / course_.percent * 100 +
                          left.ns % course_.percent * 100 / course_.percent};
        // A clock that has come to the true time goes on with it.
        if (course_.slewing && gained(running) * sign() >= limit()) running = std::max(local, now);
        while (at(running) < local) ++running.ns; // what the divisions cut off
        return running;
    }
    bool isTrue(sim::Time now) const {
        return aheadAt(now).ns == 0 && (course_.percent == 100 || course_.slewing);
    }

    // From now on it runs at that share of its speed.
    void skew(int percent, sim::Time now) { set(percent, false, now); }
    void heal(sim::Time now) {
        const sim::Duration ahead = aheadAt(now);
        set(ahead.ns > 0 ? 100 - slewPercent : 100 + slewPercent, true, now);
    }

private:
    static constexpr int slewPercent = 20;
    void set(int percent, bool slewing, sim::Time now) {
        course_.ahead = aheadAt(now);
        course_.since = now;
        course_.percent = percent;
        course_.slewing = slewing;
    }
    std::int64_t gain() const { return course_.percent - 100; }
    std::int64_t gained(sim::Time truth) const {
        const std::int64_t passed = (truth - course_.since).ns;
        return passed / 100 * gain() + passed % 100 * gain() / 100;
    }
    std::int64_t sign() const { return gain() < 0 ? -1 : 1; }
    std::int64_t limit() const {
        return course_.ahead.ns < 0 ? -course_.ahead.ns : course_.ahead.ns;
    }
    sim::Duration aheadAt(sim::Time truth) const {
        if (course_.slewing && gained(truth) * sign() >= limit()) return {};
        return {course_.ahead.ns + gained(truth)};
    }

    Course course_;
};

} // namespace maqueta::cluster
