import { FILE_BYTES_MAX } from "../api/files";
import { invalidInput } from "../api/http";
import { decodeContent, encodeContent, type Content } from "../text/content";
import { t } from "../i18n/words";

/** Opens the browser's file chooser. Returns no files if the user cancels. */
export function pickFiles(multiple: boolean): Promise<File[]> {
  return new Promise((resolve) => {
    const input = Object.assign(document.createElement("input"), { type: "file", multiple });
    input.onchange = input.oncancel = () => resolve([...(input.files ?? [])]);
    input.click();
  });
}

export async function readUpload(file: File): Promise<Content> {
  if (file.size > FILE_BYTES_MAX) throw invalidInput(t.tooLarge(file.name));
  return decodeContent(new Uint8Array(await file.arrayBuffer()));
}

export function downloadContent(name: string, content: Content): void {
  const href = URL.createObjectURL(new Blob([encodeContent(content)], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
