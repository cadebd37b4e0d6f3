import { quoteForShell } from "../text/shell";

/** An export of another config server. */
export interface ForeignExport {
  system: "Apollo" | "Nacos";
  /** Its environments or namespaces. One import takes one of them. */
  parts: string[];
}

const NACOS_METADATA = /^\.meta(data)?\.ya?ml$/;
const APOLLO_FILE = /^[^+]+\+[^+]+\+[^+]+$/;

/** Recognizes an export by the paths of its files, each split at its slashes. */
export function findForeignExport(paths: string[][]): ForeignExport | undefined {
  const named = (pattern: RegExp) => paths.filter((path) => pattern.test(path.at(-1) ?? ""));
  const listFolders = (pattern: RegExp) => [...new Set(named(pattern).flatMap((path) => path.at(-2) ?? []))].sort();
  if (named(NACOS_METADATA).length > 0) return { system: "Nacos", parts: listFolders(NACOS_METADATA) };
  if (named(APOLLO_FILE).length > 0 || named(/\.appnamespace\.metadata$/).length > 0)
    return { system: "Apollo", parts: listFolders(APOLLO_FILE) };
  return undefined;
}

/** Returns the command that previews the import of each part. */
export function listImportCommands({ system, parts }: ForeignExport, env: string, file: string): string[] {
  // The CLI would take other names for an option, a file of arguments or a Git address.
  const path = /^\w[^@:]*$/.test(file) ? file : `./${file}`;
  const command = `attune apply ${quoteForShell(env)} ${quoteForShell(path)} --from ${system.toLowerCase()}`;
  const choices = parts.length > 1 ? parts.map((part) => ` --source-env=${quoteForShell(part)}`) : [""];
  return choices.map((choice) => `${command}${choice} --dry-run`);
}
