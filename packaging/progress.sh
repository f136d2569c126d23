# shellcheck shell=sh
#
# Says how far a build or a run of tests is, and how long it will still take. Source it after setup.sh.
#
# A plan is a file with a line "WEIGHT NAME" for each object or test. Weights are about the seconds of a 2 GHz core, but
# only their proportions count: the pace is measured.

# weight_of PRESET OBJECT
weight_of() {
    unit=build/$1/${2%.*}
    case $2 in *.pch | *.gch) echo 16 && return ;; esac
    case $(ninja -C "build/$1" -f plan.ninja -t commands -s "$2") in
    *' -O0 '*) bytes_a_second=12000 ;;
    *) bytes_a_second=3700 ;;
    esac

    bytes=$(sed -n 's/^#include "\(.*\)"$/\1/p' "$unit" 2>/dev/null | tr '\n' '\0' | xargs -0 cat 2>/dev/null | wc -c)
    echo $((3 + bytes / bytes_a_second))
}

# plan_build PRESET TARGET: the objects that are out of date.
plan_build() {
    # Under its own name, the file would only plan to run CMake again.
    cp "build/$1/build.ninja" "build/$1/plan.ninja"
    ninja -C "build/$1" -f plan.ninja -n "$2" | sed -n 's/.*Building CXX object //p' |
        while read -r object; do echo "$(weight_of "$1" "$object") $object"; done
}

# plan_tests PRESET
plan_tests() {
    ctest --preset "$1" --show-only |
        awk 'NR == FNR { seconds[$1] = $2 } /^ *Test +#/ { print ($3 in seconds ? seconds[$3] : 1), $3 }' tests/durations.txt -
}

# follow FOLDER JOBS: copies the output of Ninja and ctest, and adds the progress every ten seconds at most.
follow() {
    began=$(date +%s) said=0
    : >"$1/finished.txt"
    while IFS= read -r line || [ -n "$line" ]; do
        printf '%s\n' "$line"
        case $line in
        *'Building CXX object '*) echo "${line##* }" ;;
        *' Test '*'#'*': '*' sec') echo "${line#*: }" | awk '{ print $1, $(NF - 1) }' ;;
        *) continue ;;
        esac >>"$1/finished.txt"

        elapsed=$(($(date +%s) - began))
        [ $((elapsed - said)) -ge 10 ] || continue
        said=$elapsed
        sleep 0.2 # Ninja logs a step after it has printed it.
        LC_ALL=C awk -v jobs="$2" -v elapsed=$elapsed -f packaging/progress.awk "$1/plan.txt" "$1/.ninja_log" "$1/finished.txt"
    done
}

# with_progress PRESET COMMAND...: runs the work of build/PRESET/plan.txt, and returns the command's status.
with_progress() (
    folder=build/$1 jobs=$(jobs_of "$1")
    shift
    export NINJA_STATUS=
    echo 1 >"$folder/status.txt"
    {
        status=0
        "$@" || status=$?
        echo $status >"$folder/status.txt"
    } | follow "$folder" "$jobs"
    exit "$(cat "$folder/status.txt")"
)

# build_program PRESET: builds the program alone.
build_program() {
    configure "$1"
    plan_build "$1" maqueta >"build/$1/plan.txt"
    say "building with $(jobs_of "$1") job(s)"
    with_progress "$1" cmake --build --preset "$1" --target maqueta
}
