import { json } from "@codemirror/lang-json";
import { xml } from "@codemirror/lang-xml";
import { yaml } from "@codemirror/lang-yaml";
import { HighlightStyle, StreamLanguage, indentService, syntaxHighlighting } from "@codemirror/language";
import { properties } from "@codemirror/legacy-modes/mode/properties";
import { toml } from "@codemirror/legacy-modes/mode/toml";
import type { Extension } from "@codemirror/state";
import { tags } from "@lezer/highlight";

const colours = syntaxHighlighting(
  HighlightStyle.define([
    {
      tag: [tags.propertyName, tags.definition(tags.propertyName), tags.tagName, tags.heading],
      color: "var(--accent)",
    },
    { tag: [tags.string, tags.content, tags.quote], color: "var(--green)" },
    { tag: [tags.comment, tags.meta], color: "var(--soft)", fontStyle: "italic" },
    { tag: [tags.number, tags.bool, tags.null, tags.atom], color: "var(--amber)" },
  ]),
);

/** Indents the line after a key without a value, such as `pool:`. */
const indentAfterKey = indentService.of((context, position) => {
  const previous = context.lineAt(position, -1);
  return context.simulatedBreak === position && /^[^#]*:\s*$/.test(previous.text)
    ? previous.text.search(/[^\s-]/) + context.unit
    : undefined;
});

/** How the text of a file with this name is coloured. */
export function languageOf(file: string): Extension {
  const suffix = file.includes(".") ? file.slice(file.lastIndexOf(".") + 1) : "properties";
  switch (suffix) {
    case "yaml":
    case "yml":
    case "policy":
      return [yaml(), indentAfterKey, colours];
    case "json":
      return [json(), colours];
    case "xml":
      return [xml(), colours];
    case "toml":
      return [StreamLanguage.define(toml), colours];
    case "properties":
      return [StreamLanguage.define(properties), colours];
    default:
      return [];
  }
}
