// The files that kubeadm puts into /etc/kubernetes/pki. They hold no keys, but each says which one
// it stands for, so that etcdctl can tell the right ones also after a copy.
#pragma once

#include <string_view>

#include "base/sentence.h"

namespace maqueta::images {

inline constexpr std::string_view pkiFolder = "/etc/kubernetes/pki/";
// Each has a .crt and a .key.
inline constexpr std::string_view certificateNames =
    "apiserver apiserver-etcd-client apiserver-kubelet-client ca front-proxy-ca front-proxy-client "
    "etcd/ca etcd/healthcheck-client etcd/peer etcd/server";
// The file's name within the folder follows.
inline constexpr std::string_view certificateStandIn =
    "[model] " MAQUETA_TEXT("Remarks", "Certificates are not simulated. This file stands for ");

} // namespace maqueta::images
