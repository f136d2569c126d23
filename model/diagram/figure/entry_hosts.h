// The words for the hosts of an entry. Its box says the domain that they share, and its lines say
// only what comes before that.
#pragma once

#include "diagram/application/survey.h"

namespace maqueta::diagram {

class EntryHosts {
public:
    EntryHosts(std::set<std::string> hosts, const Survey& survey);

    // Returns "shop.example +2" or "hosts in shop.example". There must be a host.
    std::string textOfBox() const;
    // Returns "/api", "host admin /api" or "shop.example/api", or nothing if that goes without
    // saying.
    std::string textOfLine(const application::RouterLine& line,
                           const application::Router& router) const;

private:
    std::set<std::string> hosts_;
    const Survey& survey_;
    std::string domain_;
};

} // namespace maqueta::diagram
