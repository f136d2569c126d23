# shellcheck shell=sh
#
# Says how far a build or a run of tests is, and how long it will still take. Source it after setup.sh.
#
# A plan is a file with a line "WEIGHT NAME" for each object or test. Weights are about the seconds of a 2 GHz core, but
# only their proportions count: the pace is measured.

# weight_of PRESET OBJECT
weight_of() {
    unit=build/$1/${2%.*}
    case $1:$2 in
    *.pch | *.gch) echo 16 && return ;;
    release:*_hot.dir/*) bytes_a_second=5000 ;;
    release:*) bytes_a_second=16000 ;;
    *) bytes_a_second=5000 ;;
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

# say_progress FINISHED TOTAL SECONDS UNDER_WAY: all but SECONDS are weights.
say_progress() {
    percent=$((100 * $1 / $2))
    minutes=$(((($2 - $1 - $4) * $3 / ($1 + $4) + 30) / 60))
    if [ $percent -lt 5 ]; then
        say "$percent % done, measuring this machine's pace"
    elif [ $minutes -lt 1 ]; then
        say "$percent % done, under a minute left"
    else
        say "$percent % done, about $minutes min left"
    fi
}

# follow PLAN JOBS: copies the output of Ninja and ctest, and adds the progress every ten seconds at most.
follow() {
    total=$(awk '{ sum += $1 } END { print sum + 0 }' "$1")
    began=$(date +%s) finished=0 steps=0 said=0
    while IFS= read -r line || [ -n "$line" ]; do
        printf '%s\n' "$line"
        case $line in
        *'Building CXX object '*) name=${line##* } ;;
        *' Test '*'#'*': '*' sec') name=${line#*: } && name=${name%% *} ;;
        *) continue ;;
        esac

        weight=$(awk -v name="$name" '$2 == name { print $1; exit }' "$1")
        [ -n "$weight" ] || continue
        finished=$((finished + weight)) steps=$((steps + 1)) seconds=$(($(date +%s) - began))
        if [ $((seconds - said)) -ge 10 ] && [ $finished -lt "$total" ]; then
            # Each other job is half through a step of the usual weight.
            say_progress $finished "$total" $seconds $((($2 - 1) * finished / steps / 2))
            said=$seconds
        fi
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
    } | follow "$folder/plan.txt" "$jobs"
    exit "$(cat "$folder/status.txt")"
)

# build_program PRESET: builds the program alone.
build_program() {
    configure "$1"
    plan_build "$1" maqueta >"build/$1/plan.txt"
    say "building with $(jobs_of "$1") job(s)"
    with_progress "$1" cmake --build --preset "$1" --target maqueta
}
