// What `kubectl apply` works out on the client's side: a three-way difference between what was
// applied last time, what is wanted now, and what stands in the cluster (kubectl/pkg/cmd/apply).
#pragma once

#include "base/json.h"

namespace maqueta::cluster {

struct KubectlRequest;

// What `kubectl get -o yaml` printed holds fields that the server writes: resourceVersion, uid,
// creationTimestamp, generation, managedFields, and the annotation of the last apply. Without them
// the object can be created anywhere and applied again. (kubectl itself takes only the
// resourceVersion away, and that only from an object that it creates: cli-runtime's
// pkg/resource/helper.go. Applied to an object that has changed since, its file is refused as a
// conflict, which helps nobody who wants to have back what the file says.)
base::Json withoutServersFields(const base::Json& manifest);

// The manifest with the annotation kubectl.kubernetes.io/last-applied-configuration, as it is sent
// to be created.
//
// All annotations of an object have 262144 bytes at most, and the definitions of some operators are
// larger. kubectl apply fails on these, and people are told to use `kubectl create` or
// --server-side instead, which write no such annotation. Neither is at hand in a folder of files
// that is dropped on a cluster, so such a manifest is sent without it. The price is theirs, too: a
// field that a later version of the file no longer has stays in the cluster.
base::Json withLastApplied(const base::Json& manifest);

// What is sent to change `live`: a strategic merge of three sides for kinds that the API has a
// schema of, so that lists merge by their keys; a plain one for custom resources.
base::Json patchFor(const KubectlRequest& request, const base::Json& live);

// Returns the merge patch that makes an edit's changes in `live`, or an empty one. They are made in
// the annotation of the last apply, too: so a later apply of a file that lacks a field which the
// edit added removes that field.
base::Json editPatch(const KubectlRequest& request, const base::Json& live);

// A JSON merge patch (RFC 7386) that makes `live` what the manifest wants: wanted fields that
// differ are set, fields that were applied last time and are no longer wanted are removed, all
// others are left alone. Lists are replaced whole. Empty when nothing has to change.
base::Json applyPatch(const base::Json& live, const base::Json& manifest);

} // namespace maqueta::cluster
