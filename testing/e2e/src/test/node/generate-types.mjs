// Reads openapi.json in the working directory. Writes api.d.mts with all operations, and generated.ts with only the schemas.
import { readFileSync, writeFileSync } from "node:fs";
import openapiTS, { astToString } from "openapi-typescript";

const document = JSON.parse(readFileSync("openapi.json", "utf8"));
writeFileSync("api.d.mts", astToString(await openapiTS(document)));

const schemas = { ...document, paths: {}, components: { schemas: document.components.schemas } };
const types = await openapiTS(schemas, { rootTypes: true, rootTypesNoSchemaPrefix: true });
writeFileSync("generated.ts", "// Generated from /openapi.json by GeneratedClientIT. Do not edit.\n" + astToString(types));
