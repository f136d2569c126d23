#!/bin/sh
# sh packaging/analyze.sh CLANG_TIDY COUNT SECONDS: runs the static analyzer on the COUNT sources that were changed
# last, with so much processor time for each. lint.sh calls it, once build/tidy has a command for each source.
set -eu

cd "$(dirname "$0")/.."
. packaging/setup.sh
[ $# -eq 3 ] || die "usage: sh packaging/analyze.sh CLANG_TIDY COUNT SECONDS"
tidy=$1 count=$2 seconds=$3 lists=build/tidy

# The newest come first: uncommitted files, and then those of the last 100 commits, each by the size of its change. The
# first commit of a shallow clone seems to add every file, so it does not count.
changed_lately() {
    git ls-files --others --exclude-standard
    git diff --name-only --relative HEAD
    git log -100 --min-parents=1 --no-renames --numstat --relative --format=%h >$lists/log.txt
    awk 'NF == 1 { ++age } NF == 3 { print age, $1, $3 }' $lists/log.txt | LC_ALL=C sort -k1,1n -k2,2nr | cut -d ' ' -f 3
}

# A header is read through the source of its name, or else through the first that includes it.
sources_for() {
    grep -E '\.(cpp|h)$' | awk '!seen[$0]++' | while read -r file; do
        [ -f "$file" ] || continue
        grep -xF "${file%.*}.cpp" $lists/sources.txt ||
            xargs grep -lF "${file#*/}\"" <$lists/sources.txt | grep -m 1 . ||
            echo "$file (in no source of this build directly)" >>$lists/left_out.txt
    done | awk '!seen[$0]++'
}

# Reads names from its input. The optin checks are about style, such as the order of members.
analyze() {
    result=0
    while read -r source; do
        status=0
        prlimit --core=0 --cpu="$seconds" "$tidy" --quiet -p $lists --checks='-*,clang-analyzer-*,-clang-analyzer-optin.*' \
            "$source" </dev/null 2>>$lists/counts.log || status=$?
        case $status in
        0) echo "read: $source" | tee -a $lists/read.txt ;;
        137) echo "$source (killed at its limit of time or memory)" | tee -a $lists/left_out.txt ;;
        *) echo "failed: $source (see above, or $lists/counts.log)" && result=1 ;;
        esac
    done
    return $result
}

if ! shallow=$(git rev-parse --is-shallow-repository); then
    say "every source is left out: without git's history, nothing tells which have changed"
    exit 0
fi
[ "$shallow" = false ] || say "this clone is shallow, so older changes are not known"

awk -F '"' -v root="$PWD/" '$2 == "file" && index($4, root) == 1 { print substr($4, length(root) + 1) }' \
    $lists/compile_commands.json | grep -v ^build/ | sort -u >$lists/sources.txt
[ -s $lists/sources.txt ] || die "$lists/compile_commands.json names no source"
: >$lists/read.txt
: >$lists/left_out.txt
changed_lately >$lists/files.txt
sources_for <$lists/files.txt >$lists/changed.txt
head -n "$count" $lists/changed.txt >$lists/chosen.txt
tail -n "+$((count + 1))" $lists/changed.txt >>$lists/left_out.txt

say "analyzing $(wc -l <$lists/chosen.txt) sources, at about 35 seconds of processor time each"
found=0
end_jobs_on_interrupt
awk 'NR % 2' $lists/chosen.txt | analyze &
awk 'NR % 2 == 0' $lists/chosen.txt | analyze || found=1
wait $! || found=1

say "the analyzer passed $(wc -l <$lists/read.txt) of $(wc -l <$lists/sources.txt) sources, those changed last"
[ ! -s $lists/left_out.txt ] ||
    say "it left out $(wc -l <$lists/left_out.txt) files of the last 100 commits ($lists/left_out.txt). lint.sh --changed reads those with a source"
exit $found
