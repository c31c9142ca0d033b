// Says why a page is not well, from what it shows and what became of its requests. The reasons are those of
// harness/scenario/reasons.def; the first that fits is told.
import { oneLine } from './tell.mjs';

const ANIMATION = 1000; // so long a figure may go on counting towards its last true value

/**
 * @typedef {object} Sight what is known of a repetition so far
 * @property {number} since when its last step began: only what came later counts
 * @property {string} [step] what the person is still trying to do
 * @property {unknown} [thrown] by the task
 * @property {number} [returnedAt] when the task returned
 * @property {string} [error] the text of what `not` names, or of a dialog
 * @property {number} [dialogUntil] when that dialog counts as closed
 * @property {string} [content] of what is looked for
 * @property {string} [lastTrue] what it showed when it last had data, if it has to go on changing
 * @property {number} [changedAt] when that appeared or changed
 * @property {number} changes how often it did
 * @property {boolean} isWatching it has to go on changing
 * @property {boolean} [isReused] the task was done on this load before, and what it brought may still be there
 * @property {{ text: string, isBlank: boolean }} [whole] of a page that is overdue
 *
 * @typedef {import('./tab.mjs').Tab} Tab
 * @typedef {import('./tell.mjs').Options} Options
 * @typedef {import('./tell.mjs').Flaw} Flaw
 */

/** A text without the values of its figures. @param {string} [text] */
const formOf = (text) => text?.replace(/\d[\d.,]*/g, '0');

/** @param {string} place @param {Options} options @returns {Flaw} */
export function wrongAddress(place, { nodes }) {
    return {
        reason: 'page_unreached',
        text: `the page asks ${place}, where no node is; the nodes are at ` +
            `${nodes.map(({ url }) => new URL(url).host).join(', ')}. A page has its addresses inside, and ` +
            "--port-base does not move them: tell its service, as in 'env: {VITE_API: " +
            `"http://localhost:$(port.${nodes[0].name})"}'`,
    };
}

/** @param {Sight} sight @param {Tab} tab @param {Options} options @returns {Flaw} */
export function diagnose(sight, { network, loads, dialogs }, options) {
    const { since, error, whole, changedAt = -Infinity } = sight;
    const calls = network.calls.filter((call) => call.isData);
    const lastOfEach = [...new Map(calls.map((call) => [call.name, call])).values()];
    // The last true figure may have been drawn after its stream had failed.
    const from = sight.isWatching ? Math.min(since, network.failingSince) : since;
    const failed = lastOfEach.filter(({ failedAt = -Infinity }) => failedAt >= from).at(-1);
    const stray = network.calls.find((call) => call.isStray && call.isWanted);
    const hasData = network.data.some(({ at }) => at > since) &&
        !(sight.isWatching && network.failingSince < changedAt);
    const wanted = `'${(sight.isWatching ? options.changes : options.see ?? options.changes) ?? 'its result'}'`;
    const isLoadError = error !== undefined && error === loads.error;
    const shown = isLoadError ? `the browser could not get ${oneLine(error)}`
        : whole?.isBlank ? 'the page is blank' : `the page shows "${oneLine(error ?? whole?.text ?? '')}"`;
    const failure = failed && `${failed.name} failed at ${failed.place} (${failed.failure})`;
    const looksWell = error === undefined && sight.changedAt !== undefined && !hasData;

    if (calls.length === 0 && stray && (looksWell || error !== undefined || /^(localhost|127\.)/.test(stray.place))) {
        return wrongAddress(stray.place, options);
    }
    if (looksWell && calls.length === 0) {
        return {
            reason: 'page_unreached',
            text: `the page showed ${wanted}, and no request of it reached a node, which proves nothing; if its ` +
                "requests go through a proxy, name their path: 'from: /api'",
        };
    }
    // A change or two may be an honest dash or word in place of a figure, and a few may be an animation.
    const enough = formOf(sight.content) === formOf(sight.lastTrue) ? 2 : 3;
    const grace = failed ? Math.min(options.allowed, Math.max(ANIMATION, 2 * options.every)) : options.allowed;
    // A page may go on trying behind its success.
    const firstFailedAt = Math.min(...calls.map(({ failedAt = -Infinity }) => failedAt).filter((at) => at >= since));
    if (looksWell && (sight.isWatching ? sight.changes >= enough && changedAt > since + grace
        : options.see !== undefined && changedAt > firstFailedAt - 2)) {
        const did = sight.isWatching ? 'went on changing' : 'appeared';
        return { reason: 'page_invents', text: `${wanted} ${did} without data: ${failure ?? 'no node sent any'}` };
    }
    const isDialog = dialogs.some(({ text }) => text === error);
    if (error !== undefined && hasData && sight.changedAt !== undefined && !failed && !isLoadError && !isDialog) {
        return { reason: 'page_error_stays', text: `${wanted} has its data again, and still ${shown}` };
    }
    if (failed?.isStream && failed.status !== undefined) {
        return { reason: 'page_stream_dead', text: `the stream ${failure} and was not opened again` };
    }
    if (failed && options.nodes.length > 1 &&
        calls.every((call) => call.name !== failed.name || call.place === failed.node)) {
        return { reason: 'page_one_address', text: `${failure} and was tried at no other node meanwhile; ${shown}` };
    }
    if (sight.thrown !== undefined) {
        return { reason: 'page_error', text: `the task threw: ${oneLine(sight.thrown)}` };
    }
    const [awaited] = network.awaited;
    const cause = awaited ? `; ${awaited.name} has no answer from ${awaited.place}` : failure ? `; ${failure}` : '';
    if (error !== undefined || whole?.isBlank) {
        return { reason: 'page_error', text: shown + cause };
    }
    if (sight.isWatching) {
        return { reason: 'page_stale', text: `${wanted} stands still${cause}; ${shown}` };
    }
    const wait = loads.downloads.isAwaited ? 'a download'
        : sight.step ?? `${wanted} to ${sight.content === undefined ? 'appear' : 'change with new data'}`;
    return { reason: 'page_hangs', text: `people wait for ${wait}${cause}; ${shown}` };
}
