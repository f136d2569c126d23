// A shell's variables. Copies share them, and the exported ones are always ready as an Environment,
// so neither a subshell nor a program that starts copies any.
#pragma once

#include "base/text.h"
#include "shell/process/environment.h"
#include "shell/sh/bounds.h"

#include <map>
#include <optional>

namespace maqueta::shell::sh {

struct Variable {
    base::Text name;
    std::optional<base::Text> value = {};                     // element 0 of an array
    sim::Cow<std::map<std::int64_t, base::Text>> others = {}; // the other elements
    bool exported = false;
    bool readOnly = false;
    bool integer = false;
    std::size_t bytes = 0;
};

class Variables {
public:
    Variables() = default;
    explicit Variables(Environment inherited) : exported_(std::move(inherited)) {}

    std::optional<std::string_view> value(std::string_view name, std::int64_t index = 0) const;
    std::vector<std::int64_t> indices(std::string_view name) const;
    std::int64_t endIndex(std::string_view name) const; // the last index plus one
    bool has(std::string_view name, bool Variable::*mark) const;
    std::vector<Variable> all() const; // sorted by name
    const Environment& exported() const { return exported_; }
    std::size_t bytes() const { return bytes_; }
    std::size_t count() const { return own_->size() + exported_.all().size(); }

    // The setters ignore readOnly. set() without a value removes the element.
    void set(std::string_view name, std::optional<std::string_view> value, std::int64_t index = 0);
    void setMark(std::string_view name, bool Variable::*mark, bool on = true);
    void clear(std::string_view name); // keeps the marks
    void unset(std::string_view name);

    void openScope() { scopes_.write().emplace_back(); }
    // The variable gets its present state back when the scope closes. Returns false if that is
    // arranged already.
    bool makeLocal(std::string_view name);
    void closeScope();

private:
    const Variable* find(std::string_view name) const;
    Variable& edit(std::string_view name);
    void publish(const Variable& variable);

    // An inherited variable is only in exported_ until something changes it.
    sim::Cow<std::vector<Variable>> own_;
    Environment exported_;
    sim::Cow<std::vector<std::vector<Variable>>> scopes_;
    std::size_t bytes_ = 0;
};

} // namespace maqueta::shell::sh
