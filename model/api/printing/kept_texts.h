// What cells of tables say of parts of an object that is kept as JSON.
#pragma once

#include "base/json.h"

#include <span>
#include <string>

namespace maqueta::api::printing {

inline constexpr std::string_view noneText = "<none>";

// "a,b,c + 2 more...", as the lists of endpoints are cut.
std::string firstOf(std::span<const std::string> parts, std::size_t most,
                    std::string_view absent = noneText, std::string_view separator = ",");
// Of a value as Go prints it; "<none>" and the like when it is absent.
std::string textOf(const base::Json& value, std::string_view absent = noneText);
std::string selectorText(const base::Json& selector);     // metav1.LabelSelector
std::string labelsText(const base::Json& labels);         // a plain map: "a=b,c=d"
std::string accessModesText(const base::Json& modes);     // "RWO,ROX"
std::string servicePortsText(const base::Json& ports);    // "80:30080/TCP,443/TCP"
std::string externalAddresses(const base::Json& service); // of the whole object
std::string balancerAddresses(const base::Json& status);  // of status.loadBalancer
std::string endpointsText(const base::Json& subsets);     // "10.0.0.1:80,10.0.0.2:80"
std::string metricsText(const base::Json& autoscaler);    // "cpu: 30%/70%"
std::string quotaText(const base::Json& status, bool limits);

} // namespace maqueta::api::printing
