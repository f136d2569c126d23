// Seeded random texts, for the tests that compare an imitated program with the real one.
#pragma once

#include "base/strings.h"
#include "sim/rng.h"
#include "test_program.h"

#include <algorithm>
#include <fstream>
#include <map>

namespace maqueta::tests {

inline int numberFromEnvironment(const char* variable, int usual) {
    return qEnvironmentVariableIsSet(variable) ? qEnvironmentVariableIntValue(variable) : usual;
}

class Grammar {
public:
    using Choices = std::vector<std::string>;
    using Rules = std::map<std::string, Choices>;

    Grammar(Rules rules, int seed)
        : rules_(std::move(rules)), rng_(static_cast<std::uint64_t>(seed)) {}

    // Reads a file of tests/data/grammars. A rule is "name: choice ¦ choice", and indented lines
    // add choices to it.
    static Rules read(const std::string& name) {
        std::ifstream file(sourceDir() + "/tests/data/grammars/" + name);
        Rules rules;
        for (std::string line, rule; std::getline(file, line);) {
            if (line.empty() || line[0] == '#') continue;
            if (line[0] != ' ') {
                rule = base::cut(line, ':').first;
                line.erase(0, rule.size() + 1);
            }
            line = base::replaced(line, "¦", "\n");
            for (const std::string_view choice : base::split(line, '\n'))
                rules[rule].emplace_back(base::trimmed(choice));
        }
        return rules;
    }

    // A ~(name) stands for one of that rule's choices. Deep down it is one of the first two.
    std::string expand(std::string_view shape, int depth = 0) {
        constexpr int deep = 7;
        std::string made;
        for (std::size_t at = shape.find("~("); at != shape.npos; at = shape.find("~(")) {
            const std::size_t end = shape.find(')', at);
            const Choices& choices = rules_.at(std::string(shape.substr(at + 2, end - at - 2)));
            const bool leaf = std::ranges::none_of(
                choices, [](std::string_view one) { return base::contains(one, "~("); });
            const std::size_t among = depth < deep || leaf ? choices.size() : 2;
            made.append(shape.substr(0, at))
                .append(expand(choices[rng_.next() % among % choices.size()], depth + 1));
            shape.remove_prefix(end + 1);
        }
        return made.append(shape);
    }

private:
    Rules rules_;
    sim::Rng rng_;
};

} // namespace maqueta::tests
