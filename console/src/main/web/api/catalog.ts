import type { CatalogInfo, CatalogRequest, CatalogSettings } from "./generated";
import { api, call, read, readIfExists } from "./http";
import { readAgain } from "./live";
import { checkPermission } from "./rights";
import { isStale } from "./updates";

/** Returns whether the catalog is strict, and lacks the environment or one of these applications. */
export async function needsCreation(environment: string, applications: string[]): Promise<boolean> {
  if (applications.length === 0) return false;
  const found = await readIfExists<CatalogInfo>(api`envs/${environment}`);
  if (!found) return (await read<CatalogSettings>(api`catalog/settings`)).strict;
  if (!found.strict) return false;
  const reads = [...new Set(applications)].map((name) => readIfExists(api`envs/${environment}/apps/${name}`));
  return (await Promise.all(reads)).some((application) => !application);
}

/**
 * Adds applications and their environment to the catalog, unless they exist. This needs the admin permission. For other
 * users the first release creates both, if the environment allows that. Reports the API path of each name that it creates.
 */
export async function ensureApplications(
  environment: string,
  applications: string[],
  describe: (application: string) => CatalogRequest | Promise<CatalogRequest>,
  onCreated?: (path: string) => void,
) {
  const permitted = applications.filter((application) => !checkPermission({ environment, application }, "admin"));
  if (permitted.length === 0) return;
  const createIfMissing = async (path: string, body: CatalogRequest) => {
    if (await readIfExists(path)) return;
    try {
      await call("PUT", path, { body, createOnly: true });
      onCreated?.(path);
    } catch (failure) {
      if (!isStale(failure)) throw failure;
    }
  };
  await createIfMissing(api`envs/${environment}`, {});
  const creations = permitted.map(async (name) =>
    createIfMissing(api`envs/${environment}/apps/${name}`, await describe(name)),
  );
  // Every creation is reported before the first failure is thrown.
  await Promise.allSettled(creations);
  readAgain();
  await Promise.all(creations);
}
