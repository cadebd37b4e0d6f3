import { useState } from "preact/hooks";
import { api } from "../api/http";
import { mutate } from "../api/live";
import { checkPermission } from "../api/rights";
import type { Change } from "../api/types";
import { at, go } from "../components/here";
import { t } from "../i18n/words";
import { Button } from "../ui/button";
import { FormDialog, openDialog } from "../ui/dialog";
import { IntendedField } from "./intended";

interface Props {
  env: string;
  target: { write: number } | { rollout: number };
}

/** Requests the edits of a write again that Attune has stopped or undone. */
export function RepeatButton(props: Props) {
  return (
    <Button
      label={t.repeatWrite}
      blocked={checkPermission({ environment: props.env }, "edit")}
      onClick={() => openDialog(<RepeatDialog {...props} />)}
    />
  );
}

function RepeatDialog({ env, target }: Props) {
  const [intended, setIntended] = useState(false);
  const submit = async () => {
    const query = { ...target, intended: intended || undefined };
    go(at.change(env, (await mutate<Change>("POST", api`envs/${env}/repeat`, { query })).id));
  };
  return (
    <FormDialog title={t.repeatWrite} action={t.repeatWrite} onSubmit={submit}>
      <p>{t.repeatHelp}</p>
      <IntendedField env={env} checked={intended} onChange={setIntended} />
    </FormDialog>
  );
}
