#!/bin/sh
# sh packaging/toolchain.sh PREFIX: gives a Debian or Ubuntu the GCC, CMake and Node.js that Maqueta needs, from
# conda-forge. PREFIX/bin must come first on the PATH, as /usr/local/bin does. The libraries stay the system's.
set -eu
[ $# -eq 1 ] || { echo "usage: sh packaging/toolchain.sh PREFIX" >&2 && exit 2; }

mkdir -p "$1/bin"
prefix=$(realpath "$1")
cd "$(dirname "$0")/.."
. packaging/setup.sh
has micromamba || die "micromamba is not installed"
for program in g++ c++ cmake ctest cpack node npm; do
    file=$prefix/bin/$program
    if [ -e "$file" ] || [ -L "$file" ]; then die "$file exists: remove it, or name another PREFIX"; fi
done

# Each has an environment of its own, or the compiler would see the libraries of the others.
for package in gxx=16 cmake=4.4 nodejs=26; do
    micromamba create --quiet --yes --prefix "$prefix/opt/${package%=*}" --channel conda-forge $package
done
for program in cmake/bin/cmake cmake/bin/ctest cmake/bin/cpack nodejs/bin/node nodejs/bin/npm; do
    ln -s "$prefix/opt/$program" "$prefix/bin"
done

libraries=/usr/lib/$(uname -m)-linux-gnu
printf '#!/bin/sh\nexec "%s" --sysroot=/ -B%s -Wl,-rpath-link,%s "$@"\n' "$prefix/opt/gxx/bin/g++" "$libraries" "$libraries" >"$prefix/bin/g++"
chmod +x "$prefix/bin/g++"
ln -s g++ "$prefix/bin/c++"
say "GCC, CMake and Node.js are in $prefix/bin"
