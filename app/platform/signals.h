// The operating system's signals that the program handles itself.
#pragma once

#include "app/platform/wakeup.h"

namespace maqueta::platform {

// While it exists, SIGINT, SIGTERM and SIGHUP wake that wakeup instead of ending the program. Only
// one may exist at a time.
class EndSignals {
public:
    explicit EndSignals(Wakeup& wakeup);
    ~EndSignals();
    EndSignals(const EndSignals&) = delete;
    EndSignals& operator=(const EndSignals&) = delete;

    bool came() const;
};

} // namespace maqueta::platform
