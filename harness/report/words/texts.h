/* What reports say to people: on a terminal, in Markdown and JUnit, in comparisons and histories,
   and on the first screen of a page. They are macros, so that the compiler holds each format
   against what it is given. A file of the same names in another language may stand in the place of
   this one; "%2$s" takes the second text first. The words of verdicts are in told.c, those of
   faults, clients and metrics in glossary.c. Why a run is no pass is worded where that is found, in
   core/verdict/, since those sentences are stored in the report. */
#ifndef BASCULE_REPORT_WORDS_TEXTS_H
#define BASCULE_REPORT_WORDS_TEXTS_H

#include <inttypes.h>

/* A noun behind a number takes this ending, as in "%zu run%s". */
#define TEXT_PLURAL(count) ((count) == 1 ? "" : "s")

/* ---- A terminal, and what all formats have in common ---- */

#define TEXT_MUST_FAIL            "must fail"
#define TEXT_MUST_BE_INCONCLUSIVE "must be inconclusive"
#define TEXT_DEMANDS_STAR         "* demands to fail or to be inconclusive, and passes only then\n"
#define TEXT_KNOWN_ISSUE          "known issue: %s"
#define TEXT_FAILED_IN_RUNS       "%s (failed in %zu of %zu runs)"
#define TEXT_MEASURED_ONLY        "%s was measured, not judged: nothing is expected of it"
#define TEXT_MET_NO_CALLER                                                                         \
    "no fault met a caller; its node was serving nobody, or answers came without any node"
#define TEXT_MET_NO_CALLER_IN     "in %zu of %zu runs no fault met a caller"
#define TEXT_AT_SECOND_TRY        "that was the second try; of the first, %s"
#define TEXT_FAILED_WHILE_SPOILED "which bascule itself had spoiled, %lld request%s failed"
#define TEXT_AGAIN                "again"
#define TEXT_FOR_REAL             "for real"
#define TEXT_ALL_OF_IT            "all of it"
#define TEXT_MISSED               "%s: %s, expected %s%s%s%s"
#define TEXT_IN_RUN               ", run %" PRId64
#define TEXT_OF_FAULT             "%s, fault %s"
#define TEXT_NOT_MEASURED         "not measured"

/* ---- The names of columns and figures ---- */

#define TEXT_SCENARIO         "scenario"
#define TEXT_SWITCHOVER       "switchover"
#define TEXT_DOWNTIME         "downtime"
#define TEXT_OUTAGE           "outage"
#define TEXT_WORST_LATENCY    "worst latency"
#define TEXT_WORST            "worst"
#define TEXT_FAILED           "failed"
#define TEXT_UNAVOIDABLE_WORD "unavoidable"
#define TEXT_SUCCESS_RATIO    "success ratio"
#define TEXT_VERDICT          "verdict"
#define TEXT_NEVER            "never"

/* ---- Markdown ---- */

#define TEXT_ALL_EXPECTATIONS    "All expectations"
#define TEXT_EXPECTATION_COLUMNS "metric | limit | actual | where"
#define TEXT_WHERE_IT_RAN        "Where it ran"
#define TEXT_SCENARIO_AND_SEED   "scenario <code>%s</code>, seed %s, %zu run%s"
#define TEXT_RAN_SIMULATED       "in virtual time"
#define TEXT_RAN_ON              "%s, %s, %" PRId64 " processor%s, isolation: %s"
#define TEXT_BEGUN               ", begun "
#define TEXT_MORE_REASONS        "and %zu more"
#define TEXT_MISSED_ITEM         "**missed** %s"
#define TEXT_TO_SEE_AGAIN        "To see it again:"
#define TEXT_MORE_SCENARIOS      "And %zu more: see the reports."

/* ---- JUnit: messages only, since programs follow cases and properties by their names ---- */

#define TEXT_MISSED_AS_KNOWN "known issue: %s (%s)"
#define TEXT_VERDICT_IS      "the verdict is %s"

/* ---- A comparison: its table ---- */

#define TEXT_MEDIAN     "median"
#define TEXT_CHANGE     "change"
#define TEXT_RUNS       "runs"
#define TEXT_MEAN       ", mean %.4g"
#define TEXT_FINDS_FROM "finds from %+.0f%%"
#define TEXT_RECOVERS   "recovers"
#define TEXT_LEFT_OUT   "left out"
#define TEXT_SMALL      "small"
#define TEXT_WORSE      "WORSE"
#define TEXT_BETTER     "better"
#define TEXT_TOO_FEW    "too few"

/* ---- A comparison: the sentences below the table ---- */

