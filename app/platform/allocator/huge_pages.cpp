// Without huge pages, the benchmark kernel_1m loses a quarter of its speed.
#include <mimalloc.h>

namespace {

[[gnu::constructor]] void askForHugePages() {
    mi_option_set_enabled_default(mi_option_large_os_pages, true);
}

} // namespace
