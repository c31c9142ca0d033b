#!/bin/sh
# Gates a change: runs scenarios for real, writes reports, and compares them with those of the main branch.
#
#   gate.sh SCENARIO|DIR...
#
#   REPORTS  folder for the reports, which must hold none yet: pages (index.html comes first), JSON, Markdown,
#            and JUnit (*.xml) for test views (reports)
#   BASE     folder with reports of the main branch; if it holds none, nothing is compared (base)
#   REPEAT   runs of each scenario; 8 are enough to compare a few dozen scenarios (8)
#   SUMMARY  Markdown file for the summary; by default that of the job on GitHub, else REPORTS/summary.md
#   WORSE    `tell`: what is worse than in BASE is told and fails nothing. This is for the main branch itself,
#            whose new reports become the base (fail)
#
# Exit status: that of `bascule run`. If that is 0, it is 1 if something became worse, and 2 if BASE cannot be
# read. An undecided comparison fails nothing. 3 is no pass: the machine was too busy or lacks what a
# scenario needs, or nothing was proved, or callers were harmed in a way that nothing bounds. The summary says
# which; let through only the first.
set -u

reports=${REPORTS:-reports}
base=${BASE:-base}
summary=${SUMMARY:-${GITHUB_STEP_SUMMARY:-$reports/summary.md}}

# has_reports FOLDER
has_reports() {
    [ -n "$(find -H "$1" -name '*.json' 2>/dev/null | head -n 1)" ]
}

# say TEXT: in the log and in the summary.
say() {
    echo "$1"
    printf '\n%s\n' "$1" >>"$summary"
}

if has_reports "$reports"; then
    echo "gate.sh: there are reports in $reports already, which would be taken for those of this run" >&2
    exit 2
fi
bascule run --strict --jobs 2 --repeat "${REPEAT:-8}" --format html,junit,markdown -o "$reports" "$@"
status=$?
# Nothing was started, so there is nothing to tell.
[ "$status" -eq 2 ] && exit 2

if ! bascule render --format markdown "$reports" >>"$summary" && [ "$status" -eq 0 ]; then
    status=3
fi
# Interrupted: half of it compares with nothing.
[ "$status" -gt 128 ] && exit "$status"

if ! has_reports "$base"; then
    say "There are no reports in $base to compare with."
    exit "$status"
fi
compared=0
bascule compare --format markdown "$base" "$reports" >>"$summary" || compared=$?
case $compared in
0) say "Nothing is worse than in $base." ;;
1) say "Worse than in $base." ;;
3) say "Not everything could be compared with $base; the summary says why." ;;
*) say "What is in $base cannot be compared with; is it of another version of bascule?" ;;
esac
if [ "$compared" -ne 3 ] && [ "$status" -eq 0 ] && [ "${WORSE:-fail}" != tell ]; then
    status=$compared
fi
exit "$status"
