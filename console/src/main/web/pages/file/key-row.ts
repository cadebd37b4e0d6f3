import type { KeyEntry } from "../../api/files";
import type { KeyChange } from "../../api/types";

/** A key of the draft, or one that the draft removes. */
export interface KeyRow extends KeyEntry {
  id: string;
  /** Present if the draft changes the key. */
  change?: Omit<KeyChange, "key">;
  removed?: boolean;
  /** Whether this is a new secret that waits for its value, and is not in the draft yet. */
  blank?: boolean;
  /** Whether a later document of the file sets the same key. */
  shadowed: boolean;
}
