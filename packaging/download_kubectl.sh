#!/bin/sh
# sh packaging/download_kubectl.sh FOLDER [SYSTEM]: puts the pinned kubectl from Kubernetes' own downloads into FOLDER, and
# its licences into FOLDER/licenses. SYSTEM is this one, unless it is given, such as windows-amd64. It needs no root.
# MAQUETA_KUBERNETES_MIRROR names another address with the same files.
#
# The status is 3 when the files cannot be reached. Only then may a caller take another kubectl.
set -eu

# shellcheck source=packaging/setup.sh
. "$(dirname "$0")/setup.sh"
[ $# -eq 1 ] || [ $# -eq 2 ] || die "usage: sh packaging/download_kubectl.sh FOLDER [SYSTEM]"
out=$1
system=${2-$(uname -sm | sed 's/^Linux /linux-/; s/^Darwin /darwin-/; s/x86_64$/amd64/; s/aarch64$/arm64/')}

sums=$(dirname "$0")/kubectl.sha512
version=$(sed -n 's|^[0-9a-f]*  \(.*\)/kubernetes.tar.gz$|\1|p' "$sums")
client=kubernetes-client-$system.tar.gz
program=kubectl
[ "${system%%-*}" != windows ] || program=kubectl.exe
origin="kubectl $version for $system is the build of the Kubernetes project. Its source is kubernetes-src.tar.gz of that release."

unreachable() {
    say "$*" >&2
    exit 3
}

# download FILE: into the folder of this run.
download() {
    address=${MAQUETA_KUBERNETES_MIRROR:-https://dl.k8s.io}/$version/$1
    curl --fail --silent --show-error --location --connect-timeout 15 --speed-time 30 --output "$work/$1" "$address" ||
        unreachable "$address could not be downloaded"

    found=$(cmake -E sha512sum "$work/$1")
    grep -qxF "${found%% *}  $version/$1" "$sums" || die "$address has the wrong checksum, and is not used"
}

if [ -f "$out/$program" ] && grep -qsxF "$origin" "$out/licenses/README.txt"; then exit 0; fi
grep -qF "/$client" "$sums" || unreachable "no kubectl is pinned for $system"
has curl || die "curl is missing, so kubectl cannot be downloaded"

mkdir -p "$out"
work=$(mktemp -d "$out/download.XXXXXX")
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
download "$client"
download kubernetes.tar.gz

tar -xzf "$work/$client" -C "$work" kubernetes/client/bin/$program
tar -xzf "$work/kubernetes.tar.gz" -C "$work" kubernetes/LICENSES
echo "$origin" >"$work/kubernetes/LICENSES/README.txt"
# The licences of another kubectl go, but not a folder of the same name that is the caller's.
! grep -qs '^kubectl ' "$out/licenses/README.txt" || rm -rf "$out/licenses"
mv "$work/kubernetes/client/bin/$program" "$out/$program"
cp -R "$work/kubernetes/LICENSES/." "$out/licenses"
