# shellcheck shell=sh
#
# The scripts for Windows source this file after setup.sh. They work in a Debian 13 of their own, because Debian 12
# lacks a compiler for the Universal C Runtime, and so that no compiler and no Wine is installed on this system.
# That Debian holds the libraries and the compiler's cache, and every checkout uses the same one.

debian=${XDG_CACHE_HOME:-$HOME/.cache}/maqueta/windows/debian
debian_packages="g++-mingw-w64-ucrt64 gcc-mingw-w64-ucrt64 g++ cmake ninja-build make ccache pkg-config perl dpkg-dev
    curl ca-certificates
    qt6-base-dev qt6-tools-dev qt6-l10n-tools qt6-translations-l10n nlohmann-json3-dev libboost-dev
    fonts-inter fonts-jetbrains-mono librsvg2-bin icoutils python3-six unicode-data"

# in_debian COMMAND...: runs it there, in this checkout. Its mounts end with it, so the folder is safe to remove.
# Its own CMake builds the libraries. Maqueta needs this system's, which it finds in /opt/cmake.
in_debian() {
    # shellcheck disable=SC2016 # the inner shell fills them in
    as_root unshare --mount sh -ec '
        mount --types proc proc "$0/proc"
        mount --rbind /dev "$0/dev"
        mount --rbind . "$0/src"
        mkdir -p "$0/opt/cmake"
        mount --bind "$1" "$0/opt/cmake"
        shift
        cp /etc/resolv.conf "$0/etc"
        exec chroot "$0" env -i -C /src HOME=/root PATH=/usr/sbin:/usr/bin LC_ALL=C.UTF-8 \
            CCACHE_COMPILERCHECK=content "$@"' "$debian" "$(dirname "$(realpath "$(command -v cmake)")")/.." \
        MAQUETA_KUBERNETES_MIRROR="${MAQUETA_KUBERNETES_MIRROR-}" "$@"
}

# make_debian [PACKAGE]...: installs that Debian where it is missing, and these packages besides the compilers.
make_debian() {
    # Root does the work there, and what it leaves in build/ must belong to the owner of the checkout.
    mkdir -p build
    checkout=$PWD
    trap 'as_root chown -R --reference="$checkout" "$checkout/build"' EXIT
    if [ ! -d "$debian/src" ]; then
        install_missing debootstrap debian-archive-keyring
        say "installing Debian 13 into $debian"
        mkdir -p "$debian"
        as_root unshare --mount debootstrap --variant=minbase trixie "$debian"
        as_root mkdir "$debian/src"
    fi
    # It reaches the mirror as this system does: through its proxy, and with its rule for dated indexes.
    apt-config dump | sed -nE '/^Acquire::(https?::Proxy|Check-Valid-Until) /p' |
        as_root tee "$debian/etc/apt/apt.conf.d/outer" >/dev/null
    # shellcheck disable=SC2016,SC2086 # the inner shell fills them in; a list of words
    in_debian sh -ec '
        mirror=$(awk "/^deb / { print \$2; exit }" /etc/apt/sources.list)
        printf "deb-src $mirror %s main\n" trixie bookworm >/etc/apt/sources.list.d/sources.list
        . packaging/setup.sh
        install_missing "$@"' sh $debian_packages "$@"
}
