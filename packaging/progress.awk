# Prints the share of a plan that is done, and the time left (progress.sh). It reads the plan, Ninja's log, and a line for
# each finished step: its name, and a test's seconds. The variables are jobs, and elapsed in seconds.
FILENAME == ARGV[1] { weight[$2] = $1; total += $1 }
FILENAME == ARGV[2] { logged[$4] = ($2 - $1) / 1000 }

FILENAME == ARGV[3] && $1 in weight {
    seconds = NF > 1 ? $2 : logged[$1]
    # A hit of the compiler's cache, or a long test that skips, says nothing of the pace.
    is_instant = weight[$1] > 1 && seconds < weight[$1] / 20
    if (is_instant) {
        total -= weight[$1]
    } else {
        finished += weight[$1]
        spent += seconds
    }
    delete weight[$1]
}

function least(a, b) { return a < b ? a : b }

function seconds_left(    pace, name, longest, under_way, shared) {
    pace = spent / finished
    for (name in weight)
        if (weight[name] * pace > longest) longest = weight[name] * pace

    under_way = least(elapsed - spent / jobs, longest / 2)
    shared = (total - finished) * pace / jobs
    return (shared > longest ? shared : longest) - under_way
}

END {
    if (finished >= total) exit
    printf "==> %d %% done, ", 100 * finished / total
    if (finished < total / 20) print "measuring this machine's pace"
    else if (seconds_left() < 50) print "under a minute left"
    else printf "about %.0f min left\n", seconds_left() / 60
}
