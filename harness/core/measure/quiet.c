/* Had callers recovered from a disturbance, and when? The two limits are in
   scenario/quiet_stretch.h.

   They had if nobody was disturbed for a whole second. So the time from the onset to the end is
   walked through from one disturbed request to the next, and what lies between two of them is a
   stretch. The first stretch that lasts a second, and in which at least ten requests were due, is
   quiet. Here callers come every 10 ms, and each x failed or waited for longer than `slow`:

     time        2 s               3.5 s          4.1 s                   5.6 s
     callers      x x x x x x x x x x ✓ ✓ ✓ ✓ ✓ ✓ x ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓ ✓
     stretches    ^ onset             ├── 0.6 s ─┤  ├────── 1.5 s ────────┤ end
                                       too short            quiet

   The last disturbed request before the quiet stretch ended at 4.1 s, so `switchover` is 2.1 s. If
   callers are disturbed again after it, that is a relapse.

   Two things end a stretch besides: a stream that is silent for too long, until its next event, and
   dark time, in which no node could answer (dark.c).

   docs/metrics.md, "Quiet, recovered, switchover", states the rules. */
#include "base/search.h"
#include "core/measure/parts.h"

struct walk {
    const struct measure_state *m;
    nanos end;
    bool cut;         /* the end is the onset of the next disturbance */
    uint32_t owner;   /* looks only at what belongs to this disturbance, DISTURBANCE_NONE: at all */
    size_t next;      /* index into m->disturbed */
    size_t next_dark; /* index into m->dark_all */
    nanos from;       /* where the next stretch begins */
    bool after_quiet; /* the last stretch was quiet, and nobody was disturbed since */
    struct relapse relapse; /* the latest one, so far */
    struct relapse longest; /* of those that begin before `holds_until` */
    nanos holds_until;
    struct recovery recovery;
};

/* A request that was under way when the next disturbance began, and was disturbed only after that,
   belongs to the next one. */
static bool belongs_to_next(const struct disturbed *disturbed, nanos end, bool cut)
{
    return cut && disturbed->since > end;
}

static size_t first_disturbed(const struct measure_state *m, nanos due)
{
    return COUNT_BEFORE(m->disturbed, m->disturbed_count, due, due);
}

/* Goes to the next one that was due before the end. nullptr if there is none. */
static const struct disturbed *find_next(struct walk *walk)
{
    const struct measure_state *m = walk->m;

    for (; walk->next < m->disturbed_count && m->disturbed[walk->next].due < walk->end;
         walk->next++) {
        const struct disturbed *disturbed = &m->disturbed[walk->next];
        if (!belongs_to_next(disturbed, walk->end, walk->cut) &&
            (walk->owner == DISTURBANCE_NONE || disturbed->disturbance == walk->owner)) {
            return disturbed;
        }
    }
    return nullptr;
}

static void pass_disturbed(struct walk *walk)
{
    const struct disturbed *disturbed = &walk->m->disturbed[walk->next++];

    if (walk->after_quiet) {
        walk->recovery.relapses++;
        walk->relapse = (struct relapse){.from = disturbed->due};
        walk->after_quiet = false;
    }
    if (walk->recovery.relapses > 0 && walk->relapse.from < walk->holds_until) {
        nanos ended = nanos_min(disturbed->ended, walk->m->ret->drain_end);
        walk->relapse.length = nanos_max(walk->relapse.length, ended - walk->relapse.from);
        if (walk->relapse.length > walk->longest.length) {
            walk->longest = walk->relapse;
        }
    }
}

static void end_stretch(struct walk *walk, nanos to)
{
    if (to - walk->from < QUIET_NS ||
        measure_requests_countable(walk->m, walk->from, to) < QUIET_REQUESTS) {
        return;
    }
    walk->after_quiet = true;
    if (!walk->recovery.quiet_found) {
        walk->recovery.quiet_found = true;
        walk->recovery.quiet_from = walk->from;
    }
}

/* Goes through one stretch and past what ends it. */
static void walk_stretch(struct walk *walk)
{
    const struct intervals *dark = &walk->m->dark_all;
    const struct disturbed *disturbed = find_next(walk);

    while (walk->next_dark < dark->count && dark->items[walk->next_dark].to <= walk->from) {
        walk->next_dark++;
    }
    nanos dark_from =
        walk->next_dark < dark->count ? dark->items[walk->next_dark].from : NANOS_NEVER;
    nanos due = disturbed == nullptr ? NANOS_NEVER : disturbed->due;
    nanos to = nanos_min(walk->end, nanos_min(due, dark_from));

    end_stretch(walk, to);
    to = nanos_max(to, walk->from);
    if (disturbed != nullptr && due <= to) {
        bool is_stream = disturbed->record == RECORD_NONE;
        pass_disturbed(walk);
        walk->from = nanos_max(walk->from, is_stream ? disturbed->ended : due + 1);
    } else if (dark_from <= to) {
        walk->from = dark->items[walk->next_dark].to;
    } else {
        walk->from = walk->end;
    }
}

