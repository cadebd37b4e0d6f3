import { deepEqual, ok } from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { en } from "../../main/web/i18n/en";

test("every finding in the manual's list of codes has a title", () => {
  const page = readFileSync("../docs/operate/monitoring.md", "utf8");
  const section = page.split(/^## /m).find((each) => each.startsWith("Finding codes")) ?? "";
  const listsAndFirstColumns = section.match(/^\* .*|^\| [^|]*/gm) ?? [];
  const codes = listsAndFirstColumns.join("").match(/(?<=`)[a-z][a-z-]+(?=`)/g) ?? [];

  ok(codes.some((code) => code === "worse-after-write"));
  deepEqual(
    codes.filter((code) => !Object.hasOwn(en.findingTitles, code)),
    [],
  );
});
