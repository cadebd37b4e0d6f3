import {
  autocompletion,
  type Completion,
  type CompletionContext,
  type CompletionResult,
} from "@codemirror/autocomplete";
import type { Extension } from "@codemirror/state";
import { parentsAt, type KnownKey } from "../text/schema";

/** Offers the keys of a schema where a key may stand, and its values behind one. */
export function completion(file: string, keys: () => KnownKey[]): Extension {
  const nested = /\.ya?ml$/.test(file);
  if (!nested && !/\.properties$|^[^.]+$/.test(file)) return [];
  const sign = nested ? ": " : "=";

  function source(context: CompletionContext): CompletionResult | null {
    const line = context.state.doc.lineAt(context.pos);
    const before = line.text.slice(0, context.pos - line.from);
    const parents = nested ? parentsAt(context.state.doc.toString(), context.pos) : [];
    const prefix = parents.map((each) => `${each}.`).join("");
    const value = /^\s*([^\s:=#]+)\s*[:=]\s*(\S*)$/.exec(before);
    if (value) {
      const known = keys().find((each) => each.path === prefix + value[1]);
      if (!known || known.values.length === 0) return null;
      return { from: context.pos - value[2]!.length, options: known.values.map((label) => ({ label })) };
    }
    const name = /^\s*([^\s:=#]*)$/.exec(before);
    if (!name || (!name[1] && !context.explicit)) return null;
    const options = keys()
      .filter((each) => each.path.startsWith(prefix) && (nested ? isChild(each, prefix) : !each.holds))
      .map((each): Completion => {
        const label = each.path.slice(prefix.length);
        const apply = each.holds ? `${label}:` : label + sign;
        return { label, detail: each.detail, apply, ...(each.about && { info: each.about }) };
      });
    return { from: context.pos - name[1]!.length, options };
  }

  return autocompletion({ override: [source], icons: false });
}

function isChild(key: KnownKey, prefix: string): boolean {
  return !key.path.slice(prefix.length).includes(".");
}
