#include "api/kinds/network/gateway.h"

#include "api/codec/typed.h"
#include "api/kinds/kept.h"

namespace maqueta::api::gateway {

Kind kindOf(std::string_view version, std::string_view kind) {
    if (version.substr(0, version.find('/')) != group) return Kind::None;
    return kind == "GatewayClass"     ? Kind::GatewayClass
           : kind == "Gateway"        ? Kind::Gateway
           : kind == "HTTPRoute"      ? Kind::HttpRoute
           : kind == "ReferenceGrant" ? Kind::ReferenceGrant
                                      : Kind::None;
}

Kind kindOf(const Object& object) {
    if (object.kind != api::Kind::Other) return Kind::None;
    const auto& kept = static_cast<const Kept&>(object);
    return kindOf(kept.apiVersion, kept.kindName);
}

const GatewayClass& readGatewayClass(const Object& object) {
    return codec::readCached<GatewayClass>(object.rest);
}

const Gateway& readGateway(const Object& object) {
    return codec::readCached<Gateway>(object.rest);
}

const HttpRoute& readHttpRoute(const Object& object) {
    return codec::readCached<HttpRoute>(object.rest);
}

const ReferenceGrant& readReferenceGrant(const Object& object) {
    return codec::readCached<ReferenceGrant>(object.rest);
}

} // namespace maqueta::api::gateway
