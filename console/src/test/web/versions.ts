import { deepEqual } from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { dependencies } from "../../../package.json";

test("Maven and npm name the same libraries in the same versions", () => {
  const artifacts = readFileSync("pom.xml", "utf8").matchAll(
    /<groupId>org\.(?:webjars\.npm|mvnpm(?:\.at\.([^<]+))?)<\/groupId>\s*<artifactId>([^<]+)<\/artifactId>\s*<version>([^<]+)/g,
  );
  deepEqual(
    Object.fromEntries([...artifacts].map(([, scope, name, version]) => [scope ? `@${scope}/${name}` : name, version])),
    dependencies,
  );
});
