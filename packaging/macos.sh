#!/bin/sh
# sh packaging/macos.sh: makes build/maqueta-VERSION-macos-ARCH.dmg, which holds Maqueta.app. Run it on a Mac, inside the
# environment of packaging/environment.yml. The app is signed ad hoc, and it is not notarized.
set -eu

case "$#:${1-}" in
0:) ;;
1:-h | 1:--help) echo "usage: sh packaging/macos.sh" && exit 0 ;;
*) echo "error: usage: sh packaging/macos.sh" >&2 && exit 2 ;;
esac

cd "$(dirname "$0")/.."
. packaging/setup.sh
. packaging/progress.sh
. packaging/clients.sh
umask 022

[ "$(uname -s)" = Darwin ] || die "the app is made with Apple's tools: run this on a Mac"
prefix=${CONDA_PREFIX-}
[ -x "$prefix/bin/qmake6" ] || die "run this inside the environment of packaging/environment.yml"
fetch_kubectl || die "a package needs kubectl with its licences, and none could be fetched; the reasons are above"

fonts=$PWD/build/fonts
if [ ! -f "$fonts/jetbrains-mono.txt" ]; then
    say "fetching the fonts"
    sh packaging/macos/fetch_fonts.sh "$fonts"
fi
spanish=$(qmake6 -query QT_INSTALL_TRANSLATIONS)/qtbase_es.qm
[ -f "$spanish" ] || die "$spanish is missing"
configure package
cmake --preset package -D "MAQUETA_BUILT_IN_FILES=$fonts/*.ttf;$spanish" >/dev/null
build_program package

# The environment has a codesign of its own, which cannot sign a bundle.
PATH=/usr/bin:$PATH
version=$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' build/package/CMakeCache.txt)
work=build/macos
app=$work/disk/Maqueta.app
top=$app/Contents
program=$top/MacOS/maqueta
doc=$top/Resources/doc
rm -rf $work
mkdir -p $top/MacOS $top/Frameworks $doc/licenses $doc/resources $work/Maqueta.iconset

# take FILE FOLDER copies a file of the environment into the app, and remembers it for its licence.
take() {
    mkdir -p "$top/$2"
    install -m 755 "$1" "$top/$2"
    echo "\"${1#"$prefix"/}\"" >>$work/taken
    take_libraries "$1"
}

# conda-forge names every library @rpath/NAME. The others must be those of macOS itself.
take_libraries() {
    for library in $(otool -L "$1" | awk 'NR > 1 { print $1 }'); do
        case $library in
        /usr/lib/* | /System/* | "@rpath/${1##*/}") ;;
        @rpath/*) [ -f "$top/Frameworks/${library#*/}" ] || take "$prefix/lib/${library#*/}" Frameworks ;;
        *) die "$1 needs $library, which other Macs lack" ;;
        esac
    done
}

# loaded KIND FIELD FILE... prints that field of the files' load commands of that kind.
loaded() {
    kind=$1 field=$2
    shift 2
    otool -l "$@" | awk -v kind="$kind" -v field="$field" '
        $1 == "cmd" { wanted = $2 == kind }
        wanted && $1 == field { sub(/^ *[a-z]+ /, ""); sub(/ \(offset [0-9]+\)$/, ""); print }'
}

say "collecting the program and what it needs"
install -m 755 build/package/maqueta $program
take_libraries $program
install -m 755 build/kubectl/kubectl $top/MacOS
plugins=$(qmake6 -query QT_INSTALL_PLUGINS)
for plugin in platforms/libqcocoa platforms/libqoffscreen imageformats/libqsvg iconengines/libqsvgicon; do
    take "$plugins/$plugin.dylib" "PlugIns/${plugin%/*}"
done
printf '[Paths]\nPlugins = PlugIns\n' >$top/Resources/qt.conf
cp README.md CHANGELOG.md LICENSE $doc
cp -R resources/examples resources/manual $doc/resources

# The program's search path holds for everything that it loads. No path may lead back into the environment.
set -- $top/Frameworks/* $top/PlugIns/*/*
for file in $program "$@"; do
    while path=$(loaded LC_RPATH path "$file" | grep -m 1 '^/'); do install_name_tool -delete_rpath "$path" "$file"; done
done
install_name_tool -add_rpath @executable_path/../Frameworks $program
strip -x $program
oldest=$(loaded LC_BUILD_VERSION minos $program "$@" | sort -t . -k 1,1n -k 2,2n | tail -n 1)
sed "s/@VERSION@/$version/; s/@OLDEST_MACOS@/$oldest/" packaging/macos/Info.plist.in >$top/Info.plist

say "drawing the icon"
icon=resources/icons/org.maqueta.Maqueta.svg
draw() { rsvg-convert --width "$1" --height "$1" --output "$work/Maqueta.iconset/icon_$2.png" $icon; }
for size in 16 32 128 256 512; do
    draw $size ${size}x$size
    draw $((2 * size)) ${size}x$size@2x
done
iconutil --convert icns --output $top/Resources/Maqueta.icns $work/Maqueta.iconset

say "collecting the licences"
cp "$fonts"/*.txt $doc/licenses
cp -R build/kubectl/licenses $doc/licenses/kubectl
# These two are compiled into the program from their headers.
printf '"include/%s"\n' nlohmann/json.hpp boost/beast.hpp >>$work/taken
field() { sed -n "s/^ *\"$1\": \"\\(.*\\)\",*\$/\\1/p" "$record" | head -n 1; }
{
    echo "The folder kubectl has the licences and the origin of kubectl."
    echo "The libraries are conda-forge's builds. This folder has the licence of each package, and those of the two fonts."
    echo "The recipe of a package says where its sources are. These are the packages:"
    echo
    grep -lFf $work/taken "$prefix"/conda-meta/*.json | while read -r record; do
        package=$(basename "$record" .json)
        info=$(field extracted_package_dir)/info
        [ -d "$info" ] || die "the package cache lacks $package and its licence: create the environment again"
        [ ! -d "$info/licenses" ] || cp -RL "$info/licenses" "$doc/licenses/$package"
        echo "$package: $(field license)"
    done
} >$doc/licenses/README.txt

# A Mac with Apple's processor runs nothing that is unsigned, and the changes above broke the signatures.
say "signing"
codesign --force --sign - "$@" $top/MacOS/kubectl
codesign --force --sign - $app
codesign --verify --deep --strict $app
say "trying the app"
env -i "HOME=$HOME" $program export --apply example:shop --to $work/shop.png

image=build/maqueta-$version-macos-$(uname -m).dmg
say "packing"
ln -s /Applications $work/disk/Applications
# hdiutil fails while another program still looks at the new volume.
pack() { hdiutil create -ov -fs HFS+ -format ULFO -volname Maqueta -srcfolder $work/disk "$image"; }
pack || { sleep 10 && pack; }
rm -rf $work
say "$image: $(($(wc -c <"$image") / 1000000)) MB; it needs macOS $oldest or later"
