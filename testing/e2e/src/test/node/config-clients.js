// Runs one unmodified client. Arguments: the client, API URL, the client's port, token. Prints "passed" unless a check fails.
const assert = require('node:assert/strict');
const { spawn } = require('node:child_process');
const { subscribe } = require('node:diagnostics_channel');
const { once } = require('node:events');
const http = require('node:http');
const path = require('node:path');
const { setTimeout: delay } = require('node:timers/promises');

const [client, api, port, token, pagePort, browser] = process.argv.slice(2);
const url = `http://127.0.0.1:${port}`;

async function release(application, file, body) {
  const headers = { Authorization: `Bearer ${token}` };
  const response = await fetch(`${api}/api/v1/envs/prod/apps/${application}/files/${file}`, { method: 'PUT', headers, body });
  assert.ok(response.ok, await response.text());
}

// The calling test has the timeout.
async function until(description, condition) {
  console.log(`waiting for ${description}`);
  while (!(await condition())) await delay(50);
}

const flagFile = (defaultVariant) =>
  JSON.stringify({
    flags: {
      colour: { state: 'ENABLED', variants: { red: 'red', blue: 'blue' }, defaultVariant },
      half: { state: 'ENABLED', variants: { a: 'a', b: 'b' }, defaultVariant: 'a', targeting: { fractional: [['a', 50], ['b', 50]] } },
    },
  });

const clients = {
  async nacos() {
    const { NacosConfigClient } = require('nacos');
    const options = { serverAddr: `127.0.0.1:${port}`, username: 'me', password: token, cacheDir: process.cwd() };
    const nacos = new NacosConfigClient(options);
    assert.equal(await nacos.getConfig('app.properties', 'node'), null);
    await nacos.publishSingle('app.properties', 'node', 'size=1');
    assert.equal(await nacos.getConfig('app.properties', 'node'), 'size=1');
    let content;
    nacos.subscribe({ dataId: 'app.properties', group: 'node' }, (changed) => (content = changed));
    await until('the first content', () => content === 'size=1');
    await release('node', 'app.properties', 'size=2');
    await until('the change', () => content === 'size=2');
    await nacos.remove('app.properties', 'node');
    assert.equal(await nacos.getConfig('app.properties', 'node'), null);
  },

  async apollo() {
    await release('billing', 'application.properties', 'size=1');
    let polls = 0;
    subscribe('http.client.response.finish', ({ request }) => {
      if (request.path.startsWith('/notifications/')) polls++;
    });
    const namespace = require('ctrip-apollo')({ host: url, appId: 'billing' }).namespace();
    await namespace.ready();
    assert.equal(namespace.get('size'), '1');
    // This client discards its first notification, so it misses a release that overtakes its first poll.
    await until('the first poll', () => polls > 0);
    await release('billing', 'application.properties', 'size=2');
    await until('the change', () => namespace.get('size') === '2');
    const options = { configServerUrl: url, appId: 'billing', clusterName: 'default', apolloEnv: 'PRO', token };
    assert.deepEqual(await require('node-apollo').remoteConfigService(options), { size: 2 });
  },

  async spring() {
    await release('search', 'application.yml', 'size: 1\nname: plain');
    await release('search', 'application-eu.yml', 'size: 2');
    const config = await require('cloud-config-client').load({ endpoint: url, name: 'search', profiles: ['eu'], auth: { user: 'me', pass: token } });
    assert.deepEqual([config.get('size'), config.get('name'), config.get('absent')], ['2', 'plain', undefined]);
  },

  async providers() {
    const { OpenFeature } = require('@openfeature/server-sdk');
    const { FlagdProvider } = require('@openfeature/flagd-provider');
    const { OFREPProvider } = require('@openfeature/ofrep-provider');
    await release('backend', 'flags.json', flagFile('red'));
    const flagd = { host: '127.0.0.1', selector: 'flagSetId=backend', deadlineMs: 60000 };
    const providers = {
      ofrep: new OFREPProvider({ baseUrl: url, headers: [['Flagd-Selector', 'backend']], timeoutMs: 60000 }),
      rpc: new FlagdProvider({ ...flagd, port: port - 3, resolverType: 'rpc' }),
      inProcess: new FlagdProvider({ ...flagd, port: port - 1, resolverType: 'in-process' }),
    };
    for (const [name, provider] of Object.entries(providers)) await OpenFeature.setProviderAndWait(name, provider);
    const evaluate = (flag, targetingKey) =>
      Promise.all(Object.keys(providers).map((name) => OpenFeature.getClient(name).getStringDetails(flag, 'fallback', { targetingKey })));
    for (let i = 0; i < 30; i++) {
      const values = (await evaluate('half', `user-${i}`)).map((result) => result.value);
      assert.match(values.join(''), /^(aaa|bbb)$/);
    }
    for (const result of await evaluate('absent', 'ada')) assert.equal(result.errorCode, 'FLAG_NOT_FOUND');
    for (const result of await evaluate('colour', 'ada')) assert.equal(result.value, 'red');
    await release('backend', 'flags.json', flagFile('blue'));
    await until('the change', async () => (await evaluate('colour', 'ada')).every((result) => result.value === 'blue'));
  },

  async browser() {
    await release('flags', 'flags.json', flagFile('red'));
    const entryPoints = [path.join(__dirname, 'flag-page.js')];
    const script = require('esbuild').buildSync({ entryPoints, bundle: true, write: false, define: { PORT: port } }).outputFiles[0].text;
    const reports = new Set();
    const pages = http.createServer((request, response) => {
      if (request.url.startsWith('/report/')) reports.add(request.url);
      const isScript = request.url === '/page.js';
      response.setHeader('Content-Type', isScript ? 'text/javascript; charset=utf-8' : 'text/html');
      response.end(isScript ? script : '<script src="/page.js"></script>');
    });
    await once(pages.listen(pagePort, '127.0.0.1'), 'listening');
    const options = ['--headless', '--no-sandbox', '--disable-gpu', '--disable-background-networking', '--no-proxy-server', '--remote-debugging-pipe'];
    // The browser exits when its debugging pipe closes, so it never outlives this process.
    spawn(browser, [...options, `--user-data-dir=${path.resolve('browser')}`, `http://127.0.0.1:${pagePort}/`], {
      stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'],
    });
    const show = (colour) => ['ofrep', 'flagd'].every((name) => reports.has(`/report/${name}/${colour}`));
    await until('the first value', () => show('red'));
    await release('flags', 'flags.json', flagFile('blue'));
    await until('the change', () => show('blue'));
  },
};

clients[client]().then(() => {
  console.log('passed');
  process.exit(0);
});
