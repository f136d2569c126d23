#!/bin/sh
# sh packaging/download_kubectl.sh FOLDER: puts a pinned kubectl from Kubernetes' own downloads into FOLDER.
# MAQUETA_KUBERNETES_MIRROR names another address with the same files. It needs no root.
set -eu

# shellcheck source=packaging/setup.sh
. "$(dirname "$0")/setup.sh"
[ $# -eq 1 ] || die "usage: sh packaging/download_kubectl.sh FOLDER"

# Kubernetes' changelog has the SHA-512 of each archive.
version=v1.36.3
case $(uname -sm) in
'Linux x86_64')
    system=linux-amd64
    sum=f68e81568b0356e81d27073876356f5516b84f3bc55ddfd7ebab199045b82a720e2adbac7124e800b8b705d1647721b1a529ba524b982d4ff433f62f26f5cdc9
    ;;
'Linux aarch64')
    system=linux-arm64
    sum=81c427328605de156d45c0378ef6949c74255b34a22c370f11d16ded14202be463968e17be5334327df600fa40c1f42d6d27766968d8a57f85c0d25f240695b5
    ;;
'Darwin x86_64')
    system=darwin-amd64
    sum=9fc54378a68239fe7ba29d4ccdc2d6aa50bbe0baa75eea6ad75ef7fe8922dca11040556d98db61afbf6e09d343b37ca945deda09c8a510bbcb9ef02d867e7d49
    ;;
'Darwin arm64')
    system=darwin-arm64
    sum=d5ba89f27161a94972f753f84171f2a1188f072ec541ac350aabe4e8ca013a61ee23faa7a2bbce3fcb6d1931ac6372a4c0d31b524b7d26837d93f64749d17d41
    ;;
*) die "no kubectl is pinned for $(uname -sm)" ;;
esac

mkdir -p "$1"
work=$(mktemp -d "$1/download.XXXXXX")
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
address=${MAQUETA_KUBERNETES_MIRROR:-https://dl.k8s.io}/$version/kubernetes-client-$system.tar.gz
has curl || die "curl is missing, so $address cannot be downloaded"
curl --fail --silent --show-error --location --connect-timeout 15 --speed-time 30 --output "$work/client.tar.gz" "$address" ||
    die "$address could not be downloaded"

found=$(cmake -E sha512sum "$work/client.tar.gz")
[ "${found%% *}" = $sum ] || die "$address has the wrong checksum, and is not used"
tar -xzf "$work/client.tar.gz" -C "$work" kubernetes/client/bin/kubectl
mv "$work/kubernetes/client/bin/kubectl" "$1/kubectl"
