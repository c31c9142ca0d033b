// Knows the parts of a page that have always come by way of a redirect. What the page asks for is the first address,
// and that is the one to fail once its node is gone. A redirect that is new, or ends in another type, may lead to a
// login page or a substitute picture, so it does not count as an answer.

/** @typedef {import('./call.mjs').Call} Call */

export class Detours {
    /** @type {Map<string, string | undefined>} The media type in which the redirects of each pattern first ended. */
    #types = new Map();
    /** @type {WeakMap<Call, Call>} */ #beginnings = new WeakMap();

    /** @param {Call} redirected @param {Call} call that follows it */
    follow(redirected, call) {
        const first = this.#beginnings.get(redirected) ?? redirected;
        if (first.isPart && !first.isData) {
            this.#beginnings.set(call, first);
        }
    }

    /** The head of an answer has come. If it is the usual end of a detour, it also answers where that began.
     * @param {Call} call @param {string | undefined} type @param {import('./owed.mjs').Owed} owed */
    arrive(call, type, owed) {
        const first = this.#beginnings.get(call);
        if (!first || first.pattern === call.pattern || call.failure) {
            return;
        }
        if (!owed.knows(first)) {
            this.#types.set(first.pattern, type);
        }
        if (this.#types.has(first.pattern) && this.#types.get(first.pattern) === type) {
            first.status = call.status;
            owed.learn(first);
            owed.settle(first);
        }
    }
}
