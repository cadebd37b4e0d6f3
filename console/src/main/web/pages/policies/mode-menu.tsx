import type { PolicyDraftResponse } from "../../api/generated";
import { filePath, locate, readCurrentRelease, readVersion } from "../../api/files";
import { call } from "../../api/http";
import { checkPermission } from "../../api/rights";
import type { Policy } from "../../api/types";
import { at } from "../../components/here";
import { ReleaseDialog } from "../../release/release-dialog";
import { Button } from "../../ui/button";
import { openDialog } from "../../ui/dialog";
import { Menu } from "../../ui/menu";
import { t } from "../../i18n/words";

/** Changes the mode of a policy by a release of its file, so that approvals and the history cover the change. */
export function ModeMenu({ policy }: { policy: Policy }) {
  const file = { ...locate(policy.environment, policy), file: policy.policyFile };
  const review = async (mode: Policy["mode"]) => {
    const base = await readVersion(file, await readCurrentRelease(file));
    const body = { text: base.text, policy: policy.policy, mode };
    const { text } = await call<PolicyDraftResponse>("POST", `${filePath(file)}/draft/policy`, { body });
    openDialog(
      <ReleaseDialog
        drafts={[{ file, base, content: { text, encoding: base.encoding } }]}
        nextPage={at.policy(policy)}
      />,
    );
  };
  return (
    <Menu label={`${t.mode}: ${t.modes[policy.mode]}`}>
      {(Object.keys(t.modes) as Policy["mode"][]).map((mode) => (
        <Button
          key={mode}
          label={t.modes[mode]}
          disabled={mode === policy.mode}
          blocked={checkPermission(file, "edit")}
          onClick={() => review(mode)}
        />
      ))}
    </Menu>
  );
}
