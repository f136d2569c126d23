// What a dump of a real cluster holds, whatever its form was (dump/read/dump_reader.h reads them).
#pragma once

#include "base/json.h"
#include "base/sentence.h"

#include <string>
#include <vector>

namespace maqueta::dump {

struct Dump {
    // Each object is a map with the strings apiVersion, kind and metadata.name, and occurs once, in
    // file order. They are large, so move them out instead of copying.
    //
    // An object of a kind that Kubernetes has is in a version that it serves, and has only
    // fields that it knows. Objects of other kinds are as they came. Left out are Events,
    // ComponentStatuses, metadata.managedFields and addresses that a tool has hidden. A Secret has
    // its keys in `data`, each with an empty value.
    std::vector<base::Json> objects = {};
    // Version of the API server ("v1.31.2+k3s1"), or else of the newest kubelet. May be empty.
    std::string version = {};
    // From a snapshot: the JSON that etcd keeps of each of its members.
    std::vector<std::string> etcdMembers = {};
    // What was skipped, truncated, converted or dropped.
    std::vector<base::Sentence> remarks = {};
    // The first remarks that imply missing objects, and so put answers in doubt.
    base::Sentence gap = {};
};

} // namespace maqueta::dump
