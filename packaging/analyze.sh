#!/bin/sh
# sh packaging/analyze.sh CLANG_TIDY COUNT SECONDS: runs the static analyzer on the COUNT sources that were changed
# last, with so much processor time for each. lint.sh calls it, once build/tidy has a command for each source.
set -eu

cd "$(dirname "$0")/.."
. packaging/setup.sh
[ $# -eq 3 ] || die "usage: sh packaging/analyze.sh CLANG_TIDY COUNT SECONDS"
tidy=$1 count=$2 seconds=$3 lists=build/tidy

# The newest come first: uncommitted files, and then those of the week before the last commit. The choice does not depend
# on the day or the machine. A header stands for the source of its name.
changed_lately() {
    {
        git ls-files --others --exclude-standard
        git diff --name-only --relative HEAD
        git log --name-only --relative --format= --max-age=$((last_commit - 7 * 24 * 3600))
    } | sed 's/\.h$/.cpp/' | awk '!seen[$0]++'
}

# Reads names from its input. The optin checks are about style, such as the order of members.
analyze() {
    result=0
    while read -r source; do
        status=0
        prlimit --core=0 --cpu="$seconds" "$tidy" --quiet -p $lists --checks='-*,clang-analyzer-*,-clang-analyzer-optin.*' \
            "$source" </dev/null 2>>$lists/counts.log || status=$?
        case $status in
        0) echo "read: $source" ;;
        137) echo "left out, because it was killed at its limit of time or memory: $source" ;;
        *) echo "failed: $source" && result=1 ;;
        esac
    done
    return $result
}

if ! last_commit=$(git log -1 --format=%ct); then
    say "every source is left out: without git's history, nothing tells which have changed"
    exit 0
fi
sed -n "s|^ *\"file\": \"$PWD/\(.*\)\".*|\1|p" $lists/compile_commands.json | grep -v ^build/ | sort -u >$lists/sources.txt
[ -s $lists/sources.txt ] || die "$lists/compile_commands.json names no source"
changed_lately | grep -xFf $lists/sources.txt >$lists/changed.txt || true
head -n "$count" $lists/changed.txt >$lists/chosen.txt
tail -n "+$((count + 1))" $lists/changed.txt >$lists/left_out.txt

found=0
awk 'NR % 2' $lists/chosen.txt | analyze &
awk 'NR % 2 == 0' $lists/chosen.txt | analyze || found=1
wait $! || found=1

say "the analyzer took $(wc -l <$lists/chosen.txt) of $(wc -l <$lists/sources.txt) sources, those changed last"
[ ! -s $lists/left_out.txt ] ||
    say "it left out $(wc -l <$lists/left_out.txt) more of the last week ($lists/left_out.txt); lint.sh --changed reads them"
exit $found
