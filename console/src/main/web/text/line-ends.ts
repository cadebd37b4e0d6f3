import { compare, lines } from "./lines";

const LINE_END = /\r\n?|\n/g;

/**
 * Restores the line ends of `original` in a text that the editor returned with line feeds. Unchanged and replaced lines
 * keep their own line end, and added lines get that of the first line.
 */
export function restoreLineEnds(original: string, edited: string): string {
  const oldEnds: string[] = original.match(LINE_END) ?? [];
  const usual = oldEnds[0] ?? "\n";
  if (oldEnds.every((end) => end === usual)) return edited.replaceAll("\n", usual);

  const newLines = lines(edited);
  let ends: (string | undefined)[] = oldEnds;
  for (const { oldFrom, oldTo, newFrom, newTo } of compare(lines(original), newLines).reverse()) {
    const replaced = oldEnds.slice(oldFrom, oldTo);
    ends = ends.slice(0, oldFrom).concat(
      Array.from({ length: newTo - newFrom }, (_, i) => replaced[i]),
      ends.slice(oldTo),
    );
  }
  let previous = "";
  return newLines
    .map((line, i) => {
      const end = i === newLines.length - 1 ? "" : (ends[i] ?? usual);
      // A lone CR directly before a LF would be read as one line end.
      previous = previous === "\r" && line === "" && end === "\n" ? "\r" : end;
      return line + previous;
    })
    .join("");
}

/** Names the line ends of a text, such as "CRLF". */
export function describeLineEnds(text: string): string {
  return [...new Set(text.match(LINE_END))].map((end) => end.replace("\r", "CR").replace("\n", "LF")).join(" + ");
}
