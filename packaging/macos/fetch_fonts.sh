#!/bin/sh
# sh packaging/macos/fetch_fonts.sh FOLDER: puts the faces of Inter and JetBrains Mono that the program uses into FOLDER,
# each family with its licence. conda-forge has neither, so they come from npm's copy of Google Fonts.
set -eu

mkdir -p "$1"
out=$(cd "$1" && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

for font in inter@0.4.3 jetbrains-mono@0.4.1; do
    tar -xzf "$(npm pack --silent "@expo-google-fonts/$font")"
    for face in 400Regular 400Regular_Italic 500Medium 600SemiBold 700Bold; do cp package/$face/*.ttf "$out"; done
    cp package/LICENSE_FONT "$out/${font%@*}.txt"
    rm -r package
done
