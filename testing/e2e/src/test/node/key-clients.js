// Runs one unmodified client of raw keys. Arguments: the client, its port, token. Prints "passed" unless a check fails.
const assert = require('node:assert/strict');
const { once } = require('node:events');

const [client, port, token] = process.argv.slice(2);

const clients = {
  async etcd() {
    const { Etcd3 } = require('etcd3');
    const etcd = new Etcd3({ hosts: `127.0.0.1:${port}`, auth: { username: 'node', password: token } });
    assert.equal(await etcd.get('e/a').string(), null);
    const watcher = await etcd.watch().prefix('e/').create();
    const put = once(watcher, 'put');
    await etcd.put('e/a').value('1');
    assert.equal((await put)[0].value.toString(), '1');

    const lease = etcd.lease(300);
    await lease.put('e/leased').value('2');
    const deleted = once(watcher, 'delete');
    await lease.revoke();
    assert.equal((await deleted)[0].key.toString(), 'e/leased');

    await etcd.lock('lock').ttl(300).acquire();
    await assert.rejects(etcd.lock('lock').acquire(), /Failed to acquire a lock/);
    assert.deepEqual((await etcd.cluster.memberList({})).members[0].clientURLs, [`http://127.0.0.1:${port}`]);
  },

  async consul() {
    const Consul = require('consul');
    const consul = new Consul({ host: '127.0.0.1', port, defaults: { token } });
    assert.equal(await consul.kv.get('c/a'), undefined);
    await consul.kv.set('c/a', '1');
    const index = (await consul.kv.get('c/a')).ModifyIndex;
    const changed = consul.kv.get({ key: 'c/a', index: String(index), wait: '2m' });
    assert.equal(await consul.kv.set({ key: 'c/a', value: '2', cas: index }), true);
    assert.equal((await changed).Value, '2');
    await assert.rejects(consul.kv.set({ key: 'c/a', value: '3', dc: 'staging' }), /No path to datacenter/);

    const listOwnSessions = async () => (await consul.session.list()).filter((each) => each.Name === 'node');
    const { ID: id } = await consul.session.create({ name: 'node', ttl: '300s', behavior: 'delete' });
    assert.equal(await consul.kv.set({ key: 'c/lock', value: 'held', acquire: id }), true);
    assert.equal((await consul.session.renew(id))[0].TTL, '300s');
    assert.deepEqual((await listOwnSessions()).map((each) => [each.ID, each.Behavior]), [[id, 'delete']]);
    await consul.session.destroy(id);
    assert.equal(await consul.session.get(id), undefined);
    assert.deepEqual(await listOwnSessions(), []);
    assert.equal(await consul.kv.get('c/lock'), undefined);

    assert.deepEqual(await consul.status.peers(), [await consul.status.leader()]);
    assert.equal((await consul.agent.self()).Config.Datacenter, 'dc1');
  },
};

clients[client]().then(
  () => process.stdout.write('passed\n', () => process.exit(0)),
  (error) => {
    console.error(error);
    process.exit(1);
  },
);
