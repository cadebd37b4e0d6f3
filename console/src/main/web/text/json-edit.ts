import type { SyntaxNode } from "@lezer/common";
import { parser } from "@lezer/json";
import { lines } from "./lines";

/** Returns a member's value as it is written, so that large numbers keep their digits. */
export function readMember(text: string, path: string[]): string | undefined {
  const node = findValue(text, path);
  return node ? text.slice(node.from, node.to) : undefined;
}

/** Sets a member of an existing object to a JSON text, or removes it. All other characters stay as they are. */
export function writeMember(text: string, path: string[], json: string | undefined): string {
  const parent = findValue(text, path.slice(0, -1));
  if (parent?.name !== "Object") throw new Error(`${path.slice(0, -1).join(".")}: not a JSON object`);
  const splice = (from: number, to: number, insert = "") => text.slice(0, from) + insert + text.slice(to);
  const members = parent.getChildren("Property");
  const index = members.findIndex((member) => nameOf(text, member) === path.at(-1));
  const member = members[index];
  if (json === undefined) {
    if (!member) return text;
    return index > 0 ? splice(members[index - 1]!.to, member.to) : splice(member.from, members[1]?.from ?? member.to);
  }
  const lineEnd = /\r\n?|\n/.exec(text)?.[0] ?? "\n";
  const value = lines(json).join(lineEnd);
  if (member) return splice(member.lastChild!.from, member.to, value);
  const added = `${JSON.stringify(path.at(-1))}: ${value}`;
  const last = members.at(-1);
  if (!last) return splice(parent.from + 1, parent.from + 1, `${lineEnd}${"  ".repeat(path.length)}${added}`);
  const spacing = text.slice(text.slice(0, last.from).trimEnd().length, last.from);
  return splice(last.to, last.to, `,${spacing}${added}`);
}

function findValue(text: string, path: string[]): SyntaxNode | null | undefined {
  let node: SyntaxNode | null | undefined = parser.configure({ strict: true }).parse(text).topNode.firstChild;
  for (const name of path)
    node = node?.getChildren("Property").find((member) => nameOf(text, member) === name)?.lastChild;
  return node;
}

function nameOf(text: string, member: SyntaxNode): unknown {
  return JSON.parse(text.slice(member.from, member.firstChild!.to));
}
