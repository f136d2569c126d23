// maqueta export --chart: reads which chart is wanted, and writes it.
#pragma once

#include "app/picture/export_options.h"

namespace maqueta::app {

base::Result<ChartChoice> chartNamed(const std::string& name);
base::Status writeChart(const Moment& moment, const ChartChoice& choice, const ExportWish& wish);

} // namespace maqueta::app
