// Finds the objects that a command names, as kubectl's resource.Builder does. It learns from the
// server's discovery which resources there are, so custom ones work like all others.
#pragma once

#include "app/kubectl/client.h"

namespace maqueta::app::kubectl {

struct Resource {
    QString group, version, kind, plural;
    bool namespaced = true;
    QStringList names; // All names that a command line may use for it.
    bool inAll = false;

    QString qualified(const QString& name) const {
        return group.isEmpty() ? name : name + '.' + group;
    }
    // An empty namespace stands for all of them.
    QString path(const QString& ns) const;
};

struct Object {
    Resource resource;
    QString ns, name;
    Json json = {};                       // Null unless the object was fetched.
    QStringList columns = {}, cells = {}; // The object's row in the server's Table.

    QString path() const { return resource.path(ns) + '/' + escaped(name); }
    QString type() const { return resource.qualified(resource.kind.toLower()); }
    QString title() const { return type() + '/' + name; } // "deployment.apps/web"
};

class Builder {
public:
    enum class Fetch {
        Names, // An object that the line names is not read, and may not exist.
        Objects,
        Rows, // The objects are left out, which makes a long list much quicker.
        RowsAndObjects,
        Details // The rows have the wide columns, too.
    };
    // KIND without names, -l and --all stands for every object, or is an error.
    enum class Unnamed { All, Error };

    explicit Builder(Client& client);

    // Takes KIND[,KIND...] [NAME...] or KIND/NAME..., and the flags that select objects. What is
    // wrong is printed, and the objects that were found are returned all the same.
    std::vector<Object> find(const QStringList& args, Fetch fetch,
                             Unnamed unnamed = Unnamed::Error);
    // Takes "pods", "deploy,rs", "deployments.v1.apps" or "all".
    std::vector<Resource> resourcesOf(const QString& words);
    // Returns what kubectl says when find() has found nothing.
    QString noneFound() const;

private:
    void add(const Object& wanted, Fetch fetch, std::vector<Object>& found);

    Client& client_;
    std::vector<Resource> resources_; // Empty when no server has answered.
    bool inNamespace_ = false;        // The last request was about one namespace.
};

} // namespace maqueta::app::kubectl
