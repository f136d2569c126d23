// What a dump of a real cluster holds, whatever its form was (dump/read/dump_reader.h reads them).
#pragma once

#include "base/json.h"
#include "base/sentence.h"

#include <string>
#include <vector>

namespace maqueta::dump {

struct Dump {
    // Each object is a map with the strings apiVersion, kind and metadata.name, and stands here
    // once, in the order of the files. Whoever uses them should move them out: they are large.
    //
    // An object of a kind that Kubernetes 1.32 has is in a version that it serves, and has only
    // fields that it knows. Objects of other kinds are as they came. Left out are Events,
    // ComponentStatuses, metadata.managedFields and addresses that a tool has hidden. A Secret has
    // its keys in `data`, each with an empty value.
    std::vector<base::Json> objects = {};
    // The API server has this version ("v1.31.2+k3s1"), or else the newest kubelet. It may be
    // empty.
    std::string version = {};
    // These say what was skipped, broken off, converted or dropped.
    std::vector<base::Sentence> remarks = {};
    // This is the first remark that puts answers in doubt, because objects may be missing.
    base::Sentence gap = {};
};

} // namespace maqueta::dump
