import { deepEqual, equal } from "node:assert/strict";
import { test } from "node:test";
import { preferences } from "../../main/web/state/preferences";
import { loadServerMessages, localize } from "../../main/web/i18n/server";
import { zh } from "../../main/web/i18n/zh";
import { catalog, toChinese } from "../../main/web/i18n/server/zh";

test("every template is recognized and keeps all its arguments", () => {
  const wrong = Object.keys(catalog)
    .filter((template) => /[a-z]/i.test(template))
    .filter((template) => {
      const values: string[] = [];
      const message = template.replaceAll("{}", () => values[values.push(`$&<${values.length}>`) - 1]!);
      const translated = toChinese(message);
      return translated === message || !values.every((value) => translated.includes(value));
    });
  deepEqual(wrong, []);
});

test("only a live key is said to be in effect", () => {
  const texts = [JSON.stringify(zh), zh.releaseOn(1, 2, 2), ...Object.values(catalog)];
  equal(texts.join().match(/已生效|已在[^，；]*上生效/g)?.length, 1);
});

test("messages that are composed of others are translated in all parts", () => {
  equal(toChinese("closed by ann: not needed"), "由 ann 关闭：not needed");
  equal(
    toChinese(
      "2026-01-01 10:00:00Z pool r1-28ab828e changes pool.size from 10 to 12 (+20 %), as the goal is missed: measured 0.3, goal below 0.2.",
    ),
    "2026-01-01 10:00:00Z pool r1-28ab828e 调整 pool.size：10 → 12 (+20 %)，原因：未达到目标：实测 0.3，目标 低于 0.2。",
  );
  equal(
    toChinese("prod/a/b.json: line 2, column 1: a colon is missing after the name"),
    "prod/a/b.json：第 2 行，第 1 列：名称后缺少冒号",
  );
  equal(
    toChinese("the query returned 3 for the canaries and 2 before the change, worse by more than the margin"),
    "查询结果：灰度组为 3，变更前为 2，劣化超出容差",
  );
  equal(toChinese("key: db is a table (expected: a key below it)"), "配置项 db 是表（应为：下级配置项）");
});

test("names, users' text and unknown messages stay as they are", () => {
  equal(toChinese("There is no file unknown."), "文件 unknown 不存在。");
  equal(toChinese("aborted by ana: no data; the goal is met"), "中止（操作人：ana）：no data; the goal is met");
  equal(
    toChinese("shop-1 rejected the release: a.yaml: log is invalid"),
    "shop-1 拒绝了此版本：a.yaml: log is invalid",
  );
  for (const unknown of [
    "the pool is too small for this load, or closed by its owner.",
    "a: b; c, ".repeat(400),
    "; ".repeat(2000),
  ])
    equal(toChinese(unknown), unknown);
});

test("a syntax error does not advise an option of the CLI", () => {
  const error = "line 8, column 1: key appears twice: a (expected: once)";
  const advice =
    "to store the file as it is, without keys, set its format: --format text (an option of attune put and attune file settings), or in a folder's attune.json";
  equal(localize(`${error}; ${advice}`), error);
});

test("only a reader of Chinese gets translations", async () => {
  preferences.language = "zh";
  await loadServerMessages();
  equal(localize("Check the name."), "请检查名称。");
  preferences.language = "en";
  equal(localize("Check the name."), "Check the name.");
});
