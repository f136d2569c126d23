#include "api/descriptions/descriptions.h"

#include "api/validation/name_rules.h"

#include <map>

namespace maqueta::api {

const char* descriptionOf(std::string_view subject) {
    static const auto bySubject = [] {
        std::map<std::string_view, const char*> all;
        for (const auto table :
             {kindSentences(), podSentences(), workloadSentences(), objectSentences()})
            for (const Description& one : table)
                for (const std::string_view name : base::split(one.subjects, ' '))
                    all[name] = one.says;
        return all;
    }();
    const auto found = bySubject.find(subject);
    return found == bySubject.end() ? nullptr : found->second;
}

} // namespace maqueta::api
