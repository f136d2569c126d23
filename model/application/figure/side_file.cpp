#include "application/figure/side_file.h"

#include "base/strings.h"

namespace maqueta::application {

void SideFile::setCall(Call call) {
    std::erase_if(calls, [&](const Call& old) {
        return old.from == call.from && old.to == call.to && !old.external;
    });
    calls.push_back(std::move(call));
}

bool isCalled(const ObjectId& id, const std::string& name) {
    if (!name.ends_with(id.name)) return name == "*";
    if (id.text().starts_with(entryPrefix)) return name == id.text();
    return base::isAmong(name,
                         {id.name, id.ns + '/' + id.name, id.kind + '/' + id.name, id.text()});
}

bool isCorrected(const ObjectId& id, const SideFile& side) {
    const auto namesIt = [&](const std::string& name) { return name != "*" && isCalled(id, name); };
    const auto isOfIt = [&](const auto& correction) { return namesIt(correction.first); };
    const auto isEnd = [&](const SideFile::Call& call) {
        return namesIt(call.from) || namesIt(call.to);
    };
    return side.layout.boxes.contains(id.text()) || std::ranges::any_of(side.hidden, namesIt) ||
           std::ranges::any_of(side.labels, isOfIt) || std::ranges::any_of(side.roles, isOfIt) ||
           std::ranges::any_of(side.groups, isOfIt) || std::ranges::any_of(side.calls, isEnd);
}

ObjectId entryIdOf(ObjectId object) {
    object.kind.insert(0, entryPrefix);
    return object;
}

ObjectId visitorsId() {
    return {"Entry", "", "Visitors"};
}

ObjectId externalId(std::string name) {
    return {"External", "", std::move(name)};
}

} // namespace maqueta::application
