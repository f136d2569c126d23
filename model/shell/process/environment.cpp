#include "shell/process/environment.h"

#include <algorithm>

namespace maqueta::shell {

const std::string* Environment::find(std::string_view name) const {
    for (const auto& [its, value] : *variables_)
        if (its == name) return &value;
    return nullptr;
}

std::string_view Environment::value(std::string_view name) const {
    const std::string* found = find(name);
    return found ? std::string_view(*found) : std::string_view();
}

void Environment::set(std::string_view name, std::string value) {
    Variables& all = variables_.write();
    for (auto& [its, old] : all)
        if (its == name) {
            old = std::move(value);
            return;
        }
    all.emplace_back(name, std::move(value));
}

void Environment::setDistinct(Variables more) {
    Variables& all = variables_.write();
    const std::ptrdiff_t known = std::ssize(all);
    for (auto& variable : more) {
        const auto old = std::ranges::find(all.begin(), all.begin() + known, variable.first,
                                           &Variables::value_type::first);
        if (old == all.begin() + known)
            all.push_back(std::move(variable));
        else
            *old = std::move(variable);
    }
}

void Environment::erase(std::string_view name) {
    if (find(name))
        std::erase_if(variables_.write(), [&](const auto& one) { return one.first == name; });
}

} // namespace maqueta::shell
