#include "scheduler/explain/input_checks.h"

#include "api/codec/parts.h"
#include "base/strings.h"

#include <algorithm>
#include <array>

namespace maqueta::scheduler {
namespace {

using api::Text;
using api::codec::at;
using base::Json;

void checkSelector(const Json& selector, const std::string& path, api::FieldErrors& errors) {
    const Json& list = at(selector, "matchExpressions");
    if (!list.is_array()) return;
    constexpr std::array<std::string_view, 4> known{"In", "NotIn", "Exists", "DoesNotExist"};
    for (std::size_t i = 0; i < list.size(); ++i) {
        const Text op = api::codec::textAt(list[i], "operator");
        if (!base::isAmong(op.view(), known))
            errors.push_back({api::FieldError::Type::Invalid,
                              path + ".matchExpressions[" + std::to_string(i) + "].operator",
                              "\"" + op.str() + "\"", "not a valid selector operator"});
    }
}

void checkTerms(const Json& terms, const std::string& path, const char* inner,
                api::FieldErrors& errors) {
    if (!terms.is_array()) return;
    for (std::size_t i = 0; i < terms.size(); ++i) {
        const Json& term = inner ? at(terms[i], inner) : terms[i];
        const std::string here =
            path + "[" + std::to_string(i) + "]" + (inner ? "." + std::string(inner) : "");
        for (const char* selector : {"labelSelector", "namespaceSelector"})
            checkSelector(at(term, selector), here + "." + selector, errors);
    }
}

} // namespace

void findNegative(const api::ResourceList& amounts, const std::string& path,
                  api::FieldErrors& errors) {
    for (const auto& [name, amount] : amounts)
        if (amount.sign() < 0)
            errors.push_back({api::FieldError::Type::Invalid, path + "[" + name + "]",
                              "\"" + amount.text() + "\"", "must be greater than or equal to 0"});
}

void findNegative(const std::vector<api::Container>& containers, const std::string& path,
                  api::FieldErrors& errors) {
    for (std::size_t i = 0; i < containers.size(); ++i)
        findNegative(containers[i].requests,
                     path + "[" + std::to_string(i) + "].resources.requests", errors);
}

void findUnknownOperators(const api::PodSpec& spec, api::FieldErrors& errors) {
    const Json& rest = api::codec::valueOf(spec.rest);
    constexpr const char* hard = "requiredDuringSchedulingIgnoredDuringExecution";
    constexpr const char* soft = "preferredDuringSchedulingIgnoredDuringExecution";
    for (const char* sort : {"podAffinity", "podAntiAffinity"}) {
        const Json& affinity = at(rest, "affinity", sort);
        const std::string path = "spec.affinity." + std::string(sort) + ".";
        checkTerms(at(affinity, hard), path + hard, nullptr, errors);
        checkTerms(at(affinity, soft), path + soft, "podAffinityTerm", errors);
    }
    checkTerms(at(rest, "topologySpreadConstraints"), "spec.topologySpreadConstraints", nullptr,
               errors);
}

} // namespace maqueta::scheduler
