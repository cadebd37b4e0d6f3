import { type Catalog, createTranslator } from "./translator";
import bake from "./zh/bake.json";
import common from "./zh/common.json";
import files from "./zh/files.json";
import instances from "./zh/instances.json";
import metrics from "./zh/metrics.json";
import policies from "./zh/policies.json";
import problems from "./zh/problems.json";
import protection from "./zh/protection.json";
import rollouts from "./zh/rollouts.json";
import tuning from "./zh/tuning.json";

export const catalog: Catalog = {
  ...bake,
  ...common,
  ...files,
  ...instances,
  ...metrics,
  ...policies,
  ...problems,
  ...protection,
  ...rollouts,
  ...tuning,
};

export const toChinese = createTranslator(catalog);
