import { api } from "../api/http";
import { useLive } from "../api/live";
import { checkPermission } from "../api/rights";
import type { Coordinate, EnvironmentSettings } from "../api/types";
import { Checkbox } from "../ui/fields";
import { Notice } from "../ui/status";
import { t } from "../i18n/words";

interface Props {
  files: Coordinate[];
  needsApproval: boolean;
  checked: boolean;
  onChange: (checked: boolean) => void;
}

/** Offers an emergency release to a user with that permission, if approvals or a freeze stand in the way. */
export function EmergencyField({ files, needsApproval, checked, onChange }: Props) {
  const freezes = useLive<EnvironmentSettings>(files[0] && api`envs/${files[0].environment}/settings`, {}, 60).value
    ?.freezes;
  const frozen = freezes?.some(({ from, to }) => Date.parse(from) <= Date.now() && Date.now() < Date.parse(to));
  if (!checked && (checkPermission(files, "emergency") || !(needsApproval || frozen))) return null;
  return (
    <>
      <Checkbox checked={checked} onChange={() => onChange(!checked)}>
        {t.emergencyRelease}
      </Checkbox>
      {checked && <Notice tone="warning">{t.emergencyHelp}</Notice>}
    </>
  );
}