#define TEXT_SOME_BETTER        "; %zu better"
#define TEXT_SOME_WORSE         "WORSE: %zu figure%s%s"
#define TEXT_NOTHING_TO_COMPARE "nothing to compare: no scenario has figures in both"
#define TEXT_TOO_FEW_RUNS       "too few runs to say: %zu figure%s%s"
#define TEXT_NO_RUN_COUNTS      "nothing can be said of %zu scenario%s: no run of it counts%s"
#define TEXT_DIED_IN_HEAD       "it may be worse: the client or a node died in runs of HEAD%s"
#define TEXT_STUCK_IN_HEAD                                                                         \
    "it may be worse: runs of HEAD that were unwell or too slow are left out%s"
#define TEXT_UNPROVED_IN_HEAD                                                                      \
    "it may be worse: HEAD is no pass for more than these figures; see its reports%s"
#define TEXT_DAMAGE_IN_HEAD "it may be worse: only HEAD misses a bound on %s; see its reports%s"
#define TEXT_UNTRIED_IN_HEAD                                                                       \
    "it may be worse: faults met callers only in BASE; aim them at 'current'%s"
#define TEXT_NOTHING_WORSE  "nothing is worse%s"
#define TEXT_FIGURES_TESTED "%zu figure%s tested%s at 5%% (Mann-Whitney, one-sided, p by Holm)"
#define TEXT_TOGETHER       " together"
#define TEXT_THRESHOLD      "changes up to %.4g%%, or within the resolution, are none"
#define TEXT_RUNS_NEEDED    "%zu runs on each side would do: bascule run --repeat %zu"
#define TEXT_WIDE_SCATTER                                                                          \
    "finds from: so widely scattered that a smaller rise would probably be missed; more runs "     \
    "find it"

/* ---- A comparison: notes on a scenario ---- */

#define TEXT_SCENARIO_CHANGED "the scenario changed: the reports are of different texts"
#define TEXT_SETTINGS_DIFFER  "settings differ: %s; %s"
#define TEXT_NO_SETTINGS      "none"
#define TEXT_MACHINES_DIFFER  "measured on different machines: %s; %s"
#define TEXT_VERSIONS_DIFFER  "measured by bascule %s and %s"
#define TEXT_VERDICT_OF       "verdict of %s: %s"
#define TEXT_VERDICT_OF_SOME  "verdict of %s: %s in %zu of %zu reports"
#define TEXT_RUNS_LEFT_OUT    "%zu inconclusive run%s of %s left out"
#define TEXT_RUNS_WITHOUT     "%zu run%s of %s without %s"
#define TEXT_ONLY_IN_HEAD     "new: BASE has no report of it"
#define TEXT_ONLY_IN_BASE     "missing: HEAD has no report of it"

/* ---- A history on a terminal ---- */

#define TEXT_REPORTS_OF        "%s  %zu report%s"
#define TEXT_IN_FILE_ORDER     ", simulated, in order of their files"
#define TEXT_FROM_DAY_TO_DAY   ", %.10s to %.10s"
#define TEXT_LATEST_DRAWN      "; the latest %d are drawn"
#define TEXT_LAST_MEDIAN_WORST "%slast %s, median %s, worst %s\n"
#define TEXT_LAST_VERDICT      "last %s"
#define TEXT_HISTORY_LEGEND                                                                        \
    "\nA column a report: its worst run, from 0 to the highest;\n"                                 \
    "! never, blank: no such figure.\n"                                                            \
    "Verdicts: . pass, m measured, F fail, k known, ? inconclusive, s skipped\n"

/* ---- The head of a page: why it ended so, and the figure that decides ---- */

#define TEXT_OVER_ALL_RUNS    "<code>%s</code> over all runs"
#define TEXT_LIMIT_MISSED     ": missed"
#define TEXT_LIMIT_UNDECIDED  ": undecided"
#define TEXT_IN_VIRTUAL_TIME  " · simulated, in virtual time"
#define TEXT_BELOW            "below"
#define TEXT_ABOVE            "above"
#define TEXT_BEYOND_ANY_LIMIT "beyond any limit"
#define TEXT_AS_EXPECTED      "as expected"
#define TEXT_ON_THE_LIMIT     "on the limit"

/* ---- In brief: who asked what of whom ---- */

#define TEXT_REQUESTS_FOR      "%.6g requests a second for "
#define TEXT_CHANGING_RATE_FOR "Requests at a changing rate for "
#define TEXT_NO_REQUESTS_FOR   "No requests for "
#define TEXT_INSTANCES_OF      "%" PRId64 " instances of "
#define TEXT_TO_NODES          "%s to %zu node%s (%s)"
#define TEXT_CLIENT_UNDER_TEST "the client under test"
#define TEXT_IN_RUNS           ", in %zu run%s"
#define TEXT_RUNS_MADE_AGAIN   " (and %zu more, made again because noise spoiled %s)"

/* ---- In brief: what was hit, and when ---- */

