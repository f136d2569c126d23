#include "shell/sh/variables.h"

#include <algorithm>

namespace maqueta::shell::sh {
namespace {

template <class Sorted>
auto placeOfVariable(Sorted& all, std::string_view name) {
    return std::ranges::lower_bound(all, name, {},
                                    [](const Variable& one) { return one.name.view(); });
}

std::size_t bytesOfValue(std::optional<std::string_view> value) {
    return value ? value->size() + bounds::bytesPerItem : 0;
}

} // namespace

const Variable* Variables::find(std::string_view name) const {
    const auto found = placeOfVariable(*own_, name);
    return found != own_->end() && found->name == name ? &*found : nullptr;
}

Variable& Variables::edit(std::string_view name) {
    std::vector<Variable>& own = own_.write();
    const auto found = placeOfVariable(own, name);
    if (found != own.end() && found->name == name) return *found;
    keepWithin(own.size(), bounds::names);
    keepWithin(bytes_ + name.size(), bounds::heldBytes);
    Variable made{name};
    if (const std::string* inherited = exported_.find(name)) {
        made.value = *inherited;
        made.exported = true;
        made.bytes = bytesOfValue(*inherited);
    }
    bytes_ += made.bytes + name.size();
    return *own.insert(found, std::move(made));
}

void Variables::publish(const Variable& variable) {
    if (!variable.exported || !variable.value) return exported_.erase(variable.name);
    const std::string* old = exported_.find(variable.name);
    if (!old || *variable.value != *old) exported_.set(variable.name, variable.value->str());
}

std::optional<std::string_view> Variables::value(std::string_view name, std::int64_t index) const {
    if (const Variable* own = find(name)) {
        if (index == 0) return own->value;
        if (const auto found = own->others->find(index); found != own->others->end())
            return found->second;
    } else if (const std::string* inherited = exported_.find(name); inherited && index == 0) {
        return *inherited;
    }
    return std::nullopt;
}

std::vector<std::int64_t> Variables::indices(std::string_view name) const {
    std::vector<std::int64_t> found;
    if (value(name)) found.push_back(0);
    if (const Variable* own = find(name))
        for (const auto& element : *own->others) found.push_back(element.first);
    return found;
}

std::int64_t Variables::endIndex(std::string_view name) const {
    const Variable* own = find(name);
    return own && !own->others->empty() ? own->others->rbegin()->first + 1 : value(name) ? 1 : 0;
}

bool Variables::has(std::string_view name, bool Variable::*mark) const {
    const Variable* own = find(name);
    return own && own->*mark;
}

std::vector<Variable> Variables::all() const {
    std::vector<Variable> found = *own_;
    for (const auto& [name, inherited] : exported_.all())
        if (!find(name)) found.push_back({.name = name, .value = inherited, .exported = true});
    std::ranges::sort(found, {}, [](const Variable& one) { return one.name.view(); });
    return found;
}

void Variables::set(std::string_view name, std::optional<std::string_view> value,
                    std::int64_t index) {
    Variable& variable = edit(name);
    const std::size_t before = bytesOfValue(this->value(name, index)), after = bytesOfValue(value);
    keepWithin(after, bounds::wordBytes);
    keepWithin(bytes_ - before + after, bounds::heldBytes);
    bytes_ += after - before;
    variable.bytes += after - before;
    if (index == 0)
        variable.value = value;
    else if (value)
        variable.others.write()[index] = *value;
    else
        variable.others.write().erase(index);
    if (variable.exported) publish(variable);
}

void Variables::setMark(std::string_view name, bool Variable::*mark, bool on) {
    Variable& variable = edit(name);
    variable.*mark = on;
    publish(variable);
}

void Variables::clear(std::string_view name) {
    Variable& variable = edit(name);
    bytes_ -= std::exchange(variable.bytes, 0);
    variable.value.reset();
    variable.others = {};
    publish(variable);
}

void Variables::unset(std::string_view name) {
    if (const Variable* own = find(name)) {
        bytes_ -= own->bytes + name.size();
        own_.write().erase(placeOfVariable(own_.write(), name));
    }
    exported_.erase(name);
}

bool Variables::makeLocal(std::string_view name) {
    std::vector<Variable>& scope = scopes_.write().back();
    if (std::ranges::any_of(scope, [&](const Variable& one) { return one.name == name; }))
        return false;
    keepWithin(scope.size(), bounds::names);
    scope.push_back(edit(name));
    bytes_ += scope.back().bytes + name.size() + sizeof(Variable);
    keepWithin(bytes_, bounds::heldBytes);
    return true;
}

void Variables::closeScope() {
    for (const Variable& saved : scopes_->back()) {
        unset(saved.name);
        bytes_ -= sizeof(Variable);
        if (saved.bytes == 0 && !saved.exported && !saved.readOnly) {
            bytes_ -= saved.name.size();
            continue;
        }
        publish(*own_.write().insert(placeOfVariable(own_.write(), saved.name), saved));
    }
    scopes_.write().pop_back();
}

} // namespace maqueta::shell::sh
