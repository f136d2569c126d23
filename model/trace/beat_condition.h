// Chooses among the sentences of one kind of beat.
#pragma once

#include "trace/trace.h"

namespace maqueta::cluster {

// A function, or the text that one field must have. With neither it always holds.
class When {
public:
    constexpr When(bool (*test)(const Beat&) = nullptr) : test_(test) {}
    // "" stands for an empty or absent field, and "*" for a filled one.
    template <class T>
    constexpr When(BeatKey<T> key, std::string_view value) : field_(key.name), value_(value) {}

    bool holds(const Beat& beat) const {
        if (field_.empty()) return !test_ || test_(beat);
        const std::string_view text = beat.get(BeatKey<std::string>{field_});
        return value_ == "*" ? !text.empty() : text == value_;
    }

private:
    bool (*test_)(const Beat&) = nullptr;
    std::string_view field_, value_;
};

} // namespace maqueta::cluster
