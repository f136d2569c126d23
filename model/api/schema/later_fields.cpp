#include "api/schema/later_fields.h"

namespace maqueta::api::schema {

// Few objects have any, so a path is made only on the way back from one.
std::vector<LaterField> fieldsAfter(Version version, const base::Json& tree, const Struct& type) {
    std::vector<LaterField> found;
    if (!tree.is_object()) return found;
    for (auto at = tree.begin(); at != tree.end(); ++at) {
        const Field* field = type.find(at.key());
        // A procMount of "Default" is what is left when the field is dropped.
        if (!field || at->is_null() || (field->gate == Feature::ProcMountType && *at == "Default"))
            continue;
        if (field->keptFrom() > version) {
            found.push_back({field, type.name, base::Json::json_pointer(), field->name});
            continue;
        }
        if (!field->record) continue;
        const bool list = field->shape == Shape::List && at->is_array();
        for (std::size_t i = 0; i < (list ? at->size() : 1); ++i)
            for (LaterField& inner : fieldsAfter(version, list ? (*at)[i] : *at, *field->record)) {
                const std::string index = std::to_string(i);
                inner.path.insert(0, field->name + (list ? '[' + index + "]." : "."));
                inner.owner =
                    base::Json::json_pointer('/' + field->name + (list ? '/' + index : "")) /
                    inner.owner;
                found.push_back(std::move(inner));
            }
    }
    return found;
}

} // namespace maqueta::api::schema
