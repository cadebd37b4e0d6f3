// Compares a node's flag evaluation with flagd-core on generated rules and users. Arguments: API URL, OFREP URL, token, seed.
const assert = require('node:assert/strict');
const { FlagdCore } = require('@openfeature/flagd-core');

const [api, ofrep, token, seed] = process.argv.slice(2);
const FLAGS = 400;
const USERS = 50;

let state = Number(seed) >>> 0;
const random = () => (state = (Math.imul(state, 1664525) + 1013904223) >>> 0) / 2 ** 32;
const pick = (...options) => options[Math.floor(random() * options.length)];
const build = (...builders) => pick(...builders)();
const list = (min, max, make) => Array.from({ length: min + Math.floor(random() * (max - min + 1)) }, make);

const word = () => pick('', 'a', 'ab', 'pro', 'ada@example.org', '2026-03-01', '2025-01-01', '7', '10', '0', '2.5');
const number = () => pick(0, 1, -1, 2, 7, 10, 2.5, 0.1, 18, 12345678, 1e21);
const version = () =>
  pick('1', '1.2', '1.2.0', 'v1.2.3', 'V2.0.0', '17.4', '2.0.0-rc.9', '2.0.0-rc.10', '2.0.0-rc10', '2.0.0+b', '01.2.3', 'x', 2, 1.2);
const attribute = (...names) => ({ var: pick(...names, ...names, 'absent') });
const scalar = () => attribute('name', 'age', 'mixed', 'user.plan', 'tags.0');
const variant = () => pick('a', 'b', 'c');

// flagd-core gives constant operations, and an "if" without an else branch, to a second interpreter that converts types
// differently. Neither is generated.
const numeric = () =>
  build(
    () => attribute('age'),
    () => ({ [pick('+', '-', '*', '/', '%', 'min', 'max')]: [attribute('age', 'mixed'), pick(1, 2, 7, 0.5)] }),
    () => ({ reduce: [attribute('scores'), { '+': [{ var: 'current' }, { var: 'accumulator' }] }, 0] }),
  );
const text = () =>
  build(
    () => attribute('name', 'user.plan'),
    () => ({ var: ['user.plan', word()] }),
    () => ({ cat: [scalar(), pick(word(), number(), { var: '$flagd.flagKey' })] }),
    () => ({ substr: [{ var: ['name', 'none'] }, ...list(1, 2, () => pick(0, 1, 3, -1, -4))] }),
  );
const comparison = () => pick('==', '!=', '===', '!==', '<', '<=', '>', '>=');
const condition = (depth) =>
  build(
    () => ({ [comparison()]: [scalar(), pick(word(), number(), true, false, null)] }),
    () => ({ [comparison()]: [pick(word(), number(), null), scalar()] }),
    () => ({ [comparison()]: [numeric(), number()] }),
    () => ({ [comparison()]: [text(), word()] }),
    () => ({ [pick('<', '<=')]: [pick(0, 2), attribute('age'), pick(7, 18)] }),
    () => ({ in: [scalar(), list(0, 4, () => pick(word(), number()))] }),
    () => ({ in: [word(), pick(attribute('tags', 'name'), { merge: [attribute('tags'), 'a'] })] }),
    () => ({ [pick('starts_with', 'ends_with')]: [pick(text(), scalar()), pick('a', '.org', '')] }),
    () => ({ sem_ver: [attribute('version'), pick('=', '!=', '<', '<=', '>', '>=', '^', '~'), version()] }),
    () => ({ [pick('some', 'none', 'filter', 'map')]: [attribute('scores'), { '>': [{ var: '' }, 1] }] }),
    // An intended difference: for an absent attribute, "all" is true in flagd-core and false in JsonLogic and in Attune.
    () => ({ all: [{ var: ['scores', []] }, { '>': [{ var: '' }, 1] }] }),
    () => pick({ missing: ['name', 'user.plan', 'age'] }, { missing_some: [2, ['name', 'age', 'tags']] }),
    () => ({ [pick('!', '!!')]: [pick(scalar(), attribute('tags', 'user'))] }),
    () => ({ $ref: pick('adult', 'adult', 'adult', 'minor') }),
    () => (depth > 2 ? scalar() : { [pick('and', 'or')]: list(1, 3, () => condition(depth + 1)) }),
  );
const bucket = () => [pick(variant(), variant(), true, null), ...list(0, 1, () => pick(0, 1, 10, 90, -5, 1000000, attribute('age')))];
const fractional = () => ({ fractional: [...list(0, 1, () => pick(text(), { var: 'targetingKey' })), ...list(1, 4, bucket)] });
const rule = () =>
  build(fractional, () => ({ '!!': [condition(0)] }), () => ({
    if: [condition(0), pick(variant(), fractional()), pick(variant(), null)],
  }));

function user(index) {
  const attributes = {
    targetingKey: pick(`user-${index}`, `user-${index}`, `user-${index}`, ''),
    name: word(),
    age: number(),
    mixed: pick(word(), number(), true, false, null),
    version: version(),
    user: pick({ plan: word() }, {}),
    tags: list(0, 3, word),
    scores: list(0, 3, number),
  };
  return Object.fromEntries(Object.entries(attributes).filter(() => random() < 0.85));
}

async function main() {
  const variants = { a: 'A', b: 'B', c: 'C', true: 'yes', false: 'no' };
  const flags = {};
  for (let i = 0; i < FLAGS; i++)
    flags[`f${i}`] = { state: random() < 0.02 ? 'DISABLED' : 'ENABLED', variants, defaultVariant: pick('c', 'c', null), targeting: rule() };
  const content = JSON.stringify({ flags, $evaluators: { adult: { '>=': [{ var: 'age' }, 18] }, minor: { '!': { '>=': [{ var: 'age' }, 18] } } } });
  const headers = { Authorization: `Bearer ${token}`, 'Flagd-Selector': 'generated' };
  const released = await fetch(`${api}/api/v1/envs/prod/apps/generated/files/flags.json`, { method: 'PUT', headers, body: content });
  assert.ok(released.ok, await released.text());

  const reference = new FlagdCore(undefined, { error() {}, warn() {}, info() {}, debug() {} });
  reference.setConfigurations(content);
  const summarize = (result) => result.errorCode ?? `${result.reason} ${result.variant}`;
  const differences = new Map();
  let compared = 0;
  for (let i = 0; i < USERS; i++) {
    const context = user(i);
    const response = await fetch(`${ofrep}/ofrep/v1/evaluate/flags`, { method: 'POST', headers, body: JSON.stringify({ context }) });
    for (const result of (await response.json()).flags) {
      compared++;
      const expected = summarize(reference.resolveStringEvaluation(result.key, '', context));
      if (expected !== summarize(result))
        differences.set(result.key, JSON.stringify({ expected, actual: summarize(result), rule: flags[result.key].targeting, context }));
    }
  }
  console.log([...differences.values()].slice(0, 8).join('\n'));
  console.log(`seed ${seed}: ${compared} evaluations, ${differences.size} rules differ`);
}

main();
