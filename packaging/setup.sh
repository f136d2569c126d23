# shellcheck shell=sh disable=SC2034
#
# The other scripts source this file from the root of the project. It brings a bare Debian 12 or 13, or an Ubuntu
# 24.04, to where Maqueta builds. It only defines lists and functions, and does nothing by itself. POSIX sh.

# GCC 16, CMake 4.4 and Node.js 26 are newer than their packages there: see toolchain.sh.
# Each word is a dependency as apt reads it, without spaces. Of "a|b", apt takes the first that the system offers.
build_packages="libc6-dev binutils ninja-build ccache mold pkg-config procps curl ca-certificates
    qt6-base-dev qt6-charts-dev libqt6opengl6-dev|qt6-base-dev(>=6.5) qt6-svg-dev
    qt6-tools-dev qt6-tools-dev-tools qt6-l10n-tools linguist-qt6
    nlohmann-json3-dev libyaml-dev libexpat1-dev zlib1g-dev libmimalloc-dev libre2-dev
    libboost-dev(>=1.81)|libboost1.81-dev libssl-dev libarchive-dev libvterm-dev
    libgif-dev libavcodec-dev libavformat-dev libswscale-dev"
# From Qt 6.7 on, the plugins that read our SVG icons have a package of their own.
window_packages="fonts-inter fonts-jetbrains-mono qt6-translations-l10n qt6-svg-plugins|libqt6svg6(<<6.7)"
lint_packages="clang-tidy-22 clang-format shellcheck flake8 mypy git g++-mingw-w64-x86-64-posix"
# Ubuntu has Chromium only as a snap. There the second choice is already installed, and the web page's test skips.
test_packages="xvfb xdotool python3 unzip busybox graphviz chromium|ubuntu-keyring"
# Installing nginx starts a server on port 80, so only CI gets it. Elsewhere the comparison with it skips.
test_packages="$test_packages${CI:+ nginx-light}"

say() { printf '==> %s\n' "$*"; }

die() {
    printf 'error: %s\n' "$*" >&2
    exit 1
}

has() { command -v "$1" >/dev/null 2>&1; }

# end_jobs_on_interrupt: a job that was started with & ignores Ctrl+C.
end_jobs_on_interrupt() { trap 'end_children $$; exit 130' INT; }

# A child is stopped first, so that it starts no other.
end_children() {
    for child in $(pgrep -P "$1"); do
        kill -STOP "$child" 2>/dev/null || continue
        (end_children "$child")
        kill "$child" && kill -CONT "$child"
    done
}

# plan DEPENDENCY...: prints what apt would install, and fails when it knows no way. It needs neither root nor a network.
plan() { LC_ALL=C apt-get satisfy --simulate --no-install-recommends "$@" 2>/dev/null; }

is_installed() { planned=$(plan "$@") && ! printf '%s\n' "$planned" | grep -q '^Inst '; }

need_root() {
    [ "$(id -u)" -eq 0 ] || has sudo || die "this needs root: run it as root, or install sudo. The command was: $*"
}

as_root() {
    need_root "$@"
    if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo "$@"; fi
}

# patient_apt ARGUMENT...: runs apt-get as root, and waits for up to half an hour while another program holds one of
# its locks, as after a first boot. apt's own DPkg::Lock::Timeout covers neither the lists nor the downloads.
patient_apt() (
    errors=$(mktemp)
    trap 'rm -f "$errors"' EXIT
    pause=5 waited=0

    until as_root env LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get "$@" 2>"$errors"; do
        lock=$(sed -n 's/^E: Could not get lock //p' "$errors")
        if [ -z "$lock" ] || [ $waited -ge 1800 ]; then
            cat "$errors" >&2
            exit 1
        fi

        [ $((waited % 60)) -ne 0 ] || say "packages: waiting for another program to release $lock"
        sleep $pause
        waited=$((waited + pause))
    done
    cat "$errors" >&2
)

# install_missing DEPENDENCY...: needs neither root nor a network when nothing is missing.
install_missing() {
    if ! has apt-get; then
        say "packages: no apt-get here, so nothing is installed; packaging/README.md lists what is needed"
        return
    fi
    if is_installed "$@"; then
        say "packages: all $# are installed"
        return
    fi
    need_root apt-get satisfy "$@"
    say "packages: installing what is missing of $*"
    # One source that has gone must not stop what the others have.
    patient_apt update || say "packages: not all lists could be read, for the reason above. Trying with those that are here"
    patient_apt satisfy --yes --no-install-recommends "$@" || die "not everything could be installed; the reason is above"
}

# install_optional DEPENDENCY...: asks for no password. Where it would need one, it says how to install them.
install_optional() {
    if [ "$(id -u)" -eq 0 ] || ! has apt-get || is_installed "$@" || sudo -n true 2>/dev/null; then
        (install_missing "$@") || say "packages: going on without those that are missing"
    else
        say "packages: going on without some tools. To get them: sudo apt-get satisfy$(printf " '%s'" "$@")"
    fi
}

# npm_add FOLDER PACKAGE...
npm_add() {
    node --eval 'process.exit(parseInt(process.versions.node) < 26 ? 1 : 0)' || { say "this needs Node.js 26" && return 1; }
    npm install --ignore-scripts --legacy-peer-deps --no-audit --no-fund --prefix "$@"
}

is_debian() { grep -qsx 'ID=debian' /etc/os-release; }

# own_apt deb|deb-src SUITE: lets `apt-get -c apt.conf` fetch from a release of Debian without root. apt keeps its lists
# in the current folder, asks this system's mirror if that is one of Debian, and checks Debian's signatures.
own_apt() {
    # shellcheck disable=SC1091 # a file of the system
    release=$(. /etc/os-release && echo "$VERSION_CODENAME")
    # shellcheck disable=SC2016 # apt fills it in
    mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' "Release: $release" 'Component: main' | head -n 1)
    is_debian || mirror=http://deb.debian.org/debian
    echo "$1 [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror $2 main" >sources.list
    mkdir -p lists/partial none
    : >status
    printf '%s "%s";\n' Dir::Etc::SourceList "$PWD/sources.list" Dir::Etc::SourceParts "$PWD/none" Dir::Cache "$PWD" \
        Dir::State::Lists "$PWD/lists" Dir::State::Status "$PWD/status" APT::Sandbox::User "$(id -un)" >apt.conf
    apt-get -c apt.conf -qq --error-on=any update
}

# soon COMMAND...: repeats it until it succeeds, for a minute or a little more.
soon() {
    for _ in $(seq 120); do
        "$@" && return
        sleep 0.5
    done
    die "this never became true: $*"
}

# configure PRESET: starts afresh when the build folder came from another place, as in a copied checkout.
configure() {
    has cmake || die "this needs CMake 4.4 and GCC 16; packaging/README.md says how to get them"
    say "configuring: cmake --preset $1"
    cache=build/$1/CMakeCache.txt
    if [ -f "$cache" ] && ! grep -qxF "CMAKE_HOME_DIRECTORY:INTERNAL=$PWD" "$cache"; then
        cmake --fresh --preset "$1"
    else
        cmake --preset "$1"
    fi
}

# jobs_of PRESET: how many compilers run at once in a configured build (jobs.cmake).
jobs_of() { sed -n 's/^MAQUETA_JOBS:INTERNAL=//p' "build/$1/CMakeCache.txt"; }
