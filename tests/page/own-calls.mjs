// The task's calls are those that come with each of its results, or in their place.
import assert from 'node:assert/strict';
import { lacksOwnData, learnOwnCalls, ownData } from '../../clients/browser/own-calls.mjs';

const dataOf = (...questions) => questions.map((question) => ({ call: { question } }));
const own = () => ownData(dataOf('search', 'news', 'search again')).map(({ call }) => call.question);

learnOwnCalls(dataOf('news', 'search'));
assert.deepEqual(own(), ['search', 'news']);
const lacks = (asked, ...answered) => lacksOwnData(asked.map((question) => ({ question })), dataOf(...answered));
assert.ok(lacks(['news', 'search'], 'news'));
assert.ok(!lacks(['search', 'weather'], 'search'));
learnOwnCalls(dataOf('search'));
learnOwnCalls(dataOf('search', 'news'));
assert.deepEqual(own(), ['search']);
learnOwnCalls(dataOf('search again'));
assert.deepEqual(own(), ['search', 'search again']);
assert.ok(!lacks(['search'], 'search again'));
