// An object of a kind without a struct of its own: it is kept as JSON, in its normal form.
#pragma once

#include "api/object.h"

namespace maqueta::api {

class Kept final : public Object {
public:
    // A kind with a type of its own is never kept: such an object would be read as that type.
    explicit Kept(Kind k = Kind::Other) : Object(holds(k) ? k : Kind::Other) {}
    static bool holds(Kind kind) { return !hasStruct(kind); }
    base::Ref<Object> copy() const override { return base::Ref<Object>(new Kept(*this)); }
    // `rest` holds everything but metadata, apiVersion and kind.
    Text apiVersion; // of Kind::Other, and where it is another version than the table's
    Text kindName;   // of Kind::Other
    Text plural;     // of Kind::Other, when its definition names another than guessPlural()
    Text key() const override;
};

} // namespace maqueta::api