#define TEXT_WHAT_WAS_HIT  "What was hit, and when"
#define TEXT_NEVER_APPLIED " planned for <b>%s</b>, but never applied"
#define TEXT_MORE_TIMES    " and %zu more times, the last at %s"
#define TEXT_READY_AT      ", ready at %s"
#define TEXT_NEVER_READY   ", never ready"
#define TEXT_TO_THE_END    ", to the end"
#define TEXT_UNTIL         ", until %s"
#define TEXT_REFUSED       "; refused: %s"
#define TEXT_UNCONFIRMED   "; <b>nothing confirmed it</b>"
#define TEXT_CONFIRMED     "; confirmed: %s"
#define TEXT_NO_FAULT "Nothing: no fault was planned, and this is how callers fared without one."
#define TEXT_RECOVERY_BEGAN                                                                        \
    "At <b>%s</b> %s could answer again, after a time in which no node could. "
#define TEXT_FAULT_HIT         "At <b>%s</b> <b>%s</b> hit <b>%s</b>"
#define TEXT_A_FAULT           "a fault"
#define TEXT_WITH_FAULTS       " (with %s)"
#define TEXT_NOTHING_CONFIRMED ", which nothing confirmed. "
#define TEXT_CONFIRMED_BY      " (confirmed: %s). "

/* ---- In brief: who noticed ---- */

#define TEXT_WHO_NOTICED       "Who noticed"
#define TEXT_NOBODY_HAD_TO     "Nobody had to: no fault met a caller."
#define TEXT_WORST_OF_RUNS     "The worst of %zu runs, run %" PRId64 ":"
#define TEXT_THE_RECOVERY      "the recovery"
#define TEXT_WORST_DISTURBANCE "<small>Of %zu disturbances the worst, %s at %s:</small> "
#define TEXT_TAKEN_OUT_AFTER   "The client took it out of rotation after <b>%s</b>. "
#define TEXT_OF_HIT_NODES      "%zu of the %zu hit nodes"
#define TEXT_FIRST_OF_THEM     ", %s first,"
#define TEXT_TAKEN_OUT_FOR     "The client took %s out of rotation%s after <b>%s</b>, for %s. "
#define TEXT_FIRST_CLIENT                                                                          \
    "%zu of %" PRId64 " clients took %s out of rotation: the first (client %" PRId64 ") "          \
    "after <b>%s</b>, for %s"
#define TEXT_LAST_CLIENT       "; the last (client %" PRId64 ") after <b>%s</b>, for %s"
#define TEXT_NO_CLIENT_NOTICED "No client took it out of rotation in this time. "
#define TEXT_NO_FAILOVER       "No client could: this one has no failover. "
#define TEXT_BELIEFS_NOT_TOLD  "What the client believes of nodes it does not tell. "
#define TEXT_ANOTHER_NODE      "Another node"
#define TEXT_SERVED_AFTER      "%s served after <b>%s</b>. "
#define TEXT_NOBODY_SERVED     "No node served a request in this time. "
#define TEXT_WRONG_EJECTIONS "In the whole run clients took out a node that was well <b>%s</b> %s."

/* ---- In brief: how callers fared ---- */

#define TEXT_HOW_CALLERS_FARED "How callers fared"
#define TEXT_UNAVOIDABLE                                                                           \
    "<b>%s</b> request%s met a time in which no node at all could answer: that is "                \
    "<em>unavoidable</em>, and not counted as failed. <small>All others:</small> "
#define TEXT_NO_REQUEST_FAILED   "No request"
#define TEXT_ONE_REQUEST_FAILED  "1 request"
#define TEXT_REQUESTS_FAILED     "%s requests"
#define TEXT_NONE_SLOW           "%s failed, none was slow"
#define TEXT_SOME_SLOW           "%s failed, %s %s slow (over %s)"
#define TEXT_NOT_SEEN_TO_RECOVER "It was over before callers could be <b>seen to recover</b>: %s. "
#define TEXT_NOTHING_SAYS_WHY    "nothing says why"
#define TEXT_NEVER_RECOVERED     "Callers <b>never recovered</b> while it lasted%s%s. "
#define TEXT_NOTICED_NOTHING     "Callers <b>noticed nothing</b>. "
#define TEXT_HURT_NOBODY         "The switchover took <b>%s</b>, and hurt nobody. "
#define TEXT_RECOVERED_AFTER     "Callers no longer noticed after <b>%s</b>. "
#define TEXT_STREAM_FLOWED       "The worst stream flowed again after <b>%s</b>. "
#define TEXT_STREAM_NEVER_FLOWED "The worst stream <b>never</b> flowed again. "
#define TEXT_LONGEST_OUTAGE      "%s longest stretch without an answer was <b>%s</b>"
#define TEXT_SLOWEST_REQUEST     ", the slowest request took %s"
#define TEXT_DISTURBED_AGAIN     " They were disturbed again %s %s."
#define TEXT_RETURNED_AFTER      " Traffic returned %s after the node was able again."
#define TEXT_NOBODY_LEFT         " No node was left to serve, so no expectation judges this."
#define TEXT_SERVED_NOBODY                                                                         \
    " The target had not served in the 2 s before, so no expectation judges this."
