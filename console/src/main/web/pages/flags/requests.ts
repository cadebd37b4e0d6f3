import { useEstate } from "../../api/estate";
import { fileLabel, readVersion } from "../../api/files";
import { api, read } from "../../api/http";
import { ONCE, useReading } from "../../api/live";
import type { Change, Coordinate } from "../../api/types";
import { listChangedFlags } from "../../flags/changes";
import { readFlags } from "../../flags/server";

/** Returns the open change requests for a flag file, each with the names of the flags that it changes. */
export function useFlagRequests(file: Coordinate): { change: Change; names: string[] }[] {
  const findEdit = (change: Change) => change.edits.find((edit) => fileLabel(edit) === fileLabel(file));
  const open = (useEstate().value?.changes ?? []).filter(
    (change) => change.environment === file.environment && findEdit(change),
  );
  const names = useReading(
    open.map(({ id, state, digest }) => `${id} ${state} ${digest}`).join(),
    async (signal) => {
      const entries = open.map(async ({ id }) => {
        const edit = findEdit(await read<Change>(api`envs/${file.environment}/changes/${id}`, { signal }));
        if (edit?.text === undefined) return [id, [] as string[]] as const;
        const base = await readVersion(file, edit.base, signal);
        const [before, after] = await Promise.all([
          readFlags(file, base, signal),
          readFlags(file, { text: edit.text, encoding: "utf-8" }, signal),
        ]);
        return [id, listChangedFlags(before.flags, after.flags)] as const;
      });
      return new Map(await Promise.all(entries));
    },
    ONCE,
  ).value;
  return open.map((change) => ({ change, names: names?.get(change.id) ?? [] }));
}
