// A simulated program gets only whole lines, so it cannot be a pager. `less` prints all of its text
// behind this byte instead, and the terminal shows that text page by page.
#pragma once

namespace maqueta::base {

inline constexpr char pagingMark = '\x0f'; // Shift In, which changes nothing on other terminals.

} // namespace maqueta::base
