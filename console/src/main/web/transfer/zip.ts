import JSZip from "jszip/dist/jszip.min.js";
import { invalidInput, toProblem } from "../api/http";
import { t } from "../i18n/words";

/** The limits of one release. */
const FILES_MAX = 10_000;
const BYTES_MAX = 6 * 1024 * 1024;
const SYSTEM_FILES = /(^|\/)(__MACOSX\/|\.git\/|\.DS_Store$|Thumbs\.db$)/;

/** JSZip has no public field for the size of an entry. */
type SizedEntry = JSZip.JSZipObject & { _data?: { uncompressedSize?: number } };

/** Returns the files of a zip by their paths. Checks the sizes before it inflates anything, and verifies the checksums. */
export async function unzip(zip: Blob): Promise<[path: string, bytes: Uint8Array][]> {
  if (zip.size > 2 * BYTES_MAX) throw invalidInput(t.archiveTooLarge);
  const refuse = (failure: unknown): never => {
    throw invalidInput(t.unreadableZip(toProblem(failure).message));
  };
  const bytes = await zip.arrayBuffer();
  const entries: SizedEntry[] = Object.values((await JSZip.loadAsync(bytes).catch(refuse)).files);
  // JSZip reads a size as a signed number.
  const size = entries.reduce((sum, { _data }) => sum + ((_data?.uncompressedSize ?? 0) >>> 0), 0);
  if (entries.length > FILES_MAX || size > BYTES_MAX) throw invalidInput(t.archiveTooLarge);
  await JSZip.loadAsync(bytes, { checkCRC32: true }).catch(refuse);
  const files: [string, Uint8Array][] = [];
  for (const entry of entries) {
    const path = entry.name.replaceAll("\\", "/");
    if (!path.endsWith("/") && !SYSTEM_FILES.test(path)) files.push([path, await entry.async("uint8array")]);
  }
  return files;
}
