// The controllers of endpoints read a Service's spec with this.
#pragma once

#include "api/codec/parts.h"
#include "controllers/loop/kept.h"

namespace maqueta::controllers {

inline const base::Json& specOf(const api::Object& object) {
    return api::codec::at(contentOf(object), "spec");
}

} // namespace maqueta::controllers
