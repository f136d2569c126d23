// Validation of APIServices (kube-aggregator/pkg/apis/apiregistration/validation).
#include "api/validation/objects/rules.h"

namespace maqueta::api::validation::objects {

void apiService(const Field& object) {
    const Field spec = object["spec"], group = spec["group"], version = spec["version"];
    const std::string wanted = version.text() + "." + group.text();
    for (const Field& name : {object["metadata"]["generateName"], object["metadata"]["name"]})
        if (name && pathSegmentErrors(name.text()).empty() && !name.is(wanted))
            name.invalid("must be `spec.version+\".\"+spec.group`: " + goQuoted(wanted));
    if (group)
        group.follows(dns1123SubdomainErrors);
    else if (!version.is("v1"))
        group.required("only v1 may have an empty group and it better be legacy kube");
    spec.check("APIServiceSpec");
    const Field target = spec["service"], trusts = spec["insecureSkipTLSVerify"];
    if (!target) {
        if (const Field bundle = spec["caBundle"])
            bundle.invalidAs(goQuoted(std::to_string(bytesOf(bundle).size()) + " bytes"),
                             "local APIs may not have a caBundle");
        if (trusts) trusts.invalid("local APIs may not have insecureSkipTLSVerify");
        return;
    }
    if (trusts && spec["caBundle"]) trusts.invalid("may not be true if caBundle is present");
}

} // namespace maqueta::api::validation::objects
