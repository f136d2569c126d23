// An optional integer in eight bytes, because objects have many of them and most are empty. Used
// like std::optional, and converts to one.
#pragma once

#include <cstdint>
#include <optional>

namespace maqueta::base {

class MaybeNumber {
public:
    constexpr MaybeNumber() = default;
    constexpr MaybeNumber(std::nullopt_t) {}
    constexpr MaybeNumber(std::int64_t number) : number_(number) {}
    constexpr MaybeNumber(std::optional<std::int64_t> number) : number_(number.value_or(none)) {}

    constexpr bool has_value() const { return number_ != none; }
    constexpr explicit operator bool() const { return has_value(); }
    constexpr operator std::optional<std::int64_t>() const {
        return has_value() ? std::optional(number_) : std::nullopt;
    }
    constexpr const std::int64_t& operator*() const { return number_; }
    constexpr std::int64_t value_or(std::int64_t other) const {
        return has_value() ? number_ : other;
    }
    constexpr void reset() { number_ = none; }
    friend constexpr bool operator==(MaybeNumber, MaybeNumber) = default;

private:
    static constexpr std::int64_t none = INT64_MIN;
    std::int64_t number_ = none;
};

} // namespace maqueta::base
