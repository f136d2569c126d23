// Calls Objective-C objects through the runtime, so that everything is C++ and compiles without a
// Mac. A class whose framework is not loaded is nil, and nil answers every message with zero.
#pragma once

#include <objc/message.h>
#include <objc/runtime.h>

namespace maqueta::platform::objc {

inline id classNamed(const char* name) {
    return reinterpret_cast<id>(::objc_getClass(name));
}

// The types must be those that the method declares.
template <class Result = id, class... Arguments>
Result send(id receiver, const char* selector, Arguments... arguments) {
    const auto call = reinterpret_cast<Result (*)(id, SEL, Arguments...)>(&::objc_msgSend);
    return call(receiver, ::sel_registerName(selector), arguments...);
}

} // namespace maqueta::platform::objc
