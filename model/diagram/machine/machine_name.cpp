#include "diagram/machine/machine_name.h"

#include "base/strings.h"
#include "diagram/text/label_width.h"

#include <algorithm>

namespace maqueta::diagram {

double machineNameWidth(std::string_view name, double px) {
    std::string widest(name);
    std::ranges::replace_if(widest, base::isDigit, '0');
    return labelWidth(widest, px, Typeface::Bold);
}

} // namespace maqueta::diagram
