#!/bin/sh
# sh packaging/bundle.sh [--program FILE]: makes build/maqueta-VERSION-linux-ARCH.tar.gz, one folder that runs from any
# place without root. It builds the program first, unless FILE is one that was built on this system. Make it on
# Debian 12: the archive needs the glibc of the system that made it.
set -eu

program=
case "$#:${1-}" in
0:) ;;
2:--program) program=$(realpath -e -- "$2") ;;
1:-h | 1:--help) echo "usage: sh packaging/bundle.sh [--program FILE]" && exit 0 ;;
*) echo "error: usage: sh packaging/bundle.sh [--program FILE]" >&2 && exit 2 ;;
esac

cd "$(dirname "$0")/.."
. packaging/setup.sh
. packaging/progress.sh
. packaging/clients.sh
export LC_ALL=C.UTF-8
umask 022

has dpkg-query || die "the archive is made of Debian's packages: run this on Debian 12"
# shellcheck disable=SC2086,SC2154 # lists of words, from setup.sh
install_missing $build_packages $window_packages qt6-wayland patchelf libdeflate-tools debian-archive-keyring
if [ -z "$program" ]; then
    build_program package
    program=build/package/maqueta
fi
kubectl=build/kubectl
fetch_kubectl || die "a package needs kubectl with its licences, and none could be fetched; the reasons are above"

name=maqueta-$("$program" --version | cut -d ' ' -f 2)-linux-$(uname -m)
work=build/bundle
top=$work/$name
doc=$top/share/doc/maqueta
rm -rf $work
mkdir -p "$top/bin" "$top/lib/maqueta" "$doc/licenses" "$doc/resources"

# take FILE FOLDER copies a file of a Debian package into the archive, and remembers it for its licence.
take() {
    install -D -m 644 -t "$top/$2" "$1"
    realpath "$1" >>$work/taken
}

say "collecting the program and what it needs"
strip -o "$top/bin/maqueta" "$program"
strip -o "$top/lib/maqueta/video.so" "$(dirname "$program")/lib/maqueta/video.so"
install $kubectl/kubectl "$top/bin"
mkdir -p "$top/share/man/man1"
sh packaging/man_page.sh "$program" "$top/share/man/man1/maqueta.1"
cp README.md CHANGELOG.md LICENSE "$doc"
cp -R resources/examples resources/manual "$doc/resources"
# The program holds these too, and a second copy would take the archive past its limit.
rm -r "$doc/resources/manual/pictures"
ln -s share/doc/maqueta/README.md "$top/README.md"

# The program draws without OpenGL, but under Wayland Qt draws a title bar only when its EGL plugin works.
plugins=$(qmake6 -query QT_INSTALL_PLUGINS)
for plugin in platforms/libqxcb platforms/libqwayland-generic platforms/libqoffscreen \
    wayland-shell-integration/libxdg-shell wayland-decoration-client/libbradient \
    wayland-graphics-integration-client/libqt-plugin-wayland-egl \
    platforminputcontexts/libcomposeplatforminputcontextplugin platforminputcontexts/libibusplatforminputcontextplugin \
    imageformats/libqsvg iconengines/libqsvgicon; do
    take "$plugins/$plugin.so" "plugins/${plugin%/*}"
done
take "$(qmake6 -query QT_INSTALL_TRANSLATIONS)/qtbase_es.qm" translations
printf '[Paths]\nPrefix = ..\nPlugins = plugins\nTranslations = translations\n' >"$top/bin/qt.conf"
for font in $(dpkg-query --listfiles fonts-inter fonts-jetbrains-mono |
    grep -E '/(Inter|JetBrainsMono)-(Regular|Italic|Medium|SemiBold|Bold)\.[ot]tf$'); do
    take "$font" share/maqueta/fonts
done

# The desktop must provide the runtimes of C and C++, X11 itself, the font libraries, and those of which its graphics
# driver may need newer versions than ours. packaging/README.md lists them.
desktop='c|m|mvec|dl|rt|pthread|resolv|stdc\+\+|gcc_s|X11|X11-xcb|xcb|fontconfig|freetype|harfbuzz|expat|z'
desktop="/(ld-linux.*|lib($desktop|drm|xcb-dri3|wayland-[a-z]+))\\.so"
# A newer compiler may have brought its own copies of some, whose origin dpkg does not know.
LD_LIBRARY_PATH=/usr/lib/$(uname -m)-linux-gnu ldd "$program" "$top"/lib/maqueta/* "$top"/plugins/*/*.so >$work/needed
! grep 'not found' $work/needed || die "this system lacks the libraries above"
awk '$2 == "=>" { print $3 }' $work/needed | sort -u | grep -vE "$desktop" | while read -r library; do
    take "$library" lib
done

# An RPATH holds for everything that the program loads, and comes before LD_LIBRARY_PATH. Unlike that variable, it
# does not reach the shell in the terminal. A library's own search path would switch it off.
# shellcheck disable=SC2016 # the loader fills it in
patchelf --force-rpath --set-rpath '$ORIGIN/../lib' "$top/bin/maqueta"
for library in "$top"/lib/*.so* "$top"/lib/maqueta/* "$top"/plugins/*/*; do
    [ -z "$(patchelf --print-rpath "$library")" ] || patchelf --remove-rpath "$library"
done

say "collecting the licences"
# dpkg knows some files under /lib, which is a link to /usr/lib.
sed 's|^/usr/|*/|' $work/taken | xargs dpkg-query --search >$work/owners || die "that file has no known licence"
# These two are compiled into the program from their headers.
dpkg-query --search /usr/include/nlohmann/json.hpp /usr/include/boost/beast.hpp >>$work/owners
sed 's/[:,].*//' $work/owners | sort -u >$work/packages
while read -r package; do
    cp "/usr/share/doc/$package/copyright" "$doc/licenses/$package.txt"
done <$work/packages
cp -R $kubectl/licenses "$doc/licenses/kubectl"
cp -RL /usr/share/common-licenses "$doc/licenses"
{
    echo "The folder kubectl has the licences and the origin of kubectl. The libraries and the fonts are Debian's builds."
    echo "This folder has the licence of each package; the texts that they refer to are in common-licenses. Debian keeps"
    echo "their sources under these names and versions:"
    echo
    # shellcheck disable=SC2016 # dpkg-query fills it in
    xargs dpkg-query --show --showformat='${source:Package} ${source:Version}\n' <$work/packages | sort -u
} >"$doc/licenses/README.txt"

archive=build/$name.tar.gz
say "packing"
tar --create --file $work/all.tar --directory $work --owner=0 --group=0 --numeric-owner --sort=name "$name"
# It writes gzip's format, a few percent smaller.
libdeflate-gzip -10 -c $work/all.tar >"$archive"
glibc=$(objdump -p "$top"/bin/maqueta "$top"/bin/kubectl "$top"/lib/*.so* "$top"/plugins/*/* |
    sed -n 's/.* GLIBC_\(2[.0-9]*\)$/\1/p' | sort -V | tail -n 1)
rm -rf $work
bytes=$(wc -c <"$archive")
[ "$bytes" -le 130000000 ] || die "$archive has $bytes bytes, and it may have 130 MB"
say "$archive: $((bytes / 1000000)) MB; it needs glibc $glibc or later"
