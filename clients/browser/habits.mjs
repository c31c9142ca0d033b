// Tells the habits of a page from its errors. A habit is what every repetition has had, in all tabs: a router's status
// 404, say, or an `alert()` of success. The rehearsal alone cannot tell, as a server may still have been starting.

/** @type {Set<string> | undefined} */
let habits;

/** @param {string} oddity */
export const isHabit = (oddity) => habits?.has(oddity) ?? true;

/** @param {string[]} oddities of a repetition that is done, and of its load */
export function narrowHabits(oddities) {
    habits = new Set(oddities.filter(isHabit));
}
