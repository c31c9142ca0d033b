// Ends a run while the page that lay open for a fault is clicked ("during"), or after that, and prints what is told.
// The page is a mock: with a real one, the end would have to fall into the few milliseconds before its first call.
import { EarlyVisitor } from '../../clients/browser/early-visitor.mjs';

const isCut = process.argv[2] === 'during';
const page = {
    isStopped: false,
    doTask: async () => void (isCut && visitor.stop()),
    openPage: async () => ({ loaded: Promise.resolve(true) }),
    glanceAtError: async () => undefined,
    stop() {},
};
const visitor = new EarlyVisitor([{ ...page }, page]);

visitor.hearOfFault();
await visitor.clickIfDue(Infinity);
if (!isCut) {
    await visitor.stop();
}
