import { useState } from "preact/hooks";
import { api, call, invalidInput } from "../api/http";
import { ONCE, useLive } from "../api/live";
import { currentUser } from "../api/rights";
import { at } from "../components/here";
import { prefer, preferences } from "../state/preferences";
import { discardAllDrafts, useDrafts } from "../components/drafts";
import { Button } from "../ui/button";
import { Dialog, FormDialog, confirmAction, openDialog } from "../ui/dialog";
import { Checkbox, Field, Select } from "../ui/fields";
import { FormValues } from "../ui/form";
import { Time } from "../ui/time";
import { showToast } from "../ui/toast";
import { t } from "../i18n/words";

/** The user's session and preferences. */
export function AccountDialog() {
  const [, redraw] = useState({});
  const { expires, login } = useLive<{ expires?: string; login?: string }>(api`session`, {}, ONCE).value ?? {};
  const drafts = useDrafts();
  const update: typeof prefer = (changes) => {
    prefer(changes);
    redraw({});
  };
  const confirmLogOut = () => confirmAction({ action: t.logOut, effect: t.logOutEffect(drafts.length), run: logOut });
  return (
    <Dialog title={currentUser.value?.name ?? ""}>
      <div class="fields">
        <Select
          label={t.language}
          options={{ en: "English", zh: "中文" }}
          value={preferences.language}
          onChange={(language) => update({ language })}
        />
        <Select label={t.theme} options={t.themes} value={preferences.theme} onChange={(theme) => update({ theme })} />
        <Select
          label={t.timeZone}
          options={{ local: t.localTime, utc: "UTC" }}
          value={preferences.zone}
          onChange={(zone) => update({ zone })}
        />
      </div>
      <Checkbox checked={preferences.shortcuts} onChange={() => update({ shortcuts: !preferences.shortcuts })}>
        {t.singleKeyShortcuts}
      </Checkbox>
      {expires && (
        <div class="row">
          <small class="grow">
            {t.sessionExpires} <Time at={expires} />
          </small>
          {login === "local" && <Button label={t.changePassword} onClick={() => openDialog(<PasswordDialog />)} />}
          <Button label={t.logOut} onClick={drafts.length > 0 ? confirmLogOut : logOut} />
        </div>
      )}
    </Dialog>
  );
}

function PasswordDialog() {
  const save = async (values: FormValues) => {
    const [current, password, repeated] = ["current", "password", "repeated"].map((name) => values.all(name)[0]);
    if (password !== repeated) throw invalidInput(t.passwordsDiffer);
    await call("PUT", api`login/password`, { body: { current, password } });
    showToast(t.saved);
  };
  return (
    <FormDialog title={t.changePassword} action={t.save} onSubmit={save}>
      <Field name="current" type="password" required autocomplete="current-password" label={t.currentPassword} />
      <Field
        name="password"
        type="password"
        required
        autocomplete="new-password"
        label={t.newPassword}
        help={t.newPasswordHelp}
      />
      <Field name="repeated" type="password" required autocomplete="new-password" label={t.repeatPassword} />
    </FormDialog>
  );
}

async function logOut(): Promise<void> {
  await call("DELETE", api`session`);
  discardAllDrafts();
  // A new page load leaves nothing of the session on the screen or in memory.
  location.assign(at.home);
}
