import { filePath } from "../api/files";
import type { FileSource } from "../api/generated";
import { ONCE, useLive } from "../api/live";
import { checkPermission } from "../api/rights";
import type { Coordinate } from "../api/types";
import { Checkbox } from "../ui/fields";
import { Notice } from "../ui/status";
import { t } from "../i18n/words";

interface Props {
  files: Coordinate[];
  checked: boolean;
  onChange: (checked: boolean) => void;
}

/** Says that the file comes from a pipeline, whose source lacks the edit. */
export function SourceNotice({ file }: { file: Coordinate }) {
  const source = useLive<FileSource>(`${filePath(file)}/source`, { cluster: file.cluster }, ONCE).value?.source;
  return source ? <Notice tone="idle">{t.editOutsideSource(file.file, source)}</Notice> : null;
}

/** Offers an emergency release to a user with that permission. */
export function EmergencyField({ files, checked, onChange }: Props) {
  if (!checked && checkPermission(files, "emergency")) return null;
  return (
    <>
      <Checkbox checked={checked} onChange={() => onChange(!checked)}>
        {t.emergencyRelease}
      </Checkbox>
      {checked && <Notice tone="warning">{t.emergencyHelp}</Notice>}
    </>
  );
}
