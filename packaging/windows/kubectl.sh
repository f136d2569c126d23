#!/bin/sh
# sh packaging/windows/kubectl.sh SUITE: the fallback for a machine that cannot reach Kubernetes' downloads. It builds the
# kubectl of a suite of Debian for Windows into /opt/windows/kubectl, with the licences of all that goes into it, unless
# that version is there. It runs in the Debian 13 of debian.sh.
set -eu
. packaging/setup.sh
. packaging/clients.sh

out=/opt/windows/kubectl
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
own_apt deb "$1"
package=$(apt-cache -c apt.conf show --no-all-versions golang-k8s-kubectl-dev | sed -n 's/^Version: //p')
version=${package%%[+-]*}
minor=$(echo "$version" | cut -d . -f 2)
is_fitting_minor "${minor:-0}" || die "Debian $1 has no $fitting_kubectl, but ${package:-none}"
! grep -qsxF "kubernetes $package" $out/licenses/README.txt || exit 0

say "building kubectl $package for Windows"
# Debian's Go libraries are source code. They and Go are only unpacked, so that this system stays Debian 13.
mkdir -p archives/partial files new/licenses
# kubectl needs the last two only on Windows.
apt-get -c apt.conf -qq install --download-only --no-install-recommends golang-go golang-k8s-kubectl-dev \
    golang-github-inconshreveable-mousetrap-dev golang-github-azure-go-ansiterm-dev
for deb in archives/golang-*.deb; do dpkg-deb --vextract "$deb" files >"$deb.list"; done

flags='-s -w'
for library in client-go/pkg component-base; do
    for value in "gitVersion=v$version" "gitMajor=${version%%.*}" "gitMinor=$minor"; do
        flags="$flags -X k8s.io/$library/version.$value"
    done
done
go=$(realpath files/usr/bin/go)
export GOOS=windows GOARCH=amd64 GO111MODULE=off GOPATH="$work/files/usr/share/gocode" GOCACHE="$work/cache"
main=k8s.io/kubectl/cmd/kubectl
"$go" build -trimpath -ldflags "$flags" -o new/kubectl.exe $main

"$go" list -deps -f '{{.Dir}}/{{index .GoFiles 0}}' $main | xargs realpath --relative-to files | sed 's|^|./|' >compiled
echo "kubectl is built from Debian's sources, which Debian keeps under these names and versions:" >new/licenses/README.txt
grep -lxFf compiled archives/*.list | while read -r list; do
    name=$(dpkg-deb --field "${list%.list}" Package)
    cp "files/usr/share/doc/$name/copyright" "new/licenses/$name.txt"
    # shellcheck disable=SC2016 # dpkg-deb fills it in
    dpkg-deb --show --showformat='${source:Package} ${source:Version}\n' "${list%.list}"
done >>new/licenses/README.txt
rm -rf $out
mv new $out
