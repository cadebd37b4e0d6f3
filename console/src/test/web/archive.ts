import JSZip from "jszip/dist/jszip.min.js";
import { deepEqual, rejects } from "node:assert/strict";
import { test } from "node:test";
import { readArchive } from "../../main/web/transfer/archive";
import { listImportCommands } from "../../main/web/transfer/foreign-export";

async function zip(files: Record<string, string>): Promise<Blob> {
  const writer = new JSZip();
  for (const [name, text] of Object.entries(files)) writer.file(name, text);
  return new Blob([await writer.generateAsync({ type: "arraybuffer" })]);
}

const list = async (files: Record<string, string>) =>
  (await readArchive(await zip(files))).files.map(
    ({ application = "?", cluster, file }) => `${application} ${cluster} ${file}`,
  );

test("a zip is read as an export or as one application's files, however it was packed", async () => {
  deepEqual(await list({ "shop/default/conf.d/a.conf": "" }), ["shop default conf.d/a.conf"]);
  deepEqual(await list({ "prod\\attune.json": "\ufeff{}", "prod\\shop\\east\\a.yaml": "" }), ["shop east a.yaml"]);
  deepEqual(await list({ "config/a.yaml": "", "config/.DS_Store": "", "__MACOSX/config/._a.yaml": "" }), [
    "? default a.yaml",
  ]);
  deepEqual(await list({}), []);
});

test("an export of Nacos or Apollo gets the command for each of its environments", async () => {
  const commands = async (name: string, files: Record<string, string>) =>
    listImportCommands((await readArchive(await zip(files))).foreign!, "prod", name);
  deepEqual(await commands("Li's (1).zip", { ".metadata.yml": "", "DEFAULT_GROUP/a.yaml": "" }), [
    "attune apply prod 'Li'\\''s (1).zip' --from nacos --dry-run",
  ]);
  deepEqual(await commands("-a.zip", { "t/shop/PRO/shop+default+a.yml": "", "t/shop/$(x)/shop+default+a.yml": "" }), [
    "attune apply prod ./-a.zip --from apollo --source-env='$(x)' --dry-run",
    "attune apply prod ./-a.zip --from apollo --source-env=PRO --dry-run",
  ]);
});

test("a corrupt, truncated or oversized zip is refused", async () => {
  const bytes = Buffer.from(await (await zip({ "a.yaml": "limit: 100" })).arrayBuffer());
  await rejects(readArchive(new Blob([bytes.subarray(0, -30)])), /corrupt/);
  bytes.write("limit: 900", bytes.indexOf("limit: 100"));
  await rejects(readArchive(new Blob([bytes])), /corrupt/);
  await rejects(list({ "a.txt": "a".repeat(7 << 20) }), /6 MiB/);
});