static void walk_through(struct walk *walk)
{
    const struct measure_state *m = walk->m;
    nanos onset = walk->from;

    /* A stream that had been silent before the onset, and still is, lets no stretch begin. */
    for (size_t i = 0; i < m->silence_count && m->silences[i].due < walk->from; i++) {
        if (!belongs_to_next(&m->silences[i], walk->end, walk->cut)) {
            walk->from = nanos_max(walk->from, m->silences[i].ended);
        }
    }
    walk->next = first_disturbed(m, onset);
    walk->next_dark = measure_dark_after(&m->dark_all, onset);
    while (walk->from < walk->end) {
        walk_stretch(walk);
    }
    while (find_next(walk) != nullptr) {
        pass_disturbed(walk);
    }
}

struct recovery measure_quiet_judge(const struct measure_state *m, nanos onset, nanos end, bool cut)
{
    struct walk walk = {
        .m = m,
        .end = end,
        .cut = cut,
        .owner = DISTURBANCE_NONE,
        .from = onset,
        .recovery = {.quiet_from = end, .last_end = onset},
    };
    struct recovery *recovery = &walk.recovery;
    const struct disturbance *carried = measure_carried(m, onset);

    if (carried != nullptr && carried->quiet_from < m->past->until) {
        recovery->quiet_from = carried->quiet_from;
        recovery->quiet_found = carried->quiet_from + QUIET_NS <= end;
        recovery->last_end = carried->hurt_until;
        recovery->recovered = recovery->quiet_found && recovery->last_end < end;
        return *recovery;
    }
    if (carried != nullptr) {
        walk.from = m->past->until;
        recovery->last_end = nanos_max(onset, m->past->disturbed_until);
    }
    walk_through(&walk);
    recovery->recovered = recovery->quiet_found && recovery->last_end < end;
    for (size_t i = 0; i < m->disturbed_count && m->disturbed[i].due < recovery->quiet_from; i++) {
        const struct disturbed *disturbed = &m->disturbed[i];
        if (disturbed->disturbance == DISTURBANCE_NONE && !belongs_to_next(disturbed, end, cut)) {
            recovery->last_end = nanos_max(recovery->last_end, disturbed->ended);
            recovery->recovered = recovery->recovered && disturbed->ended < end;
        }
    }
    return walk.recovery;
}

static void assign(struct measure_state *m, struct disturbed *disturbed, uint32_t index)
{
    disturbed->disturbance = index;
    if (disturbed->record != RECORD_NONE) {
        m->ret->requests[disturbed->record].disturbance = index;
    }
}

void measure_quiet_claim(struct measure_state *m, uint32_t index, bool cut)
{
    const struct disturbance *disturbance = &m->ret->disturbances[index];

    for (size_t i = 0; i < m->disturbed_count && m->disturbed[i].due < disturbance->end; i++) {
        struct disturbed *disturbed = &m->disturbed[i];
        if (disturbed->disturbance == DISTURBANCE_NONE && disturbed->ended >= disturbance->onset &&
            !belongs_to_next(disturbed, disturbance->end, cut)) {
            assign(m, disturbed, index);
        }
    }
}

/* A client that returns to a node too soon hurts its callers after the fault is over. So what is
   disturbed between the end of a disturbance and the next onset counts for the earlier one. */
static void add_aftermath(struct measure_state *m, uint32_t index, nanos until)
{
    struct disturbance *disturbance = &m->ret->disturbances[index];
    struct walk walk = {.m = m, .end = until, .owner = index, .from = disturbance->calm_from};
    bool any = false;

    for (size_t i = first_disturbed(m, disturbance->end);
         i < m->disturbed_count && m->disturbed[i].due < until; i++) {
        if (m->disturbed[i].disturbance == DISTURBANCE_NONE) {
            assign(m, &m->disturbed[i], index);
            disturbance->aftermath_end =
                nanos_max(disturbance->aftermath_end, m->disturbed[i].ended);
            any = true;
        }
    }
    if (any) {
        walk_through(&walk);
        disturbance->figures[METRIC_RELAPSES] = figure_of(walk.recovery.relapses);
    }
}

/* Neither the end of its fault nor the next one ends a relapse: only a quiet stretch does. */
static struct relapse find_longest_relapse(const struct measure_state *m,
                                           const struct disturbance *disturbance)
{
    struct walk walk = {
        .m = m,
        .end = m->ret->traffic_end,
        .holds_until = disturbance->end,
        .owner = DISTURBANCE_NONE,
        .from = disturbance->calm_from,
    };

    if (disturbance->figures[METRIC_RELAPSES].value > 0) {
        walk_through(&walk);
    }
    return walk.longest;
}

void measure_quiet_add_aftermaths(struct measure_state *m)
{
    size_t count = m->ret->disturbance_count;

    for (uint32_t i = 0; i < count; i++) {
        bool is_last = i + 1 == count;
        add_aftermath(m, i, is_last ? m->ret->traffic_end : m->ret->disturbances[i + 1].onset);
        m->ret->disturbances[i].longest_relapse = find_longest_relapse(m, &m->ret->disturbances[i]);
    }
}
