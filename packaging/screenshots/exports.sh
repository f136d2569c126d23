#!/bin/sh
# sh packaging/screenshots/exports.sh WORK PICTURES: the pictures of each kind of export. screenshots.sh runs this with
# the programs on the PATH.
set -eu
. packaging/setup.sh
cd "$1"
pictures=$2

# keep NAME IMAGE...: several images stand in two columns. A print has more pixels than a page of the manual shows.
keep() {
    name=$1
    shift
    montage "$@" -tile "$(($# > 1 ? 2 : 1))x" -geometry +8+8 -border 1 -bordercolor '#c8ccd2' miff:- |
        convert - -resize '1366x1100>' "$pictures/$name.png"
}

# draw NAME OPTION...
draw() {
    name=$1
    shift
    maqueta export "$@" --no-document --to "$name.png"
    keep "$name" "$name.png"
}

# pages NAME PDF LAST: the first pages of a PDF.
pages() {
    pdftoppm -png -r 110 -l "$3" "$2" "$1-page"
    keep "$1" "$1"-page-*.png
}

# sheets NAME LANGUAGE
sheets() {
    maqueta lesson export tour-several --language "$2" --to teacher.pdf
    maqueta lesson export tour-several --language "$2" --without-answers --to class.pdf
    for sheet in teacher class; do pdftoppm -png -r 110 -singlefile $sheet.pdf $sheet; done
    keep "$1" teacher.png class.png
}

# browse NAME ADDRESS SIZE
browse() {
    name=$1
    set -- "$2" --window-size="$3"
    [ "$(id -u)" -ne 0 ] || set -- "$@" --no-sandbox
    chromium --headless --disable-gpu --disable-quic --no-first-run --disable-background-networking \
        --disable-component-update --disable-sync --user-data-dir="$PWD/chromium" --hide-scrollbars \
        --virtual-time-budget=5000 --screenshot="$name.png" "$@" 2>chromium.log
    convert "$name.png" -trim -bordercolor white -border 6 "$name.png"
    keep "$name" "$name.png"
}

# With the default seed, control-plane-3 leads etcd.
echo '{"at": "90s", "act": "power-off", "machine": "control-plane-3"}' >failover.jsonl
echo '{"at": "90s", "act": "set-image", "name": "web", "image": "nginx:1.28"}' >update.jsonl
maqueta run --apply example:shop --script failover.jsonl --for 3m --out failover.maqueta >/dev/null
maqueta run --apply example:shop --script update.jsonl --for 3m --out update.maqueta >/dev/null

draw diagram --apply example:shop --subject application --title 'Web shop'
draw print-layout --apply example:blog --subject workloads --title 'A blog' --page a4-landscape
draw architecture --apply example:shop --subject architecture
draw storyboard failover.maqueta --subject storyboard
draw slide --apply example:shop --subject application --page slide
draw overview --apply example:blog --subject application --title 'A blog' --detail overview
draw full-detail --apply example:blog --subject application --title 'A blog' --detail full
maqueta export update.maqueta --chart story --to chart.png
keep chart chart.png

helm create mychart >/dev/null
draw helm-chart --apply mychart --set ingress.enabled=true --subject application

maqueta export failover.maqueta --film story --to slides.pdf
pages slides slides.pdf 4
sheets sheets en
sheets sheets-es es

maqueta bench --dump 12,100 >dump.json
maqueta import dump.json --out prod.maqueta >/dev/null
maqueta whatif prod.maqueta --weak-spots --report report.pdf >/dev/null
pages report report.pdf 2

maqueta bench --dump 30,600 >large.json
maqueta import large.json --out large.maqueta >/dev/null
maqueta export large.maqueta --subject application --title Production --split --to split.pdf
pages split split.pdf 2

maqueta lesson export scheduling --to lesson.html
browse web-page "file://$PWD/lesson.html" 1200,900

maqueta serve --apply example:shop --port 0 --kubeconfig kubeconfig --open service/default/web >serve.log 2>&1 &
trap 'kill $!' EXIT
address_of_web() { grep -o -m 1 'http://[^ ]*' serve.log; }
soon address_of_web >/dev/null
soon curl --fail --silent --output /dev/null "$(address_of_web)"
browse browser "$(address_of_web)" 800,360

maqueta export --apply example:shop --subject application --to shop.dot
dot -Tpng -o graphviz.png shop.dot
keep graphviz graphviz.png

maqueta export --apply example:shop --subject application --to shop.mmd
npm_add . mermaid@13.0.0 >/dev/null
{
    echo '<meta charset="utf-8"><pre class="mermaid">'
    sed 's/&/\&amp;/g; s/</\&lt;/g' shop.mmd
    echo '</pre><script src="node_modules/mermaid/dist/mermaid.min.js"></script>'
} >mermaid.html
browse mermaid "file://$PWD/mermaid.html" 1200,900

echo '{"at": "90s", "act": "scale", "name": "web", "replicas": 5}' >scheduling.jsonl
printf '%s\n' '{"at": "60s", "act": "save-snapshot"}' \
    '{"at": "70s", "act": "delete", "kind": "Deployment", "name": "web"}' \
    '{"at": "120s", "act": "restore-snapshot"}' >recovery.jsonl
for story in scheduling failover recovery; do
    maqueta run --apply example:shop --script $story.jsonl --for 4m --out $story.maqueta >/dev/null
    maqueta export $story.maqueta --film story --fps 10 --size 1040x640 --no-legend --to "$pictures/$story.gif"
done
maqueta export --apply example:shop --subject application --lose worker --to "$pictures/lost-worker.gif"
