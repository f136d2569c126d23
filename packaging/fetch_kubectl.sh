#!/bin/sh
# sh packaging/fetch_kubectl.sh FOLDER [SUITE]: the fallback for a machine that cannot reach Kubernetes' downloads. It puts
# the kubectl of a suite of Debian into FOLDER, and into FOLDER/licenses its licence and those of the Go libraries that
# are compiled into it. The default is sid, which has the newest. It needs no root.
set -eu

# shellcheck source=packaging/setup.sh
. "$(dirname "$0")/setup.sh"
# shellcheck source=packaging/clients.sh
. "$(dirname "$0")/clients.sh"
mkdir -p "$1"
out=$(cd "$1" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
cd "$work"
suite=${2:-sid}
own_apt deb "$suite"
apt-get -c apt.conf -qq download kubectl
dpkg-deb --extract kubectl_*.deb files
# It may also need a newer C library than this system has.
fits files/usr/bin/kubectl || die "Debian $suite has no $fitting_kubectl that runs here"

# Every package of a source carries that source's copyright file, so the smallest one is enough.
sources=$(dpkg-deb --field kubectl_*.deb Static-Built-Using | tr ',' '\n' | awk '{ printf "%s ", $1 }')
packages=$(apt-cache -c apt.conf dumpavail | awk -v sources=" $sources" '
    $1 == "Package:" { package = source = $2 }
    $1 == "Source:" { source = $2 }
    $1 == "Size:" && index(sources, " " source " ") && (!(source in size) || $2 < size[source]) {
        size[source] = $2; smallest[source] = package
    }
    END { for (source in smallest) print smallest[source] }')
[ "$(echo "$packages" | wc -w)" -eq "$(echo "$sources" | tr ' ' '\n' | sort -u | wc -w)" ] ||
    { echo "error: $suite lacks some of the libraries that its kubectl was built with" >&2 && exit 1; }
# shellcheck disable=SC2086 # one argument for each package
apt-get -c apt.conf -qq download $packages

mkdir licenses
for deb in ./*.deb; do
    package=$(dpkg-deb --field "$deb" Package)
    dpkg-deb --extract "$deb" files
    cp "files/usr/share/doc/$package/copyright" "licenses/$package.txt"
done
{
    echo "kubectl is Debian's build. Debian keeps its sources under these names and versions:"
    # shellcheck disable=SC2016 # dpkg-deb fills it in
    dpkg-deb --show --showformat='${source:Package} ${source:Version}\n' kubectl_*.deb
    dpkg-deb --field kubectl_*.deb Static-Built-Using | tr ',' '\n' | tr -d '()=' | awk '{ print $1, $2 }'
} >licenses/README.txt

rm -rf "$out/licenses"
mv files/usr/bin/kubectl licenses "$out"
