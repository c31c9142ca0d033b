// Ends a run while the page that lay open for a fault is clicked ("during"), or after that, and prints what is told.
// With "error" the page that is only looked at begins to show one after the last repetition.
// The page is a mock: with a real one, the end would have to fall into the few milliseconds before its first call.
import { EarlyVisitor } from '../../clients/browser/early-visitor.mjs';

const isCut = process.argv[2] === 'during';
const page = {
    isStopped: false,
    doTask: async () => void (isCut && visitor.stop()),
    openPage: async () => ({ loaded: Promise.resolve(true) }),
    glanceAtError: async () => undefined,
    canBeginTask: async () => true,
    options: { onsets: 1 },
    stop() {},
};
const watched = { ...page };
const visitor = new EarlyVisitor([watched, page]);

visitor.hearOfFault();
await visitor.clickIfDue(Infinity);
if (process.argv[2] === 'error') {
    Object.assign(watched, { glanceAtError: async () => 'Gave up' });
}
if (!isCut) {
    await visitor.stop();
}
