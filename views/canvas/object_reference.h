// An object reference names one object of the API, of any kind. The object need not exist.
#pragma once

#include "api/kind.h"

#include <QString>

namespace maqueta::views {

struct ObjectReference {
    QString kind = {}; // Spelled as in a manifest: "ConfigMap".
    QString ns = {};   // Empty for an object that belongs to no namespace.
    QString name = {};
    QString group = {}; // Only a custom object has one: "example.com".

    // Returns api::Kind::Other for a custom object, even where its kind is called "Service".
    api::Kind apiKind() const {
        return group.isEmpty() ? api::findKindByWord(kind.toStdString()) : api::Kind::Other;
    }
    bool is(api::Kind builtIn) const {
        const std::string_view called = api::info(builtIn).name;
        return group.isEmpty() && kind == QLatin1String(called.data(), std::ssize(called));
    }
    bool isRouter() const {
        return is(api::Kind::Ingress) || (group == u"gateway.networking.k8s.io" &&
                                          (kind == u"Gateway" || kind == u"HTTPRoute"));
    }
    // Returns "Pod default/web-1", which is what a beat calls the object.
    std::string text() const {
        return (kind + ' ' + (ns.isEmpty() ? name : ns + '/' + name)).toStdString();
    }

    friend bool operator==(const ObjectReference&, const ObjectReference&) = default;
};

} // namespace maqueta::views
