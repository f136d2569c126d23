#!/bin/sh
# check.sh runs this in its Debian, with a display: the tests that depend on the system, then the zip as a person uses it.
set -eu
. packaging/setup.sh
. packaging/windows/wine.sh
PATH=/opt/cmake/bin:$PATH

say "the fingerprints of Linux, and the files and programs of Windows"
cmake --build --preset windows --target history_tests lessons_tests platform_tests --parallel "$(nproc)"
ctest --test-dir build/windows --tests-regex '^(history/fixed_runs|lessons/lessons|platform/.*)$' \
    --no-tests=error --output-on-failure --parallel 2

say "the commands, in a folder with accents and spaces"
folder='build/windows/check/Prácticas de Begoña'
rm -rf build/windows/check
mkdir -p "$folder"
unzip -q build/maqueta-*-windows-x86_64.zip -d "$folder"
cd "$folder"
top=$(echo maqueta-*)
maqueta() { wine "$top/maqueta.com" "$@"; }
maqueta run --apply "$top\\doc\\resources\\examples\\shop.yaml" --for 2m --out 'mi clúster.maqueta' >/dev/null
maqueta run 'mi clúster.maqueta' --for 1m --out 'mi clúster.maqueta' >/dev/null
maqueta run 'mi clúster.maqueta' --for 1m --format json >later.json
! maqueta run 'no está.maqueta' 2>refusal.txt || die "a failure has the exit status 0"
grep -q 'no está' refusal.txt || die "the message lacks the name of the file"
for ending in png svg pdf; do maqueta export 'mi clúster.maqueta' --to "el año.$ending"; done
maqueta export 'mi clúster.maqueta' --with-secrets --to 'el año.png'
maqueta export 'mi clúster.maqueta' --chart run --to chart.png
maqueta export 'el año.png' --film 1s --to 'el año.gif'
identify 'el año.png' 'el año.gif[0]'
maqueta lesson try empty-a-worker --solution --name 'Begoña Núñez' --out 'entrega de Begoña.maqueta'
maqueta lesson grade empty-a-worker 'entrega*.maqueta' --format csv >grades.csv
grep 'Begoña Núñez' grades.csv

say "kubectl of Linux talks to serve, which saves on Ctrl+C"
env --default-signal=INT wine "$top/maqueta.exe" serve --apply example:shop --port 0 --kubeconfig kubeconfig \
    --out served.maqueta &
server=$!
soon test -s kubeconfig
# Wine gives its user's rights to the file's group, too. The test platform/windows reads the list itself.
[ "$(stat --format %a kubeconfig | cut -c 3)" = 0 ] || die "others may read the kubeconfig"
export KUBECONFIG="$PWD/kubeconfig"
kubectl create deployment hola --image nginx:1.27
kubectl rollout status deployment/hola --timeout 2m
kubectl exec deployment/hola -- cat /etc/hostname | grep '^hola-'
kill -INT $server
wait $server
maqueta export served.maqueta --to served.yaml
grep -q 'name: hola' served.yaml || die "serve did not save the Deployment"

say "the window shows the shop (see window.png), and closes"
wine "$top/maqueta.exe" &
window=$!
is_painted() { import -window root window.png && [ "$(identify -format %k window.png)" -gt 2000 ]; }
soon xdotool search --onlyvisible --name Maqueta >/dev/null
soon is_painted
wine taskkill /im maqueta.exe >/dev/null
wait $window || die "the window did not end in order"
