import { api } from "../api/http";
import { useLive } from "../api/live";
import type { EnvironmentSettings } from "../api/types";
import { Checkbox } from "../ui/fields";
import { Notice } from "../ui/status";
import { t } from "../i18n/words";

interface Props {
  env: string;
  checked: boolean;
  onChange: (checked: boolean) => void;
}

/** Lets the author say that the effect is intended, where Attune would otherwise stop or undo it. */
export function IntendedField({ env, checked, onChange }: Props) {
  const settings = useLive<EnvironmentSettings>(api`envs/${env}/settings`, {}, 60).value;
  if (!checked && !settings?.protect && !settings?.bakeUndo) return null;
  return (
    <>
      <Checkbox checked={checked} onChange={() => onChange(!checked)}>
        {t.intendedEffect}
      </Checkbox>
      {checked && <Notice tone="warning">{t.intendedHelp}</Notice>}
    </>
  );
}
