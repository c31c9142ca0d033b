// Tells what is odd about a page with all nodes well, such as a router's status 404 or an `alert()` of success, from
// what has gone wrong. One rehearsal may have met a server that was still starting, so a habit is only what every
// repetition has had, in all tabs.

/** @type {Set<string> | undefined} */
let habits;

/** @param {string} oddity */
export const isHabit = (oddity) => habits?.has(oddity) ?? true;

/** @param {string[]} oddities of a repetition that is done, and of its load */
export function narrowHabits(oddities) {
    habits = new Set(oddities.filter(isHabit));
}