#define TEXT_FAILED_IN_ALL          " In the whole run <b>%s</b> failed."
#define TEXT_THERE_WERE_NO_REQUESTS "There were no requests."
#define TEXT_OF_REQUESTS_FAILED     "Of %s requests <b>%s</b> failed"
#define TEXT_SLOWEST_OF_RUN         "; the slowest took <b>%s</b>"

/* ---- In brief: is it good enough? ---- */

#define TEXT_GOOD_ENOUGH     "Good enough?"
#define TEXT_AS_IT_SHOULD_BE "<b>As it should be</b>: this scenario %s, and %s."
#define TEXT_NOBODY_ASKED    "<b>Nobody asked</b>: the scenario expects nothing."
#define TEXT_YES             "<b>Yes</b>: %s%s."
#define TEXT_THE_ONE_HOLDS   "the one expectation holds"
#define TEXT_ALL_HOLD        "all %zu expectations hold"
#define TEXT_SET_ASIDE       " (%zu more set aside, since they were not measured with this client)"
#define TEXT_EXPECTATIONS_MISSED "%zu of %zu expectations %s missed"
#define TEXT_NO                  "<b>No</b>: %s."
#define TEXT_REASON_ABOVE        "for the reason above"
#define TEXT_NO_AND_KNOWN        "<b>No, and that is known</b>: %s."
#define TEXT_NOBODY_CAN_TELL                                                                       \
    "<b>Nobody can tell</b>: this client does not show what the scenario asks."
#define TEXT_NEVER_ASKED "<b>Never asked</b>: the scenario was skipped, for the reason above."
#define TEXT_IN_DOUBT_AND_MISSED "<b>Cannot be said</b>, for the reason above; %s."
#define TEXT_IN_DOUBT            "<b>Cannot be said</b>, for the reason above."
#define TEXT_HOW_CLOSE           " <code>%s</code> was <b>%s</b>; demanded is %s, so it is %s."
#define TEXT_NOTHING_WAS_RUN     "Nothing was run."

/* ---- A page in a browser as the client ---- */

#define TEXT_PAGE_NO_TASK "Nobody went through the task."
#define TEXT_PAGE_WAITS                                                                            \
    "People waited for up to <b>%s</b>. The page was well for <b>%.3g %%</b> of the time, broken " \
    "for %.3g %% and blank for %.3g %%."
#define TEXT_PAGE_RELOADED " It did not come back by itself: they reloaded it %s %s."
#define TEXT_PAGE_TASK_FOR "A person's task, each repetition of which counts as a request, for "

/* ---- Operations, and `bascule watch` ---- */

#define TEXT_OPERATION_UNREACHED                                                                   \
    "No kept connection ended, no answer was seen to change and nobody was disturbed: it may "     \
    "not have reached the callers at all. "
#define TEXT_OPERATION_TRUE_BEFORE "Its 'until' was true before the start, which proves nothing. "
#define TEXT_OPERATION_LATER                                                                       \
    "What begins more than %.6g s after its programs are done is not seen; 'until' can wait for "  \
    "that."
#define TEXT_OPERATION_BEGAN  "At %s an operation began."
#define TEXT_DOWNTIME_WAS     "Callers were not served for <b>%s</b> in all. "
#define TEXT_WATCH_LEARNING   "One moment: the first answers show what is usual."
#define TEXT_WATCH_BY_HAND    "Watching. Do your drill; Ctrl-C ends it and gives the verdict."
#define TEXT_WATCH_BEGINS     "%s  %s is disturbed: %s after %s\n"
#define TEXT_WATCH_WRONG_BODY " with a wrong body"
#define TEXT_WATCH_HANDSHAKE  "%s  no TLS with %s: %s (see --cacert, --cert)\n"
#define TEXT_WATCH_OVER       "%s  %s is well again: downtime %s since %s\n"
#define TEXT_WATCH_NOT_OVER   "%s  %s is still disturbed: downtime %s since %s\n"
#define TEXT_WATCH_UNREACHED  "Nothing shows that the operation reached the URL."
#define TEXT_WATCH_RIGHT     "Here 'right' is an option: --right STATUS, or --right TEXT for 'has'."
#define TEXT_WATCH_EXPECT    "Here a line of 'expect' is an option, as in --expect 'downtime < 1s'."
#define TEXT_WATCH_KEEPALIVE "Here 'keepalive: false' is an option: --no-keepalive."
#define TEXT_WATCH_UNSERVED  "unserved"
#define TEXT_WATCH_REQUESTS  "requests"

#endif
