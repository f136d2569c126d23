// A generated pod has another name with another seed or model. So saved acts name its workload:
//
//   {pod.default/web}             a pod of the workload, chosen anew each time
//   {pod.default/web@worker-2}    the same, and on that node if there is one
//   {pod.default/web@worker-2#1}  The number tells pods apart: it is the same pod each time.
#pragma once

#include "base/json.h"
#include "picture/picture.h"

#include <map>

namespace maqueta::lessons {

// Returns the JSON with each text replaced by what `change` makes of it.
base::Json withTexts(base::Json json, const std::function<std::string(const std::string&)>& change);

class PodReferences {
public:
    // Replaces the names of generated pods in a text by references.
    std::string portable(const std::string& text, const cluster::Picture& now);
    // Each replaced name with its reference, such as "default/web@worker-2#1".
    const std::map<std::string, std::string>& known() const { return references_; }

    // Returns the name of the pod that a reference means now, or nothing.
    std::string nameOf(std::string_view reference, const cluster::Picture& now);

private:
    std::map<std::string, std::string> references_;
    std::map<std::string, std::string, std::less<>> names_; // By numbered reference.
};

// A client's write may insist on the resourceVersion or the uid that it has read. Another run has
// others, so this takes them out of the act.
base::Json withoutPreconditions(base::Json act);

} // namespace maqueta::lessons
