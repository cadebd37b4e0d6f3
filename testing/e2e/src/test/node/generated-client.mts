// Manages a file with a client whose paths, parameters and bodies are all typed by the OpenAPI document.
import createClient from "openapi-fetch";
import type { components, paths } from "./api.mjs";

const [baseUrl, token] = process.argv.slice(2);
const client = createClient<paths>({ baseUrl, headers: { Authorization: `Bearer ${token}`, Accept: "application/json" } });

const FILE = "/api/v1/envs/{env}/apps/{app}/files/{file}";
const env = "prod";
const path = { env, app: "orders", file: "application.yaml" };
const address = { application: path.app, file: path.file };

function unwrap<T>(result: { data?: T; error?: components["schemas"]["Problem"] }): T {
  if (result.data === undefined) throw new Error(result.error?.detail);
  return result.data;
}

function create(body: string) {
  return client.PUT(FILE, { params: { path, header: { "If-None-Match": "*" } }, body, bodySerializer: (text) => text });
}

const created = await create("pool.size: 8\n");
console.log(`put: ${created.response.status}, release ${unwrap(created).release}`);
console.log(`stale put: ${(await create("pool.size: 9\n")).error?.code}`);

const edits = [{ ...address, base: 1, text: "pool.size: 16\n" }];
const draft = unwrap(await client.POST("/api/v1/envs/{env}/changes", { params: { path: { env } }, body: { edits } }));
const change = { params: { path: { env, change: draft.id } } };
unwrap(await client.POST("/api/v1/envs/{env}/changes/{change}/submit", change));
console.log(`change: ${unwrap(await client.POST("/api/v1/envs/{env}/changes/{change}/release", change)).state}`);

const rollout = await client.POST("/api/v1/envs/{env}/rollouts", {
  params: { path: { env }, query: { wait: "30" } },
  body: { files: [{ ...address, set: { "pool.size": "32" } }] },
});
console.log(`rollout: ${unwrap(rollout).phase}`);
// @ts-expect-error The types are exact, so a field that does not exist is a compile error.
unwrap(rollout).phaze;

for (const key of unwrap(await client.GET(`${FILE}/diff`, { params: { path } })).keys)
  console.log(`diff: ${key.key} ${key.before} to ${key.after}`);

unwrap(await client.POST(`${FILE}/rollback`, { params: { path, query: { to: "1" } } }));
const file = unwrap(await client.GET(FILE, { params: { path } }));
if (typeof file === "string") throw new Error("expected JSON");
console.log(`after the rollback: release ${file.release}, pool.size ${file.keys?.["pool.size"]}`);
