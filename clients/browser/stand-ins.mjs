// Tells an answer of a node from what stands in for one. A web server that cannot reach a node may answer by itself,
// with its index.html as a rule, and so may a node that lacks the route.

const DEMANDED = [/^text\/css$/, /(java|ecma)script$/]; // of styles and modules, by the browser

/** @typedef {{ isNamed: boolean, type?: string, status?: number }} Answer */

export class StandIns {
    /** @type {Map<string, Answer>} The first good answer to each call. */
    #usual = new Map();
    /** @type {Map<string, string | undefined>} The first type of each picture, style and script, other than HTML. */
    #typesOfParts = new Map();
    #areNodesNamed;

    /** @param {boolean} areNodesNamed every node tells its name in its answers */
    constructor(areNodesNamed) {
        this.#areNodesNamed = areNodesNamed;
    }

    /** @param {import('./call.mjs').Call} call @param {Answer} answer @param {boolean} isRehearsing */
    isOne(call, answer, isRehearsing) {
        if (!call.isData) {
            const usualType = this.#typesOfParts.get(call.pattern) ?? answer.type;
            this.#typesOfParts.set(call.pattern, usualType === 'text/html' ? answer.type : usualType);
            return (answer.type === 'text/html' && usualType !== 'text/html') ||
                DEMANDED.some((type) => type.test(usualType ?? '') && !type.test(answer.type ?? ''));
        }
        const guess = call.node || isRehearsing ? undefined : this.#guessUsual(answer);
        const usual = this.#usual.get(call.pattern) ?? guess ?? answer;
        // A node that is still starting may have had a page for people.
        this.#usual.set(call.pattern, call.node && usual.type === 'text/html' && answer.status === 200 ? answer : usual);
        if (answer.status === 202 && usual.status !== 202 && call.name.startsWith('GET ')) {
            return true; // It only promises what this call used to bring.
        }
        // Another status may well come with another type, but a page for people is no answer to a script.
        const isOtherType = answer.type !== usual.type && (answer.status === usual.status || answer.type === 'text/html');
        return call.node ? isOtherType && answer.type === 'text/html'
            : (this.#areNodesNamed && usual.isNamed && !answer.isNamed) || isOtherType;
    }

    /** An id without digits makes each call a new one. It is judged by the others, if none of them is for people.
     * @param {Answer} answer */
    #guessUsual({ isNamed, type }) {
        const others = [...this.#usual.values()];
        return type === 'text/html' && !isNamed && others.every((other) => other.type !== type) ? others[0] : undefined;
    }
}
